package io.polarj.sql.protocol.statement;

import io.polarj.sql.dispatch.DeferredPlan;
import io.polarj.sql.dispatch.StatementExecutor;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.PreparedPlan;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.protocol.packet.PacketWriter;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.StateReader;
import io.polarj.sql.session.StateWriter;
import io.polarj.sql.session.monitor.StatementDigest;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Map;

/** A prepared statement and the protocol state that it keeps between commands. */
final class PreparedHandle {
  /** A growing buffer and its successor, or the value that is made from it and stored. */
  private static final int LONG_DATA_COPIES = 4;

  private static final long LONG_DATA_PIECE_BYTES = 64;

  private final int id;
  private final Allocation longDataMemory;
  private final DeferredPlan source;
  private StatementDigest digest;
  private PreparedPlan statement;
  private final ByteArrayOutputStream[] longData;
  private int[] parameterTypes;
  private Cursor cursor;
  private boolean restored;
  private SqlException longDataError;

  PreparedHandle(int id, DeferredPlan source, int parameterCount, Session session) {
    this.longDataMemory = session.memory().allocate();
    this.id = id;
    this.source = source;
    this.longData = new ByteArrayOutputStream[parameterCount];
  }

  /** Makes {@link #statement} and {@link #digest} available. Throws if preparation fails. */
  void resolve(Session session, StatementExecutor executor) {
    if (statement == null) {
      statement = source.get(session, executor::prepare);
      digest =
          StatementDigest.of(
              statement.schema(), statement.sql(), session.variables().parserOptions().lexer());
    }
  }

  StatementDigest digest() {
    return digest;
  }

  int id() {
    return id;
  }

  String sql() {
    return source.sql();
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

  /** COM_STMT_SEND_LONG_DATA: appends to a parameter, up to {@code limitBytes} in total. */
  void addLongData(int parameter, byte[] piece, long limitBytes) {
    checkLongData();
    if (parameter >= longData.length) {
      throw SqlError.WRONG_ARGUMENTS.with("mysqld_stmt_send_long_data");
    }
    if (longData[parameter] == null) {
      longDataMemory.add(LONG_DATA_PIECE_BYTES);
      longData[parameter] = new ByteArrayOutputStream();
    }
    if (longData[parameter].size() + (long) piece.length > limitBytes) {
      throw SqlError.LONG_DATA_TOO_LARGE.with();
    }
    longDataMemory.add((long) LONG_DATA_COPIES * piece.length);
    longData[parameter].writeBytes(piece);
  }

  /** Discards all long data and keeps the error for the next execution. */
  void failLongData(SqlException error) {
    Arrays.fill(longData, null);
    longDataError = error;
    releaseLongData();
  }

  void checkLongData() {
    if (longDataError != null) {
      throw longDataError;
    }
  }

  /** Removes and returns the long data sent for a parameter, or null if there is none. */
  byte[] takeLongData(int parameter) {
    ByteArrayOutputStream gathered = longData[parameter];
    longData[parameter] = null;
    return gathered == null ? null : gathered.toByteArray();
  }

  Cursor cursor() {
    return cursor;
  }

  /** Closes the previous cursor. {@code rows} may be null. */
  void cursor(Cursor rows) {
    try (Cursor _ = cursor) {
      cursor = rows;
    }
  }

  /** COM_STMT_RESET. */
  void reset() {
    detachData();
    releaseLongData();
  }

  /** Like {@link #reset}, but long data stays counted while an execution uses its values. */
  void detachData() {
    Arrays.fill(longData, null);
    longDataError = null;
    cursor(null);
  }

  void releaseLongData() {
    longDataMemory.close();
  }

  void close() {
    reset();
    source.close();
  }

  byte[] encode() {
    StateWriter out = source.write(new StateWriter()).integer(parameterCount());
    if (parameterTypes != null) {
      Arrays.stream(parameterTypes).forEach(out::integer);
    }
    return out.toBytes();
  }

  /** Updates {@code existing}, which keeps its plan, or creates a handle if that is null. */
  static PreparedHandle restore(int id, PreparedHandle existing, StateReader in, Session session) {
    PreparedHandle decoded =
        new PreparedHandle(id, new DeferredPlan(in, session), in.integer(), session);
    if (existing != null) {
      decoded.close();
    }
    decoded.restored = true;
    PreparedHandle handle = existing == null ? decoded : existing;
    handle.parameterTypes = in.hasMore() ? new int[handle.parameterCount()] : null;
    if (in.hasMore()) {
      Arrays.setAll(handle.parameterTypes, _ -> in.integer());
    }
    return handle;
  }

  /** Whether the statement has long data or a cursor. */
  boolean hasData() {
    return cursor != null || hasLongData();
  }

  long longDataBytes() {
    return Arrays.stream(longData).mapToLong(data -> data == null ? 0 : data.size()).sum();
  }

  /** Whether it has come from another node, and has not been executed here. */
  boolean moved() {
    return restored && statement == null;
  }

  boolean hasLongData() {
    for (ByteArrayOutputStream data : longData) {
      if (data != null) {
        return true;
      }
    }
    return longDataError != null;
  }

  byte[] encodeData(PacketWriter packets, Session session) {
    StateWriter out = new StateWriter();
    for (ByteArrayOutputStream data : longData) {
      out.bytes(data == null ? null : data.toByteArray());
    }
    out.flag(longDataError != null);
    if (longDataError != null) {
      out.integer(longDataError.code())
          .text(longDataError.sqlState())
          .text(longDataError.getMessage());
    }
    out.flag(cursor != null);
    if (cursor != null) {
      Cursor.Encoded encoded = Cursor.Encoded.of(cursor, packets, session);
      cursor(encoded);
      encoded.rows().forEach(out::bytes);
    }
    return out.toBytes();
  }

  void restoreData(StateReader in, Session session) {
    for (int i = 0; i < longData.length; i++) {
      byte[] data = in.bytes();
      if (data != null) {
        addLongData(i, data, Long.MAX_VALUE);
      }
    }
    if (in.flag()) {
      longDataError = new SqlException(in.integer(), in.text(), in.text(), Map.of());
    }
    if (in.flag()) {
      Cursor.Encoded rows = new Cursor.Encoded(session);
      cursor(rows);
      while (in.hasMore()) {
        rows.add(in.bytes(), session);
      }
    }
  }
}
