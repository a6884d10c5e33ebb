package io.polarj.sql.protocol;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.ast.ProgramCommand;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.PreparedPlan;
import io.polarj.sql.executor.StatementExecutor;
import io.polarj.sql.lex.StatementSplitter;
import io.polarj.sql.monitor.StatementDigest;
import io.polarj.sql.monitor.StatusCounter;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.result.ResultColumn;
import io.polarj.sql.session.Session;
import io.polarj.sql.variable.Variables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** COM_STMT_*: a connection's prepared statements. Owned by the connection's thread. */
final class PreparedStatements {
  private static final int MAX_STATEMENTS = 16382;
  private static final int CURSOR_READ_ONLY = 1;

  private final ReplyWriter reply;
  private final Session session;
  private final StatementExecutor executor;
  private final MeasuredStatements measured;
  private final Map<Integer, PreparedHandle> handles = new HashMap<>();
  private int lastId;

  PreparedStatements(ReplyWriter reply, Session session, StatementExecutor executor) {
    this.reply = reply;
    this.session = session;
    this.executor = executor;
    this.measured = new MeasuredStatements(executor, session);
  }

  void prepare(String sql) {
    if (handles.size() >= MAX_STATEMENTS) {
      throw SqlError.UNKNOWN.with(
          "Can't create more than " + MAX_STATEMENTS + " prepared statements in a connection");
    }
    List<String> statements = StatementSplitter.split(sql, ParserOptions.of(session).lexer());
    PreparedPlan statement = executor.prepare(statements.size() == 1 ? statements.get(0) : sql);
    if (statement.columns().size() > 0xffff) {
      throw SqlError.TOO_MANY_RESULT_COLUMNS.with();
    }
    PreparedHandle handle =
        new PreparedHandle(
            ++lastId,
            statement,
            StatementDigest.of(
                statement.schema(), statement.sql(), ParserOptions.of(session).lexer()));
    handles.put(handle.id(), handle);
    List<ResultColumn> columns = statement.columns();
    int parameters = statement.parameterCount();
    reply.out().begin().writeByte(0).writeInt(handle.id()).writeShort(columns.size());
    reply.out().writeShort(parameters).writeByte(0);
    reply.out().writeShort(Math.min(session.warningCount(), 0xffff)).end();
    if (parameters > 0) {
      ResultColumn parameter = ResultColumn.of("?", ColumnType.of(TypeKind.VARBINARY));
      for (int i = 0; i < parameters; i++) {
        reply.column(session, parameter);
      }
      reply.endOfDefinitions(session, 0);
    }
    if (!columns.isEmpty()) {
      for (ResultColumn column : columns) {
        reply.column(session, column);
      }
      reply.endOfDefinitions(session, 0);
    }
  }

  void execute(PacketReader in, boolean tooLarge) {
    PreparedHandle handle = require(in.readInt(), "mysqld_stmt_execute");
    int flags;
    Object[] parameters;
    try {
      handle.checkLongData();
      if (tooLarge) {
        throw SqlError.PACKET_TOO_LARGE.with();
      }
      flags = in.readByte();
      in.skip(4); // iteration count, always 1
      parameters = ParameterReader.read(in, handle, ParserOptions.of(session).charsets());
    } finally {
      handle.reset(); // long data must not carry over into the next execution
    }
    if ((flags & CURSOR_READ_ONLY) != 0
        && !(handle.statement().statement() instanceof ProgramCommand.Call)) {
      executeWithCursor(handle, parameters);
      return;
    }
    ResultWriter writer = new ResultWriter(reply, session, new BinaryRowWriter());
    measured.execute(handle, parameters, writer);
    writer.finish(0);
  }

  private void executeWithCursor(PreparedHandle handle, Object[] parameters) {
    CursorRows rows = new CursorRows(executor.newCursorRows());
    try {
      measured.execute(handle, parameters, rows);
      handle.cursor(rows.columns() == null ? null : rows);
    } finally {
      if (handle.cursor() == null) {
        rows.close();
      }
    }
    if (rows.columns() == null) {
      session.rowCount(rows.affected());
      reply.ok(session, rows.affected(), rows.lastInsertId(), 0, rows.info());
      return;
    }
    reply.out().begin().writeLengthEncoded(rows.columns().size()).end();
    for (ResultColumn column : rows.columns()) {
      reply.column(session, column);
    }
    // with a cursor the definitions end with an EOF for every client: it carries the flag
    if (reply.deprecatesEof()) {
      reply.endOfRows(session, ReplyWriter.CURSOR_EXISTS);
    } else {
      reply.eof(session, ReplyWriter.CURSOR_EXISTS);
    }
  }

  void fetch(PacketReader in) {
    PreparedHandle handle = require(in.readInt(), "mysqld_stmt_fetch");
    long wanted = in.readInt() & 0xffffffffL;
    CursorRows cursor = handle.cursor();
    if (cursor == null) {
      throw SqlError.UNKNOWN.with("The statement (" + handle.id() + ") has no open cursor.");
    }
    RowWriter rows = new BinaryRowWriter();
    for (long i = 0; i < wanted && !cursor.isEmpty(); i++) {
      session.count(StatusCounter.POLARJ_ROWS_SENT);
      rows.write(
          reply.out(),
          cursor.columns(),
          ResultEncoding.of(session).row(cursor.columns(), cursor.poll()));
    }
    int status =
        cursor.isEmpty()
            ? ReplyWriter.CURSOR_EXISTS | ReplyWriter.LAST_ROW_SENT
            : ReplyWriter.CURSOR_EXISTS;
    if (cursor.isEmpty()) {
      handle.cursor(null);
    }
    reply.endOfRows(session, status);
  }

  /** Sends no reply. The next execution of the statement reports any error. */
  void sendLongData(PacketReader in, boolean tooLarge) {
    PreparedHandle handle = in.remaining() < Integer.BYTES ? null : handles.get(in.readInt());
    if (handle == null) {
      return;
    }
    try {
      if (tooLarge) {
        throw SqlError.LONG_DATA_TOO_LARGE.with();
      }
      handle.addLongData(
          in.readShort(), in.readRest(), session.variable(Variables.MAX_ALLOWED_PACKET));
    } catch (SqlException e) {
      handle.failLongData(e);
    } catch (OutOfMemoryError e) {
      handle.failLongData(SqlError.OUT_OF_RESOURCES.with());
    }
  }

  void reset(int id) {
    require(id, "mysqld_stmt_reset").reset();
    reply.ok(session, 0, 0, 0, "");
  }

  /** No answer. */
  void close(PacketReader in) {
    PreparedHandle handle = in.remaining() < Integer.BYTES ? null : handles.remove(in.readInt());
    if (handle != null) {
      handle.cursor(null);
    }
  }

  void closeCursors() {
    handles.values().forEach(handle -> handle.cursor(null));
  }

  void clear() {
    closeCursors();
    handles.clear();
    executor.deallocateAll();
  }

  private PreparedHandle require(int id, String command) {
    PreparedHandle handle = handles.get(id);
    if (handle == null) {
      throw SqlError.UNKNOWN_STMT_HANDLER.with(Integer.toUnsignedString(id), command);
    }
    return handle;
  }
}
