package io.polarj.sql.dispatch;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import java.util.function.LongPredicate;

/**
 * Sends a writer that a failover has left on a replica back to the primary.
 *
 * <p>A driver with a list of hosts avoids a failed host for a while (MariaDB Connector/J: 60 s) and
 * connects to the next one, which is read-only. Error 1290 alone would leave it there. With
 * SQLSTATE 08004, the driver moves on through its list until it reaches the primary's port again.
 */
final class StrandedWriter {
  private static final long WINDOW_MILLIS = 120_000;

  private final LongPredicate primaryChangedSince;
  private final Session session;
  private final long connectedMillis;

  StrandedWriter(LongPredicate primaryChangedSince, Session session) {
    this.primaryChangedSince = primaryChangedSince;
    this.session = session;
    connectedMillis = session.services().clock().wallMillis();
  }

  /** Returns the error to send in place of the given one. */
  SqlException redirect(SqlException error) {
    boolean stranded =
        error.error() == SqlError.OPTION_PREVENTS_STATEMENT
            && session.writes().readOnlyEndpoint()
            && !session.variable(Variables.TRANSACTION_READ_ONLY)
            && primaryChangedSince.test(connectedMillis - WINDOW_MILLIS);
    return stranded ? new SqlException(error.error(), "08004", error.getMessage(), error) : error;
  }
}
