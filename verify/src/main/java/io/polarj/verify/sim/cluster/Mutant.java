package io.polarj.verify.sim.cluster;

import static io.polarj.platform.sim.mutation.Site.at;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.instance.EngineBounds;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.ReceiptTable;
import io.polarj.engine.trx.Transactions;
import io.polarj.engine.trx.UndoSegments.Loser;
import io.polarj.platform.sim.mutation.Mutation;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** A bug that the rewriter plants, to show that the simulation detects it. */
@NullMarked
public enum Mutant {
  NONE,
  /** A commit is acknowledged before its redo is durable (E2). */
  NO_DURABILITY_WAIT,
  /** A promoted node serves while its predecessor may still have a lease (H1). */
  NO_LEASE_WAIT,
  /** The primary answers without its lease, also the reads of the proxy on its host (R7, R8). */
  NO_LEASE_CHECK,

  /** The primary flushes pages that are ahead of its replicas (R3). */
  NO_FLUSH_BOUND,
  /** Purge ignores the snapshots on replicas (R5). */
  EARLY_PURGE,
  /** A checkpoint lists no receipts (P1). */
  NO_CHECKPOINT_RECEIPTS,
  /** A transaction resumes after a switchover without its explicit row locks (P3). */
  NO_CARRIED_LOCKS,
  /** A commit is acknowledged before the synchronous standby has it. */
  NO_STANDBY_WAIT,
  /** A successor answers from a receipt that the synchronous standby lacks (P1). */
  UNSHIPPED_RECEIPT,
  /** Recovery does not roll back a transaction that has only one undo record (E5). */
  NO_SMALL_ROLLBACK,
  /** A replica grants a DDL lock without waiting for its readers (R6). */
  NO_DDL_BARRIER,
  /** A replica drops pending redo that its cached pages still lack (R3). */
  NO_SWEEP,
  /** A reader on a replica combines pages from before and after a split (R4). */
  NO_OUTDATED_CHECK,
  /** The undo that a snapshot holds counts as purge's lag (R10). */
  HELD_UNDO_DELAYS,
  /** A build continues from a new snapshot, and misses the changes since its checkpoint (D5). */
  NO_BUILD_SNAPSHOT;

  private static final String RECEIPTS = "engine.trx.PrimaryReceipts";
  private static final String REPLICATION = "replication.primary.PrimaryReplication";

  public List<Mutation> mutations() {
    return switch (this) {
      case NONE -> List.of();
      case NO_DURABILITY_WAIT ->
          List.of(at("engine.trx.EngineTransaction", "RedoLog.waitDurable").omitted());
      case NO_LEASE_WAIT ->
          List.of(
              at("replication.failover.NodeAgent", "ReplicationSettings.takeoverNanos").yields(0));
      case NO_LEASE_CHECK -> List.of(at("server.node.WriterTerm", "PrimaryLease.await").omitted());
      case NO_FLUSH_BOUND ->
          List.of(
              at(REPLICATION, "EngineBounds.flushBound").replacedBy(Mutant.class, "flushBound"));
      case NO_CHECKPOINT_RECEIPTS ->
          List.of(
              at("engine.trx.Transactions", "ReceiptTable.checkpoint")
                  .replacedBy(Mutant.class, "checkpoint"));
      case NO_CARRIED_LOCKS ->
          List.of(at("engine.trx.SuspendedTransactions", "StoredLocks.restore").omitted());
      case NO_STANDBY_WAIT ->
          List.of(at("engine.kernel.RedoLog", "RemoteDurability.await").omitted());
      case UNSHIPPED_RECEIPT ->
          List.of(
              at(RECEIPTS, "RedoLog.waitDurable").omitted(),
              at(RECEIPTS, "RemoteDurability.awaitStored").omitted());
      case NO_SMALL_ROLLBACK ->
          List.of(
              at("engine.trx.UndoSegments#recoverTail", "List.add")
                  .replacedBy(Mutant.class, "addIfLarge"));
      case NO_DDL_BARRIER ->
          List.of(at("engine.lock.ReplicaMetadataLocks#install", "Set.addAll").omitted());
      case NO_SWEEP ->
          List.of(at("engine.buffer.CachedPageReplay#sweep", "Workers.forEach").omitted());
      case NO_OUTDATED_CHECK ->
          List.of(at("engine.mtr.PageMtr", "FixedPage.mayBeOutdated").omitted());
      case HELD_UNDO_DELAYS -> List.of(at("engine.trx.Purge", "PurgeLag.reset").omitted());
      case NO_BUILD_SNAPSHOT ->
          List.of(
              at("engine.alter.OnlineBuild", "Transactions.readerAt")
                  .replacedBy(Mutant.class, "readerAt"));
      case EARLY_PURGE -> List.of(at(REPLICATION, "PurgeHorizon.addRemoteHold").omitted());
    };
  }

  /** The code of {@link #NO_FLUSH_BOUND}. */
  public static void flushBound(EngineBounds bounds, FlushBound ignored) {
    bounds.flushBound(FlushBound.NONE);
  }

  /** The code of {@link #NO_CHECKPOINT_RECEIPTS}. */
  public static byte[] checkpoint(ReceiptTable ignored) {
    return new byte[Long.BYTES];
  }

  /** The code of {@link #NO_SMALL_ROLLBACK}. */
  public static boolean addIfLarge(List<Loser> losers, Object loser) {
    return loser instanceof Loser it && it.records() > 1 && losers.add(it);
  }

  /** The code of {@link #NO_BUILD_SNAPSHOT}. */
  public static EngineTransaction readerAt(Transactions transactions, long ignored) {
    EngineTransaction reader = transactions.begin(IsolationLevel.REPEATABLE_READ, true);
    reader.openSnapshot();
    return reader;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
