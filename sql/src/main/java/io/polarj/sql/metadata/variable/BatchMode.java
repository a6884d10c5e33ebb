package io.polarj.sql.metadata.variable;

import org.jspecify.annotations.NullMarked;

/** The values of polarj_batch_execution. */
@NullMarked
public enum BatchMode {
  OFF,
  /** Where the planner expects batches to cost less than rows. */
  ON,
  /** Wherever batches are possible. */
  FORCED
}
