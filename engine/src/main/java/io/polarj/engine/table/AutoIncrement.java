package io.polarj.engine.table;

import io.polarj.engine.schema.AutoIncrementSequence;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import java.util.function.LongUnaryOperator;

/**
 * The unsigned AUTO_INCREMENT counter of a table. The dictionary stores a bound that runs ahead of
 * it, and recovery continues from that bound: a crash can skip values but never repeats one. The
 * bound is logged before the row commits, so it needs no flush of its own. Thread-safe.
 */
public final class AutoIncrement {
  private static final int AHEAD = 256;

  /** Columns with at most this range have no values to spare, so their bound is exact. */
  private static final long SMALL_RANGE = 65_535;

  private final AtomicLong next;
  private final LongConsumer store;
  private volatile long bound;

  /** {@code store} writes a new bound to the dictionary. */
  public AutoIncrement(long next, LongConsumer store) {
    this.next = new AtomicLong(next == 0 ? 1 : next);
    this.bound = next;
    this.store = store;
  }

  long advance(LongUnaryOperator function, AutoIncrementSequence sequence) {
    long previous =
        next.getAndUpdate(value -> AutoIncrementSequence.max(value, function.applyAsLong(value)));
    long needed = next.get();
    if (Long.compareUnsigned(needed, bound) > 0) {
      raiseBound(needed, sequence);
    }
    return previous;
  }

  long peek() {
    return next.get();
  }

  private synchronized void raiseBound(long needed, AutoIncrementSequence sequence) {
    if (Long.compareUnsigned(needed, bound) > 0) {
      long ahead = sequence.skip(needed, AHEAD);
      long raised = sequence.allows(SMALL_RANGE + 1) && sequence.allows(ahead) ? ahead : needed;
      store.accept(raised);
      bound = raised;
    }
  }

  /** Sets the counter, possibly lowering it. The caller has blocked the table's writers. */
  synchronized void reset(long value) {
    next.set(value);
    storeExact();
  }

  /** Stores the exact counter instead of a bound, for a clean shutdown. */
  public synchronized void storeExact() {
    if (bound != next.get()) {
      store.accept(next.get());
      bound = next.get();
    }
  }
}
