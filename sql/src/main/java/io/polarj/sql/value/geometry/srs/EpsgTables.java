package io.polarj.sql.value.geometry.srs;

import io.polarj.sql.error.SpatialError;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The tables of the EPSG Geodetic Parameter Dataset that define reference systems. Apache SIS ships
 * the dataset as a script of INSERT statements, with one row per line. It is read when this class
 * is first used. Its licence is not open source, so an operator may have removed it. Thread-safe.
 */
@NullMarked
final class EpsgTables {
  private static final String SCRIPT = "/org/apache/sis/referencing/factory/sql/epsg/Data.sql";
  private static final String INSERT = "INSERT INTO epsg_";

  /** A table's name, the column by which it is searched, and the columns that are kept. */
  enum Table {
    SYSTEM("coordinatereferencesystem", 0, "code name - kind axes datum base conversion"),
    AXIS("coordinateaxis", 1, "- axes - direction name unit order"),
    DATUM("datum", 0, "code name - - - ellipsoid meridian"),
    ELLIPSOID("ellipsoid", 0, "code name major unit inverseFlattening minor"),
    MERIDIAN("primemeridian", 0, "code name longitude unit"),
    OPERATION("coordoperation", 0, "code - - source target - - - - - method"),
    METHOD("coordoperationmethod", 0, "code name"),
    PARAMETER("coordoperationparam", 0, "code name"),
    VALUE("coordoperationparamvalue", 0, "operation - parameter value - unit"),
    UNIT("unitofmeasure", 0, "code name type - numerator denominator");

    private final String sqlName;
    private final int key;

    @SuppressWarnings("ImmutableEnumChecker") // An unmodifiable list.
    private final List<String> columns;

    Table(String sqlName, int key, String columns) {
      this.sqlName = sqlName;
      this.key = key;
      this.columns = List.of(columns.split(" ", -1));
    }
  }

  /** One row. SQL's NULL is an empty string. */
  record Row(Table table, String[] values, boolean deprecated) {
    String text(String column) {
      return values[table.columns.indexOf(column)];
    }

    boolean has(String column) {
      return !text(column).isEmpty();
    }

    int code(String column) {
      return Integer.parseInt(text(column));
    }

    double number(String column) {
      return Double.parseDouble(text(column));
    }

    /** Follows a foreign key. */
    Row get(String column, Table target) {
      return rows(target, code(column)).getFirst();
    }
  }

  /** Empty if the dataset is not installed. */
  private static final Map<Table, Map<Integer, List<Row>>> TABLES = load();

  private EpsgTables() {}

  static List<Row> rows(Table table, int key) {
    return table(table).getOrDefault(key, List.of());
  }

  /** All rows, ordered by their key. */
  static Stream<Row> rows(Table table) {
    return table(table).values().stream().flatMap(List::stream);
  }

  /** An unknown system would pass for a Cartesian one, so a missing dataset is an error. */
  private static Map<Integer, List<Row>> table(Table table) {
    Map<Integer, List<Row>> rows = TABLES.get(table);
    if (rows == null) {
      throw SpatialError.DATASET_NOT_FOUND.with();
    }
    return rows;
  }

  private static Map<Table, Map<Integer, List<Row>>> load() {
    Map<Table, Map<Integer, List<Row>>> tables = new EnumMap<>(Table.class);
    Map<String, String> strings = new HashMap<>();
    InputStream script = EpsgTables.class.getResourceAsStream(SCRIPT);
    if (script == null) {
      return tables;
    }
    try (var lines = new BufferedReader(new InputStreamReader(script, StandardCharsets.UTF_8))) {
      Table table = null;
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(INSERT)) {
          table = named(line.substring(INSERT.length(), line.indexOf(' ', INSERT.length())));
        } else if (table != null && line.startsWith("(")) {
          Row row = parse(table, line, strings);
          tables
              .computeIfAbsent(table, _ -> new TreeMap<>())
              .computeIfAbsent(Integer.valueOf(row.values[table.key]), _ -> new ArrayList<>(1))
              .add(row);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException("cannot read the EPSG dataset", e);
    }
    return tables;
  }

  private static @Nullable Table named(String name) {
    return Stream.of(Table.values()).filter(t -> t.sqlName.equals(name)).findAny().orElse(null);
  }

  /** Equal values share one of the {@code strings}. */
  private static Row parse(Table table, String line, Map<String, String> strings) {
    String[] values = new String[table.columns.size()];
    int end = 0;
    for (int i = 0; i < values.length; i++) {
      int start = end + 1;
      boolean quoted = false;
      for (end = start; quoted || (line.charAt(end) != ',' && line.charAt(end) != ')'); end++) {
        quoted ^= line.charAt(end) == '\'';
      }
      String value = table.columns.get(i).equals("-") ? "" : literal(line.substring(start, end));
      values[i] = strings.computeIfAbsent(value, Function.identity());
    }
    return new Row(table, values, line.startsWith(",true)", line.length() - ",true),".length()));
  }

  private static String literal(String sql) {
    if (sql.startsWith("'")) {
      return sql.substring(1, sql.length() - 1).replace("''", "'");
    }
    return sql.equals("Null") ? "" : sql;
  }
}
