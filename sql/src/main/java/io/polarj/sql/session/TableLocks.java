package io.polarj.sql.session;

import io.polarj.engine.api.Client;
import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.api.TransactionEngine;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.memory.Allocation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The tables that a session has locked with LOCK TABLES. The engine's locks belong to a separate
 * transaction, so they outlive the session's own transactions. Aliases are not distinguished: a
 * lock on a table covers all its uses. Only {@link #interrupt} is thread-safe.
 */
final class TableLocks {
  /** A requested table lock. */
  record Wanted(String schema, String table, boolean write) {}

  private static final long LOCK_BYTES = 512;

  private final TransactionEngine engine;
  private final Allocation memory;
  private final Client client;
  private final Map<ObjectName, Boolean> held = new LinkedHashMap<>();
  private volatile Transaction holder;

  TableLocks(TransactionEngine engine, Client client, Allocation memory) {
    this.memory = memory;
    this.client = client;
    this.engine = engine;
  }

  /** Acquires all locks or none, in an order common to all sessions. No locks may be held. */
  void lock(List<Wanted> wanted, int waitSeconds) {
    List<Wanted> ordered = new ArrayList<>(wanted);
    ordered.sort(Comparator.comparing(table -> new ObjectName(table.schema(), table.table())));
    Transaction transaction = engine.begin(IsolationLevel.REPEATABLE_READ, true);
    transaction.client(client);
    transaction.lockWaitTimeout(waitSeconds);
    holder = transaction;
    try {
      memory.resize(LOCK_BYTES * wanted.size());
      for (Wanted table : ordered) {
        engine.lockTable(transaction, table.schema(), table.table(), table.write());
      }
    } catch (RuntimeException e) {
      release();
      throw e;
    }
    wanted.forEach(table -> held.put(new ObjectName(table.schema(), table.table()), table.write()));
  }

  void release() {
    Transaction transaction = holder;
    holder = null;
    held.clear();
    memory.close();
    if (transaction != null && transaction.active()) {
      transaction.rollback();
    }
  }

  boolean any() {
    return !held.isEmpty();
  }

  /**
   * The transaction that holds the locks, and under which the session's transactions start. Null if
   * there are no locks.
   */
  Transaction holder() {
    return holder;
  }

  /** Throws unless the locks permit this access. Called only while tables are locked. */
  void require(String schema, String table, boolean writes) {
    Boolean write = held.get(new ObjectName(schema, table));
    if (write == null) {
      throw SqlError.TABLE_NOT_LOCKED.with(table);
    }
    if (writes && !write) {
      throw SqlError.TABLE_NOT_LOCKED_FOR_WRITE.with(table);
    }
  }

  /** Mirrors the engine, which locks the new names of renamed tables and unlocks vacated names. */
  void afterDdl(List<ObjectName> changed) {
    if (any()) {
      changed.forEach(name -> held.put(name, true));
      held.keySet().removeIf(name -> engine.catalog().table(name.schema(), name.table()) == null);
      if (held.isEmpty()) {
        release();
      }
    }
  }

  void interrupt() {
    Transaction transaction = holder;
    if (transaction != null) {
      transaction.interrupt();
    }
  }
}
