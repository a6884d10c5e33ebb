package io.polarj.sql.expr;

import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.value.fulltext.FullTextSearch;
import io.polarj.sql.value.fulltext.SearchContext;
import io.polarj.sql.value.fulltext.SearchRequest;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import org.apache.calcite.sql.SqlFunction;
import org.apache.calcite.sql.SqlFunctionCategory;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.type.OperandTypes;

/**
 * MATCH ... AGAINST, bound to a FULLTEXT index. Its operands are the search text and the index's
 * columns.
 */
public final class MatchFunction extends SqlFunction {
  /** The names under which the parser and the validator know the modes. */
  public static final String NATURAL = "MATCH AGAINST";

  public static final String BOOLEAN = "MATCH AGAINST IN BOOLEAN MODE";
  public static final String EXPANDED = "MATCH AGAINST WITH QUERY EXPANSION";
  public static final List<String> MODES = List.of(NATURAL, BOOLEAN, EXPANDED);

  /** The name of the ordinary function that searches a MyISAM table's columns without an index. */
  public static final String UNINDEXED = "MATCH WITHOUT INDEX";

  private final long tableId;
  private final int past;
  private final IndexDef index;
  private final SearchRequest.Mode mode;

  /** {@link SearchRequest} describes {@code past}. */
  public MatchFunction(String mode, TableDef table, int past, IndexDef index) {
    // Calcite compares operators by name.
    super(
        mode + " #" + index.id() + "@" + past,
        SqlKind.OTHER_FUNCTION,
        _ -> MySqlTypes.of(MySqlTypes.DOUBLE, true),
        null,
        OperandTypes.VARIADIC,
        SqlFunctionCategory.USER_DEFINED_FUNCTION);
    this.tableId = table.id();
    this.past = past;
    this.index = index;
    this.mode =
        switch (mode) {
          case BOOLEAN -> SearchRequest.Mode.BOOLEAN;
          case EXPANDED -> SearchRequest.Mode.EXPANDED;
          default -> SearchRequest.Mode.NATURAL;
        };
  }

  public IndexDef index() {
    return index;
  }

  /** The statement's search for a value of the first operand. */
  public FullTextSearch search(Object text, EvalContext context) {
    if (!(context instanceof SearchContext statement)) {
      throw SqlError.WRONG_ARGUMENTS.with("MATCH");
    }
    return statement.search(new SearchRequest(tableId, past, index, mode, (String) text));
  }

  public Expr compile(List<Expr> operands) {
    List<Expr> columns = operands.subList(1, operands.size());
    return (row, context) ->
        search(operands.getFirst().eval(row, context), context)
            .relevance(columns.stream().map(column -> (String) column.eval(row, context)).toList());
  }
}
