package io.polarj.verify.operator;

import io.polarj.platform.disk.Directories;
import io.polarj.server.cluster.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;

/** The ports and the directory of a test's histories. The disks are in memory if possible. */
@NullMarked
final class Workspace implements AutoCloseable {
  private static final long MIN_FREE_BYTES = 4L << 30;

  private final Path root;
  private final int port;

  /** {@code -Dpolarj.port=N} names the first of 200 free ports. */
  Workspace() throws IOException {
    Integer chosen = Integer.getInteger("polarj.port");
    port = chosen != null ? chosen : TestPorts.baseForSeveralHosts();
    Path memory = Path.of("/dev/shm");
    root =
        Files.isWritable(memory) && Files.getFileStore(memory).getUsableSpace() > MIN_FREE_BYTES
            ? Files.createTempDirectory(memory, "polarj-histories")
            : Files.createTempDirectory("polarj-histories");
  }

  Path newDirectory() throws IOException {
    return Files.createTempDirectory(root, "");
  }

  Estate.Lane lane(int number) {
    return new Estate.Lane(port, number);
  }

  @Override
  public void close() throws IOException {
    Directories.delete(root);
  }
}
