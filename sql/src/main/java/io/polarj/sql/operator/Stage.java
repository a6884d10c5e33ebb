package io.polarj.sql.operator;

/** A step that turns each input row into output rows, whatever the other input rows are. */
public interface Stage {
  /** Closing the result closes {@code rows}. */
  RowSource over(RowSource rows, Execution execution);

  /** Whether several threads may now run the stage over different rows. */
  default boolean shareable() {
    return true;
  }

  /** Releases the state that all calls of {@link #over} share. */
  default void release() {}
}
