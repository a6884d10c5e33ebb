package io.polarj.sql.catalog;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.value.type.Collations;
import io.polarj.sql.value.type.MySqlTypes;
import io.polarj.sql.value.type.WrittenType;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The definitions of all tables of the system schemas, read from one resource file per schema. A
 * table is empty unless a {@code VirtualTable} supplies its rows. Immutable.
 *
 * <p>A paragraph declares one table. Its first line has the name, followed by VIEW if MySQL labels
 * a selected column as it is declared and not as the query spells it. Every other line declares
 * columns of one type, or the primary key, and may continue with a deeper indentation:
 *
 * <pre>
 *   name, ...: type [unsigned] [collation] [NOT NULL] [DEFAULT value] [READ AS type]
 *   PRIMARY KEY: name, ...
 * </pre>
 *
 * READ AS gives the type in which a query of MySQL returns the column, if the declared one differs.
 * The names of tables that MySQL lacks begin with POLARJ_ or XENGINE_, in either case.
 */
public final class SystemTables {
  private static final Pattern TYPE =
      Pattern.compile(
          "(?<kind>\\w+)(?:\\((?:(?<size>\\d+)(?:,(?<scale>\\d+))?|'(?<members>.*)')\\))?"
              + "(?<unsigned> unsigned)?(?: (?<collation>[a-z]\\w+))?(?<required> NOT NULL)?"
              + "(?: DEFAULT (?<default>.+))?");

  private static final SortedMap<String, TableDef> DECLARED = new TreeMap<>();
  private static final Map<String, TableDef> QUERIED = new HashMap<>();

  static {
    for (String schema : SystemSchemas.names()) {
      for (String paragraph : read(schema).split("\n\n", -1)) {
        if (!paragraph.startsWith("#")) {
          String text = paragraph.replace("\n      ", " ");
          TableDef table = parse(schema, text.replaceAll(" READ AS .*", "").lines().toList());
          TableDef read = parse(schema, text.replaceAll(": .* READ AS", ":").lines().toList());
          DECLARED.put(key(schema, table.name()), table);
          QUERIED.put(key(schema, table.name()), withoutConstraints(read));
        }
      }
    }
  }

  private SystemTables() {}

  /** The tables of a schema, by name. */
  public static Stream<TableDef> in(String schema) {
    return DECLARED.subMap(key(schema, ""), key(schema + "/", "")).values().stream();
  }

  /** The table as SHOW and information_schema describe it, or null. Names are case-insensitive. */
  public static TableDef declared(String schema, String name) {
    return DECLARED.get(key(schema, name));
  }

  /**
   * The table as queries read it, or null. It has no key and no NOT NULL column for the planner to
   * rely on: MySQL itself reports NULL in columns that it declares NOT NULL.
   */
  public static TableDef queried(String schema, String name) {
    return QUERIED.get(key(schema, name));
  }

  /** The members of an ENUM or SET column. */
  public static List<String> members(String schema, String name, String column) {
    TableDef table = declared(schema, name);
    return table.columns().get(table.column(column)).type().members();
  }

  public static String key(String schema, String name) {
    return (schema + "." + name).toUpperCase(Locale.ROOT);
  }

  private static TableDef withoutConstraints(TableDef table) {
    return table
        .withIndexes(List.of())
        .withColumns(table.columns().stream().map(column -> column.withNullable(true)).toList());
  }

  private static String read(String schema) {
    try (InputStream in = SystemTables.class.getResourceAsStream(schema + ".txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static TableDef parse(String schema, List<String> lines) {
    Collation collation = SystemSchemas.collation(schema);
    List<ColumnDef> columns = new ArrayList<>();
    List<String> key = List.of();
    for (String line : lines.subList(1, lines.size())) {
      String[] sides = line.strip().split(": ", 2);
      if (sides[0].equals("PRIMARY KEY")) {
        key = List.of(sides[1].split(", "));
      } else {
        ColumnDef column = column(sides[1], collation);
        Stream.of(sides[0].split(", ")).map(column::withName).forEach(columns::add);
      }
    }
    String name = lines.getFirst().replace(" VIEW", "");
    Map<String, String> options =
        TableOptions.withCollation(
            name.equals(lines.getFirst()) ? Map.of() : Map.of(PolarTable.DECLARED_LABELS, ""),
            collation);
    TableDef table = new TableDef(0, 0, schema, name, columns, List.of(), options);
    List<IndexColumn> parts =
        key.stream().map(part -> new IndexColumn(table.column(part), 0)).toList();
    return table.withIndexes(List.of(new IndexDef(0, "PRIMARY", true, true, parts)));
  }

  private static ColumnDef column(String declaration, Collation inherited) {
    Matcher parts = TYPE.matcher(declaration);
    if (!parts.matches()) {
      throw new IllegalStateException("Not a column of a system table: " + declaration);
    }
    return ColumnDef.of("", type(parts, inherited), parts.group("required") == null)
        .withDefault(parts.group("default"));
  }

  private static ColumnType type(Matcher parts, Collation inherited) {
    String name = parts.group("kind").toUpperCase(Locale.ROOT);
    TypeKind kind = TypeKind.valueOf(name);
    int size = parts.group("size") == null ? -1 : Integer.parseInt(parts.group("size"));
    int scale = parts.group("scale") == null ? -1 : Integer.parseInt(parts.group("scale"));
    List<String> members =
        parts.group("members") == null
            ? List.of()
            : List.of(parts.group("members").split("', ?'", -1));
    ColumnType type = new WrittenType(name, size, scale, members).column(name);
    Collation own =
        parts.group("collation") == null ? inherited : Collations.byName(parts.group("collation"));
    return new ColumnType(
        kind,
        parts.group("unsigned") != null,
        type.length(),
        type.scale(),
        MySqlTypes.isText(kind) ? own : type.collation(),
        members);
  }
}
