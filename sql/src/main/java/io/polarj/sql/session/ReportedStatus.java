package io.polarj.sql.session;

import io.polarj.engine.api.EngineStatus;
import java.util.Map;
import java.util.TreeMap;

/** The status variables of a node's engine and sessions. */
public final class ReportedStatus {
  private ReportedStatus() {}

  /** The numeric values of the node. Thread-safe. */
  public static Map<String, Long> counters(SessionServices services) {
    EngineStatus engine = services.engine().status();
    Map<String, Long> values = new TreeMap<>(engine.counters());
    values.putAll(services.sessions().statistics().status());
    values.put("Uptime", services.uptimeSeconds());
    values.put("Polarj_newest_lsn", engine.newestLsn());
    values.put("Polarj_durable_lsn", engine.durableLsn());
    values.put("Polarj_checkpoint_lsn", engine.checkpointLsn());
    values.put("Polarj_applied_lsn", engine.appliedLsn());
    services
        .engine()
        .purgeStatus()
        .ifPresent(purge -> {
          values.put("Polarj_purge_backlog", purge.backlog());
          values.put("Polarj_purge_held_seconds", purge.heldSeconds());
        });
    return values;
  }

  static Map<String, Object> show(Session session, boolean global) {
    Map<String, Object> values = new TreeMap<>(counters(session.services()));
    if (!global) {
      values.putAll(session.statistics().status());
    }
    session
        .services()
        .engine()
        .purgeStatus()
        .ifPresent(purge -> values.put("Polarj_purge_held_by", purge.holder()));
    ClientTls tls = global ? ClientTls.NONE : session.security().tls();
    values.put("Ssl_cipher", tls.cipher());
    values.put("Ssl_version", tls.protocol());
    return values;
  }
}
