package io.polarj.sql.session;

import io.polarj.engine.api.Engine;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.variable.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * LOCK TABLES, FLUSH TABLES WITH READ LOCK and UNLOCK TABLES of one session, with their implicit
 * commits. Used by the connection's thread only, except for {@link #interrupt}.
 */
public final class SessionLocks {
  /** A qualified table name. */
  public record TableId(String schema, String name) {}

  private final Engine engine;
  private final SessionContext session;
  private final TableLocks tableLocks;
  private final GlobalReadLock globalLock;

  SessionLocks(Engine engine, SessionContext session, TableLocks tableLocks) {
    this.engine = engine;
    this.session = session;
    this.tableLocks = tableLocks;
    this.globalLock = new GlobalReadLock(engine);
  }

  /**
   * LOCK TABLES: commits, releases the previous locks and waits for the new ones. True means WRITE.
   */
  public void lockTables(Map<TableId, Boolean> tables) {
    session.implicitCommit();
    tableLocks.release();
    List<TableLocks.Wanted> wanted = new ArrayList<>();
    tables.forEach(
        (table, write) -> wanted.add(new TableLocks.Wanted(table.schema(), table.name(), write)));
    tableLocks.lock(wanted, lockWaitSeconds());
  }

  /** FLUSH TABLES WITH READ LOCK: blocks all writes until UNLOCK TABLES. */
  public void lockAllTables() {
    if (tableLocks.any()) {
      throw SqlError.LOCK_OR_ACTIVE_TRANSACTION.with();
    }
    session.implicitCommit();
    globalLock.lock(lockWaitSeconds(), session::checkInterrupted);
  }

  /** UNLOCK TABLES: commits if LOCK TABLES is in effect. */
  public void unlockTables() {
    globalLock.release();
    if (tableLocks.any()) {
      session.implicitCommit();
      tableLocks.release();
    }
  }

  void requireNoReadLock() {
    if (globalLock.held()) {
      throw SqlError.CANT_UPDATE_WITH_READLOCK.with();
    }
  }

  boolean tablesLocked() {
    return tableLocks.any();
  }

  void requireTable(String schema, String table, boolean writes) {
    if (tableLocks.any()) {
      tableLocks.require(schema, table, writes);
    }
  }

  /** Releases the table locks while a DDL statement runs, then locks the remaining tables again. */
  void unlockedFor(Runnable ddl) {
    List<TableLocks.Wanted> held = tableLocks.held();
    tableLocks.release();
    try {
      ddl.run();
    } finally {
      held.removeIf(t -> engine.catalog().table(t.schema(), t.table()) == null);
      if (!held.isEmpty()) {
        tableLocks.lock(held, lockWaitSeconds());
      }
    }
  }

  void interrupt() {
    tableLocks.interrupt();
  }

  void releaseAll() {
    tableLocks.release();
    globalLock.release();
  }

  private int lockWaitSeconds() {
    return Math.toIntExact(session.variable(Variables.LOCK_WAIT_TIMEOUT));
  }
}
