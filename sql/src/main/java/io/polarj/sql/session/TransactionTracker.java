package io.polarj.sql.session;

import io.polarj.engine.api.Xid;
import io.polarj.engine.error.EngineException;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.variable.Isolation;
import io.polarj.sql.metadata.variable.TrackingVariables;
import io.polarj.sql.metadata.variable.TrackingVariables.Gtids;
import io.polarj.sql.metadata.variable.TrackingVariables.TransactionInfo;
import io.polarj.sql.session.SessionTracker.Change;
import io.polarj.sql.session.TransactionActivity.Commit;
import io.polarj.sql.session.TransactionActivity.Event;
import io.polarj.sql.value.gtid.GtidSet;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The part of {@link SessionTracker} that reports transactions and their GTIDs. */
@NullMarked
final class TransactionTracker {
  private static final String IDLE = "________";

  private final Session session;
  private String state = IDLE;
  private long starts;

  /** Null if they must be reported even if they have not changed. */
  private @Nullable String characteristics = "";

  TransactionTracker(Session session) {
    this.session = session;
  }

  void repeatCharacteristics() {
    characteristics = null;
  }

  void addChanges(List<Change> changes) {
    Commit commit = activity().takeCommit();
    Gtids gtids = session.variable(TrackingVariables.GTIDS);
    if (commit != null && gtids != Gtids.OFF) {
      addGtids(changes, gtids, commit);
    }
    TransactionInfo level = session.variable(TrackingVariables.TRANSACTION_INFO);
    if (level != TransactionInfo.OFF && !state().equals(state)) {
      changes.add(new Change.TransactionState(state()));
    }
    if (level == TransactionInfo.CHARACTERISTICS
        && (starts != activity().starts() || !characteristics().equals(characteristics))) {
      changes.add(new Change.Characteristics(characteristics()));
    }
  }

  void discardChanges() {
    var _ = activity().takeCommit();
    boolean tracked = session.variable(TrackingVariables.TRANSACTION_INFO) != TransactionInfo.OFF;
    state = tracked ? state() : IDLE;
    characteristics = tracked ? characteristics() : "";
    starts = activity().starts();
  }

  private TransactionActivity activity() {
    return session.transactions().activity();
  }

  /** The commit is durable, so a log that does not reach it in time cannot fail the statement. */
  private void addGtids(List<Change> changes, Gtids mode, Commit commit) {
    try {
      GtidSet set =
          mode == Gtids.ALL_GTIDS
              ? session.binlog().awaitExecuted()
              : session.binlog().awaitLastGtid(commit.afterLsn(), commit.lsn());
      if (!set.isEmpty()) {
        changes.add(new Change.Gtids(set.toString()));
      }
    } catch (EngineException | SqlException e) {
      session
          .warnings()
          .warn(SqlError.UNKNOWN, "The commit's GTID is not reported: " + e.getMessage());
    }
  }

  /** MySQL's eight flags. The second and fourth are for tables without transactions. */
  private String state() {
    SessionTransaction transaction = session.transactions();
    String locked = session.locks().tablesLocked() ? "L" : "_";
    if (!transaction.open()) {
      return IDLE.substring(1) + locked;
    }
    return (transaction.explicit() ? "T_" : "I_")
        + flag(Event.READ, 'R')
        + '_'
        + flag(Event.WRITE, 'W')
        + flag(Event.UNSAFE_STATEMENT, 's')
        + flag(Event.RESULT_SET, 'S')
        + locked;
  }

  private char flag(Event event, char letter) {
    return activity().has(event) ? letter : '_';
  }

  private String characteristics() {
    List<String> statements = new ArrayList<>();
    Isolation isolation = activity().isolation();
    if (isolation != null) {
      statements.add("SET TRANSACTION ISOLATION LEVEL " + isolation.toString().replace('-', ' '));
    }
    Boolean readOnly = activity().readOnly();
    List<String> options = new ArrayList<>();
    if (activity().withSnapshot()) {
      options.add(" WITH CONSISTENT SNAPSHOT");
    }
    if (readOnly != null) {
      options.add(readOnly ? " READ ONLY" : " READ WRITE");
    }
    Xid branch = session.xa().attached();
    if (branch == null && session.transactions().explicit()) {
      statements.add("START TRANSACTION" + String.join(",", options));
    } else if (readOnly != null) {
      statements.add("SET TRANSACTION" + options.getLast());
    }
    if (branch != null) {
      statements.add("XA START " + text(branch));
    }
    return statements.isEmpty() ? "" : String.join("; ", statements) + ";";
  }

  private static String text(Xid xid) {
    boolean hasFormat = xid.formatId() != 1;
    return literal(xid.gtridHex())
        + (hasFormat || !xid.bqualHex().isEmpty() ? "," + literal(xid.bqualHex()) : "")
        + (hasFormat ? "," + xid.formatId() : "");
  }

  private static String literal(String hex) {
    String text = new String(HexFormat.of().parseHex(hex), StandardCharsets.ISO_8859_1);
    return text.matches("[ -~&&[^'\\\\]]*") ? "'" + text + "'" : "X'" + hex + "'";
  }
}
