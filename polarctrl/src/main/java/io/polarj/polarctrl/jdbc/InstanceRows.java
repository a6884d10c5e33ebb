package io.polarj.polarctrl.jdbc;

import io.polarj.polarctrl.instance.InstanceFormat;
import io.polarj.polarctrl.instance.InstanceRecord;
import java.sql.SQLException;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Reads and writes the table {@code db_instance}. */
@NullMarked
record InstanceRows(Sql sql) {
  /** A database that release 0.5 froze for a migration lacks the table. */
  List<InstanceRecord> load() throws SQLException {
    return CtrlSchema.hasTable(sql.connection(), "db_instance")
        ? sql.query(
            "SELECT encoded FROM db_instance ORDER BY name",
            row -> InstanceFormat.decode(row.getString(1)))
        : List.of();
  }

  void replace(InstanceRecord record) throws SQLException {
    delete(record);
    sql.update(
        "INSERT INTO db_instance VALUES (?, ?)", record.name(), InstanceFormat.encode(record));
  }

  void delete(InstanceRecord record) throws SQLException {
    sql.update("DELETE FROM db_instance WHERE name = ?", record.name());
  }
}
