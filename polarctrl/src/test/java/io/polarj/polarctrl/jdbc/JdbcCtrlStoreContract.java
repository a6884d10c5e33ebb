// What PolarCtrl expects of its store, whatever the database. Each test has an empty one.
package io.polarj.polarctrl.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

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
import io.polarj.polarctrl.topology.Appointment;
import io.polarj.polarctrl.topology.Member;
import io.polarj.polarctrl.topology.Topology;
import io.polarj.storage.protocol.ChunkId;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

abstract class JdbcCtrlStoreContract {
  String url;

  /** The URL of a database that has no tables. */
  abstract String emptyDatabase() throws Exception;

  @BeforeEach
  final void makeDatabase() throws Exception {
    url = emptyDatabase();
  }

  @Test
  void everythingSavedIsLoadedAgain() {
    VolumeInfo volume = new VolumeInfo(1, "v", 0, 2 << 20, 1 << 20, 2, 7, "w", 5, 9, 2);
    StoredSnapshot snapshot =
        new StoredSnapshot(1, 4, "näme", SnapshotState.RESTORING, 1 << 20, 77, 5);
    StoredSnapshot gone = new StoredSnapshot(1, 3, "", SnapshotState.DELETING, 1 << 20, 76, 0);
    StoredNode node = new StoredNode(3, new Address("h", 1), "r");
    StoredChunk chunk = new StoredChunk(new ChunkId(1, 0), List.of(5, 3));
    StoredChunk next = new StoredChunk(new ChunkId(1, 1), List.of(3, 5));
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      store.saveNode(new StoredNode(3, new Address("old", 2), "q"));
      store.saveNode(node);
      store.saveVolume(volume, List.of(chunk, next));
      store.saveWriter(volume, 99);
      store.save(new StoreChange().snapshot(snapshot.in(SnapshotState.TAKING, 0)).snapshot(gone));
      store.save(new StoreChange().snapshot(snapshot).removed(gone));
      store.save(new StoreChange().order(new VolumeOrder(1, VolumeOrder.Kind.DETACHING)));
    }
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      assertThat(store.load())
          .isEqualTo(
              new StoredState(
                  List.of(node),
                  List.of(volume),
                  List.of(chunk, next),
                  List.of(),
                  List.of(),
                  List.of(snapshot),
                  List.of(new VolumeOrder(1, VolumeOrder.Kind.DETACHING)),
                  Map.of(1L, 99L)));
      store.save(new StoreChange().done(1).deleted(1));
      assertThat(store.load())
          .isEqualTo(
              new StoredState(
                  List.of(node),
                  List.of(),
                  List.of(),
                  List.of(),
                  List.of(),
                  List.of(),
                  List.of(new VolumeOrder(1, VolumeOrder.Kind.DELETED)),
                  Map.of()));
    }
  }

  @Test
  void failedTransactionChangesNothing() {
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      VolumeInfo volume = new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 1, "w");
      StoredChunk chunk = new StoredChunk(new ChunkId(1, 0), List.of(1));
      store.saveVolume(volume, List.of(chunk));
      VolumeInfo changed = new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 2, "w");
      assertThatThrownBy(() -> store.saveVolume(changed, List.of(chunk, chunk)))
          .isInstanceOf(StoreException.class);
      assertThat(store.load().volumes()).containsExactly(volume);
    }
  }

  @Test
  void aNewVolumeIsSavedAgainWhenNobodyHeardThatItWas() {
    VolumeInfo lost = new VolumeInfo(1, "lost", 0, 2 << 20, 1 << 20, 1, 0, "");
    VolumeInfo next = new VolumeInfo(1, "next", 0, 1 << 20, 1 << 20, 1, 0, "");
    StoredChunk chunk = new StoredChunk(new ChunkId(1, 0), List.of(4));
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      StoredChunk second = new StoredChunk(new ChunkId(1, 1), List.of(3));
      store.saveVolume(lost, List.of(new StoredChunk(new ChunkId(1, 0), List.of(3)), second));
      store.saveVolume(next, List.of(chunk));
      assertThat(store.load().volumes()).containsExactly(next);
      assertThat(store.load().chunks()).containsExactly(chunk);
    }
  }

  @Test
  void aDeletedVolumeStaysSoWhenNobodyHeardThatItWas() {
    VolumeInfo volume = new VolumeInfo(1, "v", 1 << 20, 1 << 20, 1 << 20, 1, 0, "");
    StoredChunk chunk = new StoredChunk(new ChunkId(1, 0), List.of(3));
    StoredChunk next = new StoredChunk(new ChunkId(1, 1), List.of(3));
    VolumeOrder detach = new VolumeOrder(1, VolumeOrder.Kind.DETACHING);
    StoredPlan plan =
        new StoredPlan(1, chunk.chunk(), PlanKind.REPAIR, 3, 4, PlanState.OPEN, false, 1, 0, "");
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      store.saveVolume(volume, List.of(chunk));
      store.save(new StoreChange().deleted(1));
      StoredState deleted = store.load();
      List<ThrowingCallable> changes =
          List.of(
              () -> store.saveWriter(volume, 7),
              () -> store.saveVolume(volume, List.of(next)),
              () -> store.save(new StoreChange().placement(chunk)),
              () -> store.save(new StoreChange().order(detach)),
              () -> store.save(new StoreChange().plan(plan)));
      for (ThrowingCallable change : changes) {
        assertThatThrownBy(change).hasMessageContaining("volume number 1 was deleted");
      }
      store.save(new StoreChange().deleted(1));
      assertThat(store.load()).isEqualTo(deleted);
    }
  }

  @Test
  void anotherClustersDatabaseIsRefused() {
    JdbcCtrlStore.open(url, 1).close();
    assertThatThrownBy(() -> JdbcCtrlStore.open(url, 2)).hasMessageContaining("is of cluster 1");
  }

  @Test
  void aSecondPolarCtrlIsRefusedWhileTheFirstOneRuns() {
    VolumeInfo volume = new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 1, "w");
    try (JdbcCtrlStore first = JdbcCtrlStore.open(url, 1)) {
      assertThatThrownBy(() -> JdbcCtrlStore.open(url, 1))
          .isInstanceOf(StoreException.class)
          .hasMessageContaining("in use by process " + ProcessHandle.current().pid());
      first.saveVolume(volume);
      assertThat(first.successor()).isNull();
    }
    try (JdbcCtrlStore next = JdbcCtrlStore.open(url, 1)) {
      assertThat(next.load().volumes()).containsExactly(volume);
    }
  }

  @Test
  void theDatabaseOfAPolarCtrlThatDoesNotAnswerIsTakenOver() throws Exception {
    JdbcCtrlStore.open(url, 1).close();
    changeOwner("holder = 'one that was killed'");
    VolumeInfo volume = new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 1, "w");
    try (JdbcCtrlStore next = JdbcCtrlStore.open(url, 1)) {
      next.saveVolume(volume);
      assertThat(next.load().volumes()).containsExactly(volume);
    }
  }

  @Test
  void whoWasTakenOverChangesNothingAnyMore() throws Exception {
    VolumeInfo volume = new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 1, "w");
    VolumeInfo late = new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 2, "late");
    try (JdbcCtrlStore paused = JdbcCtrlStore.open(url, 1)) {
      paused.saveVolume(volume);
      changeOwner("generation = generation + 1, holder = 'the next one'");
      assertThatThrownBy(() -> paused.saveVolume(late))
          .isInstanceOf(StoreException.class)
          .hasMessageContaining("taken over by the next one");
      assertThat(paused.successor()).isEqualTo("the next one");
      assertThat(paused.load().volumes()).containsExactly(volume);
    }
    assertThat(owner()).isEqualTo("the next one");
  }

  @Test
  void theOpenTransactionOfALostHostDoesNotBlockItsSuccessor() throws Exception {
    assumeFalse(url.startsWith("jdbc:h2:"), "H2 has no timeout for idle transactions");
    JdbcCtrlStore.open(url, 1).close();
    changeOwner("holder = 'lost'");
    StoreCandidate candidate =
        new StoreCandidate() {
          @Override
          public String name() {
            return "next";
          }

          @Override
          public boolean isolated() {
            return false;
          }

          @Override
          public void ownerSeen(String owner) {
            throw new AssertionError(owner + " cannot have answered");
          }
        };
    try (Connection lost = new StoreConnector(url, true).connect()) {
      lost.setAutoCommit(false);
      assertThat(OwnerRow.updateIf(lost, "slot = 1", "slot = 1")).isTrue();
      try (JdbcCtrlStore _ = JdbcCtrlStore.await(url, 1, candidate)) {
        assertThat(owner()).isEqualTo("next");
      }
    }
  }

  private void changeOwner(String change) throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      assertThat(statement.executeUpdate("UPDATE store_owner SET " + change)).isEqualTo(1);
    }
  }

  private String owner() throws SQLException {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement();
        ResultSet rows = statement.executeQuery("SELECT holder FROM store_owner")) {
      rows.next();
      return rows.getString(1);
    }
  }

  @Test
  void plansAndLeftoversAreChangedTogetherWithPlacements() {
    ChunkId chunk = new ChunkId(1, 0);
    VolumeInfo volume = new VolumeInfo(1, "v", 1 << 20, 1 << 20, 1 << 20, 2, 7, "w");
    StoredPlan open =
        new StoredPlan(4, chunk, PlanKind.REPAIR, 3, 6, PlanState.OPEN, false, 10, 0, "");
    StoredPlan done = open.ended(PlanState.DONE, 20, "x".repeat(2000));
    Leftover leftover = new Leftover(chunk, 3, 4);
    StoredNode node = new StoredNode(3, new Address("h", 1), "r/h", NodeAdmin.LOST_BY_SILENCE, 0);
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      store.saveVolume(volume, List.of(new StoredChunk(chunk, List.of(5, 3))));
      store.save(new StoreChange().plan(open).node(node));
    }
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      assertThat(store.load().plans()).containsExactly(open);
      assertThat(store.load().nodes()).containsExactly(node);
      store.save(
          new StoreChange()
              .plan(done)
              .placement(new StoredChunk(chunk, List.of(5, 6)))
              .leftover(leftover));
      assertThat(store.load().plans().getFirst().state()).isEqualTo(PlanState.DONE);
      assertThat(store.load().plans().getFirst().outcome()).hasSize(1000);
      assertThat(store.load().chunks()).containsExactly(new StoredChunk(chunk, List.of(5, 6)));
      assertThat(store.load().leftovers()).containsExactly(leftover);
      store.save(new StoreChange().cleared(leftover));
      assertThat(store.load().leftovers()).isEmpty();
    }
  }

  @Test
  void plansThatEndedLongAgoAreForgottenButNeverTheNewest() {
    ChunkId chunk = new ChunkId(1, 0);
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      for (long id : new long[] {1, 2, 3 + CtrlStore.KEPT_PLANS}) {
        PlanState state = id == 2 ? PlanState.OPEN : PlanState.DONE;
        store.save(
            new StoreChange()
                .plan(new StoredPlan(id, chunk, PlanKind.DRAIN, 1, 2, state, false, 1, 2, "")));
      }
      assertThat(store.load().plans())
          .extracting("id")
          .containsExactly(2L, 3L + CtrlStore.KEPT_PLANS);
    }
  }

  @Test
  void databaseOfTheFirstVersionIsBroughtUpToDateAndANewerOneRefused() throws Exception {
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute(
          "CREATE TABLE cluster (cluster_id BIGINT NOT NULL PRIMARY KEY, schema_version INT)");
      statement.execute("INSERT INTO cluster VALUES (1, 1)");
      statement.execute(
          "CREATE TABLE node (node INT NOT NULL PRIMARY KEY, host VARCHAR(255) NOT NULL,"
              + " port INT NOT NULL, failure_domain VARCHAR(255) NOT NULL)");
      statement.execute("INSERT INTO node VALUES (3, 'h', 1, 'r')");
      statement.execute(
          "CREATE TABLE volume (id BIGINT NOT NULL PRIMARY KEY, name VARCHAR(255) NOT NULL UNIQUE,"
              + " size_bytes BIGINT NOT NULL, target_bytes BIGINT NOT NULL,"
              + " chunk_bytes BIGINT NOT NULL, replicas INT NOT NULL, epoch BIGINT NOT NULL,"
              + " writer VARCHAR(255) NOT NULL)");
      statement.execute(
          "CREATE TABLE chunk_replica (volume BIGINT NOT NULL, chunk INT NOT NULL, position INT NOT"
              + " NULL, node INT NOT NULL, PRIMARY KEY (volume, chunk, position))");
      // As if the program had died in the middle of an earlier update.
      statement.execute(
          "ALTER TABLE node ADD COLUMN admin VARCHAR(32) DEFAULT 'IN_SERVICE' NOT NULL");
    }
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      assertThat(store.load().nodes()).containsExactly(new StoredNode(3, new Address("h", 1), "r"));
    }
    JdbcCtrlStore.open(url, 1).close();
    try (Connection connection = DriverManager.getConnection(url);
        Statement statement = connection.createStatement()) {
      statement.execute("UPDATE cluster SET schema_version = 99");
    }
    assertThatThrownBy(() -> JdbcCtrlStore.open(url, 1)).hasMessageContaining("schema 99");
  }

  @Test
  void namesAreKeptCharacterByCharacter() {
    List<VolumeInfo> volumes = new ArrayList<>();
    for (String name : List.of("straße", "STRASSE", "db", "DB", "dб", "数据 😀")) {
      volumes.add(new VolumeInfo(volumes.size() + 1, name, 0, 0, 1 << 20, 2, 1, name));
    }
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      volumes.forEach(store::saveVolume);
      assertThat(store.load().volumes()).isEqualTo(volumes);
    }
  }

  @Test
  void topologyIsReplacedAsAWholeAndSurvivesARestart() {
    Member first =
        new Member("a", Member.Phase.RUNNING, 1, 2, new Address("s", 3), new Address("r", 4));
    Member second =
        new Member("b", Member.Phase.EXITED, 5, 6, new Address("s", 7), new Address("r", 8));
    Topology latest = new Topology("db", new Appointment(2, "b", 5, 9), List.of(second));
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      store.saveTopology(new Topology("db", new Appointment(1, "a", 1, 0), List.of(first, second)));
      store.saveTopology(latest);
    }
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      assertThat(store.loadTopologies()).containsExactly(latest);
    }
  }
}
