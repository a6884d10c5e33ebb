package io.polarj.bench.jdbc;

import static java.util.stream.Collectors.joining;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Timestamp;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.jspecify.annotations.NullMarked;

/**
 * The rows of a query, for comparison between servers. Their order is ignored, because ORDER BY
 * leaves ties. Exact numbers must be equal, whatever their type and scale. A double, which DuckDB
 * returns for averages and quotients, must agree with all digits of the other server's decimal.
 */
@NullMarked
public final class Answer {
  /** The relative error that a few operations on doubles may accumulate. */
  private static final BigDecimal DOUBLE_ERROR = new BigDecimal("1e-14");

  private static final BigDecimal HALF = new BigDecimal("0.5");

  private enum Kind {
    NULL,
    TEXT,
    EXACT,
    DOUBLE
  }

  private record Value(Kind kind, String text, BigDecimal number) {
    static final Comparator<Value> ORDER =
        Comparator.comparing((Value value) -> value.kind == Kind.NULL)
            .thenComparing(Value::number)
            .thenComparing(Value::text);

    static Value read(ResultSet row, int column) throws SQLException {
      return switch (row.getObject(column)) {
        case null -> new Value(Kind.NULL, "NULL", BigDecimal.ZERO);
        case Double number -> new Value(Kind.DOUBLE, "", BigDecimal.valueOf(number));
        case BigDecimal number -> new Value(Kind.EXACT, "", number);
        case Number number -> new Value(Kind.EXACT, "", new BigDecimal(number.toString()));
        case Timestamp time -> new Value(Kind.TEXT, time.toString(), BigDecimal.ZERO);
        default -> new Value(Kind.TEXT, row.getString(column), BigDecimal.ZERO);
      };
    }

    boolean isNumber() {
      return kind == Kind.EXACT || kind == Kind.DOUBLE;
    }

    boolean matches(Value other) {
      if (!isNumber() || !other.isNumber()) {
        return equals(other);
      }
      BigDecimal tolerance =
          kind == Kind.EXACT && other.kind == Kind.EXACT
              ? BigDecimal.ZERO
              : error().add(other.error());
      return number.subtract(other.number).abs().compareTo(tolerance) <= 0;
    }

    /** The distance from the true result, if that had to be rounded to this value. */
    private BigDecimal error() {
      return kind == Kind.EXACT ? number.ulp().multiply(HALF) : number.abs().multiply(DOUBLE_ERROR);
    }

    @Override
    public String toString() {
      return isNumber() ? number.stripTrailingZeros().toPlainString() : text;
    }
  }

  private final int columns;
  private final List<List<Value>> rows = new ArrayList<>();

  private Answer(ResultSet result) throws SQLException {
    columns = result.getMetaData().getColumnCount();
    while (result.next()) {
      List<Value> row = new ArrayList<>(columns);
      for (int column = 1; column <= columns; column++) {
        row.add(Value.read(result, column));
      }
      rows.add(row);
    }
  }

  public static Answer of(Statement statement, String query) throws SQLException {
    try (ResultSet result = statement.executeQuery(query)) {
      return new Answer(result);
    }
  }

  /** Describes the first difference from {@code expected}, if there is one. */
  public Optional<String> difference(Answer expected) {
    if (columns != expected.columns) {
      return Optional.of(columns + " column(s) instead of " + expected.columns);
    }
    if (rows.size() != expected.rows.size()) {
      return Optional.of(rows.size() + " row(s) instead of " + expected.rows.size());
    }
    Comparator<List<Value>> order = commonOrder(expected);
    List<List<Value>> actualRows = rows.stream().sorted(order).toList();
    List<List<Value>> expectedRows = expected.rows.stream().sorted(order).toList();
    for (int i = 0; i < rows.size(); i++) {
      List<Value> row = actualRows.get(i);
      List<Value> other = expectedRows.get(i);
      if (!IntStream.range(0, columns).allMatch(c -> row.get(c).matches(other.get(c)))) {
        return Optional.of("the row " + text(row) + " instead of " + text(other));
      }
    }
    return Optional.empty();
  }

  /** Columns with doubles come last, because different doubles can round to one decimal. */
  private Comparator<List<Value>> commonOrder(Answer other) {
    Comparator<List<Value>> exact = (_, _) -> 0;
    Comparator<List<Value>> approximate = (_, _) -> 0;
    for (int i = 0; i < columns; i++) {
      int column = i;
      Comparator<List<Value>> next = Comparator.comparing(row -> row.get(column), Value.ORDER);
      if (hasDoubles(column) || other.hasDoubles(column)) {
        approximate = approximate.thenComparing(next);
      } else {
        exact = exact.thenComparing(next);
      }
    }
    return exact.thenComparing(approximate);
  }

  private boolean hasDoubles(int column) {
    return rows.stream().anyMatch(row -> row.get(column).kind == Kind.DOUBLE);
  }

  private static String text(List<Value> row) {
    return row.stream().map(Value::toString).collect(joining("|"));
  }

  @Override
  public String toString() {
    CRC32 crc = new CRC32();
    String text = rows.stream().map(Answer::text).sorted().collect(joining("\n"));
    crc.update(text.getBytes(StandardCharsets.UTF_8));
    return "%d row(s), checksum %08x".formatted(rows.size(), crc.getValue());
  }
}
