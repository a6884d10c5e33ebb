package io.polarj.sql.admin;

import io.polarj.engine.api.Xid;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.result.ResultColumn;
import io.polarj.sql.result.ResultSink;
import io.polarj.sql.session.SessionXa;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;

/** Parses XA START, END, PREPARE, COMMIT, ROLLBACK and RECOVER. */
final class XaStatements {
  private static final long DEFAULT_FORMAT_ID = 1;

  private XaStatements() {}

  static void run(Words words, SessionXa xa, ResultSink sink) {
    if (words.accept("RECOVER")) {
      boolean hex = words.acceptAll("CONVERT", "XID");
      words.expectEnd();
      list(xa.recover(), hex, sink);
      return;
    }
    Runnable action = parse(words, xa);
    words.expectEnd();
    action.run();
    sink.ok(0, 0, "");
  }

  private static Runnable parse(Words words, SessionXa xa) {
    if (words.accept("START") || words.accept("BEGIN")) {
      Xid xid = xid(words);
      refuseOption(words, "JOIN");
      return words.accept("RESUME") ? () -> xa.resume(xid) : () -> xa.start(xid);
    }
    if (words.accept("END")) {
      Xid xid = xid(words);
      refuseOption(words, "SUSPEND");
      return () -> xa.end(xid);
    }
    if (words.accept("PREPARE")) {
      Xid xid = xid(words);
      return () -> xa.prepare(xid);
    }
    if (words.accept("COMMIT")) {
      Xid xid = xid(words);
      boolean onePhase = words.acceptAll("ONE", "PHASE");
      return () -> xa.commit(xid, onePhase);
    }
    words.expect("ROLLBACK");
    Xid xid = xid(words);
    return () -> xa.rollback(xid);
  }

  /** MySQL parses these options and refuses them too. */
  private static void refuseOption(Words words, String option) {
    if (words.accept(option)) {
      throw SqlError.XAER_INVAL.with();
    }
  }

  /** {@code gtrid [, bqual [, formatID]]} */
  private static Xid xid(Words words) {
    byte[] gtrid = bytes(words);
    byte[] bqual = words.acceptSymbol(",") ? bytes(words) : new byte[0];
    return Xid.of(words.acceptSymbol(",") ? formatId(words) : DEFAULT_FORMAT_ID, gtrid, bqual);
  }

  private static byte[] bytes(Words words) {
    byte[] bytes =
        switch (words.peek().value()) {
          case byte[] binary -> binary;
          case String text when words.peek().kind() == TokenKind.STRING ->
              text.getBytes(StandardCharsets.UTF_8);
          case null, default -> throw words.syntaxError();
        };
    if (bytes.length > Xid.MAX_PART_BYTES) {
      throw words.syntaxError();
    }
    words.next();
    return bytes;
  }

  /** Both JDBC drivers send the format as a hexadecimal literal. */
  private static long formatId(Words words) {
    if (words.peek().kind() != TokenKind.BYTES) {
      return words.number();
    }
    BigInteger value = new BigInteger(1, bytes(words));
    if (value.bitLength() >= Long.SIZE) {
      throw words.syntaxError();
    }
    return value.longValue();
  }

  private static void list(List<Xid> prepared, boolean hex, ResultSink sink) {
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
