package io.polarj.sql.session;

import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ObjectName;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.variable.ReplicationVariables;
import io.polarj.sql.variable.Variables;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;

/**
 * LOCK TABLES, FLUSH TABLES WITH READ LOCK and UNLOCK TABLES of one session, with their implicit
 * commits. Used by the connection's thread only, except for {@link #interrupt}.
 */
public final class SessionLocks {
  /** A qualified table name. */
  public record TableId(String schema, String name) {}

  private final Engine engine;
  private final Session session;
  private final TableLocks tableLocks;
  private final GlobalReadLock globalLock;

  SessionLocks(Engine engine, Session session, TableLocks tableLocks) {
    this.engine = engine;
    this.session = session;
    this.tableLocks = tableLocks;
    this.globalLock = new GlobalReadLock(engine, session);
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

  boolean any() {
    return tableLocks.any() || globalLock.held();
  }

  boolean tablesLocked() {
    return tableLocks.any();
  }

  /** A function or trigger locks the tables that it uses by itself. */
  void requireTable(String schema, String table, boolean writes) {
    if (tableLocks.any() && !session.transactions().inSubstatement()) {
      tableLocks.require(schema, table, writes);
    }
  }

  /** The session keeps its table locks throughout. They follow renamed tables. */
  long runDdl(List<ObjectName> names, boolean exclusive, LongSupplier ddl) {
    DdlRequest request =
        new DdlRequest(
            names,
            exclusive,
            session,
            tableLocks.holder(),
            lockWaitSeconds(),
            ReplicationVariables.ddlReplicaWait(session.variables().values()));
    boolean succeeded = false;
    try {
      long affected = engine.runDdl(request, ddl::getAsLong);
      succeeded = true;
      return affected;
    } finally {
      tableLocks.afterDdl(succeeded ? names : List.of());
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
