package io.polarj.sql.exec.write;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.TableExpressions;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compile.RexCompiler;
import io.polarj.sql.expr.convert.ArrayElements;
import io.polarj.sql.expr.convert.JsonArguments;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import org.apache.calcite.rex.RexNode;

/** Computes the hidden column of a multi-valued key part. Immutable. */
public final class ArrayColumn {
  private final Expr document;
  private final List<ColumnType> documentType;
  private final ArrayElements elements;

  public ArrayColumn(TableDef table, int ordinal, Session session) {
    String sql = table.columns().get(ordinal).generation().sql();
    RexNode expression = TableExpressions.bind(sql, table, BindInputs.of(session));
    IndexDef index =
        table.indexes().stream()
            .filter(each -> each.columns().stream().anyMatch(part -> part.column() == ordinal))
            .findFirst()
            .orElseThrow();
    document = new RexCompiler(null).compile(expression);
    documentType = List.of(MySqlTypes.columnType(expression.getType()));
    elements = new ArrayElements(TableExpressions.elementType(sql), index.name());
  }

  public byte[] value(Object[] row, EvalContext context, int rowNumber) {
    Object value = document.eval(row, context);
    return value == null
        ? null
        : elements.toColumn(
            new JsonArguments("cast_as_array", documentType, value).document(0), rowNumber);
  }
}
