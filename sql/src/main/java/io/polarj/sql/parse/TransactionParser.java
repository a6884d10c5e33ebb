package io.polarj.sql.parse;

import io.polarj.engine.api.Xid;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.parse.ast.SessionCommand;
import io.polarj.sql.parse.ast.SessionCommand.XaVerb;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;

/** Parses transaction control and XA statements, after their first word. */
final class TransactionParser {
  private static final long DEFAULT_FORMAT_ID = 1;

  private TransactionParser() {}

  static SessionCommand begin(TokenCursor tokens) {
    tokens.accept("WORK");
    return new SessionCommand.Begin(null, false);
  }

  static SessionCommand start(TokenCursor tokens) {
    tokens.expect("TRANSACTION");
    boolean snapshot = false;
    Boolean readOnly = null;
    while (!tokens.atEnd()) {
      if (tokens.acceptAll("WITH", "CONSISTENT", "SNAPSHOT")) {
        snapshot = true;
      } else {
        readOnly = readOnly(tokens);
      }
      tokens.acceptSymbol(",");
    }
    return new SessionCommand.Begin(readOnly, snapshot);
  }

  /** READ ONLY or READ WRITE. */
  static boolean readOnly(TokenCursor tokens) {
    tokens.expect("READ");
    if (tokens.accept("ONLY")) {
      return true;
    }
    tokens.expect("WRITE");
    return false;
  }

  /** COMMIT or ROLLBACK. */
  static SessionCommand complete(TokenCursor tokens, boolean commit) {
    tokens.accept("WORK");
    if (!commit && tokens.accept("TO")) {
      tokens.accept("SAVEPOINT");
      return new SessionCommand.RollbackToSavepoint(tokens.name());
    }
    Boolean chain = null;
    if (tokens.accept("AND")) {
      chain = !tokens.accept("NO");
      tokens.expect("CHAIN");
    }
    Boolean release = null;
    if (tokens.acceptAll("NO", "RELEASE")) {
      release = false;
    } else if (!Boolean.TRUE.equals(chain) && tokens.accept("RELEASE")) {
      release = true;
    }
    return new SessionCommand.Complete(commit, chain, release);
  }

  static SessionCommand release(TokenCursor tokens) {
    tokens.expect("SAVEPOINT");
    return new SessionCommand.ReleaseSavepoint(tokens.name());
  }

  static SessionCommand xa(TokenCursor tokens) {
    if (tokens.accept("RECOVER")) {
      return new SessionCommand.XaRecover(tokens.acceptAll("CONVERT", "XID"));
    }
    String word = tokens.next().upper();
    Xid xid = xid(tokens);
    if (tokens.accept("JOIN") || tokens.accept("SUSPEND")) {
      throw SqlError.XAER_INVAL.with(); // as in MySQL
    }
    XaVerb verb =
        switch (word) {
          case "START", "BEGIN" -> tokens.accept("RESUME") ? XaVerb.RESUME : XaVerb.START;
          case "COMMIT" ->
              tokens.acceptAll("ONE", "PHASE") ? XaVerb.COMMIT_ONE_PHASE : XaVerb.COMMIT;
          case "END", "PREPARE", "ROLLBACK" -> XaVerb.valueOf(word);
          default -> throw tokens.syntaxError();
        };
    return new SessionCommand.Xa(verb, xid);
  }

  /** {@code gtrid [, bqual [, formatID]]} */
  private static Xid xid(TokenCursor tokens) {
    byte[] gtrid = bytes(tokens);
    byte[] bqual = tokens.acceptSymbol(",") ? bytes(tokens) : new byte[0];
    return Xid.of(tokens.acceptSymbol(",") ? formatId(tokens) : DEFAULT_FORMAT_ID, gtrid, bqual);
  }

  private static byte[] bytes(TokenCursor tokens) {
    byte[] bytes =
        switch (tokens.peek().value()) {
          case byte[] binary -> binary;
          case String text when tokens.peek().kind() == TokenKind.STRING ->
              text.getBytes(StandardCharsets.UTF_8);
          case null, default -> throw tokens.syntaxError();
        };
    if (bytes.length > Xid.MAX_PART_BYTES) {
      throw tokens.syntaxError();
    }
    tokens.next();
    return bytes;
  }

  /** Both JDBC drivers send the format as a hexadecimal literal. */
  private static long formatId(TokenCursor tokens) {
    if (tokens.peek().kind() != TokenKind.BYTES) {
      return tokens.number();
    }
    BigInteger value = new BigInteger(1, bytes(tokens));
    if (value.bitLength() >= Long.SIZE) {
      throw tokens.syntaxError();
    }
    return value.longValue();
  }
}
