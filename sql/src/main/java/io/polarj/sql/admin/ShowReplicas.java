package io.polarj.sql.admin;

import io.polarj.sql.exec.ConnectedReplica;
import io.polarj.sql.session.Session;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** SHOW REPLICAS: the read replicas, and the consumers of the binary log that have registered. */
final class ShowReplicas {
  private ShowReplicas() {}

  /**
   * {@code legacyNames} selects SHOW SLAVE HOSTS. That form omits the read replicas, because
   * Percona Toolkit waits for each listed host to reach a position in the binary log.
   */
  static ShowTable table(List<ConnectedReplica> replicas, Session session, boolean legacyNames) {
    ShowTable table =
        new ShowTable()
            .number(legacyNames ? "Server_id" : "Server_Id")
            .text("Host")
            .number("Port", legacyNames ? "Master_id" : "Source_Id")
            .text(legacyNames ? "Slave_UUID" : "Replica_UUID");
    Object sourceId = session.systemVariable("server_id");
    Stream<ConnectedReplica> consumers =
        session.services().sessions().replicas().stream()
            .map(each ->
                new ConnectedReplica(each.serverId(), each.host(), each.port(), each.uuid()));
    Stream.concat(legacyNames ? Stream.empty() : replicas.stream(), consumers)
        .sorted(Comparator.comparingLong(ConnectedReplica::serverId))
        .forEach(replica ->
            table.row(
                replica.serverId(),
                replica.host(),
                (long) replica.port(),
                sourceId,
                replica.serverUuid()));
    return table;
  }
}
