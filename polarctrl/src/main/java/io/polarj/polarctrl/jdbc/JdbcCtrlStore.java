package io.polarj.polarctrl.jdbc;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.OrphanedReplica;
import io.polarj.polarctrl.store.StoreCandidate;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.polarctrl.store.StoredChunk;
import io.polarj.polarctrl.store.StoredNode;
import io.polarj.polarctrl.store.StoredPlan;
import io.polarj.polarctrl.store.StoredSnapshot;
import io.polarj.polarctrl.store.StoredState;
import io.polarj.polarctrl.store.VolumeOrder;
import io.polarj.polarctrl.topology.Topology;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The store in an SQL database: an embedded H2 file or a database server. Every save is one
 * transaction that first verifies this instance's ownership ({@link StoreOwner}).
 */
public final class JdbcCtrlStore implements CtrlStore {
  private static final Logger LOG = LoggerFactory.getLogger(JdbcCtrlStore.class);

  private interface Acquisition {
    StoreOwner acquire(Takeover takeover) throws SQLException;
  }

  private final StoreSession session;
  private StoreOwner owner;

  private JdbcCtrlStore(StoreConnector connector) throws SQLException {
    this.session = new StoreSession(connector);
  }

  /** Opens or creates the H2 database {@code polarctrl.mv.db} in the directory. */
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

  /** Refuses a database that belongs to another cluster or that another PolarCtrl uses. */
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

  private static JdbcCtrlStore open(StoreConnector connector, long clusterId, Acquisition how) {
    try {
      JdbcCtrlStore store = new JdbcCtrlStore(connector);
      try {
        Connection connection = store.session.connection();
        CtrlSchema.requireCluster(connection, clusterId);
        store.owner = how.acquire(new Takeover(connection, connector));
        connection.setAutoCommit(false);
        CtrlSchema.prepare(connection, clusterId);
        store.session.commit();
        return store;
      } catch (SQLException | RuntimeException e) {
        store.close();
        throw e;
      }
    } catch (SQLException e) {
      throw connector.cannotOpen(e);
    }
  }

  /** Lets {@code reader} load the final state of a database after {@link #markMigrated}. */
  public static void readMigrated(String url, long clusterId, Consumer<CtrlStore> reader) {
    StoreConnector connector = new StoreConnector(url, true);
    try (JdbcCtrlStore store = new JdbcCtrlStore(connector)) {
      Connection connection = store.session.connection();
      connection.setAutoCommit(false);
      if (!CtrlSchema.migrated(connection, clusterId)) {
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
    transaction("the migration", sql -> CtrlSchema.markMigrated(sql.connection()));
  }

  @Override
  public StoredState load() {
    return read(
        "PolarCtrl's state",
        sql -> {
          VolumeRows volumes = new VolumeRows(sql);
          ChunkRows chunks = new ChunkRows(sql);
          return new StoredState(
              new NodeRows(sql).load(),
              volumes.load(),
              chunks.loadPlacements(),
              chunks.loadPlans(),
              chunks.loadOrphans(),
              volumes.loadSnapshots(),
              volumes.loadOrders(),
              volumes.loadWriterRequests());
        });
  }

  @Override
  public void saveNode(StoredNode node) {
    transaction("node " + node.node(), sql -> new NodeRows(sql).upsert(node));
  }

  @Override
  public void saveVolume(VolumeInfo volume) {
    saveVolume(volume, List.of());
  }

  @Override
  public void saveWriter(VolumeInfo volume, long request) {
    transaction(
        "the writer of volume " + volume.name(),
        sql -> {
          VolumeRows volumes = new VolumeRows(sql);
          volumes.upsert(volume);
          volumes.updateWriterRequest(volume.id(), request);
        });
  }

  @Override
  public void saveVolume(VolumeInfo volume, List<StoredChunk> newChunks) {
    transaction(
        "volume " + volume.name(),
        sql -> {
          new VolumeRows(sql).upsert(volume);
          new ChunkRows(sql).append(newChunks);
        });
  }

  @Override
  public void save(StoreChange change) {
    transaction("a change of plans or placements", sql -> apply(change, sql));
  }

  private static void apply(StoreChange change, Sql sql) throws SQLException {
    VolumeRows volumes = new VolumeRows(sql);
    ChunkRows chunks = new ChunkRows(sql);
    for (StoredNode node : change.nodes()) {
      new NodeRows(sql).upsert(node);
    }
    for (VolumeInfo volume : change.volumes()) {
      volumes.upsert(volume);
    }
    for (StoredChunk chunk : change.placements()) {
      chunks.replacePlacement(chunk);
    }
    for (StoredPlan plan : change.plans()) {
      chunks.replacePlan(plan);
    }
    for (StoredSnapshot snapshot : change.snapshots()) {
      volumes.replaceSnapshot(snapshot);
    }
    for (StoredSnapshot snapshot : change.removedSnapshots()) {
      volumes.deleteSnapshot(snapshot);
    }
    for (long volume : change.deletedVolumes()) {
      volumes.delete(volume);
      chunks.deleteVolume(volume);
    }
    for (long volume : change.ordersDone()) {
      volumes.deleteOrder(volume);
    }
    for (VolumeOrder order : change.orders()) {
      volumes.replaceOrder(order);
    }
    for (OrphanedReplica orphan : change.orphans()) {
      chunks.replaceOrphan(orphan);
    }
    for (OrphanedReplica orphan : change.clearedOrphans()) {
      chunks.deleteOrphan(orphan);
    }
    for (InstanceRecord record : change.instances()) {
      new InstanceRows(sql).replace(record);
    }
    for (InstanceRecord record : change.purgedInstances()) {
      new InstanceRows(sql).delete(record);
      new TopologyRows(sql).delete(record.scope());
    }
  }

  @Override
  public List<Topology> loadTopologies() {
    return read("the database topology", sql -> new TopologyRows(sql).load());
  }

  @Override
  public void saveTopology(Topology topology) {
    transaction("the database topology", sql -> new TopologyRows(sql).replace(topology));
  }

  @Override
  public Map<String, String> loadLogGrants() {
    return read(
            "the grants of logs",
            sql ->
                sql.query(
                    "SELECT volume, encoded FROM log_grant",
                    row -> Map.entry(row.getString(1), row.getString(2))))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  @Override
  public void saveLogGrant(String volume, String grant) {
    transaction(
        "the grant of a log",
        sql -> {
          sql.update("DELETE FROM log_grant WHERE volume = ?", volume);
          sql.update("INSERT INTO log_grant VALUES (?, ?)", volume, grant);
        });
  }

  @Override
  public List<InstanceRecord> loadInstances() {
    return read("the instances", sql -> new InstanceRows(sql).load());
  }

  private <T> T read(String what, StoreSession.Query<T> query) {
    try {
      return session.read(query);
    } catch (SQLException e) {
      throw new StoreException("cannot load " + what + ": " + e.getMessage(), e);
    }
  }

  /**
   * A server's error may mean that it is no longer the primary, so the work is repeated once on a
   * new connection. If that fails too, this instance resigns, because another one may succeed.
   */
  private void transaction(String what, StoreSession.Work work) {
    for (int attempts = session.reconnects() ? 2 : 1; ; ) {
      try {
        session.write(sql -> {
          owner.require(sql.connection());
          work.run(sql);
        });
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
      session.close();
    } catch (SQLException e) {
      throw new StoreException("PolarCtrl's database did not close", e);
    }
  }

  private void release() {
    try {
      session.write(sql -> owner.release(sql.connection()));
    } catch (SQLException e) {
      LOG.warn(
          "PolarCtrl's database was not released, so the next start takes longer: {}",
          e.toString());
    }
  }
}
