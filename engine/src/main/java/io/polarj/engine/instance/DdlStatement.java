package io.polarj.engine.instance;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.api.Client;
import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.RecycleBin;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.lock.LockOwner;
import io.polarj.engine.lock.MetadataLocks;
import io.polarj.engine.lock.MetadataMode;
import io.polarj.engine.trx.EngineTransaction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * The metadata locks of one DDL statement, on the primary and on its replicas. An exclusive lock is
 * taken locally, then logged, then granted by every replica; only then may the dictionary change.
 * Confined to the statement's thread, except for {@link #interrupt}.
 */
final class DdlStatement implements AutoCloseable {
  private static final long INTERRUPT_CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** What all DDL statements of an engine share. */
  record Services(
      Kernel kernel,
      Catalog catalog,
      MetadataLocks locks,
      DdlLockLog log,
      Supplier<DdlBarrier> barrier) {}

  private final Services services;
  private final DdlRequest request;
  private final LockOwner owner = new LockOwner();
  private final LockOwner tableLocks;
  private final Set<ObjectName> replicated = new HashSet<>();
  private final Set<ObjectName> newNames = new HashSet<>();
  private final List<Long> loggedLocks = new ArrayList<>();
  private final List<Runnable> cleanUps = new ArrayList<>();
  private boolean changed;
  private RecycleBin.Outcome binOutcome = RecycleBin.Outcome.NOT_OFFERED;

  DdlStatement(Services services, DdlRequest request) {
    this.services = services;
    this.request = request;
    owner.client(request.client());
    owner.timeoutMillis(request.waitSeconds() * 1000L);
    tableLocks =
        request.tableLocks() == null
            ? null
            : ((EngineTransaction) request.tableLocks()).lockOwner();
    if (tableLocks != null) {
      owner.inheritLocksOf(tableLocks);
    }
  }

  LockOwner owner() {
    return owner;
  }

  /** The statement's session, or null. */
  Client client() {
    return request.client();
  }

  /** See {@link Client#runBuild}. */
  void runBuild(long wantedSortBytes, LongConsumer phase) {
    if (client() == null) {
      phase.accept(wantedSortBytes);
    } else {
      client().runBuild(wantedSortBytes, phase);
    }
  }

  /** Whether the node is stopping, so that the client may send the statement to the next one. */
  boolean losesPrimary() {
    return services.kernel.redo().closing() || (client() != null && client().losesNode());
  }

  void beforeCommit() {
    if (client() != null) {
      client().beforeDdlCommit();
    }
  }

  /** Runs a phase that reads a table and sorts nothing. */
  void runScan(Runnable phase) {
    runBuild(0, _ -> phase.run());
  }

  /** Acquires or upgrades locks, together with intention locks on the tables' schemas. */
  void lock(Collection<ObjectName> names, MetadataMode mode) {
    Map<ObjectName, MetadataMode> ordered = new TreeMap<>();
    ordered.put(MetadataLocks.GLOBAL, MetadataMode.SHARED_WRITE);
    for (ObjectName name : names) {
      ordered.putIfAbsent(ObjectName.ofSchema(name.schema()), MetadataMode.SHARED_WRITE);
      ordered.put(name, mode);
    }
    ordered.forEach((name, needed) -> services.locks.acquire(owner, name, needed));
    if (mode != MetadataMode.EXCLUSIVE) {
      return;
    }
    Set<ObjectName> inUse = new HashSet<>();
    for (ObjectName name : names) {
      if (!name.isSchema()) {
        boolean defined = services.catalog.objects().definition(ObjectKey.ofLock(name)) != null;
        (defined || exists(name) ? inUse : newNames).add(name);
      }
    }
    lockOnReplicas(inUse);
  }

  /** Acquires non-exclusive locks, and keeps them only if the condition then holds. */
  boolean lockIf(Collection<ObjectName> names, MetadataMode mode, BooleanSupplier condition) {
    int heldBefore = owner.metadata().count();
    lock(names, mode);
    boolean keep = condition.getAsBoolean();
    if (!keep) {
      services.locks.releaseSince(owner, heldBefore);
    }
    return keep;
  }

  /**
   * Locks the tables exclusively on all nodes, and keeps the locks if the condition then holds.
   * Returns false, with the locks that it had before, if it does not or if a wait ends in vain.
   */
  boolean tryLockExclusively(Collection<ObjectName> names, BooleanSupplier condition) {
    int heldBefore = owner.metadata().count();
    int loggedBefore = loggedLocks.size();
    boolean locked;
    try {
      lock(names, MetadataMode.EXCLUSIVE);
      locked = true;
    } catch (EngineException.LockWaitTimeout
        | EngineException.ReplicaLockTimeout
        | EngineException.Deadlock e) {
      locked = false;
    }
    if (locked && condition.getAsBoolean()) {
      return true;
    }
    List<Long> logged = loggedLocks.subList(loggedBefore, loggedLocks.size());
    if (!logged.isEmpty()) {
      services.log.release(logged);
      logged.clear();
      flushLog();
    }
    replicated.removeAll(names);
    services.locks.releaseSince(owner, heldBefore);
    return false;
  }

  boolean blocksWriters(ObjectName table) {
    return owner.metadata().covers(table, MetadataMode.SHARED_NO_WRITE);
  }

  /** Locks a schema and all its tables, views and routines exclusively. */
  void lockSchemaAndTables(String schema) {
    ObjectName name = ObjectName.ofSchema(schema);
    lock(List.of(name), MetadataMode.EXCLUSIVE);
    services.catalog.tables(schema).stream()
        .map(ObjectName::of)
        .sorted()
        .forEach(table -> services.locks.acquire(owner, table, MetadataMode.EXCLUSIVE));
    for (ObjectKey.Kind kind :
        List.of(ObjectKey.Kind.VIEW, ObjectKey.Kind.PROCEDURE, ObjectKey.Kind.FUNCTION)) {
      services
          .catalog
          .objects()
          .from(
              new ObjectKey(kind, schema, ""),
              key -> key.kind() == kind && key.schema().equals(schema))
          .forEach(
              (key, _) -> services.locks.acquire(owner, key.lockName(), MetadataMode.EXCLUSIVE));
    }
    lockOnReplicas(Set.of(name));
  }

  private boolean exists(ObjectName table) {
    return services.catalog.table(table.schema(), table.table()) != null;
  }

  private void lockOnReplicas(Set<ObjectName> names) {
    Set<ObjectName> missing = new HashSet<>(names);
    missing.removeAll(replicated);
    if (missing.isEmpty()) {
      return;
    }
    long id = services.log.acquire(missing, client() == null ? "" : client().statementKind());
    loggedLocks.add(id);
    owner.waitState("Waiting for table metadata lock on replicas");
    long start = System.nanoTime();
    try {
      long lsn = services.kernel.redo().newestLsn();
      services.kernel.redo().waitDurable(lsn, () -> owner.takeInterrupt() || owner.killed());
      awaitReplicas(id, lsn);
    } finally {
      owner.waitedForMetadataLock(System.nanoTime() - start);
      owner.waitState(null);
    }
    replicated.addAll(missing);
  }

  /** The limits apply to readers only. A replica that is dead or stuck loses its lease instead. */
  private void awaitReplicas(long lockId, long lsn) {
    DdlRequest.ReplicaWait policy = request.replicaWait();
    int limitSeconds = Math.min(policy.seconds(), request.waitSeconds());
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(limitSeconds);
    boolean preempted = false;
    while (true) {
      DdlBarrier.LockState state =
          services.barrier.get().awaitLock(lockId, lsn, INTERRUPT_CHECK_NANOS);
      if (state.granted()) {
        return;
      }
      checkInterrupted();
      if (!preempted && !state.readers().isEmpty() && System.nanoTime() - deadline >= 0) {
        if (!policy.preempt()) {
          throw new EngineException.ReplicaLockTimeout(limitSeconds, state.readers());
        }
        services.log.preempt(lockId);
        flushLog();
        preempted = true;
      }
    }
  }

  private long flushLog() {
    long lsn = services.kernel.redo().newestLsn();
    services.kernel.redo().waitDurable(lsn);
    return lsn;
  }

  /** Records that the dictionary changed, so {@link #close} waits for the replicas. */
  void markChanged() {
    changed = true;
  }

  RecycleBin.Outcome binOutcome() {
    return binOutcome;
  }

  void binOutcome(RecycleBin.Outcome outcome) {
    binOutcome = outcome;
  }

  /** Defers work until the locks are released and no replica uses the old definitions. */
  void afterRelease(Runnable cleanUp) {
    cleanUps.add(cleanUp);
  }

  void interrupt() {
    owner.interrupt();
  }

  void checkInterrupted() {
    if (owner.takeInterrupt()) {
      throw new EngineException.Interrupted();
    }
  }

  /** Releases the locks and waits until every replica serves the new definitions (R6). */
  @Override
  public void close() {
    try {
      if (tableLocks != null) {
        moveTableLocks();
      }
      if (!loggedLocks.isEmpty()) {
        services.log.release(loggedLocks);
      }
    } finally {
      services.locks.releaseAll(owner);
    }
    if (changed) {
      services.barrier.get().await(flushLog());
      cleanUps.forEach(Runnable::run);
    }
  }

  /** A lock from LOCK TABLES follows a renamed table and ends with a dropped one. */
  private void moveTableLocks() {
    newNames.stream()
        .filter(this::exists)
        .forEach(name -> services.locks.shareWithParent(owner, name));
    replicated.stream()
        .filter(name -> !exists(name))
        .forEach(name -> services.locks.release(tableLocks, name));
  }
}
