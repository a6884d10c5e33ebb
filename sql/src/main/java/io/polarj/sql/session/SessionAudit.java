package io.polarj.sql.session;

import io.polarj.sql.audit.AuditClass;
import io.polarj.sql.audit.AuditLog;
import io.polarj.sql.audit.AuditedStatement;
import io.polarj.sql.audit.JsonLine;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.StatementKind;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ast.NamedCommand;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Statement;
import java.net.InetAddress;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reports a session's logins and statements to the node's audit log. A statement is admitted once
 * its class is known, and recorded when it has ended, with the outcome of its autocommit. Records
 * have error codes but no messages, which quote the client's text. Used by the connection's thread
 * only.
 */
@NullMarked
public final class SessionAudit {
  /** A client chooses its user name before it has authenticated. */
  private static final int MAX_NAME_LENGTH = 256;

  private static final Pattern SUBQUERY = Pattern.compile("(?i)select|table");

  private static final class Running {
    final String sql;
    final @Nullable Running outer;
    final int depth;
    @Nullable String database;

    /** Null until it is identified. */
    @Nullable AuditedStatement statement;

    boolean reserved;
    boolean refused;
    boolean secret;

    Running(String sql, @Nullable String database, @Nullable Running outer) {
      this.sql = sql;
      this.database = database;
      this.outer = outer;
      this.depth = outer == null ? 0 : outer.depth + 1;
    }
  }

  private record Origin(
      String user, @Nullable String address, AccountName account, @Nullable String database) {}

  private final Session session;
  private final AuditLog log;
  private @Nullable String address;
  private boolean connected;

  /** The user of a login whose outcome is not recorded yet. */
  private @Nullable String claimedUser;

  private boolean loginReserved;

  /** Null between statements, and always while the log is off. */
  private @Nullable Running running;

  private @Nullable Running redirected;
  private @Nullable Origin origin;
  private JsonLine.@Nullable Members formattedOrigin;

  SessionAudit(Session session, AuditLog log) {
    this.session = session;
    this.log = log;
  }

  public void client(InetAddress client) {
    address = client.getHostAddress();
  }

  /** A login or COM_CHANGE_USER has named its user. */
  public void loginBegan(String user) {
    claimedUser = AuditedStatement.shortened(user, MAX_NAME_LENGTH);
  }

  /** Call it after the authentication, which decides whether the client is exempt. */
  public void admitLogin() {
    loginReserved = admit(AuditClass.LOGIN);
  }

  public void loginEnded(@Nullable SqlException error) {
    if (log.records(AuditClass.LOGIN)
        && (error == null || error.error() != SqlError.AUDIT_API_ABORT)) {
      JsonLine line = line(connected ? "change_user" : "login", claimedUser);
      if (error == null) {
        line.put("account", account()).put("database", session.currentSchema());
      }
      log.append(line.put("error", error == null ? 0 : error.code()), loginReserved);
    }
    connected |= error == null;
    claimedUser = null;
    loginReserved = false;
  }

  /** The session has logged in on another node. Only its instance on the primary logs out. */
  public void resumed() {
    connected = !session.placement().offloaded();
  }

  /** Idempotent. If the node ends a proxied session, the proxy can continue it elsewhere. */
  public void disconnected(boolean byNode) {
    if (claimedUser != null) {
      loginEnded(new SqlException(SqlError.HANDSHAKE, "The client left during its login"));
    }
    if (connected && log.records(AuditClass.LOGIN)) {
      log.append(
          line(byNode && session.placement().proxied() ? "detach" : "logout", user()), false);
    }
    connected = false;
  }

  /** Begins a statement, possibly within another. The caller must {@link #end} it. */
  public void begin(String sql) {
    if (log.enabled()) {
      running = new Running(sql, session.currentSchema(), running);
    }
  }

  /** Identifies and admits the running statement. A prepared statement replaces its EXECUTE. */
  public void runs(
      Statement tree, Outline outline, @Nullable Object[] parameters, @Nullable String database) {
    if (running != null) {
      running.database = database;
      identify(running, AuditedStatement.parsed(tree, outline, parameters));
    }
  }

  /** The same for work of the class QUERY that has no syntax tree. */
  public void runsQuery(String text) {
    if (running != null) {
      identify(running, AuditedStatement.query(text, lexer()));
    }
  }

  /** An expression of a stored program counts as a statement if it may read a table. */
  public void evaluates(String expression) {
    if (running != null
        && running.statement == null
        && log.records(AuditClass.QUERY)
        && SUBQUERY.matcher(expression).find()) {
      runsQuery(expression);
    }
  }

  /** For a statement whose class depends on the objects that it names. Call it before its work. */
  public void reclassify(AuditClass type) {
    if (running != null && running.statement != null) {
      identify(running, running.statement.as(type));
    }
  }

  /** The values of the running statement may be passwords or their hashes. */
  public void hideValues() {
    if (running != null) {
      running.secret = true;
    }
  }

  private void identify(Running current, AuditedStatement statement) {
    current.statement = statement;
    if (!current.reserved && !neverRefused(statement.tree())) {
      current.refused = true;
      current.reserved = admit(statement.type());
      current.refused = false;
    }
  }

  /** A refused ROLLBACK would leave half a transaction for a later COMMIT. */
  private static boolean neverRefused(@Nullable Statement tree) {
    return tree instanceof SessionCommand.Standby
        || tree instanceof SessionCommand.RollbackToSavepoint
        || (tree instanceof SessionCommand.Complete end && !end.commit());
  }

  /** Returns whether a record is reserved, or throws if the session may not continue without. */
  private boolean admit(AuditClass type) {
    if (!log.guarantees(type)) {
      return false;
    }
    boolean reserved = log.reserve();
    if (!reserved && !session.security().isExemptFromAuditRefusal()) {
      log.countRefusal();
      throw SqlError.AUDIT_API_ABORT.with(
          "this node cannot write its audit log, and audit.failure is refuse. Free space on the log's disk, then retry");
    }
    return reserved;
  }

  /** A redirected statement is left to the node that runs it. */
  public void end(@Nullable Throwable failure) {
    Running ended = running;
    if (ended == null) {
      return;
    }
    running = ended.outer;
    if (failure instanceof Redirect) {
      redirected = ended;
    } else if (failure == null) {
      record(ended, null);
    } else {
      record(
          ended,
          failure instanceof SqlException error
              ? error
              : new SqlException(SqlError.INTERNAL, "", failure));
    }
  }

  /** Ends a redirect. With an error, this node has sent rows, and no other runs the statement. */
  public void redirectEnded(@Nullable SqlException error) {
    if (redirected != null && error != null) {
      record(redirected, error);
    }
    redirected = null;
  }

  /** Records a statement that has failed before it could begin, and returns the error. */
  public SqlException rejected(String sql, SqlException error) {
    begin(sql);
    end(error);
    return error;
  }

  /** Runs a protocol command that does the work of a statement. */
  public void command(String text, Runnable work) {
    begin(text);
    try {
      runsQuery(text);
      work.run();
    } catch (RuntimeException | Error e) {
      end(e);
      throw e;
    }
    end(null);
  }

  private void record(Running ended, @Nullable SqlException error) {
    AuditedStatement statement = error == null ? ended.statement : failed(ended, error);
    if (statement == null) {
      return;
    }
    // The arguments of a routine that changes accounts are often passwords.
    boolean secret =
        ended.secret || (error != null && statement.tree() instanceof NamedCommand.Prepare);
    if (ended.outer != null) {
      ended.outer.secret |= secret || statement.type() == AuditClass.ACCOUNT;
    }
    boolean internal = error == null && statement.tree() instanceof SessionCommand.Standby;
    if (ended.refused || internal || !log.records(statement.type())) {
      return;
    }
    JsonLine line = log.line(statement.type().label()).put(origin(ended.database));
    if (ended.depth > 0) {
      line.put("depth", ended.depth);
    }
    statement.describe(line, secret);
    log.append(line.put("error", error == null ? 0 : error.code()), ended.reserved);
  }

  /** Null for a step of a stored program that is not a statement. */
  private @Nullable AuditedStatement failed(Running ended, SqlException error) {
    AuditedStatement known = ended.statement;
    boolean syntaxError = error.error() == SqlError.PARSE;
    if (ended.outer != null
        || (known != null && (known.tree() != null || !syntaxError || parses(ended.sql)))) {
      return known;
    }
    return !syntaxError && StatementKind.of(ended.sql, lexer()).planned()
        ? AuditedStatement.query(ended.sql, lexer())
        : AuditedStatement.unparsed(ended.sql);
  }

  /**
   * A valid query can fail with a syntax error after it has sent rows, as in a full-text search.
   */
  private boolean parses(String sql) {
    try {
      MySqlParser.parse(sql, session.variables().parserOptions());
      return true;
    } catch (SqlException | StackOverflowError _) {
      return false;
    }
  }

  private JsonLine line(String event, @Nullable String user) {
    return withClient(log.line(event), user);
  }

  private JsonLine withClient(JsonLine line, @Nullable String user) {
    return line.put("connection", session.connectionId()).put("user", user).put("address", address);
  }

  /**
   * Consecutive statements mostly have the same origin, so it is formatted only when it changes.
   */
  private JsonLine.Members origin(@Nullable String database) {
    SessionSecurity security = session.security();
    Origin now =
        new Origin(security.user(), address, security.loadedPrivileges().account(), database);
    if (formattedOrigin == null || !now.equals(origin)) {
      origin = now;
      formattedOrigin =
          new JsonLine.Members(
              line -> withClient(line, user()).put("account", account()).put("database", database));
    }
    return formattedOrigin;
  }

  private String user() {
    String userAtHost = session.security().user();
    return userAtHost.substring(0, Math.max(0, userAtHost.lastIndexOf('@')));
  }

  private String account() {
    return session.security().loadedPrivileges().account().toString();
  }

  private LexerOptions lexer() {
    return session.variables().parserOptions().lexer();
  }
}
