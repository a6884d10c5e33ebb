package io.polarj.sql.session;

import io.polarj.sql.metadata.variable.Isolation;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the client has asked of the open or next transaction, and what the transaction has done.
 * Only session tracking reads it. Used by the connection's thread only.
 */
@NullMarked
public final class TransactionActivity {
  public enum Event {
    READ,
    WRITE,
    /** A statement whose result would differ if it ran again. */
    UNSAFE_STATEMENT,
    RESULT_SET
  }

  /** A transaction has committed. Its changes, if any, lie after one LSN and up to the other. */
  record Commit(long afterLsn, long lsn) {
    static final Commit READ_ONLY = new Commit(0, 0);
  }

  private final Set<Event> events = EnumSet.noneOf(Event.class);
  private @Nullable Isolation isolation;
  private @Nullable Boolean readOnly;
  private boolean withSnapshot;
  private long starts;
  private @Nullable Commit commit;

  public void record(Event event) {
    events.add(event);
  }

  boolean has(Event event) {
    return events.contains(event);
  }

  /** Null unless the client has chosen a level for this transaction. */
  @Nullable Isolation isolation() {
    return isolation;
  }

  void isolation(@Nullable Isolation chosen) {
    isolation = chosen;
  }

  /** Null unless the client has chosen an access mode for this transaction. */
  @Nullable Boolean readOnly() {
    return readOnly;
  }

  void readOnly(@Nullable Boolean chosen) {
    readOnly = chosen;
  }

  boolean withSnapshot() {
    return withSnapshot;
  }

  /** The number of transactions that the session has started explicitly. */
  long starts() {
    return starts;
  }

  void began() {
    events.clear();
  }

  void startedExplicitly(boolean consistentSnapshot) {
    starts++;
    withSnapshot = consistentSnapshot;
    if (consistentSnapshot) {
      record(Event.READ);
    }
  }

  void write(StateWriter out) {
    out.constant(isolation).flag(readOnly != null).flag(Boolean.TRUE.equals(readOnly));
    out.flag(withSnapshot).integer(events.size());
    events.forEach(out::constant);
  }

  void restore(StateReader in) {
    isolation = in.constant(Isolation.class);
    boolean modeChosen = in.flag();
    boolean mode = in.flag();
    readOnly = modeChosen ? mode : null;
    withSnapshot = in.flag();
    for (int left = in.integer(); left > 0; left--) {
      events.add(in.constant(Event.class));
    }
  }

  void ended() {
    isolation = null;
    readOnly = null;
    withSnapshot = false;
  }

  /** A later transaction without changes does not hide one with changes. */
  void committed(Commit latest) {
    if (commit == null || !latest.equals(Commit.READ_ONLY)) {
      commit = latest;
    }
  }

  /** The last commit since the previous call, or null. */
  @Nullable Commit takeCommit() {
    Commit taken = commit;
    commit = null;
    return taken;
  }
}
