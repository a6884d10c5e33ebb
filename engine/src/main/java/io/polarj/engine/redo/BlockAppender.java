package io.polarj.engine.redo;

import io.polarj.engine.background.BackgroundThreads;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.Invariant;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.Optional;
import java.util.zip.CRC32C;

/**
 * Packs redo into checksummed blocks, and writes and syncs them to the redo files on the calling
 * thread.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>A write has at most {@link LogWriter#MAX_WRITE_BYTES} and stays within one file, which
 *       bounds what a crash can tear. It may therefore end inside a group.
 *   <li>A partly filled last block is rewritten with its durable payload unchanged.
 *   <li>A write that was refused for lack of space is retried with the same bytes at the same
 *       offset.
 *   <li>Every block carries its LSN and the writer's epoch, so recovery cannot mistake the remains
 *       of an earlier writer or a recycled file for the continuation of the log.
 * </ul>
 */
final class BlockAppender implements LogAppender {
  private static final ValueLayout.OfInt INT =
      ValueLayout.JAVA_INT.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final ValueLayout.OfLong LONG =
      ValueLayout.JAVA_LONG.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final int MAX_BLOCKS = LogWriter.MAX_WRITE_BYTES / RedoFormat.BLOCK_BYTES;

  private final RedoFiles files;
  private final long epoch;
  private final Arena arena = Arena.ofShared();
  private final MemorySegment staging =
      arena.allocate(LogWriter.MAX_WRITE_BYTES, RedoFormat.BLOCK_BYTES);
  private long written; // A position.
  private int staged; // The number of staged blocks not yet written.
  private long stagedEnd;
  private volatile long durableLsn;

  BlockAppender(RedoFiles files, long epoch, long startLsn, byte[] lastBlock) {
    this.files = files;
    this.epoch = epoch;
    this.written = RedoFormat.position(startLsn);
    this.durableLsn = startLsn;
    MemorySegment.copy(
        lastBlock, 0, staging, ValueLayout.JAVA_BYTE, RedoFormat.BLOCK_HEADER, lastBlock.length);
  }

  @Override
  public boolean append(LogBuffer buffer) throws IOException {
    long blockLsn = written / RedoFormat.PAYLOAD_BYTES * RedoFormat.BLOCK_BYTES;
    long inFile = blockLsn % files.fileBytes();
    if (staged == 0 && !stage(buffer, blockLsn, files.fileBytes() - inFile)) {
      return false;
    }
    Invariant.check(
        written < stagedEnd && stagedEnd <= buffer.reserved(),
        "LogWriter",
        "the staged redo does not continue the log");
    PolarFile file = files.writable(blockLsn / files.fileBytes());
    file.write(inFile, staging.asSlice(0, (long) staged * RedoFormat.BLOCK_BYTES));
    file.sync();
    written = stagedEnd;
    durableLsn = RedoFormat.lsn(written);
    if (written % RedoFormat.PAYLOAD_BYTES != 0 && staged > 1) {
      MemorySegment.copy(
          staging,
          (long) (staged - 1) * RedoFormat.BLOCK_BYTES,
          staging,
          0,
          RedoFormat.BLOCK_BYTES);
    }
    staged = 0;
    return true;
  }

  /** Stages as much published redo as fits into one write. Returns false if there is none. */
  private boolean stage(LogBuffer buffer, long blockLsn, long bytesLeft) {
    long end = buffer.published();
    if (end == written) {
      return false;
    }
    long blocks = Math.min(MAX_BLOCKS, bytesLeft / RedoFormat.BLOCK_BYTES);
    long first = written - written % RedoFormat.PAYLOAD_BYTES;
    stagedEnd = Math.min(end, first + blocks * RedoFormat.PAYLOAD_BYTES);
    staged = fillStaging(buffer, stagedEnd, blockLsn);
    buffer.take(stagedEnd);
    return true;
  }

  private int fillStaging(LogBuffer buffer, long end, long firstBlockLsn) {
    int blocks = 0;
    for (long at = written; at < end; blocks++) {
      long base = (long) blocks * RedoFormat.BLOCK_BYTES;
      int offset = (int) (at % RedoFormat.PAYLOAD_BYTES);
      int count = (int) Math.min(RedoFormat.PAYLOAD_BYTES - offset, end - at);
      int used = RedoFormat.BLOCK_HEADER + offset + count;
      buffer.copyOut(at, staging, base + RedoFormat.BLOCK_HEADER + offset, count);
      staging.asSlice(base + used, RedoFormat.BLOCK_BYTES - used).fill((byte) 0);
      staging.set(INT, base + RedoFormat.BLOCK_MAGIC, RedoFormat.MAGIC_VALUE);
      staging.set(LONG, base + RedoFormat.BLOCK_LSN, firstBlockLsn + base);
      staging.set(LONG, base + RedoFormat.BLOCK_EPOCH, epoch);
      staging.set(INT, base + RedoFormat.BLOCK_USED, used);
      staging.set(INT, base + RedoFormat.BLOCK_USED + 4, 0);
      CRC32C crc = new CRC32C();
      crc.update(staging.asSlice(base + 4, RedoFormat.BLOCK_BYTES - 4).asByteBuffer());
      staging.set(INT, base + RedoFormat.BLOCK_CRC, (int) crc.getValue());
      at += count;
    }
    return blocks;
  }

  @Override
  public BackgroundThreads threads() {
    return files.threads();
  }

  @Override
  public OutOfSpaceState outOfSpaceState() {
    return files.outOfSpaceState();
  }

  @Override
  public long epoch() {
    return epoch;
  }

  @Override
  public long durableLsn() {
    return durableLsn;
  }

  @Override
  public boolean inFlight() {
    return false;
  }

  @Override
  public void onCompletion(Runnable listener) {
    // Every write completes within append.
  }

  @Override
  public Optional<String> stall() {
    return Optional.empty();
  }

  @Override
  public void awaitAhead(long lsn) {
    files.awaitAhead(lsn);
  }

  @Override
  public boolean nearlyUsedUp(long lsn) {
    return files.nearlyUsedUp(lsn);
  }

  @Override
  public void release(long retainedLsn, long checkpointLsn) throws IOException {
    files.removeBelow(retainedLsn);
  }

  @Override
  public void close() {
    try (arena) {
      files.close();
    }
  }
}
