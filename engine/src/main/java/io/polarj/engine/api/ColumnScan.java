package io.polarj.engine.api;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A consistent read of some columns of a table, divided into parts in the order of the primary key.
 * One thread takes the parts, and any thread may read them; see {@link
 * Transaction#beginParallelReads}.
 */
@Internal
@NullMarked
public interface ColumnScan {
  /** Lets a scan omit rows that its caller would reject. */
  interface Pruning {
    /**
     * Whether no row is wanted whose number in a column is NULL or lies between these two.
     *
     * @param position the column's position among those that are read
     */
    boolean excludes(int position, long min, long max);
  }

  /** Counts the arrays of one part. What is still reserved after the read is the caller's. */
  interface Memory {
    Memory UNCOUNTED =
        new Memory() {
          @Override
          public void reserve(long bytes) {}

          @Override
          public void release(long bytes) {}
        };

    /** Precedes an allocation, and refuses it by throwing. It must not block. */
    void reserve(long bytes);

    void release(long bytes);
  }

  /** A few megabytes of the table. */
  interface Part {
    /** Throws {@code NotSupported} if the values are too long, or a number has no 64-bit form. */
    Rows read(Pruning pruning, Memory memory);

    /**
     * Whether {@link #read} has refused these columns, and no row of the part has changed since.
     */
    default boolean wasRefused() {
      return false;
    }

    /** Reads without counting the memory. */
    default Rows read(Pruning pruning) {
      return read(pruning, Memory.UNCOUNTED);
    }

    /** The same rows one at a time, for a part whose columns cannot be read at once. */
    RowCursor rows();
  }

  record Rows(int count, List<ColumnValues> columns) {}

  /** Returns null after the last part. */
  @Nullable Part next();
}
