package io.polarj.polarctrl.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.store.CtrlStore;
import io.polarj.polarctrl.store.CtrlStoreContract;
import io.polarj.polarctrl.store.StoreCandidate;
import io.polarj.polarctrl.store.StoreException;
import io.polarj.polarctrl.store.StoredNode;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Adds ownership and schema versions to the contract, for every SQL database. */
abstract class JdbcCtrlStoreContract extends CtrlStoreContract {
  String url;

  /** The URL of a database that has no tables. */
  abstract String emptyDatabase() throws Exception;

  @BeforeEach
  final void makeDatabase() throws Exception {
    url = emptyDatabase();
  }

  @Override
  protected final CtrlStore open() {
    return JdbcCtrlStore.open(url, 1);
  }

  @Test
  void aMigratedDatabaseCanBeReadButNotOpened() {
    VolumeInfo volume = new VolumeInfo(1, "v", 0, 0, 1 << 20, 2, 1, "w");
    List<VolumeInfo> read = new ArrayList<>();
    try (JdbcCtrlStore store = JdbcCtrlStore.open(url, 1)) {
      store.saveVolume(volume);
      assertThatThrownBy(() -> JdbcCtrlStore.readMigrated(url, 1, CtrlStore::load))
          .hasMessageContaining("was not migrated");
      store.markMigrated();
    }
    assertThatThrownBy(this::open).isInstanceOf(StoreMigratedException.class);
    JdbcCtrlStore.checkAccess(url, 1);
    JdbcCtrlStore.readMigrated(url, 1, store -> read.addAll(store.load().volumes()));
    assertThat(read).containsExactly(volume);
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
  void aDeposedOwnerCannotWrite() throws Exception {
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
  void theFirstSchemaIsMigratedAndANewerOneRefused() throws Exception {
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
}
