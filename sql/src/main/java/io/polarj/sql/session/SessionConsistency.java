package io.polarj.sql.session;

import io.polarj.engine.api.LogPosition;
import io.polarj.engine.api.TransactionEngine;
import io.polarj.sql.metadata.variable.ReplicationVariables;
import io.polarj.sql.metadata.variable.ReplicationVariables.Consistency;
import java.time.Duration;

/**
 * Enforces polarj_read_consistency and maintains polarj_commit_position. The position advances with
 * the session's commits and DDL. At the levels session and strict it also advances with reads, so
 * that a client that moves to another replica never goes back in time. Used by the connection's
 * thread only.
 */
public final class SessionConsistency {
  private final TransactionEngine engine;
  private final Session session;
  private LogPosition position = LogPosition.NONE;
  private LogPosition latestCommit = LogPosition.NONE;
  private boolean waited;

  SessionConsistency(TransactionEngine engine, Session session) {
    this.engine = engine;
    this.session = session;
  }

  public LogPosition position() {
    return position;
  }

  public void position(LogPosition given) {
    position = given;
  }

  /**
   * The session's level, never AUTO. A standby is not strict by default, because its reads must
   * continue when its source is lost.
   */
  public Consistency level() {
    Consistency chosen = session.variable(ReplicationVariables.READ_CONSISTENCY);
    if (chosen != Consistency.AUTO) {
      return chosen;
    }
    return session.placement().proxied() && !engine.onStandby()
        ? Consistency.STRICT
        : Consistency.EVENTUAL;
  }

  /** Unlike {@link #level}, this also works on a replica that cannot serve. */
  public boolean mayBeStrict() {
    Consistency chosen = session.variable(ReplicationVariables.READ_CONSISTENCY);
    return chosen == Consistency.AUTO || chosen == Consistency.STRICT;
  }

  /**
   * Supplies a position that the primary has reported since the next statement arrived, or NONE.
   * Only that statement uses it, because a client may commit elsewhere after reading its result.
   */
  public void latestCommit(LogPosition reported) {
    latestCommit = reported;
  }

  /** Waits, once per statement, until a new snapshot satisfies the session's level. */
  public void awaitReadable() {
    Consistency level = level();
    if (level == Consistency.EVENTUAL || waited) {
      return;
    }
    Duration timeout =
        Duration.ofSeconds(session.variable(ReplicationVariables.READ_CONSISTENCY_TIMEOUT));
    if (level == Consistency.STRICT) {
      boolean supplied = !latestCommit.equals(LogPosition.NONE);
      if (!supplied || !engine.tryAwaitCommit(latestCommit)) {
        engine.awaitLatestCommit(timeout, session.placement().whileCatchingUp(supplied));
      }
    } else if (!position.equals(LogPosition.NONE)) {
      engine.awaitPosition(position, timeout, session.statement()::checkKilled);
    }
    waited = true;
  }

  /** Records a commit or DDL statement of this session. */
  public void committed() {
    position = engine.visiblePosition();
  }

  long visibleLsn() {
    return engine.visiblePosition().lsn();
  }

  /** Records a commit whose own LSN is unknown, given the {@link #visibleLsn} before it. */
  void committedAfter(long beforeLsn) {
    committed();
    session
        .transactions()
        .activity()
        .committed(new TransactionActivity.Commit(beforeLsn, position.lsn()));
  }

  void statementEnded(boolean failed) {
    boolean read = waited && !failed;
    waited = false;
    latestCommit = LogPosition.NONE;
    if (read) {
      LogPosition visible = engine.visiblePosition();
      position = visible.lsn() > position.lsn() ? visible : position;
    }
  }
}
