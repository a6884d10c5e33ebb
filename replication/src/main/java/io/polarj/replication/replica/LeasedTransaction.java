package io.polarj.replication.replica;

import io.polarj.engine.api.Client;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.QueuePlace;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.TransactionStatus;
import io.polarj.engine.error.EngineException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/**
 * A transaction on a replica. The result of a read is trusted only if the gate still serves the
 * transaction's generation after the read. If the lease was lost, that error replaces any error of
 * the read.
 *
 * <p>Used by one thread at a time. {@link #interrupt} is thread-safe.
 */
final class LeasedTransaction implements Transaction {
  private final ReplicaInstance instance;
  private final ServingGate gate;
  private final long readerGeneration;
  private final Transaction inner;
  private final AtomicBoolean held = new AtomicBoolean(true);
  private volatile long generation;

  /** The caller must have acquired the instance. The transaction releases it. */
  LeasedTransaction(
      ReplicaInstance instance, ServingGate gate, long generation, Transaction inner) {
    this.instance = instance;
    this.gate = gate;
    this.generation = generation;
    this.inner = inner;
    readerGeneration = instance.engine().readerGeneration();
  }

  Transaction inner() {
    return inner;
  }

  ReplicaInstance instance() {
    return instance;
  }

  /** Runs a read and then validates the lease. Throws {@code NotServing} if it was lost. */
  <T> T read(Supplier<T> action) {
    T result;
    try {
      result = readUnlessPreempted(action);
    } catch (RuntimeException e) {
      if (!inner.active()) {
        release(); // The engine rolled back a pre-empted reader.
      }
      try {
        requireLease();
      } catch (RuntimeException lost) {
        lost.addSuppressed(e);
        throw lost;
      }
      throw e;
    }
    requireLease();
    return result;
  }

  /** DDL that pre-empts a reader does not wait for its current read, and may remove its pages. */
  private <T> T readUnlessPreempted(Supplier<T> action) {
    try {
      return action.get();
    } catch (EngineException.TableChanged e) {
      inner.requireActive();
      throw e;
    }
  }

  /** Continues under a new attachment if the engine has found that no reader was affected. */
  private void requireLease() {
    if (!gate.serves(generation)) {
      long next = aborted() ? generation : gate.enter();
      if (aborted()) {
        throw ServingGate.leaseLost();
      }
      generation = next;
    }
  }

  private boolean aborted() {
    return instance.engine().readerGeneration() != readerGeneration;
  }

  @Override
  public long id() {
    return inner.id();
  }

  @Override
  public IsolationLevel isolation() {
    return inner.isolation();
  }

  @Override
  public boolean readOnly() {
    return true;
  }

  @Override
  public void beginStatement() {
    read(() -> {
      inner.beginStatement();
      return null;
    });
  }

  @Override
  public void openSnapshot() {
    read(() -> {
      inner.openSnapshot();
      return null;
    });
  }

  @Override
  public boolean hasSnapshot() {
    return inner.hasSnapshot();
  }

  @Override
  public Savepoint savepoint() {
    return read(inner::savepoint);
  }

  @Override
  public void rollbackTo(Savepoint savepoint) {
    read(() -> {
      inner.rollbackTo(savepoint);
      return null;
    });
  }

  @Override
  public void commit() {
    try {
      inner.commit();
    } finally {
      release();
    }
  }

  @Override
  public void rollback() {
    try {
      inner.rollback();
    } finally {
      release();
    }
  }

  private void release() {
    if (held.compareAndSet(true, false)) {
      instance.release();
    }
  }

  @Override
  public void beginParallelReads() {
    inner.beginParallelReads();
  }

  @Override
  public void endParallelReads() {
    read(() -> {
      inner.endParallelReads();
      return null;
    });
  }

  @Override
  public boolean active() {
    return inner.active();
  }

  @Override
  public void requireActive() {
    inner.requireActive();
    requireLease();
  }

  @Override
  public int rowLocks() {
    return inner.rowLocks();
  }

  @Override
  public void passOver(int rowLocks) {
    inner.passOver(rowLocks);
  }

  @Override
  public boolean rolledBack() {
    return inner.rolledBack();
  }

  @Override
  public void lockWaitTimeout(int seconds) {
    inner.lockWaitTimeout(seconds);
  }

  @Override
  public void metadataLockWaitTimeout(int seconds) {
    inner.metadataLockWaitTimeout(seconds);
  }

  @Override
  public void await(QueuePlace place) {
    read(() -> {
      inner.await(place);
      return null;
    });
  }

  @Override
  public void interrupt() {
    inner.interrupt();
  }

  @Override
  public long commitLsn() {
    return inner.commitLsn();
  }

  @Override
  public void client(Client client) {
    inner.client(client);
  }

  @Override
  public TransactionStatus status() {
    return inner.status();
  }
}
