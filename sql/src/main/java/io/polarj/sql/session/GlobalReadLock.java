package io.polarj.sql.session;

import io.polarj.engine.api.Client;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.TransactionEngine;
import io.polarj.engine.error.EngineException;

/**
 * A session's FLUSH TABLES WITH READ LOCK. A writer may hold one table while it waits for another.
 * To avoid deadlock, all locks are released and requested again if one is not granted promptly. Not
 * thread-safe.
 */
final class GlobalReadLock {
  private static final int PATIENCE_SECONDS = 1;
  private final TransactionEngine engine;
  private final Client client;
  private Transaction holder;

  GlobalReadLock(TransactionEngine engine, Client client) {
    this.client = client;
    this.engine = engine;
  }

  boolean held() {
    return holder != null;
  }

  void lock(int waitSeconds, Runnable interruption) {
    long deadline = System.nanoTime() + waitSeconds * 1_000_000_000L;
    while (holder == null && !engine.readOnly()) {
      Transaction transaction = engine.begin(IsolationLevel.REPEATABLE_READ, true);
      transaction.client(client);
      transaction.lockWaitTimeout(PATIENCE_SECONDS);
      try {
        engine.lockAllTables(transaction);
        holder = transaction;
      } catch (EngineException.LockWaitTimeout | EngineException.Deadlock e) {
        if (System.nanoTime() >= deadline) {
          throw e;
        }
        interruption.run();
      } finally {
        if (holder == null) {
          transaction.rollback();
        }
      }
    }
  }

  void release() {
    if (holder != null) {
      holder.rollback();
      holder = null;
    }
  }
}
