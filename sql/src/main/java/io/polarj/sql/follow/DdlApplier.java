package io.polarj.sql.follow;

import io.polarj.engine.schema.Collation;
import io.polarj.sql.catalog.TypeText;
import io.polarj.sql.dispatch.StatementExecutor;
import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.follow.event.QueryEvent;
import io.polarj.sql.result.RowCollector;
import io.polarj.sql.session.Session;
import io.polarj.sql.type.Collations;
import io.polarj.sql.variable.CharsetVariables;
import io.polarj.sql.variable.SqlMode;
import io.polarj.sql.variable.SqlModes;
import io.polarj.sql.variable.VariableValues;
import io.polarj.sql.variable.Variables;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Runs the source's DDL and account statements. Used by the applier's thread only. */
final class DdlApplier {
  /** The flags of sql_mode that PolarJ has. MariaDB's bits differ from MySQL's from 32 on. */
  private static final long KNOWN_MODES =
      SqlModes.of(SqlMode.values()).bits()
          & ~SqlModes.of(SqlMode.ALLOW_INVALID_DATES, SqlMode.PAD_CHAR_TO_FULL_LENGTH).bits();

  private static final long MARIADB_MODES = 0xffff_ffffL;

  private final SqlEngine engine;
  private final Session session;
  private final StatementExecutor executor;
  private final Channel channel;
  private final SourceConnection.Server source;

  DdlApplier(SqlEngine engine, Session session, Channel channel, SourceConnection.Server source) {
    this.engine = engine;
    this.session = session;
    this.channel = channel;
    this.source = source;
    executor = new StatementExecutor(engine, session);
  }

  /** Whether the statement concerns this replica. Fails for one that cannot be applied. */
  boolean concerns(LoggedStatement statement) {
    if (statement.isWithoutEffect()) {
      return false;
    }
    if (statement.changesAccounts()) {
      return channel.databases().isEmpty();
    }
    if (!statement.isDdl()) {
      throw notRowFormat();
    }
    List<LoggedStatement.Name> targets = statement.targets();
    long followed = targets.stream().filter(name -> channel.follows(name.schema())).count();
    if (followed > 0 && followed < targets.size() && !statement.verb().equals("DROP")) {
      throw ReplicationError.REPLICA_FATAL_ERROR.with(
          "the statement moves a table between a followed database and another one");
    }
    return followed > 0 || channel.databases().isEmpty();
  }

  static SqlException notRowFormat() {
    return ReplicationError.REPLICA_FATAL_ERROR.with(
        "the source has logged a change as a statement; it needs binlog_format = ROW in all sessions");
  }

  String intent(LoggedStatement statement) {
    return DdlIntent.of(statement, engine.engine().catalog());
  }

  /** Whether the statement commits in several steps, and can be repeated. */
  boolean isRepeatable(LoggedStatement statement) {
    return statement.verb().equals("DROP")
        && Set.of("TABLE", "TABLES", "VIEW").contains(statement.object());
  }

  void run(QueryEvent event, LoggedStatement statement) {
    if (event.errorCode() != 0) {
      throw ReplicationError.REPLICA_FATAL_ERROR.with(
          "the statement has failed halfway on the source, with error " + event.errorCode());
    }
    VariableValues own = session.variables().values();
    session
        .variables()
        .withValues(
            own,
            List.of(),
            () -> {
              session.clearSchema();
              if (engine.engine().catalog().schemaExists(statement.schema())) {
                session.currentSchema(statement.schema());
              }
              execute(settings(event, statement));
              session.variables().set(CharsetVariables.CHARACTER_SET_CLIENT, event.characterSet());
              long modes = event.sqlMode() & KNOWN_MODES & (source.mariadb() ? MARIADB_MODES : -1);
              session.variables().set(Variables.SQL_MODE, new SqlModes(modes));
              execute(text(event, statement));
            });
  }

  private String settings(QueryEvent event, LoggedStatement statement) {
    Map<String, Object> variables = new LinkedHashMap<>(event.variables());
    variables.computeIfPresent(
        "time_zone",
        (_, zone) -> TypeText.quote(zone.equals("SYSTEM") ? source.systemZone() : (String) zone));
    if (statement.tokens().stream().noneMatch(token -> token.is("TIMESTAMP"))) {
      variables.remove("explicit_defaults_for_timestamp");
    }
    // A client's unusual collation must not stop replication. It affects only comparisons of
    // literals.
    variables.computeIfPresent(
        "collation_connection", (_, id) -> Collations.byId((Integer) id) == null ? null : id);
    if (!Set.of("DATABASE", "SCHEMA").contains(statement.object())) {
      variables.remove("collation_server");
    }
    return variables.entrySet().stream()
        .map(Object::toString)
        .collect(Collectors.joining(", ", "SET ", ""));
  }

  private String text(QueryEvent event, LoggedStatement statement) {
    if (isRepeatable(statement)) {
      return statement.targets().stream()
          .filter(name -> channel.follows(name.schema()))
          .map(statement::text)
          .collect(Collectors.joining(", ", "DROP " + statement.object() + " IF EXISTS ", ""));
    }
    Collation utf8mb4 =
        source.mariadb()
            ? Collation.UTF8MB4_GENERAL_CI
            : Collations.byId(event.utf8mb4CollationId());
    return LocalDdl.of(statement, utf8mb4 == null ? Collation.DEFAULT : utf8mb4, event.invoker());
  }

  private void execute(String sql) {
    executor.execute(sql, new RowCollector());
  }
}
