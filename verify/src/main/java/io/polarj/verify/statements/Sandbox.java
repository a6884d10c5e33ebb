package io.polarj.verify.statements;

import io.polarj.sql.lex.Digest;
import io.polarj.sql.lex.DigestedStatement;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.verify.prepared.Binding;
import io.polarj.verify.statements.Outcome.Failure;
import io.polarj.verify.statements.Step.Client;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.regex.Pattern;

/**
 * The database, accounts and connections in which one server runs one history at a time.
 *
 * <p>Histories call their database {@code case_db} and their accounts {@code case_u}, {@code
 * case_d} and so on. The sandbox replaces {@code case_} with a prefix of its own, and restores it
 * in answers, so that many histories can share a server. Not thread-safe.
 */
final class Sandbox implements AutoCloseable {
  /** Stands for the random password of {@code case_u}. */
  static final String PASSWORD = "'password of u'";

  /** After a step of this word and a {@link Binding}, DML and queries run prepared. */
  static final String BIND = "BIND ";

  private static final String SHARED_PREFIX = "case_";
  private static final String ACCOUNTS = "case_u, case_c, case_d, case_admin, case_role";
  private static final String SESSION_SETTINGS =
      "timestamp = 1700000000, innodb_lock_wait_timeout = 1";
  private static final int STATEMENT_TIMEOUT_MILLIS = 120_000;
  private static final Set<String> DML = Set.of("INSERT", "REPLACE", "UPDATE", "DELETE");
  private static final Pattern ACCOUNT_STATEMENT =
      Pattern.compile("GRANT|REVOKE|(CREATE|ALTER|DROP|RENAME|SET DEFAULT) (USER|ROLE)");

  private final String url;
  private final Variant variant;
  private final String prefix = "history" + UUID.randomUUID().toString().substring(0, 8);
  private final String password = UUID.randomUUID().toString();
  private final Map<Client, Connection> clients = new EnumMap<>(Client.class);
  private Connection owner;
  private boolean hasAccounts;
  private Optional<Binding> binding = Optional.empty();

  Sandbox(String url) {
    this(url, Variant.REFERENCE);
  }

  Sandbox(String url, Variant variant) {
    this.variant = variant;
    this.url = url.replaceFirst("^jdbc:mysql:", "jdbc:mariadb:");
  }

  String database() {
    return localized("case_db");
  }

  /** Discards the previous history and creates an empty database. */
  void reset() throws SQLException {
    clear();
    binding = Optional.empty();
    execute(owner, "CREATE DATABASE case_db COLLATE " + variant.collation());
  }

  /** Runs a step. Throws only if the connection fails. */
  Outcome run(Step step) throws SQLException {
    for (Binding named : Binding.values()) {
      if (step.sql().equals(BIND + named)) {
        binding = Optional.of(named);
        return new Outcome.Done(0);
      }
    }
    if (ACCOUNT_STATEMENT.matcher(step.sql()).lookingAt()) {
      hasAccounts = true;
      if (step.client() != Client.U) {
        // MySQL applies some changes of privileges only to new sessions.
        disconnect(Client.U);
      }
    }
    try {
      return binding.isPresent() && (DML.contains(step.verb()) || step.verb().equals("SELECT"))
          ? runPrepared(step, binding.get())
          : runText(step);
    } catch (SQLException e) {
      if (e.getErrorCode() <= 0) {
        throw e;
      }
      return new Failure(e.getErrorCode(), shared(e.getMessage()));
    }
  }

  private Outcome runText(Step step) throws SQLException {
    try (Statement statement = connection(step.client()).createStatement()) {
      statement.setEscapeProcessing(false);
      return outcome(
          step, statement, statement.execute(localized(variant.spelling().apply(step.sql()))));
    }
  }

  private Outcome runPrepared(Step step, Binding how) throws SQLException {
    DigestedStatement digest =
        Digest.of(localized(variant.spelling().apply(step.sql())), LexerOptions.DEFAULT);
    if (digest.parameters().length == 0) {
      return runText(step);
    }
    try (PreparedStatement statement = connection(step.client()).prepareStatement(digest.text())) {
      how.bind(statement, Arrays.asList(digest.parameters()));
      return outcome(step, statement, statement.execute());
    }
  }

  private Outcome outcome(Step step, Statement statement, boolean hasRows) throws SQLException {
    return hasRows
        ? rows(statement.getResultSet(), step.sql())
        : new Outcome.Done(DML.contains(step.verb()) ? statement.getUpdateCount() : 0);
  }

  /** Ends all sessions, reloads a dump of the database, and describes what that changed. */
  Optional<String> reloadDump() throws SQLException {
    disconnectClients();
    return new Dump(connection(Client.A)).reload().map(this::shared);
  }

  private Connection connection(Client client) throws SQLException {
    if (client == Client.B && !clients.containsKey(client)) {
      // Gap locks depend on whether deleted rows are purged yet. A snapshot prevents the purge.
      execute(owner, "START TRANSACTION WITH CONSISTENT SNAPSHOT");
    }
    if (!clients.containsKey(client)) {
      // The last occurrence of an option counts.
      String login = (url.contains("?") ? "&" : "?") + "user=" + prefix + "u&password=" + password;
      Connection connection = connect(client == Client.U ? url + login : url);
      try {
        execute(connection, "USE case_db");
        execute(connection, "SET " + variant.settings() + ", " + SESSION_SETTINGS);
      } catch (SQLException e) {
        connection.close();
        throw e;
      }
      clients.put(client, connection);
    }
    return clients.get(client);
  }

  private static Connection connect(String url) throws SQLException {
    Properties options = new Properties();
    options.setProperty("useAffectedRows", "true");
    options.setProperty("useServerPrepStmts", "true");
    options.setProperty("cachePrepStmts", "false");
    options.setProperty("tinyInt1isBit", "false");
    options.setProperty("yearIsDateType", "false");
    options.setProperty("allowPublicKeyRetrieval", "true");
    options.setProperty("socketTimeout", String.valueOf(STATEMENT_TIMEOUT_MILLIS));
    return DriverManager.getConnection(url, options);
  }

  private Outcome rows(ResultSet result, String sql) throws SQLException {
    List<String> rows = new ArrayList<>();
    int columns = result.getMetaData().getColumnCount();
    while (result.next()) {
      StringJoiner row = new StringJoiner("|");
      for (int column = 1; column <= columns; column++) {
        row.add(Dump.text(result, column).orElse("NULL"));
      }
      rows.add(shared(row.toString()));
    }
    if (sql.startsWith("SHOW CREATE TABLE")) {
      return new Outcome.Rows(KnownDifferences.comparableDefinition(rows.getFirst()));
    }
    return new Outcome.Rows(sql.contains("ORDER BY") ? rows : rows.stream().sorted().toList());
  }

  private String localized(String sql) {
    return sql.replace(SHARED_PREFIX, prefix).replace(PASSWORD, "'" + password + "'");
  }

  private String shared(String text) {
    return text.replace(prefix, SHARED_PREFIX).replaceFirst("^\\(conn=\\d+\\) ", "");
  }

  private void execute(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(localized(sql));
    }
  }

  private void disconnect(Client client) throws SQLException {
    Connection connection = clients.remove(client);
    if (connection != null) {
      connection.close();
    }
  }

  private void disconnectClients() throws SQLException {
    for (Client client : Client.values()) {
      disconnect(client);
    }
  }

  private void clear() throws SQLException {
    disconnectClients();
    if (owner == null || !owner.isValid(0)) {
      owner = connect(url);
    }
    execute(owner, "DROP DATABASE IF EXISTS case_db");
    if (hasAccounts) {
      execute(owner, "DROP USER IF EXISTS " + ACCOUNTS);
      hasAccounts = false;
    }
  }

  @Override
  public void close() throws SQLException {
    if (owner != null) {
      try {
        clear();
      } finally {
        owner.close();
      }
    }
  }
}
