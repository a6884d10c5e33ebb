package io.polarj.binlog.follow;

import com.github.shyiko.mysql.binlog.network.ServerException;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.spill.SpillException;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.account.Passwords;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.regex.Pattern;

/** Why an attempt to follow the source has ended, as SHOW REPLICA STATUS reports it. */
final class Failure extends RuntimeException {
  private static final long serialVersionUID = 1L;
  private static final int CANNOT_CONNECT = 2003;
  private static final int CONNECTION_LOST = 2013;
  private static final int SOURCE_CANNOT_SEND = 1236;

  /** The source sends its error 1236 also to a replica whose server_id has connected again. */
  private static final Pattern REPLACED = Pattern.compile("same server_(uuid|id)");

  private final int code;
  private final boolean receiving;
  private final boolean temporary;

  private Failure(int code, String message, boolean receiving, boolean temporary, Throwable cause) {
    super(message, cause);
    this.code = code;
    this.receiving = receiving;
    this.temporary = temporary;
  }

  static Failure ofSource(Channel channel, boolean connected, Throwable cause) {
    String source = "source " + channel.address();
    return switch (cause) {
      case ServerException e when e.getErrorCode() == SOURCE_CANNOT_SEND ->
          new Failure(
              SOURCE_CANNOT_SEND,
              "The "
                  + source
                  + " cannot send its binary log: "
                  + e.getMessage()
                  + " If it has purged files that were not applied, copy the data again.",
              true,
              REPLACED.matcher(e.getMessage()).find(),
              e);
      case ServerException e ->
          new Failure(
              e.getErrorCode(), "The " + source + " reports: " + e.getMessage(), true, true, e);
      case SocketTimeoutException e ->
          new Failure(
              connected ? CONNECTION_LOST : CANNOT_CONNECT,
              "The " + source + " does not answer",
              true,
              true,
              e);
      case IOException e when connected ->
          new Failure(
              CONNECTION_LOST,
              "Lost the connection to " + source + ": " + reason(e),
              true,
              true,
              e);
      case IOException e ->
          new Failure(
              CANNOT_CONNECT, "Cannot connect to " + source + ": " + reason(e), true, true, e);
      default -> {
        SqlException e = translated(cause, "");
        yield new Failure(e.code(), e.getMessage() + " (" + source + ")", true, false, cause);
      }
    };
  }

  private static String reason(IOException e) {
    return e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage();
  }

  /** {@code context} says what the applier was doing. Waits for locks or space are temporary. */
  static Failure ofApplier(String context, String table, Throwable cause) {
    SqlException e = translated(cause, table);
    return new Failure(
        e.code(),
        context + ": " + Passwords.redact(e.getMessage()),
        false,
        isTemporary(cause),
        cause);
  }

  static boolean isTemporary(Throwable cause) {
    boolean temporary = false;
    for (Throwable each = cause; each != null; each = each.getCause()) {
      temporary |=
          each instanceof EngineException.LockWaitTimeout
              || each instanceof EngineException.ReplicaLockTimeout
              || each instanceof EngineException.Deadlock
              || each instanceof EngineException.NoSpace
              || each instanceof EngineException.NotServing;
    }
    return temporary;
  }

  private static SqlException translated(Throwable cause, String table) {
    return switch (cause) {
      case SqlException e -> e;

      case EngineException e -> EngineErrors.translated(e, table, "");
      case SpillException e -> EngineErrors.translated(e);
      case OutOfMemoryError _ -> SqlError.OUT_OF_RESOURCES.with();
      default ->
          new SqlException(
              SqlError.INTERNAL, "Internal error: " + cause + "; see the server log for details");
    };
  }

  int code() {
    return code;
  }

  /** Whether the receiver has failed, and not the applier. */
  boolean receiving() {
    return receiving;
  }

  /** Whether another attempt can succeed without an operator. */
  boolean temporary() {
    return temporary;
  }
}
