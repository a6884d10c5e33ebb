package io.polarj.pfs.nio;

import static java.nio.file.StandardOpenOption.CREATE;
import static java.nio.file.StandardOpenOption.WRITE;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers a case that only a race can cause. The rest is compared with the JDK elsewhere. */
final class LockTableTest {
  private static final long INODE = 7;
  private final LockTable table = new LockTable();

  private static FileLock lockOf(FileChannel channel) {
    return new PolarFileLock(channel, null, 0, 10, false);
  }

  @Test
  void lockAddedAfterChannelCloseIsIgnored(@TempDir Path directory) throws IOException {
    FileChannel ended = FileChannel.open(directory.resolve("f"), CREATE, WRITE);
    ended.close();
    table.removeAll(INODE, ended);
    table.add(INODE, lockOf(ended)); // its thread saw the channel open
    try (FileChannel next = FileChannel.open(directory.resolve("f"), WRITE)) {
      table.add(INODE, lockOf(next));
      assertThatThrownBy(() -> table.add(INODE, lockOf(next)))
          .isInstanceOf(OverlappingFileLockException.class);
    }
  }
}
