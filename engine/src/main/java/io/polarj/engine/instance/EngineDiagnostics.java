package io.polarj.engine.instance;

import io.polarj.engine.api.EngineStatus;
import io.polarj.engine.api.WriteDelay;
import io.polarj.engine.changebuffer.ChangeBuffer;
import io.polarj.engine.check.EngineCheck;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lsm.cold.ColdUse;
import io.polarj.engine.recovery.ScanCost;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.trx.Transactions;
import io.polarj.platform.progress.Progress;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Status counters, consistency checks and manual purge of a primary's engine. Thread-safe. */
public final class EngineDiagnostics {
  private final PrimaryComponents components;

  EngineDiagnostics(PrimaryComponents components) {
    this.components = components;
  }

  EngineStatus status(Map<String, Long> jobCounters) {
    Kernel kernel = components.kernel;
    Transactions transactions = components.transactions;
    Map<String, Long> counters = new LinkedHashMap<>(kernel.pool().counters());
    counters.putAll(jobCounters);
    EngineTable.RowCounts rows = components.tables.counts();
    counters.put("Innodb_rows_read", rows.read().sum());
    counters.put("Innodb_rows_inserted", rows.inserted().sum());
    counters.put("Innodb_rows_updated", rows.updated().sum());
    counters.put("Innodb_rows_deleted", rows.deleted().sum());
    counters.putAll(transactions.rowLocks().counters());
    counters.putAll(components.maintenance.counters());
    counters.putAll(components.tables.counters());
    counters.putAll(components.columnCache.counters());
    counters.putAll(transactions.metadataLocks().counters());
    counters.putAll(kernel.log().counters());
    counters.put("Polarj_flushed_changed_bytes", kernel.cleaner().changedBytesWritten());
    counters.put(
        "Innodb_os_log_written", kernel.redo().durableLsn() - kernel.redo().recoveredLsn());
    counters.put("Innodb_data_writes", kernel.cleaner().writeRequests());
    counters.putAll(components.binlog.counters());
    counters.putAll(components.tables.lsmTrees().counters());
    counters.put("Innodb_history_list_length", transactions.segments().historyLength());
    counters.put("Innodb_buffer_pool_pages_flushed", kernel.cleaner().pagesWritten());
    counters.put("Innodb_log_writes", kernel.log().writes());
    counters.put("Handler_commit", transactions.commits());
    counters.put("Handler_rollback", transactions.rollbacks());
    for (WriteDelay cause : WriteDelay.values()) {
      counters.put(cause.counter(), kernel.throttle().delays(cause) ? 1L : 0L);
    }
    Map<String, String> errors = new TreeMap<>(kernel.threads().errors());
    errors.putAll(components.lsm.errors());
    counters.put("Polarj_failing_background_threads", (long) errors.size());
    return new EngineStatus(
        kernel.redo().newestLsn(),
        kernel.redo().durableLsn(),
        kernel.redo().checkpoint().lsn(),
        kernel.redo().newestLsn(),
        counters,
        kernel.writeFailure(),
        errors);
  }

  /** The work of the log scan with which this engine was opened. */
  public ScanCost scanCost() {
    return components.kernel.scanCost();
  }

  /** Waits until the transactions that a crash left unfinished have been rolled back. */
  public void awaitRollbackOfLosers() {
    components.rollbacks.await(Long.MAX_VALUE, () -> {});
  }

  public ChangeBuffer changeBuffer() {
    return components.maintenance.changeBuffer;
  }

  public int dirtyPages() {
    return components.kernel.pool().dirtyCount();
  }

  /** Whether storage is so full that it refuses even writes to allocated space. */
  public boolean refusesOverwrites() {
    return components.kernel.log().outOfSpaceState().refusesOverwrites();
  }

  public List<String> check() {
    return check(Progress.silent());
  }

  /** Verifies all stored data and returns the findings. No table may change meanwhile. */
  public List<String> check(Progress progress) {
    List<String> findings = new ArrayList<>(run(newCheck(), progress));
    findings.addAll(components.binlog.check());
    return findings;
  }

  private List<String> run(EngineCheck check, Progress progress) {
    return components.flashback.paused(
        () -> components.purge.paused(() -> components.lsm.paused(() -> check.run(progress))));
  }

  /**
   * The number of pages per file that are neither used nor free once reclaiming has ended. No table
   * may change meanwhile.
   */
  public Map<String, Integer> unreachablePages() {
    components.maintenance.reclaimAll(components.catalog.complete());
    EngineCheck check = newCheck();
    run(check, Progress.silent());
    return check.unreachablePages();
  }

  private EngineCheck newCheck() {
    return new EngineCheck(
        components.kernel,
        components.dictionary,
        components.transactions,
        components.tables,
        components.maintenance.changeBuffer,
        components.maintenance.undoShrinker);
  }

  /** Runs a round of purge on this thread. Returns the number of transactions purged. */
  public int purgeNow() {
    components.flashback.runOnce();
    // Snapshots, and therefore purge, never pass the durable LSN.
    components.kernel.redo().flush();
    return components.purge.runOnce();
  }

  /** Flushes the memtables of the open LSM trees on this thread. */
  public void flushMemtables() {
    components.lsm.flushNow();
  }

  /** Moves the records of the open LSM trees into their last level, on this thread. */
  public void compactLsmTrees() {
    components.lsm.compactNow();
  }

  /** Runs an action while the LSM trees are neither flushed nor compacted in the background. */
  public void withoutLsmMaintenance(Runnable action) {
    components.lsm.paused(() -> {
      action.run();
      return null;
    });
  }

  /** Reads the open trees before the catalog, because a build moves from the one to the other. */
  public ColdUse coldUse() {
    Set<String> objects = new HashSet<>(components.lsm.coldObjects());
    objects.addAll(components.storageReports().coldObjects(components.tables.lsmTrees()));
    // A new record shows that no other primary had taken over, and follows every earlier snapshot.
    Kernel kernel = components.kernel;
    kernel.throttle().awaitSpaceToBegin();
    components.transactions.logState(kernel.begin());
    long lsn = kernel.redo().newestLsn();
    kernel.redo().waitDurable(lsn);
    return new ColdUse(kernel.redo().timelines().positionAt(lsn), objects);
  }

  /** No snapshot on a replica or a standby that purge still waits for is older than this LSN. */
  public long remoteHorizon() {
    return components.purge.remoteHorizon();
  }

  /** Row versions that were replaced at or below this LSN may have been purged. */
  public long purgedLsn() {
    return components.purge.bound();
  }
}
