package io.polarj.engine.api;

import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reports the long stored values that a thread reads to the {@link Counter} of its statement. Work
 * that has no counter, such as purge, is never refused.
 */
@Internal
@NullMarked
public final class LongReads {
  /** A shorter value takes no more memory than the pages that a cursor copies. */
  private static final int MIN_BYTES = 32 << 10;

  /** Refuses a read by throwing. It must not block, because the reader may hold a latch. */
  public interface Counter {
    /** A buffer for one row, undo record or block is about to be allocated. */
    void allocates(int bytes);

    /** A scan keeps a row while others are read. Each scan has its own instance of the mode. */
    void holds(ReadMode scan, int bytes);
  }

  private static final Counter NONE =
      new Counter() {
        @Override
        public void allocates(int bytes) {}

        @Override
        public void holds(ReadMode scan, int bytes) {}
      };

  private static final ScopedValue<Counter> COUNTER = ScopedValue.newInstance();

  private LongReads() {}

  public static <T extends @Nullable Object> T counted(Counter counter, Supplier<T> work) {
    return ScopedValue.where(COUNTER, counter).call(work::get);
  }

  /** For work that must not fail, such as a rollback. */
  public static void uncounted(Runnable work) {
    ScopedValue.where(COUNTER, NONE).run(work);
  }

  /** Returns a buffer for stored bytes, unless the counter refuses it. */
  public static byte[] allocate(int bytes) {
    if (bytes > MIN_BYTES) {
      COUNTER.orElse(NONE).allocates(bytes);
    }
    return new byte[bytes];
  }

  /** See {@link Counter#holds}. */
  public static void hold(ReadMode scan, int bytes) {
    if (bytes > MIN_BYTES) {
      COUNTER.orElse(NONE).holds(scan, bytes);
    }
  }
}
