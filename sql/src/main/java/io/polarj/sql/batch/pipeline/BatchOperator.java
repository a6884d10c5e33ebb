package io.polarj.sql.batch.pipeline;

import io.polarj.sql.operator.Operator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A physical operator on batches. Immutable. */
@NullMarked
public interface BatchOperator extends Operator {
  /**
   * Does the work that precedes the first batch, such as building a hash table. Inputs are opened
   * through {@link BatchRun#open}.
   *
   * @param filters rows that fail one of these are of no use above, and may be omitted
   */
  Pipeline open(BatchRun run, List<KeyFilter> filters);

  @Override
  List<BatchOperator> inputs();

  /** Whether it returns rows of one table, in the order of the primary key. */
  default boolean keepsTableOrder() {
    return false;
  }

  /** EXPLAIN omits an operator that only renumbers the fields of its input. */
  default boolean onlyMovesFields() {
    return false;
  }
}
