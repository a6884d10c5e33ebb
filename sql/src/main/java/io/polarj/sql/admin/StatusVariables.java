package io.polarj.sql.admin;

import io.polarj.engine.api.EngineStatus;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.session.ClientTls;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionServices;
import java.util.Map;
import java.util.TreeMap;

/** The values of SHOW STATUS, which are also a node's metrics. */
public final class StatusVariables {
  private StatusVariables() {}

  /** The numeric values of SHOW GLOBAL STATUS. Thread-safe. */
  public static Map<String, Long> global(SessionServices services, SqlEngine sql) {
    EngineStatus engine = services.engine().status();
    Map<String, Long> values = new TreeMap<>(engine.counters());
    values.putAll(services.sessions().statistics().status());
    values.put("Uptime", services.uptimeSeconds());
    values.put("Polarj_newest_lsn", engine.newestLsn());
    values.put("Polarj_durable_lsn", engine.durableLsn());
    values.put("Polarj_checkpoint_lsn", engine.checkpointLsn());
    values.put("Polarj_applied_lsn", engine.appliedLsn());
    values.put("Polarj_plan_cache_hits", sql.planCacheHits());
    values.put("Polarj_plan_cache_misses", sql.planCacheMisses());
    services
        .engine()
        .purgeStatus()
        .ifPresent(purge -> {
          values.put("Polarj_purge_backlog", purge.backlog());
          values.put("Polarj_purge_held_seconds", purge.heldSeconds());
        });
    return values;
  }

  static ShowTable table(Session session, SqlEngine sql, boolean global) {
    Map<String, Object> values = new TreeMap<>(global(session.services(), sql));
    if (!global) {
      values.putAll(session.statistics().status());
    }
    sql.engine()
        .purgeStatus()
        .ifPresent(purge -> values.put("Polarj_purge_held_by", purge.holder()));
    ClientTls tls = global ? ClientTls.NONE : session.security().tls();
    values.put("Ssl_cipher", tls.cipher());
    values.put("Ssl_version", tls.protocol());
    ShowTable table = new ShowTable().text("Variable_name", "Value");
    values.forEach((name, value) -> table.row(name, value.toString()));
    return table;
  }
}
