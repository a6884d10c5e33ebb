package io.polarj.sql.batch.join;

import io.polarj.sql.batch.pipeline.KeyFilter;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import io.polarj.sql.memory.Allocation;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The rows of a join's build side. The rows of a key form a list, in their order. A key with a NULL
 * matches nothing. Immutable once it is built.
 */
@NullMarked
interface JoinTable {
  /** The position after the last row of a key. */
  int END = -1;

  boolean isEmpty();

  boolean hasNullKey();

  /** For each of these rows, the position of the first row with its keys. */
  int[] first(int rows, List<Vector> keys, Worker worker);

  int next(int position);

  /** The most rows that one call of {@link #rows} should fetch for a batch of this size. */
  int maxPairs(int probeRows);

  Batch rows(int[] positions);

  /** What the probe side's fields need to find a partner. */
  List<KeyFilter> filters(Allocation memory);
}
