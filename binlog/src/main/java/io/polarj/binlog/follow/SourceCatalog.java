package io.polarj.binlog.follow;

import io.polarj.engine.api.ObjectName;
import io.polarj.platform.clock.Clock;
import io.polarj.sql.catalog.text.TypeText;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.metadata.variable.NamedZone;
import io.polarj.sql.value.charset.ConnectionCharsets;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Asks the source for what its log omits. Each question opens a connection, because the dump
 * occupies the first one, and most answers are cached. Used by one thread.
 */
final class SourceCatalog {
  /** The text of a trigger, a view or a routine. It is empty if the account may not read it. */
  record Body(boolean view, String sql, LexerOptions options) {}

  private interface Question<T> {
    T ask(BinlogConnection connection) throws IOException;
  }

  private static final int MAX_CACHED = 1024;
  private static final String OF_TABLE =
      """
      SELECT 'trigger', action_statement, CONCAT(sql_mode) FROM information_schema.triggers
      WHERE event_object_schema = %1$s AND event_object_table = %2$s
      UNION ALL SELECT 'view', COALESCE(view_definition, ''), '' FROM information_schema.views
      WHERE table_schema = %1$s AND table_name = %2$s
      """;
  private static final String OF_ROUTINE =
      """
      SELECT 'routine', COALESCE(routine_definition, ''), sql_mode FROM information_schema.routines
      WHERE routine_schema = %s AND routine_name = %s
      """;

  private final Channel channel;
  private final Clock clock;
  private final Map<String, List<Body>> bodies = new HashMap<>();
  private final Map<String, SourceZone> zones = new HashMap<>();
  private final Map<Integer, String> characterSets = new HashMap<>();

  SourceCatalog(Channel channel, Clock clock) {
    this.channel = channel;
    this.clock = clock;
  }

  /** The triggers of a table, or the query of a view, as they are now. */
  List<Body> ofTable(ObjectName name) {
    return bodies(OF_TABLE, name);
  }

  List<Body> ofRoutine(ObjectName name) {
    return bodies(OF_ROUTINE, name);
  }

  private List<Body> bodies(String pattern, ObjectName name) {
    String query = pattern.formatted(TypeText.quote(name.schema()), TypeText.quote(name.table()));
    return cached(
        bodies,
        query,
        connection -> connection.rows(query).stream().map(SourceCatalog::body).toList());
  }

  private static Body body(String[] row) {
    return new Body(
        row[0].equals("view"),
        row[1],
        new LexerOptions(
            row[2].contains("ANSI_QUOTES"),
            row[2].contains("NO_BACKSLASH_ESCAPES"),
            ConnectionCharsets.UTF8));
  }

  /** The present engine of a table, or the global default if the account sees no such table. */
  String engine(ObjectName name) {
    String query =
        """
        SELECT COALESCE(MAX(engine), @@global.default_storage_engine) FROM information_schema.tables
        WHERE table_schema = %s AND table_name = %s
        """
            .formatted(TypeText.quote(name.schema()), TypeText.quote(name.table()));
    return ask(connection -> connection.row(query)[0]);
  }

  boolean omitsStopwords() {
    return holds("@@global.innodb_ft_enable_stopword");
  }

  boolean utf8IsUtf8mb4() {
    return holds("CHARSET(CONVERT('' USING utf8)) = 'utf8mb4'");
  }

  /** Whether a table now uses utf8mb4, and utf8mb3 neither for a column nor as its default. */
  boolean hasOnlyUtf8mb4(ObjectName name) {
    return holds(
        """
        (SELECT MIN(c LIKE 'utf8mb4%%') FROM (
          SELECT table_collation c FROM information_schema.tables WHERE table_schema = %1$s AND table_name = %2$s
          UNION SELECT collation_name FROM information_schema.columns WHERE table_schema = %1$s AND table_name = %2$s
        ) used WHERE c LIKE 'utf8%%')
        """
            .formatted(TypeText.quote(name.schema()), TypeText.quote(name.table())));
  }

  private boolean holds(String condition) {
    return ask(connection -> connection.row("SELECT IF(" + condition + ", 1, 0)")[0].equals("1"));
  }

  void definitionsChanged() {
    bodies.clear();
  }

  /** The meaning that a value of time_zone has on the source. */
  SourceZone zone(String name) {
    if (name.startsWith("+") || name.startsWith("-")) {
      return SourceZone.of(NamedZone.of(name));
    }
    return cached(
        zones,
        name,
        connection -> {
          connection.execute("SET time_zone = " + TypeText.quote(name));
          return SourceZone.identify(name, connection);
        });
  }

  /** The name of the character set of a collation, which PolarJ need not have. */
  String characterSet(int collationId) {
    return cached(
        characterSets,
        collationId,
        connection -> {
          connection.execute("SET collation_server = " + collationId);
          return connection.row("SELECT @@character_set_server")[0];
        });
  }

  private <K, T> T cached(Map<K, T> cache, K key, Question<T> question) {
    if (cache.size() > MAX_CACHED) {
      cache.clear();
    }
    return cache.computeIfAbsent(key, _ -> ask(question));
  }

  private <T> T ask(Question<T> question) {
    try (BinlogConnection connection = new BinlogConnection(channel)) {
      connection.logIn(clock);
      return question.ask(connection);
    } catch (IOException e) {
      throw Failure.ofSource(channel, false, e);
    }
  }
}
