package io.polarj.sql.admin;

import io.polarj.sql.session.Session;
import io.polarj.sql.variable.CompletionType;
import io.polarj.sql.variable.Variables;

/** BEGIN, START TRANSACTION, COMMIT, ROLLBACK, SAVEPOINT, RELEASE SAVEPOINT. */
final class TransactionStatements {
  private TransactionStatements() {}

  static void begin(Words words, Session session) {
    words.accept("WORK");
    words.expectEnd();
    session.transactions().start(null, false);
  }

  static void start(Words words, Session session) {
    words.expect("TRANSACTION");
    boolean snapshot = false;
    Boolean readOnly = null;
    while (!words.atEnd()) {
      if (words.acceptAll("WITH", "CONSISTENT", "SNAPSHOT")) {
        snapshot = true;
      } else if (words.acceptAll("READ", "ONLY")) {
        readOnly = true;
      } else if (words.acceptAll("READ", "WRITE")) {
        readOnly = false;
      } else {
        throw words.syntaxError();
      }
      words.acceptSymbol(",");
    }
    words.expectEnd();
    session.transactions().start(readOnly, snapshot);
  }

  static void commit(Words words, Session session) {
    words.accept("WORK");
    complete(words, session, true);
  }

  static void rollback(Words words, Session session) {
    words.accept("WORK");
    if (words.accept("TO")) {
      words.accept("SAVEPOINT");
      String name = words.name();
      words.expectEnd();
      session.transactions().rollbackTo(name);
      return;
    }
    complete(words, session, false);
  }

  static void savepoint(Words words, Session session) {
    String name = words.name();
    words.expectEnd();
    session.transactions().savepoint(name);
  }

  static void release(Words words, Session session) {
    words.expect("SAVEPOINT");
    String name = words.name();
    words.expectEnd();
    session.transactions().release(name);
  }

  /** {@code [AND [NO] CHAIN] [[NO] RELEASE]}; completion_type supplies the defaults. */
  private static void complete(Words words, Session session, boolean commit) {
    CompletionType type = session.variable(Variables.COMPLETION_TYPE);
    boolean explicitChain = words.acceptAll("AND", "CHAIN");
    boolean chain =
        explicitChain || (!words.acceptAll("AND", "NO", "CHAIN") && type == CompletionType.CHAIN);
    boolean release =
        (!explicitChain && words.accept("RELEASE"))
            || (!words.acceptAll("NO", "RELEASE") && type == CompletionType.RELEASE);
    words.expectEnd();
    session.transactions().complete(commit, chain);
    if (release) {
      session.disconnectAfterReply();
    }
  }
}
