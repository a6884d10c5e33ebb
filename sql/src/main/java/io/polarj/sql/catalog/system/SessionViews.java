package io.polarj.sql.catalog.system;

import static io.polarj.sql.catalog.SystemSchemas.PERFORMANCE_SCHEMA;
import static io.polarj.sql.catalog.SystemSchemas.SYS;

import io.polarj.engine.api.TransactionStatus;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.account.Passwords;
import io.polarj.sql.session.ConnectionAttributes.Attribute;
import io.polarj.sql.session.ProcessInfo;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionRegistry.Login;
import io.polarj.sql.session.SessionRegistry.Prepared;
import io.polarj.sql.session.monitor.StatementDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The tables of performance_schema and sys that list this node's sessions. A thread's id is its
 * connection's id. As in SHOW PROCESSLIST, the sessions of other users need PROCESS.
 */
final class SessionViews {
  private static final String ENGINE = "PRIMARY";

  /** MySQL's default of performance_schema_max_sql_text_length. */
  private static final int PREPARED_TEXT_LENGTH = 1024;

  private SessionViews() {}

  static List<VirtualTable> tables() {
    List<VirtualTable> tables = new ArrayList<>();
    tables.add(perSession("processlist", login -> processRow(login.process().shortened())));
    tables.add(perSession("threads", SessionViews::threadRow));
    tables.add(attributes("session_connect_attrs", (_, _) -> true));
    tables.add(
        attributes(
            "session_account_connect_attrs",
            (own, other) -> own.user().equals(other.user()) && own.host().equals(other.host())));
    tables.add(
        VirtualTable.in(PERFORMANCE_SCHEMA, "events_statements_current")
            .namedRows(session ->
                visible(session)
                    .filter(process -> process.statement() != null)
                    .map(SessionViews::statementRow)));
    tables.add(
        VirtualTable.in(PERFORMANCE_SCHEMA, "prepared_statements_instances")
            .namedRows(session ->
                session
                    .services()
                    .sessions()
                    .preparedStatements(owner -> session.privileges().seesSessionsOf(owner.user()))
                    .map(SessionViews::preparedRow)));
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

  private static Stream<Login> visibleLogins(Session session) {
    return session.services().sessions().logins().stream()
        .filter(login -> session.privileges().seesSessionsOf(login.process().user()));
  }

  private static VirtualTable perSession(String name, Function<Login, Row> row) {
    return VirtualTable.in(PERFORMANCE_SCHEMA, name)
        .namedRows(session -> visibleLogins(session).map(row));
  }

  /** As in MySQL, these tables need no PROCESS. {@code shown} gets the reader's session first. */
  private static VirtualTable attributes(String name, BiPredicate<ProcessInfo, ProcessInfo> shown) {
    return VirtualTable.in(PERFORMANCE_SCHEMA, name)
        .namedRows(session -> {
          ProcessInfo own = session.process();
          return session.services().sessions().logins().stream()
              .filter(login -> shown.test(own, login.process()))
              .flatMap(SessionViews::attributeRows);
        });
  }

  private static Stream<Row> attributeRows(Login login) {
    List<Attribute> attributes = login.attributes().list();
    return IntStream.range(0, attributes.size())
        .mapToObj(position -> {
          Attribute attribute = attributes.get(position);
          return Row.of("PROCESSLIST_ID", login.process().id())
              .and("ATTR_NAME", attribute.name())
              .and("ATTR_VALUE", attribute.value().isEmpty() ? null : attribute.value())
              .and("ORDINAL_POSITION", (long) position);
        });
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

  private static Row threadRow(Login login) {
    ProcessInfo process = login.process().shortened();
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
        .and("CONNECTION_TYPE", login.tls().cipher().isEmpty() ? "TCP/IP" : "SSL/TLS")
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
        .and("DIGEST", digest.hash())
        .and("DIGEST_TEXT", digest.text())
        .and("CURRENT_SCHEMA", process.schema())
        .and("EXECUTION_ENGINE", ENGINE);
  }

  private static Row preparedRow(Prepared prepared) {
    String sql = prepared.statement().sql();
    String start = sql.substring(0, Math.min(sql.length(), PREPARED_TEXT_LENGTH));
    return Row.of("OWNER_THREAD_ID", prepared.owner().id())
        .and("STATEMENT_ID", prepared.statement().id())
        .and("STATEMENT_NAME", prepared.statement().name())
        .and("SQL_TEXT", Passwords.redact(start))
        .and("EXECUTION_ENGINE", ENGINE);
  }

  private static Stream<Row> summaries(Session session) {
    Map<Long, TransactionStatus> transactions = new HashMap<>();
    session
        .services()
        .activeTransactions()
        .values()
        .forEach(trx -> transactions.put(trx.owner().connectionId(), trx));
    return visibleLogins(session)
        .map(login -> summary(login, transactions.get(login.process().id())));
  }

  private static Row summary(Login login, TransactionStatus transaction) {
    ProcessInfo process = login.process().shortened();
    Row row =
        process("", process)
            .and("thd_id", process.id())
            .and("conn_id", process.id())
            .and("user", process.user() + "@" + process.host())
            .and("pid", login.attributes().value("_pid"))
            .and("program_name", login.attributes().value("program_name"))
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
