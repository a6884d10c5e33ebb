package io.polarj.sql.session;

import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.ObjectName;
import io.polarj.sql.metadata.variable.ReplicationVariables;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.monitor.RecentStatements;
import io.polarj.sql.session.monitor.StatementDigest;
import java.util.List;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Runs a session's DDL in the engine. Used by the connection's thread only. */
@NullMarked
public final class SessionDdl {
  private final Session session;
  private final TableLocks tableLocks;

  SessionDdl(Session session, TableLocks tableLocks) {
    this.session = session;
    this.tableLocks = tableLocks;
  }

  /** Runs a DDL statement under metadata locks on the names and returns its affected rows. */
  public long run(List<ObjectName> names, boolean exclusive, LongSupplier ddl) {
    names.forEach(name -> session.schemas().requireWritable(name.schema()));
    session.placement().beforeDdl();
    long start = System.nanoTime();
    long beforeLsn = session.consistency().visibleLsn();
    long affected = runLocked(names, exclusive, ddl);
    session.placement().beforeDdlCommit(); // The binary log records even DDL that changes nothing.
    session.consistency().committedAfter(beforeLsn);
    RecentStatements.Execution execution =
        new RecentStatements.Execution(
            session.services().clock().wallMillis(),
            session.connectionId(),
            session.process().user(),
            session.currentSchema(),
            session.statement().digest().map(StatementDigest::text).orElse(""),
            System.nanoTime() - start);
    session.services().sessions().statistics().recent().addDdl(execution);
    return affected;
  }

  /** The session keeps its table locks throughout. They follow renamed tables. */
  private long runLocked(List<ObjectName> names, boolean exclusive, LongSupplier ddl) {
    DdlRequest request =
        new DdlRequest(
            names,
            exclusive,
            session.client(),
            tableLocks.holder(),
            Math.toIntExact(session.variable(Variables.LOCK_WAIT_TIMEOUT)),
            ReplicationVariables.ddlReplicaWait(session.variables().values()));
    boolean succeeded = false;
    try {
      long affected = session.services().engine().ddl().runDdl(request, ddl::getAsLong);
      succeeded = true;
      return affected;
    } finally {
      tableLocks.afterDdl(succeeded ? names : List.of());
    }
  }
}
