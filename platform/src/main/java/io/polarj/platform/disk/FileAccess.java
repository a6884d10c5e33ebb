package io.polarj.platform.disk;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Whether I/O to a file bypasses the page cache. Flushes and O_DSYNC are durable either way. */
public enum FileAccess {
  DIRECT,
  BUFFERED;

  private static final Logger LOG = LoggerFactory.getLogger(FileAccess.class);

  /**
   * Tries one direct read of {@link BlockDevice#ALIGNMENT} bytes. Some file systems refuse O_DIRECT
   * when the file is opened; those with larger blocks refuse only the transfer.
   */
  public static FileAccess probe(Path file) {
    try (FileChannel channel = DIRECT.open(file, StandardOpenOption.READ)) {
      channel.read(AlignedBuffers.allocate(BlockDevice.ALIGNMENT), 0);
      return DIRECT;
    } catch (IOException | UnsupportedOperationException e) {
      LOG.debug("{}: no direct I/O", file, e);
      return BUFFERED;
    }
  }

  FileChannel open(Path file, OpenOption... options) throws IOException {
    Set<OpenOption> all = new HashSet<>(List.of(options));
    if (this == DIRECT) {
      all.add(ExtendedOptions.DIRECT);
    }
    return FileChannel.open(file, all);
  }
}
