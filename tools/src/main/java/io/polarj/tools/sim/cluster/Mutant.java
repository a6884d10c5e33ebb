package io.polarj.tools.sim.cluster;

import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.instance.EngineBounds;
import io.polarj.engine.trx.ReceiptTable;
import io.polarj.tools.sim.rewrite.Redirect;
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
  UNSHIPPED_RECEIPT;

  private static final String RECEIPTS = "io/polarj/engine/trx/PrimaryReceipts";
  private static final String REMOTE = "io/polarj/engine/redo/RemoteDurability";
  private static final String REPLICATION = "io/polarj/replication/primary/PrimaryReplication";

  List<Redirect> redirects() {
    return switch (this) {
      case NONE -> List.of();
      case NO_DURABILITY_WAIT ->
          List.of(
              Redirect.omit("io/polarj/engine/kernel/RedoLog", "waitDurable")
                  .in("io/polarj/engine/trx/EngineTransaction"));
      case NO_LEASE_WAIT ->
          List.of(
              Redirect.omit("io/polarj/replication/ReplicationSettings", "takeoverNanos")
                  .in("io/polarj/replication/failover/NodeAgent"));
      case NO_LEASE_CHECK ->
          List.of(
              Redirect.omit("io/polarj/replication/failover/PrimaryLease", "await")
                  .in("io/polarj/server/node/WriterTerm"));
      case NO_FLUSH_BOUND ->
          List.of(
              Redirect.of("io/polarj/engine/instance/EngineBounds", "flushBound", Mutant.class)
                  .in(REPLICATION));
      case NO_CHECKPOINT_RECEIPTS ->
          List.of(
              Redirect.of("io/polarj/engine/trx/ReceiptTable", "checkpoint", Mutant.class)
                  .in("io/polarj/engine/trx/Transactions"));
      case NO_CARRIED_LOCKS ->
          List.of(
              Redirect.omit("io/polarj/engine/trx/StoredLocks", "restore")
                  .in("io/polarj/engine/trx/SuspendedTransactions"));
      case NO_STANDBY_WAIT ->
          List.of(Redirect.omit(REMOTE, "await").in("io/polarj/engine/kernel/RedoLog"));
      case UNSHIPPED_RECEIPT ->
          List.of(
              Redirect.omit("io/polarj/engine/kernel/RedoLog", "waitDurable").in(RECEIPTS),
              Redirect.omit(REMOTE, "awaitStored").in(RECEIPTS));
      case EARLY_PURGE ->
          List.of(
              Redirect.omit("io/polarj/engine/trx/PurgeHorizon", "addRemoteHold").in(REPLICATION));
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

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
