package io.polarj.sql.session;

import io.polarj.engine.api.LogPosition;
import io.polarj.engine.api.Suspensions;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.clock.Clock;
import io.polarj.sql.context.PrimaryRouting;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.variable.VariableReference;
import io.polarj.sql.metadata.variable.VariableScope;
import io.polarj.sql.session.CommandEffects.CommitPoint;
import io.polarj.sql.session.move.Mobility;
import io.polarj.sql.session.move.SessionMove;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Decides which statements of a proxied session must move to another node. The proxy only guesses
 * that a statement is a read; the node that receives it makes the decision. For a direct client,
 * nothing is ever redirected. Used by the connection's thread only.
 */
public final class SessionPlacement implements PrimaryRouting {
  /** The errors of a replica that the primary would probably not have had. */
  private static final Set<ErrorCode> REPLICA_FAULTS =
      Set.of(
          SqlError.SERVER_SHUTDOWN,
          SqlError.TABLE_DEF_CHANGED,
          SqlError.LOCK_WAIT_TIMEOUT,
          SqlError.AUDIT_API_ABORT,
          SqlError.INTERNAL);

  /** The global variables that tell a client which node has answered. */
  private static final Set<String> NODE_IDENTITY =
      Set.of("server_id", "server_uuid", "hostname", "port");

  /** A replica that needs longer to catch up returns the read to the proxy. */
  private static final Duration CATCH_UP_LIMIT = Duration.ofMillis(500);

  /** The estimated cost, in rows of a table scan, from which a query is a report. */
  private static final double REPORT_COST = 100_000;

  public enum Mode {
    DIRECT,
    /** The session's authoritative instance, on the primary. */
    HOME,
    /** An instance on a replica, which serves reads that the proxy offloads. */
    OFFLOADED
  }

  private final Session session;
  private final SessionMove move = new SessionMove();
  private Mode mode = Mode.DIRECT;
  private boolean startedInTransaction;
  private boolean declinesReports;
  private boolean restricted;
  private boolean sideEffectPostponed;
  private long effectCount;
  private CommandEffects effects = CommandEffects.UNOBSERVED;
  private LogPosition observed = LogPosition.NONE;

  SessionPlacement(Session session) {
    this.session = session;
  }

  public SessionMove move() {
    return move;
  }

  public void mode(Mode value) {
    mode = value;
  }

  boolean proxied() {
    return mode != Mode.DIRECT;
  }

  public boolean offloaded() {
    return mode == Mode.OFFLOADED;
  }

  /**
   * Sets whether the primary redirects what a replica would. Such a read has no durable effect
   * (P1).
   */
  public void restrict(boolean value) {
    restricted = value;
  }

  public boolean restricted() {
    return restricted;
  }

  /** Whether the proxy may run the statement again elsewhere. */
  private boolean repeatable() {
    return offloaded() || restricted;
  }

  /** Called before any write. A replica's engine refuses those itself. */
  void writes() {
    if (restricted) {
      requirePrimary();
    }
  }

  public CommandEffects effects() {
    return effects;
  }

  public void effects(CommandEffects ofCommand) {
    effects = ofCommand;
  }

  /**
   * Precedes an effect outside the session and its transaction, which only the primary may have.
   */
  public void beforeSideEffect() {
    requirePrimary();
    move.pin();
    effectCount++;
    effects.beforeSideEffect();
  }

  /** Sets whether the statement announces its effect only with {@link #beforeDdlCommit}. */
  public void postponeSideEffect(boolean value) {
    sideEffectPostponed = value;
  }

  void beforeDdl() {
    if (!sideEffectPostponed) {
      effects.beforeSideEffect();
    }
  }

  void beforeDdlCommit() {
    if (sideEffectPostponed) {
      sideEffectPostponed = false;
      beforeSideEffect();
    }
  }

  /** {@code point} refers to the innermost statement. */
  void beforeCommit(Transaction transaction, CommitPoint point) {
    move.pin();
    effectCount++;
    effects.beforeCommit(transaction, session.inStoredProgram() ? CommitPoint.MIDDLE : point);
  }

  /** The number of commits and side effects that the session has begun on this node. */
  public long effectCount() {
    return effectCount;
  }

  /** As far as the transaction and table locks decide it. Without suspensions, none is carried. */
  public Mobility mobility(Optional<Suspensions> suspensions) {
    return session.locks().any() ? Mobility.PINNED : session.transactions().mobility(suspensions);
  }

  void statementStarted() {
    sideEffectPostponed = false;
    startedInTransaction = mode != Mode.DIRECT && holdsNode();
    if (session.inStoredProgram()) {
      move.pin(); // A failed CALL keeps the effects of its earlier statements.
    }
  }

  /** Whether a transaction or a table lock ties the session to this node. */
  public boolean holdsNode() {
    return session.transactions().open()
        || session.transactions().xaState() != XaState.NONE
        || session.locks().any();
  }

  /** Whether the next transaction takes no locks, so that a replica can run it. */
  public boolean nextTransactionOffloadable() {
    return session.transactions().readOnly() && !session.transactions().serializable();
  }

  /** Plans are checked when they are bound, so each distinct check needs its own plans. */
  int planKey() {
    if (!repeatable()) {
      return 0;
    }
    return startedInTransaction ? 1 : 2;
  }

  @Override
  public void requirePrimary() {
    if (repeatable()) {
      throw new Redirect(Redirect.Reason.NEEDS_PRIMARY);
    }
    declinesReports = false; // A report replica would send the statement back.
  }

  /** Sets whether the next query returns to the proxy if it is a report. */
  public void declineReports(boolean value) {
    declinesReports = value;
  }

  /** Whether the plan that is about to run must pass {@link #admit}. */
  public boolean declinesReports() {
    return declinesReports && !startedInTransaction && !session.inStoredProgram();
  }

  /** Redirects a report. A query that is admitted stays here, with everything that it runs. */
  public void admit(double cost) {
    declinesReports = false;
    if (cost >= REPORT_COST) {
      throw new Redirect(Redirect.Reason.REPORT);
    }
  }

  @Override
  public void preferPrimary() {
    if (!startedInTransaction) {
      requirePrimary();
    }
  }

  public void readsVariable(VariableReference reference) {
    boolean global =
        reference.scope() == VariableScope.GLOBAL
            || reference.variable().scope() == VariableScope.GLOBAL;
    if (global && !NODE_IDENTITY.contains(reference.variable().name())) {
      preferPrimary();
    }
  }

  /** Called before a transaction begins that outlasts its statement. */
  void beginsTransaction() {
    if (repeatable() && !nextTransactionOffloadable()) {
      requirePrimary();
    }
  }

  /** Called while GET_LOCK waits for a lock that has moved to the next primary. */
  void waitsForMovedLock() {
    if (move.endsWait()
        || (mode == Mode.HOME && !startedInTransaction && !session.programs().running())) {
      throw new Redirect(Redirect.Reason.UNAVAILABLE);
    }
  }

  /** Returns the error to report for a failed statement, or redirects the statement. */
  public SqlException translate(SqlException error) {
    if (move.undoesStatement()
        && error.error() == SqlError.QUERY_INTERRUPTED
        && !session.statement().killed()) {
      throw new Redirect(Redirect.Reason.UNAVAILABLE, error);
    }
    effects.failed(error);
    if (!repeatable()) {
      return error;
    }
    if (offloaded() && error.error() == SqlError.OPTION_PREVENTS_STATEMENT) {
      preferPrimary();
      return SqlError.CANT_EXECUTE_IN_READ_ONLY_TRANSACTION.with();
    }
    if (!startedInTransaction && REPLICA_FAULTS.contains(error.error())) {
      throw new Redirect(Redirect.Reason.UNAVAILABLE, error);
    }
    return error;
  }

  /** Ends the transaction that a redirected statement has begun. */
  public void abandonStatement() {
    if (!startedInTransaction && session.transactions().open()) {
      session.transactions().rollback();
    }
  }

  /** The newest position whose commits the session may have seen, including its own. */
  public LogPosition observed() {
    return observed;
  }

  public void observed(LogPosition position) {
    observed = position;
  }

  /** Records that the session may have seen everything that this node shows now. */
  public void observe() {
    LogPosition visible = session.services().engine().visiblePosition();
    if (!offloaded() || visible.lsn() > observed.lsn()) {
      observed = visible;
    }
  }

  /**
   * The periodic check of a strict read that starts to wait. The read leaves a replica that lags,
   * or that cannot reach a primary which has answered the proxy. It stays if the primary has
   * answered neither, since the primary could not serve it either.
   */
  Runnable whileCatchingUp(boolean primaryAnsweredProxy) {
    if (!offloaded() || startedInTransaction) {
      return session.statement()::checkKilled;
    }
    Clock clock = session.services().clock();
    long start = clock.nanoTime();
    return () -> {
      session.statement().checkKilled();
      if (clock.nanoTime() - start > CATCH_UP_LIMIT.toNanos()
          && (primaryAnsweredProxy || session.services().engine().lagging())) {
        throw new EngineException.ReplicaBehind("the primary's latest commit", CATCH_UP_LIMIT);
      }
    };
  }

  /** Waits until this replica shows all that the session has observed, or redirects. */
  public void awaitObserved() {
    try {
      if (!observed.equals(LogPosition.NONE)) {
        session.services().engine().awaitPosition(observed, CATCH_UP_LIMIT, () -> {});
      }
    } catch (EngineException e) {
      throw new Redirect(Redirect.Reason.UNAVAILABLE, EngineErrors.translated(e, "", ""));
    }
  }
}
