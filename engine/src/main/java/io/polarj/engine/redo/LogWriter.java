package io.polarj.engine.redo;

import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.background.BackgroundThreads;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.redo.OutOfSpaceState.WriteKind;
import io.polarj.platform.Invariant;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteOrder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.zip.CRC32C;

/**
 * The redo writer. It takes published groups from the {@link LogBuffer}, packs them into blocks,
 * and writes and syncs them. Thread-safe.
 *
 * <p>Redo passes through these stages, each in LSN order except for publishing:
 *
 * <pre>
 * Stage      Reached by   Meaning
 * RESERVED   reserve      one atomic addition has assigned the group's LSNs
 * PUBLISHED  publish      the group is in the log buffer, where it waits for all earlier groups
 * STAGED     stage        it is copied into checksummed blocks, and its buffer range is free again
 * DURABLE    writeRound   the blocks are written and synced, and durableLsn has advanced
 * </pre>
 *
 * <p>Group commit needs no dedicated thread. A thread that waits for an LSN while no write is in
 * flight takes {@code writing} and writes everything published, for all waiters. Other waiters
 * park. After each round, the writer wakes those whose LSN is durable and one more, which writes
 * next. A background thread writes the redo that no thread waits for.
 *
 * <p>The states of the log:
 *
 * <pre>
 * From          To            When
 * RUNNING       OUT OF SPACE  a write fails with ENOSPC; its staged blocks are kept
 * OUT OF SPACE  RUNNING       a retry succeeds ({@link OutOfSpaceState})
 * either        FAILED        any other error, ENOSPC during shutdown, or a call of fail
 * </pre>
 *
 * <p>Invariants:
 *
 * <ul>
 *   <li>The durable LSN never decreases and never passes an unpublished group. It may lie inside a
 *       group, because a write ends at the size limit or at the end of a file.
 *   <li>At most one write is in flight. It has at most {@link #MAX_WRITE_BYTES} and stays within
 *       one file, which bounds what a crash can tear.
 *   <li>A partly filled last block is rewritten with its durable payload unchanged.
 *   <li>A write that was refused for lack of space is retried with the same bytes at the same
 *       offset.
 *   <li>Every block carries its LSN and the writer's epoch, so recovery cannot mistake the remains
 *       of an earlier writer or a recycled file for the continuation of the log.
 *   <li>FAILED is final. No further write begins, and every wait for redo that is not durable
 *       throws.
 * </ul>
 */
public final class LogWriter implements AutoCloseable {
  /**
   * The largest single write. Recovery relies on it to distinguish a torn end from a damaged log.
   */
  public static final int MAX_WRITE_BYTES = 1 << 20;

  private static final ValueLayout.OfInt INT =
      ValueLayout.JAVA_INT.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final ValueLayout.OfLong LONG =
      ValueLayout.JAVA_LONG.withOrder(ByteOrder.LITTLE_ENDIAN);
  private static final int MAX_BLOCKS = MAX_WRITE_BYTES / RedoFormat.BLOCK_BYTES;
  private static final int SPINS = 100;
  private static final long IDLE_WRITE_NANOS = 10_000_000;

  private static final class Waiter {
    final Thread thread = Thread.currentThread();
    final long lsn;
    Waiter next;

    Waiter(long lsn) {
      this.lsn = lsn;
    }
  }

  private final RedoFiles files;
  private final long epoch;
  private final Arena arena = Arena.ofShared();
  private final LogBuffer buffer;
  private final ReentrantLock writing = new ReentrantLock();
  private final MemorySegment staging;
  private final AtomicReference<Waiter> waiters = new AtomicReference<>();
  private final List<LongConsumer> listeners = new CopyOnWriteArrayList<>();
  private final BackgroundThreads threads;
  private final BackgroundThread background;
  private final RemoteDurability remote = new RemoteDurability(this::durableLsn);
  private final LongAdder groups = new LongAdder();
  private final LongAdder bufferWaits = new LongAdder();
  private long written; // A position. Guarded by the lock.
  private volatile long writes; // Changed under the lock.
  private int staged; // The number of staged blocks not yet written. Guarded by the lock.
  private long stagedEnd;
  private volatile long refusedNanos; // When the last write failed with ENOSPC, or 0.
  private volatile long durableLsn;

  private volatile boolean idle;

  /**
   * Continues the log at {@code startLsn}. {@code tail} is the payload of the block that contains
   * that LSN, up to the LSN. It is empty at a block boundary.
   */
  public LogWriter(RedoFiles files, int bufferBytes, long epoch, long startLsn, byte[] tail) {
    this.files = files;
    this.epoch = epoch;
    this.written = RedoFormat.position(startLsn);
    this.durableLsn = startLsn;
    if (tail.length != written % RedoFormat.PAYLOAD_BYTES) {
      throw new IllegalArgumentException("tail of " + tail.length + " bytes at LSN " + startLsn);
    }
    this.buffer = new LogBuffer(arena, bufferBytes, written);
    this.staging = arena.allocate(MAX_WRITE_BYTES, RedoFormat.BLOCK_BYTES);
    MemorySegment.copy(
        tail, 0, staging, ValueLayout.JAVA_BYTE, RedoFormat.BLOCK_HEADER, tail.length);
    this.threads = files.threads();
    this.background = threads.essential("redo-writer", this::writeIdleRedo);
    threads.onFailure(_ -> {
      remote.abort();
      wakeWaiters();
    });
    background.start();
  }

  /**
   * The listener receives the durable LSN after each write, on the writing thread. It must not
   * block.
   */
  public void addListener(LongConsumer listener) {
    listeners.add(listener);
  }

  public long newestLsn() {
    return RedoFormat.lsn(buffer.reserved());
  }

  public long durableLsn() {
    return durableLsn;
  }

  /** Durability on synchronous standbys. All other methods concern the local volume only. */
  public RemoteDurability remote() {
    return remote;
  }

  public long epoch() {
    return epoch;
  }

  /** The number of writes, each followed by a sync. */
  public long writes() {
    return writes;
  }

  /** The status variables of the log buffer. */
  public Map<String, Long> counters() {
    return Map.of("Innodb_log_write_requests", groups.sum(), "Innodb_log_waits", bufferWaits.sum());
  }

  /** The out-of-space state of the whole engine, not only of the log. */
  public OutOfSpaceState outOfSpaceState() {
    return files.outOfSpaceState();
  }

  /** Why the log has failed, or null. */
  public Throwable failure() {
    return threads.failure();
  }

  /** The node's background threads. The node and its log fail together. */
  public BackgroundThreads threads() {
    return threads;
  }

  /** Reserves a group's range. The same thread must publish it soon, because later groups wait. */
  public long reserve(int length) {
    return buffer.reserve(length);
  }

  /** Copies a finished group to its reserved range, waiting while the buffer is full. */
  public void publish(long position, byte[] group, int length) {
    groups.increment();
    if (!buffer.isFree(position, length)) {
      bufferWaits.increment();
    }
    while (!buffer.isFree(position, length)) {
      requireNotFailed();
      if (!writeSome()) {
        LockSupport.parkNanos(20_000);
      }
    }
    buffer.publish(position, group, length);
    if (idle) {
      idle = false;
      background.wake();
    }
  }

  /** Returns when all redo below the LSN is durable. Throws {@code StorageFailure}. */
  public void waitDurable(long lsn) {
    waitDurable(lsn, () -> false);
  }

  /** Also throws if {@code cancelled} becomes true while storage has no space for the redo. */
  public void waitDurable(long lsn, BooleanSupplier cancelled) {
    if (lsn > newestLsn()) {
      throw new IllegalArgumentException("LSN " + lsn + " is not reserved yet");
    }
    for (int spins = 0; durableLsn < lsn; spins++) {
      requireNotFailed();
      if (writeSome()) {
        continue;
      }
      if (spins < SPINS) {
        Thread.onSpinWait();
        continue;
      }
      if (refusedNanos != 0 && cancelled.getAsBoolean()) {
        throw new EngineException.StorageFailure(
            "the connection was killed while storage had no space for its redo; the outcome is unknown",
            null);
      }
      Waiter waiter = new Waiter(lsn);
      push(waiter);
      // The holder of the lock checks the waiters after releasing it, and so finds this one.
      if (durableLsn < lsn && writing.isLocked() && failure() == null) {
        LockSupport.parkNanos(this, 1_000_000_000L);
      } else if (backingOff()) {
        LockSupport.parkNanos(this, IDLE_WRITE_NANOS);
      } else {
        Thread.yield(); // An earlier group is reserved but not yet published.
      }
    }
  }

  private void push(Waiter waiter) {
    do {
      waiter.next = waiters.get();
    } while (!waiters.compareAndSet(waiter.next, waiter));
  }

  /** Writes the published redo unless another thread is writing. Returns whether it wrote any. */
  private boolean writeSome() {
    if (backingOff() || !writing.tryLock()) {
      return false;
    }
    boolean wrote;
    try {
      wrote = writeRound();
    } finally {
      writing.unlock();
    }
    wakeWaiters();
    if (wrote) {
      long lsn = durableLsn;
      for (LongConsumer listener : listeners) {
        listener.accept(lsn);
      }
    }
    return wrote;
  }

  /** Whether it is too early to retry a write that failed with ENOSPC. */
  private boolean backingOff() {
    long refused = refusedNanos;
    return refused != 0 && System.nanoTime() - refused < OutOfSpaceState.PAUSE_MILLIS * 1_000_000;
  }

  /** Wakes the waiters whose LSN is durable, and one of the others to do the next write. */
  private void wakeWaiters() {
    Waiter waiter = waiters.getAndSet(null);
    boolean writerWoken = false;
    while (waiter != null) {
      Waiter next = waiter.next;
      if (waiter.lsn <= durableLsn || failure() != null) {
        LockSupport.unpark(waiter.thread);
      } else if (!writerWoken) {
        writerWoken = true;
        LockSupport.unpark(waiter.thread);
      } else {
        push(waiter);
      }
      waiter = next;
    }
  }

  @SuppressWarnings("NonAtomicVolatileUpdate") // One thread writes at a time.
  private boolean writeRound() {
    if (failure() != null) {
      return false;
    }
    long blockLsn = written / RedoFormat.PAYLOAD_BYTES * RedoFormat.BLOCK_BYTES;
    long inFile = blockLsn % files.fileBytes();
    if (staged == 0 && !stage(blockLsn, files.fileBytes() - inFile)) {
      return false;
    }
    int blocks = staged;
    long end = stagedEnd;
    if (end <= written || end > buffer.reserved()) {
      fail(Invariant.violation("LogWriter", "the staged redo does not continue the log"));
      return false;
    }
    try {
      var file = files.writable(blockLsn / files.fileBytes());
      file.write(inFile, staging.asSlice(0, (long) blocks * RedoFormat.BLOCK_BYTES));
      file.sync();
    } catch (IOException | RuntimeException e) {
      if (outOfSpaceState().recordIfRetryable(WriteKind.REDO, e)) {
        refusedNanos = System.nanoTime() | 1;
      } else {
        fail(e);
      }
      return false;
    }
    if (refusedNanos != 0) {
      refusedNanos = 0;
      outOfSpaceState().ended(WriteKind.REDO);
    }
    staged = 0;
    written = end;
    writes++;
    durableLsn = RedoFormat.lsn(end);
    if (end % RedoFormat.PAYLOAD_BYTES != 0 && blocks > 1) {
      MemorySegment.copy(
          staging,
          (long) (blocks - 1) * RedoFormat.BLOCK_BYTES,
          staging,
          0,
          RedoFormat.BLOCK_BYTES);
    }
    return true;
  }

  /** Stages as much published redo as fits into one write. Returns false if there is none. */
  private boolean stage(long blockLsn, long bytesLeft) {
    long end = buffer.published();
    if (end == written) {
      return false;
    }
    long blocks = Math.min(MAX_BLOCKS, bytesLeft / RedoFormat.BLOCK_BYTES);
    long first = written - written % RedoFormat.PAYLOAD_BYTES;
    stagedEnd = Math.min(end, first + blocks * RedoFormat.PAYLOAD_BYTES);
    staged = fillStaging(stagedEnd, blockLsn);
    buffer.take(stagedEnd);
    return true;
  }

  private int fillStaging(long end, long firstBlockLsn) {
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

  private long writeIdleRedo() {
    if (newestLsn() == durableLsn) {
      idle = true;
      if (newestLsn() == durableLsn && !background.stopping()) {
        LockSupport.park(this);
      }
      idle = false;
    }
    LockSupport.parkNanos(this, IDLE_WRITE_NANOS);
    while (writeSome()) {
      Thread.onSpinWait();
    }
    return 0;
  }

  private void requireNotFailed() {
    Throwable cause = failure();
    if (cause != null) {
      throw new EngineException.StorageFailure(
          "redo could not be written; nothing after LSN "
              + durableLsn
              + " is durable; restart the engine when storage works again",
          cause);
    }
  }

  /** Fails the log and its node. Nothing is written afterwards. */
  public void fail(Throwable cause) {
    threads.fail(cause);
  }

  /**
   * Stops without writing the remaining redo. Waits for a write in flight, which may be that of a
   * committing thread. The log must have failed or be unused, so that no other write begins.
   */
  @Override
  public void close() {
    background.close();
    writing.lock();
    try {
      arena.close();
    } finally {
      writing.unlock();
    }
  }
}
