package io.polarj.sql.exec.admin;

import io.polarj.engine.api.Xid;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.session.SessionXa;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.type.ResultColumn;
import java.util.HexFormat;
import java.util.List;

/** Runs XA START, END, PREPARE, COMMIT, ROLLBACK and RECOVER. */
final class XaStatements {

  private XaStatements() {}

  static void run(SessionCommand.Xa command, SessionXa xa) {
    Xid xid = command.xid();
    switch (command.verb()) {
      case START -> xa.start(xid);
      case RESUME -> xa.resume(xid);
      case END -> xa.end(xid);
      case PREPARE -> xa.prepare(xid);
      case COMMIT -> xa.commit(xid, false);
      case COMMIT_ONE_PHASE -> xa.commit(xid, true);
      case ROLLBACK -> xa.rollback(xid);
    }
  }

  static void list(List<Xid> prepared, boolean hex, ResultSink sink) {
    ColumnType number = ColumnType.of(TypeKind.BIGINT);
    int maxBytes = 2 * Xid.MAX_PART_BYTES;
    ColumnType data =
        hex
            ? new ColumnType(
                TypeKind.VARCHAR,
                false,
                2 + 2 * maxBytes,
                0,
                Collation.UTF8MB4_0900_AI_CI,
                List.of())
            : new ColumnType(TypeKind.VARBINARY, false, maxBytes, 0, Collation.BINARY, List.of());
    sink.columns(
        List.of(
            ResultColumn.of("formatID", number), ResultColumn.of("gtrid_length", number),
            ResultColumn.of("bqual_length", number), ResultColumn.of("data", data)));
    for (Xid xid : prepared) {
      String digits = xid.gtridHex() + xid.bqualHex();
      sink.row(
          new Object[] {
            xid.formatId(),
            xid.gtridHex().length() / 2L,
            xid.bqualHex().length() / 2L,
            hex ? "0x" + digits : HexFormat.of().parseHex(digits)
          });
    }
    sink.end();
  }
}
