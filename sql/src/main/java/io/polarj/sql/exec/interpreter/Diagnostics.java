package io.polarj.sql.exec.interpreter;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.context.Warnings;
import io.polarj.sql.error.ConditionItem;
import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.statement.ResultValues;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.metadata.program.VariableTarget;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.ProgramCommand;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs one SIGNAL, RESIGNAL or GET DIAGNOSTICS. */
final class Diagnostics {
  private static final int MAX_MESSAGE_LENGTH = 128;
  private static final int MAX_NAME_LENGTH = 64;
  private static final int MAX_ERROR_CODE = 65_535;
  private static final ColumnDef TEXT =
      ColumnDef.of(
          "condition item",
          ColumnType.of(TypeKind.LONGTEXT).withCollation(Collation.DEFAULT),
          true);

  private final ProgramRuntime runtime;
  private final Session session;

  /** Null outside a handler. */
  private final Frame.Caught caught;

  Diagnostics(ProgramRuntime runtime, Session session, Frame.Caught caught) {
    this.runtime = runtime;
    this.session = session;
    this.caught = caught;
  }

  void signal(ProgramCommand.Signal signal) {
    if (signal.resignal() && caught == null) {
      throw SqlError.RESIGNAL_WITHOUT_ACTIVE_HANDLER.with();
    }
    Warnings.Entry base = signal.sqlState() == null ? caught.condition() : withState(signal);
    Map<ConditionItem, String> items = new HashMap<>(base.items());
    signal.items().forEach((item, value) -> items.put(item, itemText(item, value)));
    String code = items.remove(ConditionItem.MYSQL_ERRNO);
    String message =
        Objects.requireNonNullElse(items.remove(ConditionItem.MESSAGE_TEXT), base.message());
    Warnings.Entry raised =
        new Warnings.Entry(
            base.level(),
            code == null ? base.code() : errorCode(code),
            message,
            base.sqlState(),
            Map.copyOf(items));
    if (signal.resignal()) {
      caught.area().stream()
          .filter(entry -> signal.sqlState() != null || !entry.equals(base))
          .forEach(session.warnings()::add);
    }
    if (raised.isError()) {
      throw new SqlException(raised.code(), raised.sqlState(), raised.message(), raised.items());
    }
    session.warnings().add(raised);
  }

  /** The class of a SQLSTATE determines the level and the default error code. */
  private Warnings.Entry withState(ProgramCommand.Signal signal) {
    ErrorCode kind =
        switch (signal.sqlState().substring(0, 2)) {
          case "01" -> SqlError.SIGNAL_WARN;
          case "02" -> SqlError.SIGNAL_NOT_FOUND;
          default -> SqlError.SIGNAL_EXCEPTION;
        };
    return new Warnings.Entry(
        kind == SqlError.SIGNAL_WARN ? "Warning" : "Error",
        kind.code(),
        signal.resignal() ? caught.condition().message() : kind.pattern(),
        signal.sqlState(),
        signal.resignal() ? caught.condition().items() : Map.of());
  }

  private String text(Expression expression) {
    return (String) StoreConversion.toColumn(runtime.evaluate(expression), TEXT, session, 1, false);
  }

  private String itemText(ConditionItem item, Expression value) {
    String text = text(value);
    if (text == null) {
      throw SqlError.WRONG_VALUE_FOR_VAR.with(item, "NULL");
    }
    int limit = item == ConditionItem.MESSAGE_TEXT ? MAX_MESSAGE_LENGTH : MAX_NAME_LENGTH;
    if (text.codePointCount(0, text.length()) <= limit) {
      return text;
    }
    if (session.strictMode()) {
      throw SqlError.COND_ITEM_TOO_LONG.with(item);
    }
    session.warnings().warn(SqlError.COND_ITEM_TRUNCATED, item);
    return text.substring(0, text.offsetByCodePoints(0, limit));
  }

  /** Returns 0 unless the text is a small positive number. */
  private static int number(String text) {
    return text != null && text.matches("\\d{1,9}") ? Integer.parseInt(text) : 0;
  }

  private static int errorCode(String text) {
    int code = number(text);
    if (code == 0 || code > MAX_ERROR_CODE) {
      throw SqlError.WRONG_VALUE_FOR_VAR.with(ConditionItem.MYSQL_ERRNO, text);
    }
    return code;
  }

  void get(ProgramCommand.GetDiagnostics get) {
    if (get.stacked() && caught == null) {
      throw SqlError.STACKED_WITHOUT_ACTIVE_HANDLER.with();
    }
    List<Warnings.Entry> area = get.stacked() ? caught.area() : session.warnings().entries();
    if (get.condition() == null) {
      long rowCount = get.stacked() ? caught.rowCount() : session.counters().rowCount();
      get.items()
          .forEach(
              each -> assign(each.target(), each.item().equals("NUMBER") ? area.size() : rowCount));
      return;
    }
    int number = number(text(get.condition()));
    if (number == 0 || number > area.size()) {
      // As in MySQL, the error is recorded but the statement succeeds.
      session.warnings().add(Warnings.Entry.of(SqlError.INVALID_CONDITION_NUMBER.with()));
      return;
    }
    get.items()
        .forEach(each ->
            assign(each.target(), value(area.get(number - 1), ConditionItem.valueOf(each.item()))));
  }

  private static Object value(Warnings.Entry condition, ConditionItem item) {
    return switch (item) {
      case MYSQL_ERRNO -> (long) condition.code();
      case MESSAGE_TEXT -> condition.message();
      case RETURNED_SQLSTATE -> condition.sqlState();
      default -> condition.items().getOrDefault(item, "");
    };
  }

  private void assign(VariableTarget target, Object value) {
    ResultValues.assign(
        target, value, value instanceof Long ? MySqlTypes.BIGINT : TEXT.type(), session);
  }
}
