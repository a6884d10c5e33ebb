package io.polarj.sql.exec.statement;

import com.google.common.base.Utf8;
import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.load.FieldReader;
import io.polarj.sql.exec.load.LineEndCheck;
import io.polarj.sql.expr.LargeValues;
import io.polarj.sql.expr.convert.StoreConversion;
import io.polarj.sql.expr.convert.TypedValue;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.parse.ast.LoadData;
import io.polarj.sql.parse.ast.Statement.InsertMode;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.charset.TextCodec;
import io.polarj.sql.value.json.JsonText;
import io.polarj.sql.value.type.MySqlTypes;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.stream.IntStream;

/** One execution of LOAD DATA: turns each line into the values of an inserted row. */
final class LoadRun {
  /** The destination of a field: a column, or a user variable if {@code column} is null. */
  private record Destination(String name, ColumnDef column, int ordinal) {}

  private final LoadData statement;
  private final InsertTarget target;
  private final Execution execution;
  private final Session session;
  private final CharacterSet charset;
  private final TextCodec codec;
  private final LineEndCheck lineEnds;
  private final FieldReader reader;
  private final InsertRun rows;
  private final List<Destination> destinations = new ArrayList<>();

  /** Whether the file has the stored values of a migration's source. */
  private final boolean copies;

  private int rowNumber;

  /** The first sign that the file's line ends are not the statement's, or null. */
  private String lineEndProblem;

  LoadRun(LoadData statement, InsertPlan plan, InputStream file, Execution execution) {
    this.statement = statement;
    target = plan.target();
    this.execution = execution;
    session = Session.of(execution);
    charset = LoadPlan.charset(statement, session);
    codec = TextCodec.of(charset);
    copies = session.writes().replicating() && charset == CharacterSet.BINARY;
    lineEnds = new LineEndCheck(file, statement.format());
    reader =
        new FieldReader(
            lineEnds,
            statement.format(),
            charset,
            Math.toIntExact(session.variable(Variables.MAX_ALLOWED_PACKET)),
            bytes -> LargeValues.expect(file, bytes, execution));
    rows =
        new InsertRun(
            new InsertTarget(target.rows(), target.mode(), target.defaults(), null), execution, 0);
    Iterator<Destination> columns =
        Arrays.stream(plan.targetColumns()).mapToObj(this::column).iterator();
    if (statement.fields().isEmpty()) {
      columns.forEachRemaining(destinations::add);
    }
    for (LoadData.Field field : statement.fields()) {
      destinations.add(field.variable() ? new Destination(field.name(), null, -1) : columns.next());
    }
  }

  private Destination column(int ordinal) {
    ColumnDef column = target.table().columns().get(ordinal);
    return new Destination(column.name(), column, ordinal);
  }

  private void loadRows() throws IOException {
    List<RowChange.Assignment> assignments =
        target.onDuplicate() == null ? List.of() : target.onDuplicate().assignments();
    int[] columns = IntStream.range(0, target.table().columns().size()).toArray();
    Object[] values = target.table().columns().stream().map(LoadRun::omitted).toArray();
    reader.skipLines(statement.ignoredLines(), destinations.size());
    while (reader.beginLine()) {
      session.checkInterrupted();
      rowNumber++;
      for (Destination destination : destinations) {
        Object value = read(destination);
        if (reader.hadStrayCarriageReturn() && !takesBytes(destination)) {
          warnOfLineEnds(lineEnds.mismatch().orElseGet(this::mixedLineEnds));
        }
        LargeValues.expect(destination, LargeValues.length(value), execution);
        if (destination.column() == null) {
          session.variables().user(destination.name(), LoadPlan.variable(value, charset));
        } else {
          values[destination.ordinal()] = copies ? copied(value, destination.column()) : value;
        }
      }
      insert(columns, values, assignments);
      if (reader.endLine()) {
        report(SqlError.TOO_MANY_FIELDS, rowNumber);
      }
      lineEnds.mismatch().ifPresent(this::warnOfLineEnds);
    }
    lineEnds.mismatch().ifPresent(this::warnOfLineEnds);
  }

  private String mixedLineEnds() {
    return "Row %d ends with CRLF, but the statement expects LF, so the CR was read as data. Give all lines of the file the same end"
        .formatted(rowNumber);
  }

  /** Warns once, and early, so that max_error_count does not drop the warning. */
  private void warnOfLineEnds(String problem) {
    if (lineEndProblem == null && !copies) {
      lineEndProblem = problem;
      session.warnings().warn(SqlError.UNKNOWN, problem);
    }
  }

  /** Adds the likely cause to an error about the file's data. */
  private SqlException explained(SqlException e) {
    boolean aboutData =
        e.sqlState().matches("(01|22).*")
            || e.code() == SqlError.TRUNCATED_WRONG_VALUE_FOR_FIELD.code()
            || e.error() == SqlError.FIELD_TOO_LARGE;
    String problem = lineEnds.mismatch().orElse(lineEndProblem);
    return problem == null || !aboutData
        ? e
        : new SqlException(e.error(), e.sqlState(), e.getMessage() + ". " + problem, e);
  }

  void run(ResultSink sink) throws IOException {
    try (rows) {
      loadRows();
      rows.finish();
    } catch (SqlException e) {
      throw explained(e);
    }
    boolean replaces = target.mode() == InsertMode.REPLACE;
    sink.ok(
        rows.affected(),
        0,
        "Records: "
            + rows.records()
            + "  Deleted: "
            + (replaces ? rows.duplicates() : 0)
            + "  Skipped: "
            + (replaces ? 0 : rows.duplicates())
            + "  Warnings: "
            + session.warnings().count());
  }

  /** Unlike INSERT, LOAD DATA may omit a NOT NULL column that has no default. */
  private static Object omitted(ColumnDef column) {
    return column.nullable()
            || column.autoIncrement()
            || column.type().kind() == TypeKind.ENUM
            || column.defaultSql() != null
        ? NewRow.DEFAULT
        : NewRow.ZERO;
  }

  private void insert(int[] columns, Object[] values, List<RowChange.Assignment> assignments) {
    try {
      rows.insert(columns, values, assignments);
    } catch (SqlException e) {
      // The other conversion errors already name the row.
      throw e.error() == SqlError.INVALID_JSON_TEXT
          ? new SqlException(
              e.error(), e.getMessage() + " The value is at row " + rowNumber + ".", e)
          : e;
    }
  }

  private Object read(Destination destination) throws IOException {
    ColumnDef column = destination.column();
    return switch (reader.next()) {
      case VALUE -> decode(reader.value(), destination);
      case NULL -> column == null ? null : nullValue(column);
      case END_OF_LINE -> column == null ? null : missingValue(column);
      case TOO_LARGE -> throw SqlError.FIELD_TOO_LARGE.with(destination.name(), rowNumber);
    };
  }

  /** Keeps what an INSERT cannot: JSON decimals, an ENUM's error value and generated values. */
  private Object copied(Object value, ColumnDef column) {
    if (value instanceof byte[] bytes) {
      if (column.type().kind() == TypeKind.JSON) {
        return new NewRow.Copied(document(bytes, column));
      }
      if (column.type().kind() == TypeKind.ENUM && bytes.length == 0) {
        return new NewRow.Copied("");
      }
    }
    return column.generated() && !NewRow.ZERO.equals(value)
        ? new NewRow.Copied(
            StoreConversion.toColumn(value, column, session, rowNumber, target.ignore()))
        : value;
  }

  private static String document(byte[] text, ColumnDef column) {
    if (!Utf8.isWellFormed(text)) {
      throw SqlError.INVALID_JSON_TEXT.with("Invalid encoding in string.", 0, column.name());
    }
    try {
      return JsonText.print(JsonText.parseExactly(new String(text, StandardCharsets.UTF_8)));
    } catch (JsonText.Invalid e) {
      throw SqlError.INVALID_JSON_TEXT.with(e.getMessage(), e.position(), column.name());
    }
  }

  private Object nullValue(ColumnDef column) {
    if (column.nullable() || column.autoIncrement() || column.generated()) {
      return null;
    }
    if (column.type().kind() == TypeKind.TIMESTAMP) {
      return session.statementTime();
    }
    report(SqlError.NULL_TO_NOT_NULL, column.name(), rowNumber);
    return NewRow.ZERO;
  }

  private Object missingValue(ColumnDef column) {
    report(SqlError.TOO_FEW_FIELDS, rowNumber);
    if (column.nullable()) {
      return column.defaultSql() == null ? null : NewRow.ZERO;
    }
    return column.type().kind() == TypeKind.TIMESTAMP ? session.statementTime() : NewRow.ZERO;
  }

  private boolean takesBytes(Destination destination) {
    ColumnType type = destination.column() == null ? null : destination.column().type();
    return charset == CharacterSet.BINARY
        || (type != null && (MySqlTypes.isBinary(type) || type.kind() == TypeKind.BIT));
  }

  private Object decode(byte[] bytes, Destination destination) {
    if (takesBytes(destination)) {
      return bytes;
    }
    ColumnType type = destination.column() == null ? null : destination.column().type();
    String text = codec.decode(bytes);
    if (codec.firstInvalid(text) >= 0) {
      throw SqlError.FIELD_ENCODING.with(
          charset.sqlName(),
          destination.name(),
          rowNumber,
          codec.describe(text.substring(codec.firstInvalid(text))));
    }
    if (rowNumber == 1 && text.startsWith("\ufeff") && type != null && MySqlTypes.isString(type)) {
      session.warnings().warn(SqlError.BYTE_ORDER_MARK, destination.name());
    }
    return codec.hasPlaceholder(text)
        ? new TypedValue(text, MySqlTypes.string(text.length(), charset.defaultCollation()), false)
        : text;
  }

  private void report(SqlError error, Object... arguments) {
    if (session.strictMode() && !target.ignore()) {
      throw error.with(arguments);
    }
    session.warnings().warn(error, arguments);
  }
}
