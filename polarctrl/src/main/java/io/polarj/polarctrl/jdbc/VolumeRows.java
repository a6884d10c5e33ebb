package io.polarj.polarctrl.jdbc;

import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.store.SnapshotState;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.polarctrl.store.StoredSnapshot;
import io.polarj.polarctrl.store.VolumeOrder;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Reads and writes the tables {@code volume}, {@code volume_snapshot} and {@code volume_order}.
 *
 * <p>A deleted volume stays deleted. PolarCtrl may still list it if the reply to that commit was
 * lost, so changes to it are rejected.
 */
record VolumeRows(Sql sql) {
  List<VolumeInfo> load() throws SQLException {
    return sql.query(
        "SELECT id, name, size_bytes, target_bytes, chunk_bytes, replicas, epoch, writer,"
            + " newest_snapshot, parent_volume, parent_snapshot FROM volume ORDER BY id",
        row ->
            new VolumeInfo(
                row.getLong(1),
                row.getString(2),
                row.getLong(3),
                row.getLong(4),
                row.getLong(5),
                row.getInt(6),
                row.getLong(7),
                row.getString(8),
                row.getInt(9),
                row.getLong(10),
                row.getInt(11)));
  }

  void upsert(VolumeInfo volume) throws SQLException {
    Object[] values = {
      volume.name(),
      volume.sizeBytes(),
      volume.targetBytes(),
      volume.chunkBytes(),
      volume.replicas(),
      volume.epoch(),
      volume.writer(),
      volume.snapshot(),
      volume.parent(),
      volume.parentSnapshot(),
      volume.id()
    };
    String update =
        "UPDATE volume SET name = ?, size_bytes = ?, target_bytes = ?, chunk_bytes = ?,"
            + " replicas = ?, epoch = ?, writer = ?, newest_snapshot = ?, parent_volume = ?,"
            + " parent_snapshot = ? WHERE id = ?";
    if (sql.update(update, values) == 0) {
      requireNotDeleted(volume.id());
      sql.update(
          "INSERT INTO volume (name, size_bytes, target_bytes, chunk_bytes, replicas, epoch,"
              + " writer, newest_snapshot, parent_volume, parent_snapshot, id)"
              + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)",
          values);
    }
  }

  /** Deletes the volume and its snapshots. */
  void delete(long volume) throws SQLException {
    sql.update("DELETE FROM volume WHERE id = ?", volume);
    sql.update("DELETE FROM volume_snapshot WHERE volume = ?", volume);
  }

  void requireNotDeleted(long volume) throws SQLException {
    List<String> kinds =
        sql.query(
            "SELECT kind FROM volume_order WHERE volume = ?", row -> row.getString(1), volume);
    if (kinds.contains(VolumeOrder.Kind.DELETED.name())) {
      throw StoreException.volumeDeleted(volume);
    }
  }

  Map<Long, Long> loadWriterRequests() throws SQLException {
    return sql
        .query(
            "SELECT id, writer_request FROM volume WHERE writer_request <> 0",
            row -> Map.entry(row.getLong(1), row.getLong(2)))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  void updateWriterRequest(long volume, long request) throws SQLException {
    sql.update("UPDATE volume SET writer_request = ? WHERE id = ?", request, volume);
  }

  List<StoredSnapshot> loadSnapshots() throws SQLException {
    return sql.query(
        "SELECT volume, snapshot, label, state, size_bytes, created_millis, restore_number"
            + " FROM volume_snapshot ORDER BY volume, snapshot",
        row ->
            new StoredSnapshot(
                row.getLong(1),
                row.getInt(2),
                row.getString(3),
                SnapshotState.valueOf(row.getString(4)),
                row.getLong(5),
                row.getLong(6),
                row.getInt(7)));
  }

  void replaceSnapshot(StoredSnapshot snapshot) throws SQLException {
    deleteSnapshot(snapshot);
    sql.update(
        "INSERT INTO volume_snapshot (volume, snapshot, label, state, size_bytes, created_millis,"
            + " restore_number) VALUES (?, ?, ?, ?, ?, ?, ?)",
        snapshot.volume(),
        snapshot.number(),
        snapshot.name(),
        snapshot.state().name(),
        snapshot.sizeBytes(),
        snapshot.createdMillis(),
        snapshot.restoreNumber());
  }

  void deleteSnapshot(StoredSnapshot snapshot) throws SQLException {
    sql.update(
        "DELETE FROM volume_snapshot WHERE volume = ? AND snapshot = ?",
        snapshot.volume(),
        snapshot.number());
  }

  List<VolumeOrder> loadOrders() throws SQLException {
    return sql.query(
        "SELECT volume, kind FROM volume_order ORDER BY volume",
        row -> new VolumeOrder(row.getLong(1), VolumeOrder.Kind.valueOf(row.getString(2))));
  }

  void replaceOrder(VolumeOrder order) throws SQLException {
    if (order.kind() != VolumeOrder.Kind.DELETED) {
      requireNotDeleted(order.volume());
    }
    deleteOrder(order.volume());
    sql.update(
        "INSERT INTO volume_order (volume, kind) VALUES (?, ?)",
        order.volume(),
        order.kind().name());
  }

  void deleteOrder(long volume) throws SQLException {
    sql.update("DELETE FROM volume_order WHERE volume = ?", volume);
  }
}
