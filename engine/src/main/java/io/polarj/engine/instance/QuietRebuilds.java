package io.polarj.engine.instance;

import io.polarj.engine.alter.SettledTables;
import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.lock.MetadataLocks;
import io.polarj.engine.trx.ReadView;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Runs the {@linkplain QuietChange quiet} rebuilds of background threads. Thread-safe. */
record QuietRebuilds(PrimaryComponents components, PrimaryDdl ddl, SettledTables settled) {
  /** Statements that queue behind a rebuild's lock request wait about this long at most. */
  private static final int LOCK_WAIT_SECONDS = 1;

  /**
   * Locks the table against other DDL, and makes the change that is then due. Returns false if
   * there is none. Throws {@code LockWaitTimeout}, {@code Deadlock} or {@code Interrupted} if it
   * gives way.
   */
  boolean run(
      ObjectName name, Supplier<Optional<TableChange>> due, Predicate<DdlStatement> cancelled) {
    return runOnTerms(
        name,
        due,
        statement ->
            new QuietChange(
                this::oldestSnapshot, settled::coverWindow, () -> cancelled.test(statement)));
  }

  /**
   * Like {@link #run}, for a change that only rebuilds VECTOR indexes. It ignores older snapshots,
   * because their searches can scan the table.
   */
  boolean runForVectorIndexes(
      ObjectName name, Supplier<Optional<TableChange>> due, Predicate<DdlStatement> cancelled) {
    return runOnTerms(
        name,
        due,
        statement ->
            new QuietChange(
                () -> Long.MAX_VALUE, (_, _, _) -> {}, () -> cancelled.test(statement)));
  }

  /**
   * Whether a statement waits for the rebuild. Once the table is locked, only the commit remains.
   */
  boolean delaysOthers(DdlStatement statement, ObjectName name) {
    MetadataLocks locks = components.transactions.metadataLocks();
    int waiting =
        locks.waiting(name)
            + locks.waiting(ObjectName.ofSchema(name.schema()))
            + locks.waiting(MetadataLocks.GLOBAL);
    return waiting > 0 && !statement.blocksWriters(name);
  }

  private boolean runOnTerms(
      ObjectName name,
      Supplier<Optional<TableChange>> due,
      Function<DdlStatement, QuietChange> terms) {
    DdlRequest request =
        new DdlRequest(
            List.of(name),
            false,
            null,
            null,
            LOCK_WAIT_SECONDS,
            new DdlRequest.ReplicaWait(LOCK_WAIT_SECONDS, false));
    return components.ddlStatements.call(
        request,
        statement -> {
          Optional<TableChange> change = due.get();
          statement.owner().yieldInDeadlocks();
          change.ifPresent(rebuild -> ddl.alterQuietly(statement, rebuild, terms.apply(statement)));
          return change.isPresent();
        });
  }

  private long oldestSnapshot() {
    long window = components.flashback.oldestView().map(ReadView::lsn).orElse(Long.MAX_VALUE);
    long local = Math.min(window, components.transactions.snapshots().oldest());
    return Math.min(local, components.purge.remoteHorizon());
  }
}
