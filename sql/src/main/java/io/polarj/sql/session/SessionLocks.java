package io.polarj.sql.session;

import io.polarj.engine.api.TransactionEngine;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.variable.Variables;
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

  private final Session session;
  private final TableLocks tableLocks;
  private final GlobalReadLock globalLock;

  SessionLocks(TransactionEngine engine, Session session, TableLocks tableLocks) {
    this.session = session;
    this.tableLocks = tableLocks;
    this.globalLock = new GlobalReadLock(engine, session.client());
  }

  /**
   * LOCK TABLES: commits, releases the previous locks and waits for the new ones. True means WRITE.
   */
  public void lockTables(Map<TableId, Boolean> tables) {
    session.transactions().commit();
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
    session.transactions().commit();
    globalLock.lock(lockWaitSeconds(), session.statement()::checkKilled);
  }

  /** UNLOCK TABLES: commits if LOCK TABLES is in effect. */
  public void unlockTables() {
    globalLock.release();
    if (tableLocks.any()) {
      session.transactions().commit();
      tableLocks.release();
    }
  }

  public void requireNoReadLock() {
    if (globalLock.held()) {
      throw SqlError.CANT_UPDATE_WITH_READLOCK.with();
    }
  }

  boolean any() {
    return tableLocks.any() || globalLock.held();
  }

  public boolean tablesLocked() {
    return tableLocks.any();
  }

  /**
   * Throws if the {@link SchemaGuard} or LOCK TABLES forbids this use of the table. A function or
   * trigger locks the tables that it uses by itself.
   */
  public void requireTable(String schema, String table, boolean writes) {
    session.schemas().require(schema, writes);
    if (tableLocks.any() && !session.transactions().inSubstatement()) {
      tableLocks.require(schema, table, writes);
    }
  }

  /** The locks of GET_LOCK, which all sessions share, for a call that may change this session's. */
  public UserLocks userLocks() {
    session.changed(StateKey.Kind.USER_LOCKS.key());
    return session.services().sessions().userLocks();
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
