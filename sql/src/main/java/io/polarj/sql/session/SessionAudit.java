package io.polarj.sql.session;

import io.polarj.sql.audit.AuditClass;
import io.polarj.sql.audit.AuditLog;
import io.polarj.sql.audit.AuditedStatement;
import io.polarj.sql.audit.Footprint;
import io.polarj.sql.audit.JsonLine;
import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.metadata.account.AccountName;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.Trees;
import java.net.InetAddress;
import java.util.List;
import java.util.Objects;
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
  private static final int MAX_SUBJECT_CHARS = 256;

  /** A client chooses its user name before it has authenticated. */
  private static final int MAX_NAME_LENGTH = 256;

  /** After these errors, parsing the text again would be futile or too costly. */
  private static final List<ErrorCode> UNPARSED =
      List.of(
          SqlError.PARSE,
          SqlError.QUERY_INTERRUPTED,
          SqlError.QUERY_TIMEOUT,
          SqlError.HEAP_FULL,
          SqlError.OUT_OF_RESOURCES);

  private static final class Running {
    final String sql;
    final @Nullable Running outer;
    final int depth;
    final @Nullable String database;

    /** Null until it is identified. */
    @Nullable AuditedStatement statement;

    /** The text of a stored program's expression, which is a statement only if it reads a table. */
    @Nullable String expression;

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
      ClientTls.Certificate certificate = session.security().tls().certificate();
      if (certificate != null) {
        line.put(
            "certificate", AuditedStatement.shortened(certificate.subject(), MAX_SUBJECT_CHARS));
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
      identify(running, AuditedStatement.parsed(tree, outline, parameters, database));
    }
  }

  /** The same for a query or DML statement that may have a cached plan, and then is not parsed. */
  public void runsQuery(String text) {
    if (running != null) {
      identify(running, new AuditedStatement(text, lexer(), running.database));
    }
  }

  /** The same for work that has no SQL text of its own. */
  public void runsCommand(String text, Footprint footprint) {
    runsQuery(text);
    uses(footprint);
  }

  public void evaluates(String expression) {
    if (running != null && running.statement == null) {
      running.expression = expression;
    }
  }

  /** The running statement is about to resolve the names of a query or DML statement. */
  public void binds(Statement statement) {
    if (running == null) {
      return;
    }
    if (isExpression(running) && !Trees.tableNames(statement).isEmpty()) {
      identifyExpression(running);
    }
    if (running.statement != null) {
      running.statement.binds(statement);
    }
  }

  /** The running statement has a plan, which may be one of several. */
  public void uses(Footprint footprint) {
    if (running == null) {
      return;
    }
    if (isExpression(running) && !footprint.objects().isEmpty()) {
      identifyExpression(running);
    }
    if (running.statement != null) {
      running.statement.uses(footprint);
    }
  }

  private static boolean isExpression(Running step) {
    return step.statement == null && step.expression != null;
  }

  private void identifyExpression(Running step) {
    runsQuery(Objects.requireNonNull(step.expression));
  }

  /** The running statement calls a stored procedure or function. */
  public void calls(Routine routine) {
    if (running != null && running.statement != null) {
      running.statement.calls(routine);
    }
  }

  public void callsBuiltIn(List<String> arguments) {
    if (running != null && running.statement != null) {
      running.statement.callsBuiltIn(arguments);
    }
  }

  /** For a statement whose class depends on the objects that it names. Call it before its work. */
  public void reclassify(AuditClass type) {
    if (running != null && running.statement != null) {
      running.statement.type(type);
      identify(running, running.statement);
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
  public void command(String text, Footprint footprint, Runnable work) {
    begin(text);
    try {
      runsCommand(text, footprint);
      work.run();
    } catch (RuntimeException | Error e) {
      end(e);
      throw e;
    }
    end(null);
  }

  private void record(Running ended, @Nullable SqlException error) {
    if (ended.refused) {
      return;
    }
    AuditedStatement statement = error == null ? ended.statement : failed(ended, error);
    if (statement == null) {
      return;
    }
    boolean internal = error == null && statement.tree() instanceof SessionCommand.Standby;
    if (internal || !log.records(statement.type())) {
      return;
    }
    JsonLine line = log.line(statement.type().label()).put(origin(statement.database()));
    if (ended.depth > 0) {
      line.put("depth", ended.depth);
    }
    if (ended.secret) {
      statement.hideValues();
    }
    AccountName self = session.security().loadedPrivileges().account();
    statement.describe(line, self, error, ended.reserved || !log.congested());
    log.append(line.put("error", error == null ? 0 : error.code()), ended.reserved);
  }

  /** Null for a step of a stored program that is not a statement. */
  private @Nullable AuditedStatement failed(Running ended, SqlException error) {
    AuditedStatement known = ended.statement;
    if (ended.outer != null || (known != null && known.understood())) {
      return known;
    }
    // It may have been rejected before it was parsed, or while it was being prepared.
    if (UNPARSED.stream().noneMatch(code -> code == error.error())) {
      try {
        MySqlParser.Parsed parsed =
            MySqlParser.parse(ended.sql, session.variables().parserOptions());
        return AuditedStatement.parsed(
            parsed.statement(), parsed.outline(), new Object[0], ended.database);
      } catch (SqlException | StackOverflowError | OutOfMemoryError _) {
        return AuditedStatement.unparsed(ended.sql, ended.database);
      }
    }
    return AuditedStatement.unparsed(ended.sql, ended.database);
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
