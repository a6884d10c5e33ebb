package io.polarj.sql.session;

import io.polarj.engine.api.Transaction;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.session.result.ResultSink;
import org.jspecify.annotations.NullMarked;

/**
 * Learns of each effect of a command that outlasts its session, before it happens. The proxy can
 * then resolve the command after losing its reply (P1). Used by the connection's thread only.
 */
@NullMarked
public interface CommandEffects {
  /** For direct clients, and for commands that the proxy does not resolve. */
  CommandEffects UNOBSERVED = new CommandEffects() {};

  /** Where a commit lies within the client's statement. */
  enum CommitPoint {
    /** The statement has used no table yet, so only earlier statements' changes commit. */
    START,
    MIDDLE,
    /** Only the statement's reply remains. */
    END
  }

  /** The transaction has written, and commits next. */
  default void beforeCommit(Transaction transaction, CommitPoint point) {}

  /** Precedes the creation of a file, and again its final name. Throws if that must not happen. */
  default void beforeExport(FileExport file) {}

  /** Precedes any other effect, such as DDL or KILL. Throws if the effect must not happen. */
  default void beforeSideEffect() {}

  /** The client's statement has this result instead of rows. */
  default void succeeded(long affectedRows, long insertId, String info) {}

  /** The client's statement has written the last of its rows. */
  default void returnedRows() {}

  default void failed(SqlException error) {}

  /** Whether the client has rows of an earlier attempt, so that only an error can follow. */
  default boolean rowsSent() {
    return false;
  }

  /**
   * If an earlier attempt has committed the client's statement, reports its result and returns
   * true. Throws if the client can no longer get that result.
   */
  default boolean replay(ResultSink sink) {
    return false;
  }
}
