package io.polarj.server;

import static io.polarj.server.SmallHeapCluster.PRIMARY;
import static io.polarj.server.SmallHeapCluster.PROXY;
import static io.polarj.server.SmallHeapCluster.REPLICA;
import static io.polarj.server.SmallHeapCluster.status;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.protocol.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Statements fill the heap with memory that nothing counts. They are cancelled before any thread
 * gets an OutOfMemoryError, while the primary commits and the replica reads under its lease.
 */
@NullMarked
@Tag("heavy")
@SuppressWarnings("NullAway.Init") // Each test sets the fields.
final class UncountedMemoryTest {
  private static final String HEAVY = "SELECT BENCHMARK(%s, MD5(RAND()))";

  private SmallHeapCluster cluster;
  private ExecutorService threads;
  private RawClient root;
  private RawClient reader;
  private int commits;

  @Test
  void theStatementsAreCancelledAndCommitsAndLeasesContinue(@TempDir Path data) throws Exception {
    test(data, "G1");
  }

  @Tag("nightly")
  @ParameterizedTest
  @ValueSource(strings = {"Serial", "Parallel", "Z", "Shenandoah"})
  void theSameHoldsForOtherCollectors(String collector, @TempDir Path data) throws Exception {
    test(data, collector);
  }

  private void test(Path data, String collector) throws Exception {
    try (ExecutorService executor = Executors.newCachedThreadPool();
        SmallHeapCluster started =
            new SmallHeapCluster(data, LeakyServer.class, collector, List.of())) {
      threads = executor;
      cluster = started;
      try (RawClient primary = cluster.connectRoot()) {
        root = primary;
        root.run("CREATE TABLE notes (id INT PRIMARY KEY)");
        try (RawClient replica = connectReplica()) {
          reader = replica;
          oneHolderBesideAnInnocentStatement();
          manyHoldersOnAllNodes();
          memoryThatNoCancellationFrees();
        }
      } catch (Exception | AssertionError e) {
        throw new AssertionError("the cluster wrote:\n" + cluster.output(), e);
      }
    }
  }

  private RawClient connectReplica() {
    return ProxiedCluster.await()
        .ignoreExceptions()
        .until(() -> cluster.connect(REPLICA, "root", false), _ -> true);
  }

  private void oneHolderBesideAnInnocentStatement() throws Exception {
    try (RawClient innocent = cluster.connect(PRIMARY, "root", false)) {
      String id = innocent.run("SELECT CONNECTION_ID()").values().getFirst();
      Future<RawClient.Reply> endless =
          threads.submit(() -> innocent.query(HEAVY.formatted("1e15")));
      root.run(HEAVY.formatted("1e5"));
      root.run(
          "CREATE PROCEDURE persist() BEGIN DECLARE CONTINUE HANDLER FOR SQLEXCEPTION DO 0; DO HOARD(); END");
      assertCancelled(List.of(start(PRIMARY, "CALL persist()")));
      assertCancelled(List.of(start(REPLICA, "SELECT HOARD()")));
      root.run("KILL QUERY " + id);
      assertThat(endless.get().error()).as(endless.get().message()).isEqualTo(1317);
      assertThat(status(root, "Polarj_heap_cancellations")).isEqualTo(2);
    }
  }

  private void manyHoldersOnAllNodes() throws Exception {
    List<Future<RawClient.Reply>> holders = new ArrayList<>();
    for (int i = 0; i < 4; i++) {
      holders.add(start(PRIMARY, "INSERT INTO notes VALUES (-%d), (HOARD())".formatted(i + 1)));
      holders.add(start(REPLICA, "SELECT HOARD()"));
      holders.add(start(PROXY, "SELECT HOARD()"));
    }
    assertCancelled(holders);
  }

  private void memoryThatNoCancellationFrees() throws Exception {
    assertCancelled(List.of(start(PRIMARY, "DO LEAK()")));
    assertThat(root.query(HEAVY.formatted("1e5")).message()).contains("admits no statement");
    commitAndRead();
    root.run("DO FREE_LEAKED()");
    ProxiedCluster.await().until(() -> root.query(HEAVY.formatted("1e5")).error() == 0);
    assertThat(status(root, "Polarj_heap_refusals")).isPositive();
  }

  private Future<RawClient.Reply> start(int endpoint, String sql) {
    return threads.submit(() -> {
      try (RawClient client = cluster.connect(endpoint, "root", false)) {
        RawClient.Reply reply = client.query(sql);
        client.run("DO 0");
        return reply;
      }
    });
  }

  private void assertCancelled(List<Future<RawClient.Reply>> holders) throws Exception {
    do {
      commitAndRead();
    } while (!holders.stream().allMatch(Future::isDone));
    for (Future<RawClient.Reply> holder : holders) {
      assertThat(holder.get().error()).isEqualTo(1041);
      assertThat(holder.get().message()).contains("the server's heap is nearly full");
    }
    commitAndRead();
    assertThat(root.run("SELECT COUNT(*) FROM notes").values()).containsExactly("" + commits);
  }

  /** These connections would notice a failover, or the eviction of the replica. */
  private void commitAndRead() throws IOException {
    root.run("INSERT INTO notes VALUES (" + ++commits + ")");
    String sql = "SELECT id FROM notes WHERE id = " + commits;
    ProxiedCluster.await().until(() -> !reader.run(sql).values().isEmpty());
  }
}
