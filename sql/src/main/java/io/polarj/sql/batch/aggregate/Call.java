package io.polarj.sql.batch.aggregate;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.batch.pipeline.BatchRun;
import io.polarj.sql.batch.vector.Form;
import io.polarj.sql.expr.aggregate.Aggregation;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.NumericTypes;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * An aggregate call. {@code aggregation} is its row form, which computes what has no primitive
 * state.
 *
 * @param arguments input fields, which have these types
 * @param roundsByOrder whether it adds floating-point numbers in the order of their rows
 */
@NullMarked
public record Call(
    String name,
    int[] arguments,
    List<ColumnType> types,
    ColumnType result,
    Aggregation aggregation,
    boolean roundsByOrder) {
  private boolean isSum() {
    return name.equals("SUM") || name.equals("AVG");
  }

  GroupStates newStates(BatchRun run) {
    GroupStates states = plainStates(run);
    return aggregation.distinctTypes().isEmpty() ? states : new DistinctStates(states, types, run);
  }

  private GroupStates plainStates(BatchRun run) {
    if (name.equals("COUNT")) {
      return new Counts();
    }
    ColumnType type = types.getFirst();
    boolean exact =
        type.kind() == TypeKind.DECIMAL
            || (MySqlTypes.isInteger(type) && type.kind() != TypeKind.BIT);
    if (isSum() && exact && result.kind() == TypeKind.DECIMAL) {
      return new ExactSums(type, name.equals("AVG"), run.allocateBuffer());
    }
    if (isSum() && roundsByOrder && NumericTypes.isApproximate(type)) {
      return new DoubleSums(name.equals("AVG"));
    }
    Accumulators boxed = new Accumulators(aggregation, name.equals("ANY_VALUE"), run.statement());
    return (name.equals("MIN") || name.equals("MAX")) && Form.ofColumn(type) != null
        ? new Extremes(type, name.equals("MIN") ? -1 : 1, boxed, run.allocateBuffer())
        : boxed;
  }
}
