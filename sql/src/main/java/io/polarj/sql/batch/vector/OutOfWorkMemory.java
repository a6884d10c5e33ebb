package io.polarj.sql.batch.vector;

import io.polarj.sql.memory.Allocation;
import org.jspecify.annotations.NullMarked;

/**
 * A structure of batches cannot grow. The operator that owns it catches this, and continues with
 * smaller batches or with a collection that spills.
 */
@NullMarked
public final class OutOfWorkMemory extends RuntimeException {
  private static final long serialVersionUID = 1;

  public OutOfWorkMemory() {
    super(null, null, false, false);
  }

  public static void unlessReserved(Allocation allocation, long bytes) {
    if (!allocation.tryGrow(bytes)) {
      throw new OutOfWorkMemory();
    }
  }
}
