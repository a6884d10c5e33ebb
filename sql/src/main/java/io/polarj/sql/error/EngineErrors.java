package io.polarj.sql.error;

import io.polarj.engine.error.EngineException;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.platform.spill.SpillException;

/** Translates engine exceptions to MySQL errors. */
public final class EngineErrors {
  private EngineErrors() {}

  public static SqlException translated(SpillException e) {
    return new SqlException(
        SqlError.TEMP_FILE_WRITE_FAILURE, "Temporary file write failure: " + e.getMessage(), e);
  }

  /** {@code table} names the modified table in a duplicate-key error, and may be empty. */
  public static SqlException translated(EngineException e, String table, String primaryAddress) {
    return switch (e) {
      case EngineException.DuplicateKey duplicate ->
          error(
              e,
              SqlError.DUP_ENTRY,
              duplicate.key(),
              table.isEmpty() ? duplicate.index() : table + "." + duplicate.index());
      case EngineException.LockWaitTimeout timeout -> error(e, SqlError.LOCK_WAIT_TIMEOUT);
      case EngineException.LockNotAvailable taken -> error(e, SqlError.LOCK_NOWAIT);
      case EngineException.Deadlock deadlock -> error(e, SqlError.DEADLOCK);
      case EngineException.Interrupted interrupted -> error(e, SqlError.QUERY_INTERRUPTED);
      case EngineException.ReadOnly readOnly -> readOnly(e, primaryAddress);
      case EngineException.TableChanged changed -> error(e, SqlError.TABLE_DEF_CHANGED);
      case EngineException.SnapshotTooOld _ ->
          explained(
              e,
              SqlError.TABLE_DEF_CHANGED,
              "Snapshot too old",
              "Restart the transaction, or raise polarj_purge_replica_timeout on the primary");
      case EngineException.Preempted _ ->
          explained(e, SqlError.TABLE_DEF_CHANGED, "Transaction pre-empted", "Restart it");
      case EngineException.ReplicaLockTimeout _ ->
          explained(
              e,
              SqlError.LOCK_WAIT_TIMEOUT,
              "Lock wait timeout exceeded",
              "End that transaction, raise the lower of lock_wait_timeout and"
                  + " polarj_ddl_replica_timeout, or set polarj_ddl_replica_policy = 'preempt'");
      case EngineException.ReplicaBehind _ ->
          explained(
              e,
              SqlError.LOCK_WAIT_TIMEOUT,
              "Consistent read timed out",
              "Retry, read from the primary, or raise polarj_read_consistency_timeout");
      case EngineException.UnknownPosition _ ->
          explained(
              e,
              SqlError.WRONG_VALUE_FOR_VAR,
              "Cannot provide session consistency",
              "Set polarj_commit_position = '' to read without it");
      case EngineException.NoSuchTable missing -> {
        int dot = missing.getMessage().indexOf('.');
        yield error(
            e,
            SqlError.NO_SUCH_TABLE,
            missing.getMessage().substring(0, Math.max(0, dot)),
            missing.getMessage().substring(dot + 1));
      }
      case EngineException.BinlogUnavailable _, EngineException.HistoryUnavailable _ ->
          error(e, SqlError.UNKNOWN, e.getMessage());
      case EngineException.NoSuchSchema missing -> error(e, SqlError.BAD_DB, missing.getMessage());
      case EngineException.AlreadyExists exists ->
          error(e, SqlError.TABLE_EXISTS, exists.getMessage());
      case EngineException.TooLarge large ->
          new SqlException(
              SqlError.TOO_BIG_ROWSIZE, "Row size too large. " + large.getMessage(), e);
      case EngineException.WrongDimensions _ ->
          new SqlException(
              VectorError.WRONG_DIMENSIONS,
              VectorError.WRONG_DIMENSIONS.message(e.getMessage()),
              e);
      case EngineException.NoSpace full when table.isEmpty() ->
          error(e, SqlError.DISK_FULL, full.getMessage());
      case EngineException.NoSpace full ->
          new SqlException(
              SqlError.RECORD_FILE_FULL,
              SqlError.RECORD_FILE_FULL.with(table).getMessage() + " (" + full.getMessage() + ")",
              e);
      case EngineException.Corruption corruption ->
          new SqlException(SqlError.CRASHED_TABLE, corruption.getMessage(), e);
      case EngineException.StorageFailure failure when fenced(failure) ->
          new SqlException(
              SqlError.SERVER_SHUTDOWN,
              "08S01",
              "This node has lost access to the volume. Reconnect to reach the new primary.",
              e);
      case EngineException.StorageFailure stopped when stopped.getCause() == null ->
          new SqlException(
              SqlError.SERVER_SHUTDOWN,
              "08S01",
              "This node cannot finish the request: " + stopped.getMessage() + ". Reconnect.",
              e);
      case EngineException.StorageFailure failure ->
          new SqlException(SqlError.INTERNAL, "Storage failure: " + failure.getMessage(), e);
      case EngineException.ColdStoreFailure failure ->
          new SqlException(
              SqlError.GET_ERRNO, "Got error from storage engine: " + failure.getMessage(), e);
      case EngineException.NotServing silent ->
          // SQLSTATE class 08 makes multi-host drivers fail over to the next host.
          new SqlException(
              SqlError.SERVER_SHUTDOWN,
              "08S01",
              "This node cannot serve the request: "
                  + silent.getMessage()
                  + ". Reconnect and retry.",
              e);
      case EngineException.UpgradeRequired _, EngineException.RebuildRequired _ ->
          new SqlException(SqlError.NOT_SUPPORTED_YET, e.getMessage(), e);
      case EngineException.NotSupported unsupported ->
          error(e, SqlError.NOT_SUPPORTED_YET, unsupported.feature());
      default -> error(e, SqlError.INTERNAL, e.getMessage());
    };
  }

  /** The error for a write on a node that is not the primary. */
  public static SqlException readOnly(Throwable cause, String primaryAddress) {
    String message = SqlError.OPTION_PREVENTS_STATEMENT.with("--read-only").getMessage();
    return new SqlException(
        SqlError.OPTION_PREVENTS_STATEMENT,
        primaryAddress.isEmpty() ? message : message + "; the primary is " + primaryAddress,
        cause);
  }

  private static SqlException error(EngineException cause, ErrorCode error, Object... arguments) {
    return new SqlException(error, error.with(arguments).getMessage(), cause);
  }

  private static SqlException explained(
      EngineException cause, ErrorCode error, String summary, String remedy) {
    return new SqlException(error, summary + ": " + cause.getMessage() + ". " + remedy, cause);
  }

  /** Whether a storage failure was caused by a change of the primary. */
  private static boolean fenced(Throwable failure) {
    return switch (failure) {
      case null -> false;
      case EngineException.NotServing _ -> true;
      case PfsException refused when refused.errno() == Errno.ESTALE -> true;
      default -> fenced(failure.getCause());
    };
  }
}
