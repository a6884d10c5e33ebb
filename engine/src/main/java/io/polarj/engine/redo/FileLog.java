package io.polarj.engine.redo;

import io.polarj.pfs.file.FileSystem;
import java.io.IOException;
import java.util.function.Consumer;

/** The redo files of a volume, each of {@code fileBytes}. The volume's epoch fences old writers. */
public record FileLog(FileSystem volume, long fileBytes) implements LogStore {
  @Override
  public RedoReader read(long fromLsn) {
    return new RedoReader(volume, fileBytes, fromLsn);
  }

  @Override
  public RedoReader read(long fromLsn, RecentRedo recent) {
    return new RedoReader(volume, fileBytes, fromLsn, recent::read);
  }

  @Override
  public boolean retains(long lsn) throws IOException {
    return RedoFiles.existing(volume).contains(lsn / fileBytes);
  }

  @Override
  public long scan(long fromLsn, Consumer<RedoGroup> groups) throws IOException {
    try (RedoReader reader = read(fromLsn)) {
      readToEnd(reader, groups);
      return reader.lsn();
    }
  }

  @Override
  public Tail recover(long fromLsn, Consumer<RedoGroup> groups) throws IOException {
    try (RedoReader reader = read(fromLsn)) {
      readToEnd(reader, groups.andThen(new ScanProgress(fromLsn, () -> estimateEnd(reader.lsn()))));
      return new FileTail(this, reader.lsn(), reader.epoch(), reader.tail());
    }
  }

  private long estimateEnd(long fromLsn) throws IOException {
    try (RedoReader probe = read(fromLsn)) {
      return probe.estimateEnd();
    }
  }

  private static void readToEnd(RedoReader reader, Consumer<RedoGroup> groups) throws IOException {
    for (RedoGroup group; (group = reader.next(Long.MAX_VALUE)) != null; ) {
      groups.accept(group);
    }
    reader.checkEndIsPlausible();
  }

  /** An empty log that begins at the LSN. The volume must have no redo files. */
  public Tail beginAt(long lsn) {
    byte[] padding = new byte[(int) (RedoFormat.position(lsn) % RedoFormat.PAYLOAD_BYTES)];
    return new FileTail(this, lsn, 0, padding);
  }

  /**
   * Continues the log at an LSN. {@code lastBlock} is the payload of the block that contains that
   * LSN, up to the LSN. It is empty at a block boundary.
   */
  public LogAppender append(long epoch, long lsn, byte[] lastBlock) {
    if (lastBlock.length != RedoFormat.position(lsn) % RedoFormat.PAYLOAD_BYTES) {
      throw new IllegalArgumentException("tail of " + lastBlock.length + " bytes at LSN " + lsn);
    }
    return new BlockAppender(
        new RedoFiles(volume, fileBytes, lsn / fileBytes), epoch, lsn, lastBlock);
  }

  private record FileTail(FileLog log, long lsn, long epoch, byte[] lastBlock) implements Tail {
    @Override
    public LogAppender append(long newEpoch) {
      return log.append(newEpoch, lsn, lastBlock);
    }
  }
}
