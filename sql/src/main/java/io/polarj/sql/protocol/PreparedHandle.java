package io.polarj.sql.protocol;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.PreparedPlan;
import io.polarj.sql.monitor.StatementDigest;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;

/** A statement that the client prepared, with what the protocol keeps of it between calls. */
final class PreparedHandle {
  private final int id;
  private final PreparedPlan statement;
  private final StatementDigest digest;
  private final ByteArrayOutputStream[] longData;
  private int[] parameterTypes;
  private CursorRows cursor;
  private SqlException longDataError;

  PreparedHandle(int id, PreparedPlan statement, StatementDigest digest) {
    this.digest = digest;
    this.id = id;
    this.statement = statement;
    this.longData = new ByteArrayOutputStream[statement.parameterCount()];
  }

  StatementDigest digest() {
    return digest;
  }

  int id() {
    return id;
  }

  PreparedPlan statement() {
    return statement;
  }

  int parameterCount() {
    return longData.length;
  }

  int[] parameterTypes() {
    return parameterTypes;
  }

  void parameterTypes(int[] types) {
    parameterTypes = types;
  }

  /** COM_STMT_SEND_LONG_DATA: a piece of a parameter, at most {@code limitBytes} in all. */
  void addLongData(int parameter, byte[] piece, long limitBytes) {
    checkLongData();
    if (parameter >= longData.length) {
      throw SqlError.WRONG_ARGUMENTS.with("mysqld_stmt_send_long_data");
    }
    if (longData[parameter] == null) {
      longData[parameter] = new ByteArrayOutputStream();
    }
    if (longData[parameter].size() + (long) piece.length > limitBytes) {
      throw SqlError.LONG_DATA_TOO_LARGE.with();
    }
    longData[parameter].writeBytes(piece);
  }

  /** Discards all long data and keeps the error for the next execution. */
  void failLongData(SqlException error) {
    Arrays.fill(longData, null);
    longDataError = error;
  }

  void checkLongData() {
    if (longDataError != null) {
      throw longDataError;
    }
  }

  /** The long data sent for a parameter, taken away; null if there was none. */
  byte[] takeLongData(int parameter) {
    ByteArrayOutputStream gathered = longData[parameter];
    longData[parameter] = null;
    return gathered == null ? null : gathered.toByteArray();
  }

  CursorRows cursor() {
    return cursor;
  }

  /** Closes the previous cursor. {@code rows} may be null. */
  void cursor(CursorRows rows) {
    try (CursorRows _ = cursor) {
      cursor = rows;
    }
  }

  /** COM_STMT_RESET. */
  void reset() {
    Arrays.fill(longData, null);
    longDataError = null;
    cursor(null);
  }
}
