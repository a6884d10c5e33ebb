package io.polarj.storage.repair;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.ChunkId;
import java.util.Map;

/**
 * Reads and verifies every allocated block on this node once per period, one block at a time.
 * Damage is repaired as after any read. While clients are active, it reads only as fast as the
 * period requires, and otherwise at the rate limit. After each chunk that this node leads, it
 * starts a {@link Comparison}. An operator can start a pass at any time, even if the period is 0.
 *
 * <p>Sans-I/O. Confined to one event loop.
 */
public final class Scrubber {
  private static final long TICK_NANOS = 50_000_000L;
  private static final long SLEEP_NANOS = 60_000_000_000L;
  private static final long SECOND_NANOS = 1_000_000_000L;

  /** Keeps thousands of empty chunks from being compared all at once. */
  private static final int MAX_CHUNKS_PER_TICK = 32;

  private final ScrubSettings settings;
  private final EventLoop loop;
  private final Repairs repairs;
  private final Comparison comparison;
  private Timer timer;
  private ChunkId chunk;
  private int block;
  private boolean reading;
  private boolean busy;
  private long busyUntilNanos;
  private boolean closed;
  private boolean betweenPasses;
  private boolean sleeping;
  private boolean hurried;
  private long passBeganNanos;
  private long lastTickNanos;
  private long passBlocks;
  private long passDone;
  private double budget;
  private int chunksThisTick;
  private long passes;
  private long scrubbed;

  public Scrubber(ScrubSettings settings, EventLoop loop, Repairs repairs) {
    this.settings = settings;
    this.loop = loop;
    this.busyUntilNanos = loop.clock().nanoTime();
    this.repairs = repairs;
    this.comparison = repairs.comparison();
  }

  /** Begins the first pass. */
  public void start() {
    if (settings.periodMillis() > 0) {
      beginPass();
      tick();
    }
  }

  /**
   * Starts a pass at the rate limit, regardless of client load. Does nothing if such a pass is
   * running.
   */
  public void hurry() {
    if (closed || hurried) {
      return;
    }
    beginPass();
    hurried = true;
    if (sleeping) {
      timer.cancel();
    }
    if (timer == null || sleeping) {
      tick();
    }
  }

  public void close() {
    closed = true;
    if (timer != null) {
      timer.cancel();
    }
  }

  /** Records a client request, or a write that this node receives as a follower. */
  public void clientActive() {
    busy = true;
  }

  /** Records that a client may be reading the disk directly for that long. */
  public void clientActiveFor(long nanos) {
    busy = true;
    busyUntilNanos = loop.clock().nanoTime() + nanos;
  }

  /** Complete passes over the disk since the start. */
  public long passes() {
    return passes;
  }

  /** Blocks read since start. */
  public long scrubbed() {
    return scrubbed;
  }

  /** The progress of the current pass, in thousandths. */
  public int progressPermille() {
    return betweenPasses || passBlocks == 0
        ? 1000
        : (int) Math.min(1000, passDone * 1000 / passBlocks);
  }

  private void beginPass() {
    long now = loop.clock().nanoTime();
    passBeganNanos = now;
    lastTickNanos = now;
    passDone = 0;
    passBlocks = repairs.allocatedBlocks();
    budget = 0;
    chunk = null;
    block = 0;
    betweenPasses = false;
  }

  private void tick() {
    timer = null;
    if (closed || (betweenPasses && settings.periodMillis() == 0)) {
      return;
    }
    long now = loop.clock().nanoTime();
    sleeping =
        betweenPasses && now - passBeganNanos + SLEEP_NANOS < settings.periodMillis() * 1_000_000L;
    timer = loop.schedule(sleeping ? SLEEP_NANOS : TICK_NANOS, this::tick);
    if (betweenPasses) {
      if (now - passBeganNanos >= settings.periodMillis() * 1_000_000L) {
        beginPass();
      }
      return;
    }
    double limit =
        (double) settings.bytesPerSecondFor(passBlocks * DiskGeometry.BLOCK_BYTES)
            / DiskGeometry.BLOCK_BYTES;
    double rate = busy && !hurried ? Math.min(limit, neededRate(now)) : limit;
    busy &= now - busyUntilNanos < 0;
    chunksThisTick = 0;
    double perTick = Math.max(1, limit * TICK_NANOS / SECOND_NANOS);
    budget = Math.min(perTick, budget + rate * (now - lastTickNanos) / SECOND_NANOS);
    lastTickNanos = now;
    next();
  }

  /** The blocks per second needed to finish the pass in 90% of the period. */
  private double neededRate(long now) {
    double left = settings.periodMillis() * 0.9e-3 - (now - passBeganNanos) * 1e-9;
    double blocks = Math.max(1, passBlocks - passDone);
    return left <= 0 ? Double.MAX_VALUE : blocks / left;
  }

  private void next() {
    if (closed || reading || betweenPasses || budget < 1) {
      return;
    }
    ReplicaHealth replica = findBlock();
    if (replica == null) {
      return;
    }
    budget--;
    reading = true;
    replica
        .sectors()
        .verify(
            block++,
            error -> {
              reading = false;
              passDone++;
              scrubbed++;
              replica.scrubbed++;
              next();
            });
  }

  /** Moves to the next allocated block; null at the end of the pass or of this tick. */
  private ReplicaHealth findBlock() {
    while (chunksThisTick < MAX_CHUNKS_PER_TICK) {
      Map.Entry<ChunkId, ReplicaHealth> at =
          chunk == null ? repairs.replicas().firstEntry() : repairs.replicas().ceilingEntry(chunk);
      if (at == null) {
        endPass();
        return null;
      }
      ReplicaHealth replica = at.getValue();
      if (!at.getKey().equals(chunk)) {
        chunk = at.getKey();
        block = 0;
      }
      int found =
          block < replica.blocks().blockCount() ? replica.blocks().nextAllocated(block) : -1;
      if (found >= 0) {
        block = found;
        return replica;
      }
      chunksThisTick++;
      replica.passes++;
      comparison.begin(replica);
      Map.Entry<ChunkId, ReplicaHealth> after = repairs.replicas().higherEntry(chunk);
      if (after == null) {
        endPass();
        return null;
      }
      chunk = after.getKey();
      block = 0;
    }
    return null;
  }

  private void endPass() {
    passes++;
    betweenPasses = true;
    hurried = false;
  }
}
