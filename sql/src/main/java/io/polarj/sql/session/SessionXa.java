package io.polarj.sql.session;

import io.polarj.engine.api.XaBranches;
import io.polarj.engine.api.Xid;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.session.monitor.StatementTimer;
import java.util.List;
import java.util.function.Predicate;

/**
 * The XA statements of one session, with MySQL's state machine and errors. XA PREPARE detaches the
 * branch, so any session can complete it. Used by the connection's thread only.
 */
public final class SessionXa {
  private final Session session;
  private final SessionTransaction transaction;
  private Xid attached;

  SessionXa(Session session, SessionTransaction transaction) {
    this.session = session;
    this.transaction = transaction;
  }

  /** A replica refuses, because "no such branch" would mislead a transaction manager. */
  private XaBranches branches() {
    if (session.writes().readOnlyEndpoint()) {
      throw EngineErrors.readOnly(null, "");
    }
    return session.services().engine().xaBranches();
  }

  /** The branch that the session works on, or null. */
  Xid attached() {
    return attached;
  }

  public void start(Xid xid) {
    transaction.xaState().require(XaState.NONE);
    if (transaction.hasWork() || session.locks().tablesLocked()) {
      throw SqlError.XAER_OUTSIDE.with();
    }
    XaBranches branches = branches();
    transaction.start(null, false);
    if (!branches.reserve(xid)) {
      transaction.rollback();
      throw SqlError.XAER_DUPID.with();
    }
    attached = xid;
    transaction.xaState(XaState.ACTIVE);
  }

  public void resume(Xid xid) {
    if (transaction.xaState() != XaState.IDLE) {
      throw SqlError.XAER_INVAL.with();
    }
    requireAttached(xid);
    transaction.xaState(XaState.ACTIVE);
  }

  public void end(Xid xid) {
    transaction.xaState().requireEither(XaState.ACTIVE, XaState.ROLLBACK_ONLY);
    requireAttached(xid);
    if (transaction.xaState() == XaState.ROLLBACK_ONLY) {
      throw SqlError.XA_RBDEADLOCK.with();
    }
    transaction.xaState(XaState.IDLE);
  }

  public void prepare(Xid xid) {
    transaction.xaState().require(XaState.IDLE);
    requireAttached(xid);
    XaBranches branches = branches();
    session.writes().admit();
    detached().add(xid, session.memory().user(), transaction.lockBytes());
    attached = null;
    transaction.xaState(XaState.NONE);
    try {
      durably(() -> branches.prepare(xid, transaction.forget()));
    } catch (RuntimeException e) {
      if (!branches.prepared().contains(xid)) {
        detached().remove(xid);
      }
      throw e;
    }
  }

  public void commit(Xid xid, boolean onePhase) {
    if (!xid.equals(attached)) {
      long beforeLsn = session.consistency().visibleLsn();
      durably(() -> completePrepared(xid, branches -> branches.commit(xid, session.client())));
      session.consistency().committedAfter(beforeLsn);
    } else if (transaction.xaState() == XaState.ROLLBACK_ONLY) {
      release();
      throw SqlError.XA_RBDEADLOCK.with();
    } else if (onePhase && transaction.xaState() == XaState.IDLE) {
      release();
      transaction.commit();
    } else {
      throw transaction.xaState().refusal();
    }
  }

  public void rollback(Xid xid) {
    if (xid.equals(attached)) {
      transaction.xaState().requireEither(XaState.IDLE, XaState.ROLLBACK_ONLY);
      release();
      transaction.rollback();
    } else {
      completePrepared(xid, branches -> branches.rollback(xid, session.client()));
    }
  }

  private void completePrepared(Xid xid, Predicate<XaBranches> complete) {
    if (attached != null || transaction.open()) {
      throw transaction.xaState().refusal();
    }
    session.writes().admit();
    if (!complete.test(branches())) {
      throw SqlError.XAER_NOTA.with();
    }
    detached().remove(xid);
  }

  private DetachedBranches detached() {
    return session.services().sessions().detachedBranches();
  }

  public List<Xid> recover() {
    return branches().prepared();
  }

  private void requireAttached(Xid xid) {
    if (!xid.equals(attached)) {
      throw SqlError.XAER_NOTA.with();
    }
  }

  /** Turns an attached branch into a local transaction, which the caller ends. */
  void release() {
    if (attached != null) {
      session.services().engine().xaBranches().release(attached);
      attached = null;
      transaction.xaState(XaState.NONE);
    }
  }

  private void durably(Runnable step) {
    session.statistics().timer().measure(StatementTimer.Wait.COMMIT, step);
  }
}
