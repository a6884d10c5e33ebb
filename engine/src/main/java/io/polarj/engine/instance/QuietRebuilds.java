package io.polarj.engine.instance;

import io.polarj.engine.alter.SettledTables;
import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.trx.ReadView;
import java.util.List;
import java.util.Optional;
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
          QuietChange terms =
              new QuietChange(this::oldestSnapshot, settled, () -> cancelled.test(statement));
          change.ifPresent(rebuild -> ddl.alterQuietly(statement, rebuild, terms));
          return change.isPresent();
        });
  }

  private long oldestSnapshot() {
    long window = components.flashback.oldestView().map(ReadView::lsn).orElse(Long.MAX_VALUE);
    long local = Math.min(window, components.transactions.snapshots().oldest());
    return Math.min(local, components.purge.remoteHorizon());
  }
}
