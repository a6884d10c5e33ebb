package io.polarj.sql.batch.aggregate;

import io.polarj.sql.batch.vector.Groups;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.operator.Execution;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The states of one aggregate call for all groups. Only {@link #reduce} runs on workers. */
@NullMarked
interface GroupStates {
  /** What a batch adds to its groups. */
  interface Partial {
    /** {@code groups} has the number of each of the batch's groups. */
    void mergeInto(int[] groups);
  }

  /** It reads no state, raises no warning, and counts the memory of its result. */
  Partial reduce(List<Vector> arguments, Groups groups, Worker worker);

  long bytesPerGroup();

  void resize(int groups);

  Vector results(int groups, Execution context);
}
