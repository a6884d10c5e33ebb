package io.polarj.polarctrl.jdbc;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.store.NodeAdmin;
import io.polarj.polarctrl.store.StoredNode;
import java.sql.SQLException;
import java.util.List;

/** Reads and writes the table {@code node}. */
record NodeRows(Sql sql) {
  List<StoredNode> load() throws SQLException {
    return sql.query(
        "SELECT node, host, port, failure_domain, admin, drain_total FROM node ORDER BY node",
        row ->
            new StoredNode(
                row.getInt(1),
                new Address(row.getString(2), row.getInt(3)),
                row.getString(4),
                NodeAdmin.valueOf(row.getString(5)),
                row.getInt(6)));
  }

  void upsert(StoredNode node) throws SQLException {
    Object[] values = {
      node.address().host(),
      node.address().port(),
      node.failureDomain(),
      node.admin().name(),
      node.drainTotal(),
      node.node()
    };
    String update =
        "UPDATE node SET host = ?, port = ?, failure_domain = ?, admin = ?, drain_total = ?"
            + " WHERE node = ?";
    if (sql.update(update, values) == 0) {
      sql.update(
          "INSERT INTO node (host, port, failure_domain, admin, drain_total, node)"
              + " VALUES (?, ?, ?, ?, ?, ?)",
          values);
    }
  }
}
