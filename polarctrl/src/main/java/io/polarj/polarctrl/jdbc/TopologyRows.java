package io.polarj.polarctrl.jdbc;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.Topology;
import java.sql.SQLException;
import java.util.List;

/** Reads and writes the tables {@code db_primary} and {@code db_node}. */
record TopologyRows(Sql sql) {
  List<Topology> load() throws SQLException {
    return sql.query(
        "SELECT volume, term, node, incarnation, after_epoch FROM db_primary ORDER BY volume",
        row ->
            new Topology(
                row.getString(1),
                new Appointment(row.getLong(2), row.getString(3), row.getLong(4), row.getLong(5)),
                members(row.getString(1))));
  }

  private List<Member> members(String volume) throws SQLException {
    return sql.query(
        "SELECT name, phase, incarnation, pid, sql_host, sql_port, replication_host,"
            + " replication_port FROM db_node WHERE volume = ?",
        row ->
            new Member(
                row.getString(1),
                Member.Phase.valueOf(row.getString(2)),
                row.getLong(3),
                row.getLong(4),
                new Address(row.getString(5), row.getInt(6)),
                new Address(row.getString(7), row.getInt(8))),
        volume);
  }

  void replace(Topology topology) throws SQLException {
    String volume = topology.volume();
    Appointment appointment = topology.appointment();
    delete(volume);
    sql.update(
        "INSERT INTO db_primary VALUES (?, ?, ?, ?, ?)",
        volume,
        appointment.term(),
        appointment.node(),
        appointment.incarnation(),
        appointment.afterEpoch());
    for (Member member : topology.members()) {
      sql.update(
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

  void delete(String volume) throws SQLException {
    sql.update("DELETE FROM db_primary WHERE volume = ?", volume);
    sql.update("DELETE FROM db_node WHERE volume = ?", volume);
  }
}
