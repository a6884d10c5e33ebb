package io.polarj.sql.batch.vector;

import io.polarj.sql.memory.Allocation;
import org.jspecify.annotations.NullMarked;

/** Batch execution cannot continue, so the row operators run the plan instead. */
@NullMarked
public final class Abandoned extends RuntimeException {
  private static final long serialVersionUID = 1;

  public Abandoned(String reason) {
    super(reason, null, false, false);
  }

  /** Reserves memory for batches, which cannot spill. */
  public static void unlessReserved(Allocation allocation, long bytes) {
    if (!allocation.tryGrow(bytes)) {
      throw new Abandoned("out of work memory");
    }
  }
}
