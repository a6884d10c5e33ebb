package io.polarj.sql.operator;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.NearestQuery;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.engine.codec.vector.FloatVectors;
import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.metadata.variable.QueryVariables;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Reads rows that probably include the nearest to a vector, for a sort above to choose from.
 *
 * @param count the number of rows that the sort keeps or skips
 */
@NullMarked
public record VectorScan(IndexDef index, Expr vector, ToLongFunction<Execution> count)
    implements SearchScan {
  @Override
  public RowCursor open(Execution execution, Table table, ReadMode mode) {
    int bytes = table.def().columns().get(index.columns().getFirst().column()).type().length();
    if (vector.eval(Execution.NO_ROW, execution) instanceof byte[] origin
        && origin.length == bytes
        && FloatVectors.isFinite(FloatVectors.decode(origin))) {
      long effort = execution.settings().variable(QueryVariables.VECTOR_SEARCH_EFFORT);
      NearestQuery query =
          new NearestQuery(
              origin, count.applyAsLong(execution), (int) effort, execution::checkInterrupted);
      return table.nearest(execution.transaction(), index, query, mode);
    }
    // The distance function decides what NULL and invalid values mean.
    return table.scan(
        execution.transaction(), table.def().primary(), KeyRange.ALL, false, false, mode);
  }
}
