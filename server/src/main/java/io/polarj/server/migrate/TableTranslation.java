package io.polarj.server.migrate;

import io.polarj.server.migrate.TableText.Element;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Writes the CREATE TABLE that means in PolarJ what the table means on the source. Single use. */
final class TableTranslation {
  /** MariaDB's types, and the nearest ones of MySQL. */
  private static final Map<String, String> REPLACEMENTS =
      Map.of("uuid", "CHAR(36)", "inet6", "VARCHAR(45)", "inet4", "VARCHAR(15)", "year(2)", "YEAR");

  private final Client source;
  private final String table;
  private final List<String> obstacles = new ArrayList<>();

  private TableTranslation(Client source, String table) {
    this.source = source;
    this.table = table;
  }

  static Definition read(Client source, String database, String name) {
    String table = Client.name(database) + "." + Client.name(name);
    TableTranslation translation = new TableTranslation(source, table);
    TableText text =
        TableText.read(source, table)
            .map(each -> each.isColumn() ? translation.column(each) : translation.key(each));
    return new Definition(
        Definition.Kind.TABLE,
        database,
        name,
        text.toString(),
        Map.of(),
        null,
        translation.obstacles);
  }

  private Element column(Element column) {
    checkType(column);
    ColumnProbe probe = new ColumnProbe(source, table, column);
    Element typed = column.hasMembers() ? withMembers(column, probe) : column;
    return column
        .after("DEFAULT")
        .map(printed ->
            typed.withAfter(
                "DEFAULT",
                column.hasLiteralDefault() ? literal(printed, probe) : expression(printed, column)))
        .orElse(typed);
  }

  private Element withMembers(Element column, ColumnProbe probe) {
    Optional<List<String>> members = probe.members();
    if (members.isEmpty()) {
      obstacles.add(
          "the source prints \"?\" in a member of column %s, which can stand for another character; to read it, the source's account needs CREATE TEMPORARY TABLES"
              .formatted(column.name()));
      return column;
    }
    return column.withAfter(
        column.name(), column.typeName() + "(" + String.join(",", members.get()) + ")");
  }

  private static String literal(String printed, ColumnProbe probe) {
    return switch (probe.column().typeName()) {
      case "float" -> probe.ofDefault("CAST(%s AS DOUBLE)");
      case "binary", "varbinary" -> "x'" + probe.ofDefault("HEX(%s)") + "'";
      case "char", "varchar", "enum", "set" ->
          printed.contains("?") || !printed.startsWith("'")
              ? Client.quote(probe.ofDefault("%s"))
              : printed;
      default -> printed;
    };
  }

  /** MariaDB prints a function call or a column name without parentheses. */
  private static String expression(String printed, Element column) {
    boolean automatic =
        column.typeName().matches("datetime|timestamp")
            && printed.matches("(?i)current_timestamp(\\(\\d?\\))?");
    return automatic || printed.equals("NULL") || printed.startsWith("(")
        ? printed
        : "(" + printed + ")";
  }

  /** PolarJ would ignore the comments that mark MariaDB's own encodings of row events. */
  private void checkType(Element column) {
    String type = column.terms().get(1);
    if (REPLACEMENTS.containsKey(type)) {
      refuse(
          "column " + column.name() + " has the type " + type + ", which PolarJ lacks",
          "MODIFY " + column.withAfter(column.name(), REPLACEMENTS.get(type)));
    } else if (column.terms().contains("COMPRESSED*/")) {
      refuse(
          "column " + column.name() + " is compressed in the binary log",
          "MODIFY " + column.toString().replaceFirst(" /\\*M?!\\d+ COMPRESSED\\*/", ""));
    } else if (column.terms().contains("mariadb-5.3")) {
      refuse(
          "column "
              + column.name()
              + " has the format of mysql56_temporal_format = OFF, which must be ON",
          "FORCE");
    }
  }

  private Element key(Element key) {
    if (source.isMariadb() && key.terms().contains("UNIQUE") && key.terms().contains("HASH")) {
      String name = key.after("KEY").orElseThrow();
      refuse(
          "key "
              + name
              + " has a hidden hash column, and must become a B-tree of at most 3072 bytes",
          "DROP KEY %1$s, ADD UNIQUE KEY %1$s %2$s USING BTREE"
              .formatted(name, key.after(name).orElseThrow()));
    }
    return new Element(
        key.terms().stream().map(term -> term.equals("IGNORED") ? "INVISIBLE" : term).toList());
  }

  private void refuse(String cause, String alteration) {
    obstacles.add(cause + "; on the source, run ALTER TABLE " + table + " " + alteration);
  }
}
