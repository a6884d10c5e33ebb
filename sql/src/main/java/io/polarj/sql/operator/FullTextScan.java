package io.polarj.sql.operator;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.api.Table;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.MatchFunction;

/**
 * Reads the rows that a MATCH finds, most relevant first.
 *
 * @param acceptsUnmatched whether the condition also holds for a relevance of 0, as {@code MATCH
 *     ... > ?} can
 */
public record FullTextScan(MatchFunction match, Expr text, Expr acceptsUnmatched)
    implements SearchScan {
  @Override
  public RowCursor open(Execution execution, Table table, ReadMode mode) {
    if (acceptsUnmatched.holds(Execution.NO_ROW, execution)) {
      return table.scan(
          execution.transaction(), table.def().primary(), KeyRange.ALL, false, false, mode);
    }
    return match.search(text.eval(Execution.NO_ROW, execution), execution).rows(mode);
  }
}
