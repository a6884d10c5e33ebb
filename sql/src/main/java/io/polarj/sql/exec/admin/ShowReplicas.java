package io.polarj.sql.exec.admin;

import io.polarj.sql.session.ReportedVariables;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionBinlog;
import java.util.Comparator;

/**
 * SHOW REPLICAS: the consumers of the binary log that have registered. Read replicas are omitted,
 * because tools wait for each listed host to reach a position in the binary log.
 */
final class ShowReplicas {
  private ShowReplicas() {}

  /** {@code legacyNames} selects SHOW SLAVE HOSTS. */
  static ShowTable table(Session session, boolean legacyNames) {
    ShowTable table =
        new ShowTable()
            .number(legacyNames ? "Server_id" : "Server_Id")
            .text("Host")
            .number("Port", legacyNames ? "Master_id" : "Source_Id")
            .text(legacyNames ? "Slave_UUID" : "Replica_UUID");
    Object sourceId = ReportedVariables.value(session, "server_id");
    session.services().sessions().replicas().stream()
        .sorted(Comparator.comparingLong(SessionBinlog.Replica::serverId))
        .forEach(replica ->
            table.row(
                replica.serverId(),
                replica.host(),
                (long) replica.port(),
                sourceId,
                replica.uuid()));
    return table;
  }
}
