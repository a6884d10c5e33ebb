package io.polarj.sql.session;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/**
 * Ends a statement's wait for a lock in a switchover, because the holder may have left for the next
 * primary. The statement is undone, and the proxy sends it there too. Only the connection's thread
 * changes whether that is possible. The other methods are thread-safe.
 */
@NullMarked
public final class StatementRestart {
  private final Session session;
  private volatile boolean possible;
  private volatile boolean requested;
  private volatile boolean waitsForLock;

  StatementRestart(Session session) {
    this.session = session;
  }

  /** Whether undoing the client's statement would leave a session that can move. */
  public boolean possible() {
    return possible;
  }

  public void possible(boolean value) {
    if (possible != value) {
      possible = value;
    }
  }

  public void request() {
    requested = true;
    LockSupport.unpark(session.statement().runner());
  }

  public boolean requested() {
    return requested;
  }

  boolean due() {
    return requested && possible;
  }

  void waitsForLock(boolean value) {
    waitsForLock = value;
  }

  /** Whether a request would end the statement at once. */
  public boolean immediate() {
    return waitsForLock && possible;
  }

  /** Redirects a statement whose error comes from a wait that the request has ended. */
  void redirectIfCause(SqlException error) {
    if (due() && error.error() == SqlError.QUERY_INTERRUPTED && !session.statement().killed()) {
      throw new Redirect(Redirect.Reason.UNAVAILABLE, error);
    }
  }
}
