package io.polarj.sql.catalog.system;

import static io.polarj.sql.catalog.SystemSchemas.PERFORMANCE_SCHEMA;
import static io.polarj.sql.catalog.SystemSchemas.SYS;

import io.polarj.engine.api.TransactionStatus;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.session.ProcessInfo;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.monitor.StatementDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The tables of performance_schema and sys that list this node's sessions. A thread's id is its
 * connection's id. As in SHOW PROCESSLIST, the sessions of other users need PROCESS.
 */
final class SessionViews {
  private static final String ENGINE = "PRIMARY";

  private SessionViews() {}

  static List<VirtualTable> tables() {
    List<VirtualTable> tables = new ArrayList<>();
    tables.add(perSession("processlist", SessionViews::processRow));
    tables.add(perSession("threads", SessionViews::threadRow));
    tables.add(
        VirtualTable.in(PERFORMANCE_SCHEMA, "events_statements_current")
            .namedRows(session ->
                visible(session)
                    .filter(process -> process.statement() != null)
                    .map(SessionViews::statementRow)));
    tables.add(connections("accounts", "USER", "HOST"));
    tables.add(connections("users", "USER"));
    tables.add(connections("hosts", "HOST"));
    for (String name : List.of("processlist", "x$processlist", "session", "x$session")) {
      tables.add(VirtualTable.in(SYS, name).namedRows(SessionViews::summaries));
    }
    return tables;
  }

  static Stream<ProcessInfo> visible(Session session) {
    return session.services().sessions().processes().stream()
        .filter(process -> session.privileges().seesSessionsOf(process.user()))
        .map(ProcessInfo::shortened);
  }

  private static VirtualTable perSession(String name, Function<ProcessInfo, Row> row) {
    return VirtualTable.in(PERFORMANCE_SCHEMA, name)
        .namedRows(session -> visible(session).map(row));
  }

  private static Row process(String prefix, ProcessInfo process) {
    return Row.of(prefix + "USER", process.user())
        .and(prefix + "DB", process.schema())
        .and(prefix + "COMMAND", process.command())
        .and(prefix + "TIME", process.seconds())
        .and(prefix + "STATE", process.state())
        .and("EXECUTION_ENGINE", ENGINE);
  }

  private static Row processRow(ProcessInfo process) {
    return process("", process)
        .and("ID", process.id())
        .and("HOST", process.host())
        .and("INFO", process.statement());
  }

  private static Row threadRow(ProcessInfo process) {
    return process("PROCESSLIST_", process)
        .and("THREAD_ID", process.id())
        .and("NAME", "thread/sql/one_connection")
        .and("TYPE", "FOREGROUND")
        .and("PROCESSLIST_ID", process.id())
        .and("PROCESSLIST_HOST", process.host())
        .and("PROCESSLIST_INFO", process.statement())
        .and("CONTROLLED_MEMORY", process.memoryBytes())
        .and("MAX_CONTROLLED_MEMORY", process.maxMemoryBytes())
        .and("TOTAL_MEMORY", process.memoryBytes())
        .and("MAX_TOTAL_MEMORY", process.maxMemoryBytes())
        .and("INSTRUMENTED", true)
        .and("HISTORY", false)
        .and("TELEMETRY_ACTIVE", false);
  }

  private static Row statementRow(ProcessInfo process) {
    StatementDigest digest = StatementDigest.inUnknownMode(process.statement());
    return Row.of("THREAD_ID", process.id())
        .and("EVENT_NAME", DigestViews.eventName(digest))
        .and("TIMER_WAIT", Duration.ofSeconds(process.seconds()))
        .and("SQL_TEXT", process.statement())
        .and("DIGEST", DigestViews.hash(digest))
        .and("DIGEST_TEXT", digest.text())
        .and("CURRENT_SCHEMA", process.schema())
        .and("EXECUTION_ENGINE", ENGINE);
  }

  private static Stream<Row> summaries(Session session) {
    Map<Long, TransactionStatus> transactions = new HashMap<>();
    session
        .services()
        .activeTransactions()
        .values()
        .forEach(trx -> transactions.put(trx.owner().connectionId(), trx));
    return visible(session).map(process -> summary(process, transactions.get(process.id())));
  }

  private static Row summary(ProcessInfo process, TransactionStatus transaction) {
    Row row =
        process("", process)
            .and("thd_id", process.id())
            .and("conn_id", process.id())
            .and("user", process.user() + "@" + process.host())
            .and("current_memory", new Row.Bytes(process.memoryBytes()))
            .and("current_statement", process.statement());
    if (process.statement() != null) {
      row.and("statement_latency", Duration.ofSeconds(process.seconds()));
    }
    return transaction == null
        ? row
        : row.and("trx_state", "ACTIVE")
            .and("trx_latency", Duration.between(transaction.started(), Instant.now()));
  }

  /** Counts the connections per user, per host, or per both. */
  private static VirtualTable connections(String name, String... columns) {
    Function<AccountName, List<String>> key =
        client ->
            Stream.of(columns)
                .map(column -> column.equals("USER") ? client.user() : client.host())
                .toList();
    return VirtualTable.in(PERFORMANCE_SCHEMA, name)
        .namedRows(session -> {
          Map<List<String>, Long> current = new HashMap<>();
          visible(session)
              .forEach(process ->
                  current.merge(
                      key.apply(new AccountName(process.user(), process.host())), 1L, Long::sum));
          Map<List<String>, Long> total = new LinkedHashMap<>(current);
          session
              .services()
              .sessions()
              .endedConnections()
              .forEach((client, count) -> {
                if (session.privileges().seesSessionsOf(client.user())) {
                  total.merge(key.apply(client), count, Long::sum);
                }
              });
          return total.keySet().stream()
              .map(group -> {
                Row row = Row.of("CURRENT_CONNECTIONS", current.getOrDefault(group, 0L));
                for (int i = 0; i < columns.length; i++) {
                  row.and(columns[i], group.get(i));
                }
                return row.and("TOTAL_CONNECTIONS", total.get(group));
              });
        });
  }
}
