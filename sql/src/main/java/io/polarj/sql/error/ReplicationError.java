package io.polarj.sql.error;

/** The MySQL errors of the binary log and of replication from a source. */
public enum ReplicationError implements ErrorCode {
  KEY_NOT_FOUND(1032, "HY000", "Can't find record in '%s'"),
  BAD_REPLICA(
      1200,
      "HY000",
      "The server is not configured as replica; fix with CHANGE REPLICATION SOURCE TO"),
  CONNECT_TO_SOURCE(1218, "08S01", "Error connecting to source: %s"),
  BAD_REPLICA_UNTIL_COND(
      1277, "HY000", "Incorrect parameter or combination of parameters for START REPLICA UNTIL"),
  REPLICA_INCIDENT(
      1590,
      "HY000",
      "The source has changed data without logging it (LOST_EVENTS); copy the data again"),
  REPLICA_FATAL_ERROR(1593, "HY000", "Fatal error: %s"),
  CORRUPT_EVENT(1610, "HY000", "Corrupted replication event was detected: %s"),
  REPLICA_CONVERSION_FAILED(1677, "HY000", "Table '%s' cannot take the source's rows: %s"),
  BAD_REPLICA_AUTO_POSITION(
      1776,
      "HY000",
      "Parameters SOURCE_LOG_FILE and SOURCE_LOG_POS cannot be set when SOURCE_AUTO_POSITION is active."),
  GTID_MODE_OFF(3062, "HY000", "Cannot %s when GTID_MODE = OFF."),
  REPLICA_MUST_STOP(
      3081,
      "HY000",
      "This operation cannot be performed with running replication threads; run STOP REPLICA FOR CHANNEL '' first"),
  REPLICA_WAS_RUNNING(3083, "HY000", "Replication thread(s) for channel '' are already running."),
  REPLICA_WAS_NOT_RUNNING(
      3084, "HY000", "Replication thread(s) for channel '' are already stopped."),
  CANT_APPLY_JSON_DIFF(
      3648, "HY000", "Could not apply a JSON diff: the local document differs at %s"),
  SOURCE_FATAL_ERROR_READING_BINLOG(1236, "HY000", "%s"),
  BINLOG_LOGGING_IMPOSSIBLE(1598, "HY000", "Binary logging not possible. Message: %s."),
  UNKNOWN_TARGET_BINLOG(1373, "HY000", "Target log not found in binlog index"),
  ERROR_WHEN_EXECUTING_COMMAND(1220, "HY000", "Error when executing command %s: %s"),
  BINLOG_STMT_MODE_AND_ROW_ENGINE(
      1665,
      "HY000",
      "Cannot execute statement: binlog_format is STATEMENT, but PolarJ logs only rows. Set binlog_format = ROW, or keep the session out of the log with sql_log_bin = 0."),
  BINLOG_UNSAFE_STATEMENT(
      1592, "HY000", "A MySQL replica can stop at this statement or get other data: %s."),
  BINLOG_UNSAFE_SYSTEM_FUNCTION(
      1674,
      "HY000",
      "Statement is unsafe because it uses a system function that may return a different value on the replica. Add the column without the default, fill it with UPDATE, then set the default."),
  INSIDE_TRANSACTION_PREVENTS_SWITCH_SQL_LOG_BIN(
      1694, "HY000", "Cannot modify @@session.sql_log_bin inside a transaction"),
  STORED_FUNCTION_PREVENTS_SWITCH_SQL_LOG_BIN(
      1695, "HY000", "Cannot change the sql_log_bin inside a stored function or trigger"),
  MALFORMED_GTID_SET(1772, "HY000", "Malformed GTID set specification '%s'."),
  MALFORMED_GTID_SET_ENCODING(1773, "HY000", "Malformed GTID set encoding.");

  @SuppressWarnings("ImmutableEnumChecker") // A record of immutable values.
  private final Definition definition;

  ReplicationError(int code, String sqlState, String pattern) {
    definition = new Definition(code, sqlState, pattern);
  }

  @Override
  public Definition definition() {
    return definition;
  }
}
