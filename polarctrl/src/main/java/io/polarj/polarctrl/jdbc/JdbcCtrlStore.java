package io.polarj.polarctrl.jdbc;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.state.CtrlStore;
import io.polarj.polarctrl.state.Leftover;
import io.polarj.polarctrl.state.NodeAdmin;
import io.polarj.polarctrl.state.PlanKind;
import io.polarj.polarctrl.state.PlanState;
import io.polarj.polarctrl.state.SnapshotState;
import io.polarj.polarctrl.state.StoreChange;
import io.polarj.polarctrl.state.StoreException;
import io.polarj.polarctrl.state.StoredChunk;
import io.polarj.polarctrl.state.StoredNode;
import io.polarj.polarctrl.state.StoredPlan;
import io.polarj.polarctrl.state.StoredSnapshot;
import io.polarj.polarctrl.state.StoredState;
import io.polarj.polarctrl.state.VolumeOrder;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.storage.protocol.ChunkId;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store in an SQL database: an embedded H2 file by default. A commit to H2 is followed by
 * {@code CHECKPOINT SYNC}, for H2 alone writes its file at commit but does not sync it. One
 * PolarCtrl at a time writes it ({@link StoreOwner}). A volume that was deleted stays so: PolarCtrl
 * may still have it, when the answer to that commit was lost, and fails to change it then.
 */
public final class JdbcCtrlStore implements CtrlStore {
  private static final Logger LOG = LoggerFactory.getLogger(JdbcCtrlStore.class);
  private static final int VALID_SECONDS = 5;

  /** Stands for a chunk of which nobody knows where it is. */
  private static final int NOWHERE = 0;

  /** What goes with a volume, as tables and their columns with its number. */
  private static final List<String> OF_VOLUME =
      List.of(
          "volume WHERE id",
          "chunk_replica WHERE volume",
          "volume_snapshot WHERE volume",
          "leftover_replica WHERE volume");

  private final StoreConnector connector;
  private final boolean h2;
  private Connection connection;
  private StoreOwner owner;

  /** Whether the connection has had an error, and may lead to a former primary. */
  private boolean stale;

  private JdbcCtrlStore(StoreConnector connector) throws SQLException {
    this.connector = connector;
    this.connection = connector.connect();
    this.h2 = connector.url().startsWith("jdbc:h2:");
  }

  /** The H2 database {@code polarctrl.mv.db} in that directory, made when there is none. */
  public static JdbcCtrlStore openDirectory(Path directory, long clusterId) {
    // H2 locks the file, and the lock ends with the process.
    return open(new StoreConnector(fileUrl(directory), false), clusterId, Takeover::exclusive);
  }

  /** The URL of the database that {@link #openDirectory} has created there, if it has. */
  public static Optional<String> existingFile(Path directory) {
    return Optional.of(fileUrl(directory))
        .filter(_ -> Files.exists(directory.resolve("polarctrl.mv.db")));
  }

  private static String fileUrl(Path directory) {
    return "jdbc:h2:file:"
        + directory.toAbsolutePath().resolve("polarctrl")
        + ";WRITE_DELAY=0;DB_CLOSE_ON_EXIT=FALSE";
  }

  /** Any database; refuses one that belongs to another cluster or that another PolarCtrl uses. */
  public static JdbcCtrlStore open(String url, long clusterId) {
    return open(new StoreConnector(url, false), clusterId, Takeover::orRefuse);
  }

  /** Waits, interruptibly, until the candidate can take the database over from its owner. */
  public static JdbcCtrlStore await(String url, long clusterId, StoreCandidate candidate) {
    return open(new StoreConnector(url, true), clusterId, takeover -> takeover.await(candidate));
  }

  /** Refuses a wrong URL, account or cluster. Tolerates a server that is down or starting. */
  public static void checkAccess(String url, long clusterId) {
    new StoreConnector(url, true).checkAccess(clusterId);
  }

  /** Lets {@code reader} load the final state of a database after {@link #markMigrated}. */
  public static void readMigrated(String url, long clusterId, Consumer<CtrlStore> reader) {
    StoreConnector connector = new StoreConnector(url, true);
    try (JdbcCtrlStore store = new JdbcCtrlStore(connector)) {
      store.connection.setAutoCommit(false);
      if (!CtrlSchema.migrated(store.connection, clusterId)) {
        throw new StoreException("PolarCtrl's database " + connector + " was not migrated", null);
      }
      reader.accept(store);
    } catch (SQLException e) {
      throw connector.cannotOpen(e);
    }
  }

  /**
   * Freezes the database for a migration to the built-in store. From then on, opening it throws
   * {@link StoreMigratedException}. The caller must save nothing more.
   */
  public void markMigrated() {
    transaction("the migration", () -> CtrlSchema.markMigrated(connection));
  }

  private static JdbcCtrlStore open(StoreConnector connector, long clusterId, Taking taking) {
    try {
      JdbcCtrlStore store = new JdbcCtrlStore(connector);
      try {
        CtrlSchema.requireCluster(store.connection, clusterId);
        store.owner = taking.take(new Takeover(store.connection, connector));
        store.prepare(clusterId);
        return store;
      } catch (SQLException | RuntimeException e) {
        store.close();
        throw e;
      }
    } catch (SQLException e) {
      throw connector.cannotOpen(e);
    }
  }

  @Override
  public StoredState load() {
    try {
      reconnect();
      StoredState state =
          new StoredState(
              loadNodes(),
              loadVolumes(),
              loadChunks(),
              loadPlans(),
              loadLeftovers(),
              loadSnapshots(),
              loadOrders(),
              loadWriterRequests());
      // A server holds the tables' definitions for a reader that has not ended, gone or not.
      connection.commit();
      return state;
    } catch (SQLException e) {
      stale = true;
      throw new StoreException("cannot load PolarCtrl's state: " + e.getMessage(), e);
    }
  }

  @Override
  public void saveNode(StoredNode node) {
    transaction("node " + node.node(), () -> upsertNode(node));
  }

  @Override
  public void saveVolume(VolumeInfo volume) {
    transaction("volume " + volume.name(), () -> upsertVolume(volume));
  }

  @Override
  public void saveWriter(VolumeInfo volume, long request) {
    transaction(
        "the writer of volume " + volume.name(),
        () -> {
          upsertVolume(volume);
          try (PreparedStatement update =
              connection.prepareStatement("UPDATE volume SET writer_request = ? WHERE id = ?")) {
            update.setLong(1, request);
            update.setLong(2, volume.id());
            update.executeUpdate();
          }
        });
  }

  @Override
  public void saveVolume(VolumeInfo volume, List<StoredChunk> newChunks) {
    transaction(
        "volume " + volume.name(),
        () -> {
          upsertVolume(volume);
          if (!newChunks.isEmpty()) {
            deleteChunksFrom(newChunks.getFirst().chunk());
            insertChunks(newChunks);
          }
        });
  }

  @Override
  public void save(StoreChange change) {
    transaction(
        "a change of plans or placements",
        () -> {
          for (StoredNode node : change.nodes()) {
            upsertNode(node);
          }
          for (VolumeInfo volume : change.volumes()) {
            upsertVolume(volume);
          }
          for (StoredChunk chunk : change.placements()) {
            replacePlacement(chunk);
          }
          for (StoredPlan plan : change.plans()) {
            replacePlan(plan);
          }
          for (StoredSnapshot snapshot : change.snapshots()) {
            removeSnapshot(snapshot);
            insertSnapshot(snapshot);
          }
          for (StoredSnapshot snapshot : change.removedSnapshots()) {
            removeSnapshot(snapshot);
          }
          for (long volume : change.deletedVolumes()) {
            for (String table : OF_VOLUME) {
              deleteByVolume(table, volume);
            }
          }
          for (long volume : change.ordersDone()) {
            deleteByVolume("volume_order WHERE volume", volume);
          }
          for (VolumeOrder order : change.orders()) {
            replaceOrder(order);
          }
          for (Leftover leftover : change.leftovers()) {
            replaceLeftover(leftover);
          }
          for (Leftover leftover : change.clearedLeftovers()) {
            removeLeftover(leftover);
          }
        });
  }

  @Override
  public List<Topology> loadTopologies() {
    try {
      reconnect();
      List<Topology> topologies = TopologyRows.load(connection);
      connection.commit();
      return topologies;
    } catch (SQLException e) {
      stale = true;
      throw new StoreException("cannot load the database topology: " + e.getMessage(), e);
    }
  }

  @Override
  public void saveTopology(Topology topology) {
    transaction("the database topology", () -> TopologyRows.replace(connection, topology));
  }

  @Override
  public String successor() {
    return owner.successor();
  }

  @Override
  public boolean ended() {
    return owner.ended();
  }

  @Override
  public Optional<String> failure() {
    return owner.failure();
  }

  @Override
  public boolean current() {
    return owner.current();
  }

  @Override
  public void close() {
    if (owner != null) {
      owner.close();
      release();
    }
    try {
      connection.close();
    } catch (SQLException e) {
      throw new StoreException("PolarCtrl's database did not close", e);
    }
  }

  private void release() {
    try {
      reconnect();
      owner.release(connection);
      connection.commit();
    } catch (SQLException e) {
      LOG.warn(
          "PolarCtrl's database was not released, so the next start takes longer: {}",
          e.toString());
    }
  }

  private void prepare(long clusterId) throws SQLException {
    connection.setAutoCommit(false);
    CtrlSchema.prepare(connection, clusterId);
    commit();
  }

  private List<StoredNode> loadNodes() throws SQLException {
    List<StoredNode> nodes = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT node, host, port, failure_domain, admin, drain_total FROM node"
                    + " ORDER BY node")) {
      while (rows.next()) {
        nodes.add(
            new StoredNode(
                rows.getInt(1),
                new Address(rows.getString(2), rows.getInt(3)),
                rows.getString(4),
                NodeAdmin.valueOf(rows.getString(5)),
                rows.getInt(6)));
      }
    }
    return nodes;
  }

  private List<VolumeInfo> loadVolumes() throws SQLException {
    List<VolumeInfo> volumes = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT id, name, size_bytes, target_bytes, chunk_bytes, replicas, epoch, writer,"
                    + " newest_snapshot, parent_volume, parent_snapshot FROM volume ORDER BY id")) {
      while (rows.next()) {
        volumes.add(
            new VolumeInfo(
                rows.getLong(1),
                rows.getString(2),
                rows.getLong(3),
                rows.getLong(4),
                rows.getLong(5),
                rows.getInt(6),
                rows.getLong(7),
                rows.getString(8),
                rows.getInt(9),
                rows.getLong(10),
                rows.getInt(11)));
      }
    }
    return volumes;
  }

  private Map<Long, Long> loadWriterRequests() throws SQLException {
    Map<Long, Long> requests = new TreeMap<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT id, writer_request FROM volume WHERE writer_request <> 0")) {
      while (rows.next()) {
        requests.put(rows.getLong(1), rows.getLong(2));
      }
    }
    return requests;
  }

  private List<StoredChunk> loadChunks() throws SQLException {
    List<StoredChunk> chunks = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT volume, chunk, node FROM chunk_replica"
                    + " ORDER BY volume, chunk, position")) {
      ChunkId current = null;
      List<Integer> nodes = new ArrayList<>();
      while (rows.next()) {
        ChunkId chunk = new ChunkId(rows.getLong(1), rows.getInt(2));
        if (!chunk.equals(current)) {
          if (current != null) {
            chunks.add(new StoredChunk(current, nodes));
          }
          current = chunk;
          nodes = new ArrayList<>();
        }
        if (rows.getInt(3) != NOWHERE) {
          nodes.add(rows.getInt(3));
        }
      }
      if (current != null) {
        chunks.add(new StoredChunk(current, nodes));
      }
    }
    return chunks;
  }

  private void upsertNode(StoredNode node) throws SQLException {
    try (PreparedStatement update =
        connection.prepareStatement(
            "UPDATE node SET host = ?, port = ?, failure_domain = ?, admin = ?, drain_total = ?"
                + " WHERE node = ?")) {
      bindNode(update, node);
      if (update.executeUpdate() > 0) {
        return;
      }
    }
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO node (host, port, failure_domain, admin, drain_total, node)"
                + " VALUES (?, ?, ?, ?, ?, ?)")) {
      bindNode(insert, node);
      insert.executeUpdate();
    }
  }

  private static void bindNode(PreparedStatement statement, StoredNode node) throws SQLException {
    statement.setString(1, node.address().host());
    statement.setInt(2, node.address().port());
    statement.setString(3, node.failureDomain());
    statement.setString(4, node.admin().name());
    statement.setInt(5, node.drainTotal());
    statement.setInt(6, node.node());
  }

  private void upsertVolume(VolumeInfo volume) throws SQLException {
    try (PreparedStatement update =
        connection.prepareStatement(
            "UPDATE volume SET name = ?, size_bytes = ?, target_bytes = ?, chunk_bytes = ?,"
                + " replicas = ?, epoch = ?, writer = ?, newest_snapshot = ?, parent_volume = ?,"
                + " parent_snapshot = ? WHERE id = ?")) {
      bindVolume(update, volume);
      if (update.executeUpdate() > 0) {
        return;
      }
    }
    requireNotDeleted(volume.id());
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO volume (name, size_bytes, target_bytes, chunk_bytes, replicas, epoch,"
                + " writer, newest_snapshot, parent_volume, parent_snapshot, id)"
                + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")) {
      bindVolume(insert, volume);
      insert.executeUpdate();
    }
  }

  private void requireNotDeleted(long volume) throws SQLException {
    try (PreparedStatement query =
        connection.prepareStatement("SELECT kind FROM volume_order WHERE volume = ?")) {
      query.setLong(1, volume);
      try (ResultSet rows = query.executeQuery()) {
        if (rows.next() && rows.getString(1).equals(VolumeOrder.Kind.DELETED.name())) {
          throw StoreException.volumeDeleted(volume);
        }
      }
    }
  }

  private static void bindVolume(PreparedStatement statement, VolumeInfo volume)
      throws SQLException {
    statement.setString(1, volume.name());
    statement.setLong(2, volume.sizeBytes());
    statement.setLong(3, volume.targetBytes());
    statement.setLong(4, volume.chunkBytes());
    statement.setInt(5, volume.replicas());
    statement.setLong(6, volume.epoch());
    statement.setString(7, volume.writer());
    statement.setInt(8, volume.snapshot());
    statement.setLong(9, volume.parent());
    statement.setInt(10, volume.parentSnapshot());
    statement.setLong(11, volume.id());
  }

  private List<StoredSnapshot> loadSnapshots() throws SQLException {
    List<StoredSnapshot> snapshots = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT volume, snapshot, label, state, size_bytes, created_millis,"
                    + " restore_number FROM volume_snapshot ORDER BY volume, snapshot")) {
      while (rows.next()) {
        snapshots.add(
            new StoredSnapshot(
                rows.getLong(1),
                rows.getInt(2),
                rows.getString(3),
                SnapshotState.valueOf(rows.getString(4)),
                rows.getLong(5),
                rows.getLong(6),
                rows.getInt(7)));
      }
    }
    return snapshots;
  }

  private List<VolumeOrder> loadOrders() throws SQLException {
    List<VolumeOrder> orders = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery("SELECT volume, kind FROM volume_order ORDER BY volume")) {
      while (rows.next()) {
        orders.add(new VolumeOrder(rows.getLong(1), VolumeOrder.Kind.valueOf(rows.getString(2))));
      }
    }
    return orders;
  }

  private void replaceOrder(VolumeOrder order) throws SQLException {
    if (order.kind() != VolumeOrder.Kind.DELETED) {
      requireNotDeleted(order.volume());
    }
    deleteByVolume("volume_order WHERE volume", order.volume());
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO volume_order (volume, kind) VALUES (?, ?)")) {
      insert.setLong(1, order.volume());
      insert.setString(2, order.kind().name());
      insert.executeUpdate();
    }
  }

  /** {@code where} names a table and its column with the volume's number. */
  private void deleteByVolume(String where, long volume) throws SQLException {
    try (PreparedStatement delete = connection.prepareStatement("DELETE FROM " + where + " = ?")) {
      delete.setLong(1, volume);
      delete.executeUpdate();
    }
  }

  private void removeSnapshot(StoredSnapshot snapshot) throws SQLException {
    try (PreparedStatement delete =
        connection.prepareStatement(
            "DELETE FROM volume_snapshot WHERE volume = ? AND snapshot = ?")) {
      delete.setLong(1, snapshot.volume());
      delete.setInt(2, snapshot.number());
      delete.executeUpdate();
    }
  }

  private void insertSnapshot(StoredSnapshot snapshot) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO volume_snapshot (volume, snapshot, label, state, size_bytes,"
                + " created_millis, restore_number) VALUES (?, ?, ?, ?, ?, ?, ?)")) {
      insert.setLong(1, snapshot.volume());
      insert.setInt(2, snapshot.number());
      insert.setString(3, snapshot.name());
      insert.setString(4, snapshot.state().name());
      insert.setLong(5, snapshot.sizeBytes());
      insert.setLong(6, snapshot.createdMillis());
      insert.setInt(7, snapshot.restoreNumber());
      insert.executeUpdate();
    }
  }

  private void replacePlacement(StoredChunk chunk) throws SQLException {
    requireNotDeleted(chunk.chunk().volume());
    try (PreparedStatement delete =
        connection.prepareStatement("DELETE FROM chunk_replica WHERE volume = ? AND chunk = ?")) {
      delete.setLong(1, chunk.chunk().volume());
      delete.setInt(2, chunk.chunk().index());
      delete.executeUpdate();
    }
    insertChunks(List.of(chunk));
  }

  private List<StoredPlan> loadPlans() throws SQLException {
    List<StoredPlan> plans = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT id, volume, chunk, kind, source_node, target_node, state, cancelled,"
                    + " created_millis, ended_millis, outcome FROM chunk_plan ORDER BY id")) {
      while (rows.next()) {
        plans.add(
            new StoredPlan(
                rows.getLong(1),
                new ChunkId(rows.getLong(2), rows.getInt(3)),
                PlanKind.valueOf(rows.getString(4)),
                rows.getInt(5),
                rows.getInt(6),
                PlanState.valueOf(rows.getString(7)),
                rows.getInt(8) != 0,
                rows.getLong(9),
                rows.getLong(10),
                rows.getString(11)));
      }
    }
    return plans;
  }

  private List<Leftover> loadLeftovers() throws SQLException {
    List<Leftover> leftovers = new ArrayList<>();
    try (Statement statement = connection.createStatement();
        ResultSet rows =
            statement.executeQuery(
                "SELECT volume, chunk, node, up_to_generation FROM leftover_replica"
                    + " ORDER BY volume, chunk, node")) {
      while (rows.next()) {
        leftovers.add(
            new Leftover(
                new ChunkId(rows.getLong(1), rows.getInt(2)), rows.getInt(3), rows.getLong(4)));
      }
    }
    return leftovers;
  }

  /** Also forgets plans that ended long ago; never the newest one, which holds the next number. */
  private void replacePlan(StoredPlan plan) throws SQLException {
    if (plan.state() == PlanState.OPEN) {
      requireNotDeleted(plan.chunk().volume());
    }
    try (PreparedStatement delete =
        connection.prepareStatement(
            "DELETE FROM chunk_plan WHERE id = ? OR (id < ? AND state <> 'OPEN')")) {
      delete.setLong(1, plan.id());
      delete.setLong(2, plan.id() - CtrlStore.KEPT_PLANS);
      delete.executeUpdate();
    }
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO chunk_plan (id, volume, chunk, kind, source_node, target_node, state,"
                + " cancelled, created_millis, ended_millis, outcome)"
                + " VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)")) {
      insert.setLong(1, plan.id());
      insert.setLong(2, plan.chunk().volume());
      insert.setInt(3, plan.chunk().index());
      insert.setString(4, plan.kind().name());
      insert.setInt(5, plan.source());
      insert.setInt(6, plan.target());
      insert.setString(7, plan.state().name());
      insert.setInt(8, plan.cancelled() ? 1 : 0);
      insert.setLong(9, plan.createdMillis());
      insert.setLong(10, plan.endedMillis());
      insert.setString(11, plan.truncated().outcome());
      insert.executeUpdate();
    }
  }

  private void removeLeftover(Leftover leftover) throws SQLException {
    try (PreparedStatement delete =
        connection.prepareStatement(
            "DELETE FROM leftover_replica WHERE volume = ? AND chunk = ? AND node = ?")) {
      delete.setLong(1, leftover.chunk().volume());
      delete.setInt(2, leftover.chunk().index());
      delete.setInt(3, leftover.node());
      delete.executeUpdate();
    }
  }

  private void replaceLeftover(Leftover leftover) throws SQLException {
    removeLeftover(leftover);
    try (PreparedStatement insert =
        connection.prepareStatement(
            "INSERT INTO leftover_replica (volume, chunk, node, up_to_generation)"
                + " VALUES (?, ?, ?, ?)")) {
      insert.setLong(1, leftover.chunk().volume());
      insert.setInt(2, leftover.chunk().index());
      insert.setInt(3, leftover.node());
      insert.setLong(4, leftover.upToGeneration());
      insert.executeUpdate();
    }
  }

  /** Those of a change that was made although the answer to its commit was lost. */
  private void deleteChunksFrom(ChunkId first) throws SQLException {
    try (PreparedStatement delete =
        connection.prepareStatement("DELETE FROM chunk_replica WHERE volume = ? AND chunk >= ?")) {
      delete.setLong(1, first.volume());
      delete.setInt(2, first.index());
      delete.executeUpdate();
    }
  }

  private void insertChunks(List<StoredChunk> chunks) throws SQLException {
    try (PreparedStatement insert =
        connection.prepareStatement("INSERT INTO chunk_replica VALUES (?, ?, ?, ?)")) {
      for (StoredChunk chunk : chunks) {
        List<Integer> nodes = chunk.nodes().isEmpty() ? List.of(NOWHERE) : chunk.nodes();
        for (int i = 0; i < nodes.size(); i++) {
          insert.setLong(1, chunk.chunk().volume());
          insert.setInt(2, chunk.chunk().index());
          insert.setInt(3, i);
          insert.setInt(4, nodes.get(i));
          insert.addBatch();
        }
      }
      insert.executeBatch();
    }
  }

  /**
   * A server's error may mean that it is no longer the primary, so the work is repeated once on a
   * new connection. If that fails too, another instance may have better luck.
   */
  private void transaction(String what, Work work) {
    for (int attempts = h2 ? 1 : 2; ; ) {
      try {
        attempt(work);
        return;
      } catch (SQLException e) {
        if (--attempts > 0) {
          LOG.debug("saving {} failed and is repeated", what, e);
          continue;
        }
        // Classes 22 and 23 reject the data, which every instance would have to save.
        if (!String.valueOf(e.getSQLState()).matches("2[23].*")) {
          owner.resignIfShared();
        }
        throw new StoreException("cannot save " + what + ": " + e.getMessage(), e);
      }
    }
  }

  private void attempt(Work work) throws SQLException {
    reconnect();
    try {
      owner.require(connection);
      work.run();
      commit();
    } catch (StoreException e) {
      rollback(e);
      throw e;
    } catch (SQLException e) {
      rollback(e);
      stale = true;
      throw e;
    }
  }

  /** Without a connection there is nothing to roll back: the server does so by itself. */
  private void rollback(Exception cause) {
    try {
      connection.rollback();
    } catch (SQLException e) {
      cause.addSuppressed(e);
    }
  }

  /** A database server may have been restarted since the last transaction. */
  private void reconnect() throws SQLException {
    if (!h2 && (stale || !connection.isValid(VALID_SECONDS))) {
      connection.close();
      connection = connector.connect();
      connection.setAutoCommit(false);
      stale = false;
    }
  }

  private void commit() throws SQLException {
    connection.commit();
    if (h2) {
      try (Statement statement = connection.createStatement()) {
        statement.execute("CHECKPOINT SYNC");
      }
    }
  }

  private interface Taking {
    StoreOwner take(Takeover takeover) throws SQLException;
  }

  private interface Work {
    void run() throws SQLException;
  }
}
