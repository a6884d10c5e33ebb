package io.polarj.sql.expr;

import io.polarj.sql.error.SqlError;
import java.math.BigDecimal;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What running statements keep of rows: for sorts, joins, groups, subqueries. They share a part of
 * the heap, and one that needs more than is left fails, so that the others go on. The sizes are
 * estimates. One statement's; the shared part: any thread.
 */
public final class StatementMemory implements AutoCloseable {
  private static final long STEP = 1 << 20;

  /** The part of the heap that all statements share. */
  public static final class Budget {
    private final long limit;
    private final AtomicLong used = new AtomicLong();

    public Budget(long limit) {
      this.limit = limit;
    }

    /** Half of the heap. */
    public static Budget ofHeap() {
      return new Budget(Runtime.getRuntime().maxMemory() / 2);
    }

    public long used() {
      return used.get();
    }
  }

  private final Budget budget;
  private long taken;
  private long used;

  public StatementMemory(Budget budget) {
    this.budget = budget;
  }

  public void keepRow(Object[] row) {
    keep(size(row));
  }

  void keep(long bytes) {
    used += bytes;
    if (used > taken) {
      long more = Math.max(STEP, used - taken);
      if (budget.used.addAndGet(more) > budget.limit) {
        budget.used.addAndGet(-more);
        throw SqlError.OUT_OF_SORTMEMORY.with();
      }
      taken += more;
    }
  }

  long retainedBytes() {
    return used;
  }

  /** The bytes stay reserved for this statement, which can use them again. */
  void release(long bytes) {
    used -= bytes;
  }

  static long size(Object[] row) {
    long size = 16 + 8L * row.length;
    for (Object value : row) {
      size +=
          switch (value) {
            case null -> 0;
            case String text -> 48 + text.length();
            case byte[] bytes -> 16 + bytes.length;
            case Long number -> 24;
            case BigDecimal number -> 40;
            default -> 56;
          };
    }
    return size;
  }

  @Override
  public void close() {
    budget.used.addAndGet(-taken);
    taken = 0;
    used = 0;
  }
}
