package io.polarj.engine.redo;

import io.polarj.engine.background.BackgroundThreads;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.Hashes;
import io.polarj.platform.Invariant;
import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.Optional;

/**
 * Packs redo into checksummed blocks, and writes them to the redo files. {@link #append} writes and
 * syncs on the calling thread. On a file system that writes through, {@link #appendAsync} leaves
 * several writes in flight. If it also orders writes, both methods do.
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The writes in flight together span at most {@link LogWriter#MAX_WRITE_BYTES} of one file,
 *       which bounds what a crash can tear. A write may therefore end inside a group.
 *   <li>Writes in flight share a partly filled block only if the file keeps them in order (S11).
 *       Otherwise none follows a write that ends in such a block (S7).
 *   <li>A partly filled last block is rewritten with its durable payload unchanged.
 *   <li>A write that was refused for lack of space is retried with the same bytes at the same
 *       offset, in pieces if it is large ({@link EmergencyRedo}).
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

  /** Commits that arrive while this many writes are in flight share the next. */
  private static final int MAX_IN_FLIGHT = 4;

  /**
   * Ordered writes are spaced by their latency divided by {@link #MAX_IN_FLIGHT}, or a burst of
   * commits would use them up at once. This limit leaves room for some that take longer than usual.
   */
  private static final int MAX_ORDERED_IN_FLIGHT = 2 * MAX_IN_FLIGHT;

  private final RedoFiles files;
  private final long epoch;
  private final Arena arena = Arena.ofShared();
  private final MemorySegment staging =
      arena.allocate(LogWriter.MAX_WRITE_BYTES, RedoFormat.BLOCK_BYTES);
  private final WritesInFlight writes;
  private final EmergencyRedo emergency;
  private final RecentRedo recent = new RecentRedo();
  private long firstBlock; // The number of the block at the start of the staging area.
  private long staged; // A position.
  private volatile long sentLsn; // The end of the last write that was left in flight.
  private volatile boolean ordered; // Whether that write was.
  private volatile long sentNanos;
  private volatile Runnable completion = () -> {};

  BlockAppender(RedoFiles files, long epoch, long startLsn, byte[] lastBlock) {
    this.files = files;
    this.epoch = epoch;
    this.staged = RedoFormat.position(startLsn);
    this.firstBlock = blockOf(staged);
    this.writes = new WritesInFlight(startLsn);
    this.emergency = new EmergencyRedo(files.outOfSpaceState(), files.fileBytes(), startLsn);
    MemorySegment.copy(
        lastBlock, 0, staging, ValueLayout.JAVA_BYTE, RedoFormat.BLOCK_HEADER, lastBlock.length);
  }

  @Override
  public boolean append(LogBuffer buffer) throws IOException {
    if (inFlight()) {
      return appendAsync(buffer);
    }
    writes.throwFailure();
    long from = RedoFormat.position(durableLsn());
    boolean fresh = from == staged; // Otherwise a write has failed, and is repeated.
    if (fresh) {
      rewind();
      stage(buffer, stageable(buffer));
    }
    if (from == staged) {
      if (emergency.active()) {
        emergency.probe(files.writable(fileOf(from - 1)), blockLsn(from - 1));
      }
      return false;
    }
    PolarFile file = files.writable(fileOf(from));
    if (fresh && file.ordersWrites() && !emergency.needsProbe(blockLsn(from))) {
      send(file, from, true); // A blocking write would keep later commits from starting theirs.
      return true;
    }
    emergency.write(file, blockLsn(from), blocks(from));
    file.sync();
    writes.durableUpTo(RedoFormat.lsn(staged));
    return true;
  }

  /** Writes only for a waiting thread. Other redo is cheaper to write later, in larger writes. */
  @Override
  public boolean appendAsync(LogBuffer buffer) {
    long from = staged;
    long awaitedLsn = buffer.awaitedLsn();
    PolarFile file = files.ifOpen(fileOf(from));
    if (awaitedLsn <= RedoFormat.lsn(from) || file == null || !file.writesThrough()) {
      return false;
    }
    if (emergency.needsProbe(blockLsn(from))) {
      return false;
    }
    boolean inOrder = file.ordersWrites();
    if (durableLsn() == RedoFormat.lsn(from)) {
      rewind();
    } else if (!mayJoinWritesInFlight(inOrder)) {
      return false;
    }
    long end = stageable(buffer);
    long wholeBlocks = end - end % RedoFormat.PAYLOAD_BYTES;
    // A last block that no thread waits for is left out, so that the next write can overlap in
    // time.
    stage(buffer, awaitedLsn <= RedoFormat.lsn(wholeBlocks) ? wholeBlocks : end);
    if (from == staged) {
      return false;
    }
    send(file, from, inOrder);
    return true;
  }

  private boolean mayJoinWritesInFlight(boolean inOrder) {
    if (inOrder && ordered) {
      return System.nanoTime() - sentNanos >= spacingNanos()
          && writes.admits(MAX_ORDERED_IN_FLIGHT);
    }
    return staged % RedoFormat.PAYLOAD_BYTES == 0 && writes.admits(MAX_IN_FLIGHT);
  }

  private long spacingNanos() {
    return writes.latencyNanos() / MAX_IN_FLIGHT;
  }

  /** A write that is late may take very long, so its completion must begin the next. */
  @Override
  public long nanosUntilWritable(long lsn) {
    long elapsed = System.nanoTime() - sentNanos;
    if (!ordered || lsn <= sentLsn || elapsed >= writes.latencyNanos()) {
      return Long.MAX_VALUE;
    }
    long spacing = Math.max(1, spacingNanos());
    return spacing - elapsed % spacing;
  }

  /** Starts to write the staged redo from that position on. */
  private void send(PolarFile file, long from, boolean inOrder) {
    ordered = inOrder;
    sentNanos = System.nanoTime();
    sentLsn = RedoFormat.lsn(staged);
    IoCallback done = writes.add(sentLsn, completion);
    MemorySegment blocks = blocks(from);
    long offset = blockLsn(from) % files.fileBytes();
    emergency.recordWrite(blockLsn(from), blocks.byteSize());
    try {
      if (inOrder) {
        file.writeInOrder(offset, blocks, done);
      } else {
        file.writeAsync(offset, blocks, done);
      }
    } catch (RuntimeException e) {
      done.completed(new IOException("a redo write could not be started", e));
    }
  }

  /** Moves the last block to the start of the staging area. All staged redo must be durable. */
  private void rewind() {
    long block = blockOf(staged);
    if (block != firstBlock && staged % RedoFormat.PAYLOAD_BYTES != 0) {
      MemorySegment.copy(staging, stagingOffset(block), staging, 0, RedoFormat.BLOCK_BYTES);
    }
    firstBlock = block;
  }

  /** The end of the published redo that fits into the staging area and into its file. */
  private long stageable(LogBuffer buffer) {
    long blocksPerFile = files.fileBytes() / RedoFormat.BLOCK_BYTES;
    long blocks = Math.min(MAX_BLOCKS, blocksPerFile - firstBlock % blocksPerFile);
    return Math.min(buffer.published(), (firstBlock + blocks) * RedoFormat.PAYLOAD_BYTES);
  }

  private void stage(LogBuffer buffer, long end) {
    Invariant.check(
        staged <= end && end <= buffer.reserved(),
        "LogWriter",
        "the staged redo does not continue the log");
    while (staged < end) {
      long block = blockOf(staged);
      long base = stagingOffset(block);
      int offset = (int) (staged % RedoFormat.PAYLOAD_BYTES);
      int count = (int) Math.min(RedoFormat.PAYLOAD_BYTES - offset, end - staged);
      buffer.copyOut(staged, staging, base + RedoFormat.BLOCK_HEADER + offset, count);
      seal(block, RedoFormat.BLOCK_HEADER + offset + count);
      recent.add(
          RedoFormat.lsn(staged), staging.asSlice(base + RedoFormat.BLOCK_HEADER + offset, count));
      staged += count;
    }
    buffer.take(end);
    files.writing(RedoFormat.lsn(end));
  }

  private void seal(long block, int used) {
    long base = stagingOffset(block);
    staging.asSlice(base + used, RedoFormat.BLOCK_BYTES - used).fill((byte) 0);
    staging.set(INT, base + RedoFormat.BLOCK_MAGIC, RedoFormat.MAGIC_VALUE);
    staging.set(LONG, base + RedoFormat.BLOCK_LSN, block * RedoFormat.BLOCK_BYTES);
    staging.set(LONG, base + RedoFormat.BLOCK_EPOCH, epoch);
    staging.set(INT, base + RedoFormat.BLOCK_USED, used);
    staging.set(INT, base + RedoFormat.BLOCK_USED + 4, 0);
    staging.set(
        INT,
        base + RedoFormat.BLOCK_CRC,
        Hashes.crc32c(staging.asSlice(base + 4, RedoFormat.BLOCK_BYTES - 4).asByteBuffer()));
  }

  /** The staged blocks, from the one that contains the position. */
  private MemorySegment blocks(long position) {
    long start = stagingOffset(blockOf(position));
    return staging.asSlice(start, stagingOffset(blockOf(staged - 1) + 1) - start);
  }

  private long stagingOffset(long block) {
    return (block - firstBlock) * RedoFormat.BLOCK_BYTES;
  }

  private long fileOf(long position) {
    return blockLsn(position) / files.fileBytes();
  }

  private static long blockLsn(long position) {
    return blockOf(position) * RedoFormat.BLOCK_BYTES;
  }

  private static long blockOf(long position) {
    return position / RedoFormat.PAYLOAD_BYTES;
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
    return writes.durableLsn();
  }

  @Override
  public byte[] recentRedo(long fromLsn, long toLsn) {
    return recent.read(fromLsn, toLsn);
  }

  @Override
  public boolean inFlight() {
    return writes.any();
  }

  @Override
  public void onCompletion(Runnable listener) {
    completion = listener;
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
    return files.nearlyUsedUp(lsn) || emergency.nearlyUsedUp(lsn);
  }

  @Override
  public void release(long retainedLsn, long checkpointLsn) throws IOException {
    files.removeBelow(retainedLsn);
  }

  @Override
  public boolean awaitsRelease() {
    return false;
  }

  @Override
  public void close() {
    writes.awaitAll();
    try (arena) {
      files.close();
    }
  }
}
