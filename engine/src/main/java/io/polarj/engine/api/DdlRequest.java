package io.polarj.engine.api;

import java.util.List;

/**
 * The metadata locks of a DDL statement and its limits for acquiring them.
 *
 * @param names the tables and schemas that the statement changes
 * @param exclusive whether to exclude readers and writers from the start; otherwise only other DDL
 *     is excluded until a change upgrades the lock
 * @param client the session, or null
 * @param tableLocks the holder of the session's LOCK TABLES, or null
 * @param waitSeconds the limit for each lock wait
 */
public record DdlRequest(
    List<ObjectName> names,
    boolean exclusive,
    Client client,
    Transaction tableLocks,
    int waitSeconds,
    ReplicaWait replicaWait) {

  /**
   * How long DDL waits for replica transactions that use its tables.
   *
   * @param preempt whether those transactions are aborted at the limit; otherwise the DDL fails
   */
  public record ReplicaWait(int seconds, boolean preempt) {
    public static final ReplicaWait DEFAULT = new ReplicaWait(50, false);
  }

  public DdlRequest {
    names = List.copyOf(names);
  }
}
