package io.polarj.server.migrate;

import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Asks a server for the parts of a column that its catalog prints with loss. MySQL and MariaDB
 * print "?" for a character outside of utf8mb3, and six digits of a FLOAT.
 *
 * @param table the qualified name, as SQL
 */
record ColumnProbe(Client server, String table, TableText.Element column) {
  /** Evaluates an expression, in which %s is the column's literal default. Needs no row. */
  String ofDefault(String expression) {
    // A source returns NULL for the missing row of an outer join, unless that is materialized.
    String from =
        server.isSource()
            ? "(SELECT t.%s FROM %s LIMIT 1) t".formatted(column.name(), nullRow())
            : nullRow();
    return server.value(
        "SELECT " + expression.formatted("DEFAULT(t." + column.name() + ")") + " FROM " + from);
  }

  private String nullRow() {
    return "(SELECT 1) one LEFT JOIN " + table + " t ON FALSE";
  }

  /** The members of an ENUM or SET as literals. Empty if the account cannot read all of them. */
  Optional<List<String>> members() {
    List<String> members = SqlText.split(SqlText.inside(column.terms().get(1)), ",");
    for (int i = 0; i < members.size(); i++) {
      if (members.get(i).contains("?") && server.isSource() && exceedsCatalog()) {
        Optional<String> member = member(i);
        if (member.isEmpty()) {
          return Optional.empty();
        }
        members.set(i, Client.quote(member.get()));
      }
    }
    return Optional.of(members);
  }

  private boolean exceedsCatalog() {
    return server
        .value("SELECT CHARSET(t." + column.name() + ") FROM " + nullRow())
        .matches("utf8mb4|utf16.*|utf32|gb18030|binary");
  }

  /** Makes the server store the member's number in a column of the same type. */
  private Optional<String> member(int index) {
    String number =
        Long.toUnsignedString(column.typeName().equals("set") ? 1L << index : index + 1L);
    if (server.isMariadb()) {
      return first(
          "WITH RECURSIVE r (m, n) AS (SELECT t.%s, 0 FROM %s UNION ALL SELECT %s, 1 FROM r WHERE n = 0) SELECT CONVERT(m USING utf8mb4) FROM r WHERE n = 1"
              .formatted(column.name(), nullRow(), number));
    }
    String scratch = SqlText.split(table, ".").getFirst() + ".`member check`";
    if (server
        .refusal(
            "CREATE TEMPORARY TABLE %s SELECT %s m FROM %s LIMIT 0"
                .formatted(scratch, column.name(), table))
        .isPresent()) {
      return first(
          "SELECT %1$s FROM %2$s WHERE %1$s = %3$s LIMIT 1"
              .formatted(column.name(), table, number));
    }
    try {
      server.execute("INSERT INTO " + scratch + " (m) VALUES (" + number + ")");
      return first("SELECT m FROM " + scratch);
    } finally {
      server.execute("DROP TEMPORARY TABLE " + scratch);
    }
  }

  private Optional<String> first(String query) {
    return server.column(query).stream().filter(Objects::nonNull).findFirst();
  }
}
