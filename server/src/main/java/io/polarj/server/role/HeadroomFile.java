package io.polarj.server.role;

import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file beside a sparse disk in which its ChunkServer tells the host's other processes how many
 * bytes to leave free. It exists only in a pool with several instances, and outlasts the
 * ChunkServer, so that a restart opens no gap. One thread publishes.
 */
@NullMarked
final class HeadroomFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(HeadroomFile.class);
  private static final String NAME = "headroom";
  private static final long STEP_BYTES = 1 << 20;

  private final Path file;
  private CompletableFuture<Void> writing = CompletableFuture.completedFuture(null);
  private long storedBytes;
  private boolean failing;

  HeadroomFile(Path disk) {
    file = disk.resolveSibling(NAME);
    storedBytes = read(disk);
  }

  /**
   * Returns 0 if the disk needs nothing. A failed disk must not fail the writers of other files.
   */
  static long read(Path disk) {
    try {
      return Math.max(0, Long.parseLong(Files.readString(disk.resolveSibling(NAME)).strip()));
    } catch (NoSuchFileException _) {
      return 0;
    } catch (IOException | NumberFormatException e) {
      LOG.debug("cannot read the headroom of {}", disk, e);
      return 0;
    }
  }

  /** Does not block. Call it periodically, which retries a failed write. */
  void publish(long bytes) {
    long rounded = Math.ceilDiv(bytes, STEP_BYTES) * STEP_BYTES;
    if (writing.isDone() && rounded != storedBytes) {
      writing = CompletableFuture.runAsync(() -> store(rounded), Thread::startVirtualThread);
    }
  }

  private void store(long bytes) {
    try {
      if (bytes == 0) {
        Files.deleteIfExists(file);
      } else {
        PrivateFiles.write(file, bytes + "\n");
      }
      storedBytes = bytes;
      failing = false;
    } catch (IOException e) {
      if (!failing) {
        LOG.warn(
            "cannot write {} ({}), so the files of one instance may fill the disk; check the directory",
            file,
            e.toString());
      }
      failing = true;
    }
  }

  /** Waits briefly for the last write. Publishing must have ended. */
  @Override
  public void close() {
    writing.completeOnTimeout(null, 5, TimeUnit.SECONDS).join();
  }
}
