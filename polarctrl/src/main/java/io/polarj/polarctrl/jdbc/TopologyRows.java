package io.polarj.polarctrl.jdbc;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.Topology;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/** Reads and writes the tables {@code db_primary} and {@code db_node}. The caller commits. */
final class TopologyRows {
  private TopologyRows() {}

  static List<Topology> load(Connection connection) throws SQLException {
    List<Topology> topologies = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT volume, term, node, incarnation, after_epoch FROM db_primary"
                    + " ORDER BY volume")) {
      while (rows.next()) {
        String volume = rows.getString(1);
        Appointment appointment =
            new Appointment(rows.getLong(2), rows.getString(3), rows.getLong(4), rows.getLong(5));
        topologies.add(new Topology(volume, appointment, members(connection, volume)));
      }
    }
    return topologies;
  }

  private static List<Member> members(Connection connection, String volume) throws SQLException {
    List<Member> members = new ArrayList<>();
    try (PreparedStatement select =
        connection.prepareStatement(
            "SELECT name, phase, incarnation, pid, sql_host, sql_port, replication_host,"
                + " replication_port FROM db_node WHERE volume = ?")) {
      select.setString(1, volume);
      try (ResultSet rows = select.executeQuery()) {
        while (rows.next()) {
          members.add(
              new Member(
                  rows.getString(1),
                  Member.Phase.valueOf(rows.getString(2)),
                  rows.getLong(3),
                  rows.getLong(4),
                  new Address(rows.getString(5), rows.getInt(6)),
                  new Address(rows.getString(7), rows.getInt(8))));
        }
      }
    }
    return members;
  }

  static void replace(Connection connection, Topology topology) throws SQLException {
    String volume = topology.volume();
    Appointment appointment = topology.appointment();
    update(connection, "DELETE FROM db_primary WHERE volume = ?", volume);
    update(connection, "DELETE FROM db_node WHERE volume = ?", volume);
    update(
        connection,
        "INSERT INTO db_primary VALUES (?, ?, ?, ?, ?)",
        volume,
        appointment.term(),
        appointment.node(),
        appointment.incarnation(),
        appointment.afterEpoch());
    for (Member member : topology.members()) {
      update(
          connection,
          "INSERT INTO db_node VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)",
          volume,
          member.name(),
          member.phase().name(),
          member.incarnation(),
          member.pid(),
          member.sqlAddress().host(),
          member.sqlAddress().port(),
          member.replicationAddress().host(),
          member.replicationAddress().port());
    }
  }

  private static void update(Connection connection, String sql, Object... values)
      throws SQLException {
    try (PreparedStatement statement = connection.prepareStatement(sql)) {
      for (int i = 0; i < values.length; i++) {
        statement.setObject(i + 1, values[i]);
      }
      statement.executeUpdate();
    }
  }
}
