package io.polarj.replication;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.Engine;
import io.polarj.platform.FormatLevel;
import io.polarj.replication.Cluster.Replica;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** When a replica gets redo from the primary, and when it reads it from storage. */
final class RedoCopyTest {
  /** The lease outlasts the test, because a new attachment discards the copies. */
  private static final ReplicationSettings SETTINGS =
      ReplicationSettings.defaults().withLease(600_000, 20_000, 200);

  private static final int COMMITS = 20;

  @TempDir Path directory;

  private final AtomicInteger redoReads = new AtomicInteger();
  @AutoClose private Cluster cluster;
  private Replica replica;
  private long balance;

  private void start(FormatLevel level) throws Exception {
    cluster = new Cluster(directory, SETTINGS, level);
    Accounts.create(cluster.primary(), 1, balance);
    replica = cluster.replica(this::countRedoRead);
  }

  private void countRedoRead(String path) {
    if (path.contains("redo-")) {
      redoReads.incrementAndGet();
    }
  }

  @Test
  void replicaThatKeepsUpReadsNoRedoFromStorage() throws Exception {
    start(FormatLevel.NEWEST);
    commitAndCountReads(); // The first announcement has no copy.
    assertThat(commitAndCountReads()).isZero();
  }

  @Test
  void copiesBeginWithTheFormatLevelThatEveryReplicaCanDecode() throws Exception {
    start(FormatLevel.V0_2);
    commitAndCountReads();
    assertThat(commitAndCountReads()).isGreaterThanOrEqualTo(COMMITS);
    cluster.primary().raiseFormatLevel(FormatLevel.V0_3);
    commitAndCountReads();
    assertThat(commitAndCountReads()).isZero();
  }

  private int commitAndCountReads() throws InterruptedException {
    redoReads.set(0);
    Engine primary = cluster.primary();
    for (int i = 0; i < COMMITS; i++) {
      Accounts.run(primary, transaction -> Accounts.add(primary, transaction, 1, 1));
      balance++;
      cluster.catchUp(replica);
      Accounts.run(
          replica.engine(),
          reader -> assertThat(Accounts.n(replica.engine(), reader, 1)).isEqualTo(balance));
    }
    return redoReads.get();
  }
}
