package io.polarj.testbed.campaign;

import io.polarj.server.config.StartException;
import io.polarj.server.role.ChunkServerRole;
import io.polarj.testbed.support.Programs;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** The file systems of one host's ChunkServers, which can be filled. */
@NullMarked
final class MemoryDisks implements AutoCloseable {
  static final int SERVERS = 3;
  private static final long DISK_BYTES = 2L << 30;
  private static final long SHRINK_MARGIN_BYTES = 32 << 20;

  private final Path data;
  private final List<Path> mounts = new ArrayList<>();

  MemoryDisks(Path data) {
    this.data = data;
  }

  /** Gives each ChunkServer a file system of its own, in memory, before the cluster is created. */
  void mount() throws IOException {
    Runtime.getRuntime().addShutdownHook(new Thread(this::close, "unmount")); // For Ctrl-C.
    for (int server = 1; server <= SERVERS; server++) {
      Path directory = Files.createDirectories(directory(server));
      try {
        Programs.run(
            "mount",
            "-t",
            "tmpfs",
            "-o",
            "mode=700,size=" + DISK_BYTES,
            "tmpfs",
            directory.toString());
      } catch (StartException e) {
        throw new StartException(
            e.getMessage() + "; run as root, or leave full-disk and full-disks out of --faults", e);
      }
      mounts.add(directory);
    }
  }

  ActiveFault fillAllDisks() throws IOException {
    List<ActiveFault> disks = new ArrayList<>();
    for (int server = 1; server <= SERVERS; server++) {
      disks.add(fillDisk(server));
    }
    return () -> {
      for (ActiveFault disk : disks) {
        disk.end();
      }
    };
  }

  /** Shrinks the file system first, so that little ballast is needed. */
  ActiveFault fillDisk(int server) throws IOException {
    Path directory = directory(server);
    FileStore disk = Files.getFileStore(directory);
    resize(directory, disk.getTotalSpace() - disk.getUsableSpace() + SHRINK_MARGIN_BYTES);
    Path ballast = Files.createTempFile(directory, "ballast", null);
    byte[] block = new byte[1 << 20];
    try (OutputStream out = Files.newOutputStream(ballast)) {
      while (disk.getUsableSpace() > 0) {
        out.write(block);
      }
    } catch (IOException e) {
      if (!String.valueOf(e.getMessage()).contains("No space")) {
        throw e;
      }
    }
    return () -> {
      Files.delete(ballast);
      resize(directory, DISK_BYTES);
    };
  }

  private static void resize(Path mount, long bytes) {
    Programs.run("mount", "-o", "remount,size=" + bytes, mount.toString());
  }

  private Path directory(int server) {
    return Objects.requireNonNull(ChunkServerRole.diskFile(data, server).getParent());
  }

  @Override
  public synchronized void close() {
    while (!mounts.isEmpty()) {
      Programs.run("umount", "--lazy", mounts.removeLast().toString());
    }
  }
}
