package io.polarj.sql.expr.builtin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.expr.EvalContext;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.JsonValues;
import io.polarj.sql.expr.aggregate.Aggregates;
import io.polarj.sql.expr.convert.JsonArguments;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.expr.function.CallCompiler;
import io.polarj.sql.expr.function.FunctionRegistry;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.value.json.JsonColumn;
import io.polarj.sql.value.json.JsonPath;
import io.polarj.sql.value.json.JsonText;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.List;
import org.apache.calcite.rex.RexCall;

/** Extracts typed SQL values from documents, for JSON_TABLE and JSON_VALUE. */
public final class JsonExtraction {
  private JsonExtraction() {}

  /**
   * The call has the document, the path, a NULL of the result type, and two operands per fallback.
   */
  public static void register() {
    FunctionRegistry.lenient(
        MySqlFunction.TYPED_JSON_VALUE,
        7,
        7,
        types -> returned(types.get(2)),
        (CallCompiler) JsonExtraction::jsonValue);
  }

  private static ColumnType returned(ColumnType written) {
    return written.kind() == TypeKind.VARCHAR && written.length() == 0
        ? MySqlTypes.string(Integer.MAX_VALUE, written.collation())
        : written;
  }

  private static Expr jsonValue(RexCall call, List<Expr> operands) {
    ColumnDef column = ColumnDef.of("json_value", MySqlTypes.columnType(call.getType()), true);
    List<ColumnType> types =
        call.getOperands().stream().map(node -> MySqlTypes.columnType(node.getType())).toList();
    return (row, context) -> {
      Object[] values = operands.stream().map(operand -> operand.eval(row, context)).toArray();
      JsonArguments arguments = new JsonArguments(column.name(), types, values);
      if (arguments.isNull(0) || arguments.isNull(1)) {
        return null;
      }
      JsonPath path = arguments.path(1);
      int fallback = 3;
      SqlException failure = null;
      try {
        List<JsonNode> found = path.find(arguments.document(0), context::checkInterrupted);
        if (found.size() > 1) {
          throw SqlError.MULTIPLE_JSON_VALUES.with();
        }
        if (found.size() == 1) {
          return Aggregates.operand(convert(found.getFirst(), column, context), column.type());
        }
      } catch (SqlException e) {
        context.checkInterrupted(); // ON ERROR does not apply to KILL.
        fallback = 5;
        failure = e;
      }
      if (Long.valueOf(1).equals(values[fallback])) {
        throw failure == null ? SqlError.MISSING_JSON_VALUE.with() : failure;
      }
      return Aggregates.operand(
          StoreConversion.exactly(values[fallback + 1], column, context), column.type());
    };
  }

  /** Parses the first argument of JSON_TABLE. */
  public static JsonNode document(Object value, ColumnType type) {
    return new JsonArguments("json_table", List.of(type), value).document(0);
  }

  /** The value of a JSON_TABLE column for the row that {@code item} produces. */
  public static Object value(JsonColumn.Value definition, JsonNode item, EvalContext context) {
    ColumnDef column = definition.column();
    List<JsonNode> found = definition.path().find(item, context::checkInterrupted);
    if (found.isEmpty()) {
      if (definition.onEmpty().error()) {
        throw SqlError.MISSING_JSON_TABLE_VALUE.with(column.name());
      }
      return fallback(definition.onEmpty(), column, context);
    }
    JsonNode node =
        found.size() == 1 ? found.getFirst() : JsonNodeFactory.instance.arrayNode().addAll(found);
    if (node.isNull()) {
      return null;
    }
    try {
      if (node.isContainerNode() && column.type().kind() != TypeKind.JSON) {
        throw SqlError.WRONG_JSON_TABLE_VALUE.with(column.name());
      }
      return convert(node, column, context);
    } catch (SqlException e) {
      if (definition.onError().error()) {
        throw e;
      }
      return fallback(definition.onError(), column, context);
    }
  }

  private static Object fallback(
      JsonColumn.Fallback fallback, ColumnDef column, EvalContext context) {
    return fallback.json() == null
        ? null
        : convert(document(fallback.json(), MySqlTypes.ofClass(String.class)), column, context);
  }

  private static Object convert(JsonNode node, ColumnDef column, EvalContext context) {
    String text = JsonText.print(node);
    if (column.type().kind() == TypeKind.JSON) {
      return text;
    }
    if (node.isNull()) {
      return null;
    }
    boolean printed = MySqlTypes.isString(column.type()) && !node.isTextual();
    return StoreConversion.exactly(printed ? text : JsonValues.scalar(text), column, context);
  }
}
