package io.polarj.sql.exec.admin;

import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionServices;
import io.polarj.sql.session.variable.ReportedStatus;
import java.util.Map;

/** The values of SHOW STATUS, which are also a node's metrics. */
public final class StatusVariables {
  private StatusVariables() {}

  /** The numeric values of SHOW GLOBAL STATUS. Thread-safe. */
  public static Map<String, Long> global(SessionServices services, SqlEngine sql) {
    Map<String, Long> values = ReportedStatus.counters(services);
    values.putAll(sql.status());
    return values;
  }

  static ShowTable table(Session session, SqlEngine sql, boolean global, ShowTable table) {
    Map<String, Object> values = ReportedStatus.show(session, global);
    values.putAll(sql.status());
    values.forEach((name, value) -> table.row(name, value.toString()));
    return table;
  }
}
