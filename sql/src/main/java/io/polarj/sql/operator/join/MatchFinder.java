package io.polarj.sql.operator.join;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.JoinCounts;
import io.polarj.sql.operator.RowSource;
import org.jspecify.annotations.NullMarked;

/** A method of finding the rows that join with a left row. Immutable. */
@NullMarked
public interface MatchFinder {
  /** One run of the method. */
  interface Matches extends AutoCloseable {
    /** The joined rows, which are valid until the next call. */
    RowSource of(Object[] leftRow);

    @Override
    default void close() {}
  }

  Matches matches(Execution execution, JoinCounts counts);
}
