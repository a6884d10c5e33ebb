package io.polarj.sql.memory;

import io.polarj.engine.api.LongReads;
import io.polarj.engine.api.ReadMode;
import java.util.IdentityHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Counts the long stored rows that one thread of a statement reads: the longest row of each scan,
 * and the temporary copies of the longest of all. Nothing is released before the work ends, so a
 * row that was read once is not refused later. Not thread-safe.
 */
@NullMarked
public final class StoredRowMemory implements LongReads.Counter {
  /** The stored row and its decoded values. */
  private static final int COPIES_PER_SCAN = 2;

  /** The buffers that convert text, or another version of the row and its undo record. */
  private static final int TEMPORARY_COPIES = 4;

  private final Allocation memory;
  private @Nullable IdentityHashMap<ReadMode, Integer> longestByScan;
  private int longest;

  private StoredRowMemory(Allocation memory) {
    this.memory = memory;
  }

  /** Runs work that fails with error 4081 or 4082 if there is no memory for a row that it reads. */
  public static <T extends @Nullable Object> T reading(
      ConnectionMemory connection, Supplier<T> work) {
    try (Allocation memory = connection.allocate()) {
      return LongReads.counted(new StoredRowMemory(memory), work);
    }
  }

  /** Like {@link #reading}, for work without a result. */
  public static void run(ConnectionMemory connection, Runnable work) {
    var _ =
        reading(
            connection,
            () -> {
              work.run();
              return true;
            });
  }

  @Override
  public void allocates(int bytes) {
    if (bytes > longest) {
      memory.add((long) TEMPORARY_COPIES * (bytes - longest));
      longest = bytes;
    }
  }

  @Override
  public void holds(ReadMode scan, int bytes) {
    if (longestByScan == null) {
      longestByScan = new IdentityHashMap<>();
    }
    int held = longestByScan.getOrDefault(scan, 0);
    if (bytes > held) {
      memory.add((long) COPIES_PER_SCAN * (bytes - held));
      longestByScan.put(scan, bytes);
    }
  }
}
