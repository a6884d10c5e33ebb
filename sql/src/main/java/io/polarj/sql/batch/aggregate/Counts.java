package io.polarj.sql.batch.aggregate;

import io.polarj.sql.batch.vector.Groups;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.operator.Execution;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** COUNT. */
@NullMarked
final class Counts implements GroupStates {
  private long[] counts = {};

  @Override
  public Partial reduce(List<Vector> arguments, Groups groups, Worker worker) {
    worker.keep((long) Integer.BYTES * groups.count());
    int[] ids = groups.ids();
    long[][] required = arguments.stream().map(Vector::numbers).toArray(long[][]::new);
    int[] own = new int[groups.count()];
    for (int row = 0; row < ids.length; row++) {
      int counted = 1;
      for (long[] argument : required) {
        counted = argument[row] == Vector.NULL ? 0 : counted;
      }
      own[ids[row]] += counted;
    }
    return into -> {
      for (int group = 0; group < own.length; group++) {
        counts[into[group]] += own[group];
      }
    };
  }

  @Override
  public long bytesPerGroup() {
    return Long.BYTES;
  }

  @Override
  public void resize(int groups) {
    counts = Arrays.copyOf(counts, groups);
  }

  @Override
  public Vector results(int groups, Execution context) {
    return Vector.integers(Arrays.copyOf(counts, groups));
  }
}
