package io.polarj.server.migrate;

import com.google.common.base.CharMatcher;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import io.polarj.server.migrate.Definition.Kind;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The expressions, defaults and bodies in one server's information_schema. The copy reads them from
 * SHOW CREATE instead, so this second reading finds what that reader gets wrong on both servers.
 * Single use.
 */
final class ListedTexts {
  /** {@code column} is null for an attribute of the whole object. */
  record Place(Kind kind, String object, String column, String attribute) {}

  /** The defaults of the other types are listed rounded, truncated or in another time zone. */
  private static final Pattern EXACT_DEFAULT =
      Pattern.compile(
          "(tiny|small|medium|big)?int|decimal|year|(var)?char|enum|set|date|(date)?time");

  private static final String MYSQL_CHECKS =
      """
      SELECT t.table_name n, c.check_clause t
      FROM information_schema.table_constraints t JOIN information_schema.check_constraints c USING (constraint_name)
      WHERE t.table_schema = %1$s AND c.constraint_schema = %1$s AND t.constraint_type = 'CHECK'
      """;
  private static final String MARIADB_CHECKS =
      "SELECT table_name n, check_clause t FROM information_schema.check_constraints WHERE constraint_schema = %s";
  private static final String ROUTINES =
      "SELECT routine_name n, routine_definition t FROM information_schema.routines WHERE routine_schema = %s AND routine_type = ";
  private static final Map<Kind, String> BODIES =
      Map.of(
          Kind.FUNCTION, ROUTINES + "'FUNCTION'",
          Kind.PROCEDURE, ROUTINES + "'PROCEDURE'",
          Kind.VIEW,
              "SELECT table_name n, view_definition t FROM information_schema.views WHERE table_schema = %s",
          Kind.TRIGGER,
              "SELECT trigger_name n, action_statement t FROM information_schema.triggers WHERE trigger_schema = %s",
          Kind.EVENT,
              "SELECT event_name n, event_definition t FROM information_schema.events WHERE event_schema = %s");

  private final boolean mariadb;
  private final SetMultimap<Place, String> texts = LinkedHashMultimap.create();

  private ListedTexts(boolean mariadb) {
    this.mariadb = mariadb;
  }

  /** Only the checks of a table share a place. */
  static SetMultimap<Place, String> read(Client server, String database) {
    ListedTexts listed = new ListedTexts(server.isMariadb());
    String schema = Client.quote(database);
    server
        .query(
            """
            SELECT table_name n, column_name c, data_type kind, column_type t, column_default d, extra e,
              generation_expression g
            FROM information_schema.columns WHERE table_schema = %s
            """
                .formatted(schema))
        .forEach(listed::addColumn);
    server
        .query(
            "SELECT table_name n, partition_expression p, subpartition_expression s FROM information_schema.partitions WHERE table_schema = %s AND partition_ordinal_position = 1"
                .formatted(schema))
        .forEach(listed::addPartitioning);
    // MySQL has checks from 8.0.16 on.
    if (!server.query("SHOW TABLES FROM information_schema LIKE 'CHECK_CONSTRAINTS'").isEmpty()) {
      server
          .query((listed.mariadb ? MARIADB_CHECKS : MYSQL_CHECKS).formatted(schema))
          .forEach(
              row -> listed.add(Kind.TABLE, row, "listed check", listed.unescaped(row.get("t"))));
    }
    BODIES.forEach((kind, query) ->
        server
            .query(query.formatted(schema))
            .forEach(row -> listed.add(kind, row, "listed text", row.get("t"))));
    return listed.texts;
  }

  /** Catalogs garble escapes and characters beyond ASCII, each product in its own way. */
  static boolean mayBeGarbled(Place place, String text) {
    return place.attribute().startsWith("listed")
        && (!CharMatcher.ascii().matchesAllOf(text) || CharMatcher.anyOf("?\\").matchesAnyOf(text));
  }

  /** A body without the quotes, introducers and comment marks that some catalogs drop. */
  static String skeleton(String body) {
    return body.replaceAll(
            "(?i)\\b(_\\w+\\s*|n)(?=['\"]|[xb]'|0[xb])|/\\*M?!\\d*|\\*/|['\"`;\\s]", "")
        .toLowerCase(Locale.ROOT);
  }

  private void addColumn(Map<String, String> row) {
    if (row.get("kind").matches("enum|set")) {
      add(Kind.TABLE, row, "listed members", row.get("t"));
    }
    add(Kind.TABLE, row, "listed expression", unescaped(row.get("g")));
    if (EXACT_DEFAULT.matcher(row.get("kind")).matches()) {
      add(Kind.TABLE, row, "listed default", defaultSql(row));
    }
  }

  /** MariaDB lists SQL, and the others list the value of a literal. */
  private String defaultSql(Map<String, String> row) {
    String listed = row.get("d");
    if (listed == null) {
      return "NULL";
    }
    boolean sql =
        mariadb
            || row.get("e").contains("DEFAULT_GENERATED")
            || row.get("kind").matches(".*int|decimal|year");
    // MySQL lists a string in hexadecimal if utf8mb3 cannot hold it.
    return sql ? unescaped(listed) : Client.quote(listed.startsWith("0x") ? "?" : listed);
  }

  private void addPartitioning(Map<String, String> row) {
    add(Kind.TABLE, row, "partition expression", unescaped(row.get("p")));
    add(Kind.TABLE, row, "subpartition expression", unescaped(row.get("s")));
  }

  private String unescaped(String expression) {
    return mariadb || expression == null ? expression : expression.replace("\\'", "'");
  }

  private void add(Kind kind, Map<String, String> row, String attribute, String text) {
    texts.put(new Place(kind, row.get("n"), row.get("c"), attribute), Objects.toString(text, ""));
  }
}
