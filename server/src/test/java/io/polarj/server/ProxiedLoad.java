package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Clients of the proxy that never reconnect or retry. Each uses a prepared statement and a user
 * variable, and alternates between autocommit and transactions. A lost or repeated step breaks its
 * counts.
 */
final class ProxiedLoad implements AutoCloseable {
  private static final int CLIENTS = 4;
  private static final int PROGRESS_COMMITS = 40;

  private final ProxiedCluster cluster;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final List<Future<?>> clients = new ArrayList<>();
  private final AtomicInteger commits = new AtomicInteger();
  private final AtomicLong lastCommitNanos = new AtomicLong(System.nanoTime());
  private final AtomicLong longestPauseNanos = new AtomicLong();
  private volatile boolean running = true;

  ProxiedLoad(ProxiedCluster cluster) throws SQLException {
    this.cluster = cluster;
    for (int i = 0; i < CLIENTS; i++) {
      String name = "client" + i;
      SqlSession session = cluster.open(ProxiedCluster.DRIVERS.get(i % 2), "");
      clients.add(threads.submit(() -> insertAndVerify(session, name)));
    }
  }

  private Void insertAndVerify(SqlSession session, String name) throws SQLException {
    String verify =
        "SELECT CONCAT_WS(' ', @n := @n + 1, COUNT(*), MAX(id) = LAST_INSERT_ID()) FROM t WHERE v = '"
            + name
            + "'";
    try (session;
        PreparedStatement insert =
            session.connection().prepareStatement("INSERT INTO t (v) VALUES (?)")) {
      session.run("SET @n = 0");
      for (int n = 1; running; n++) {
        session.connection().setAutoCommit(n % 2 == 0);
        insert.setString(1, name);
        insert.executeUpdate();
        session.connection().setAutoCommit(true);
        long now = System.nanoTime();
        longestPauseNanos.accumulateAndGet(now - lastCommitNanos.getAndSet(now), Math::max);
        commits.incrementAndGet();
        assertThat(session.run(verify)).isEqualTo(n + " " + n + " 1");
      }
    }
    return null;
  }

  /** Waits for more commits. Throws if a client has failed. */
  void awaitProgress() throws ExecutionException, InterruptedException {
    int target = commits.get() + PROGRESS_COMMITS;
    ProxiedCluster.await()
        .until(() -> commits.get() >= target || clients.stream().anyMatch(Future::isDone));
    for (Future<?> client : clients) {
      if (client.isDone()) {
        client.get();
      }
    }
  }

  /** The longest time without a commit since the previous call. */
  Duration takeLongestPause() {
    return Duration.ofNanos(longestPauseNanos.getAndSet(0));
  }

  /** Stops the clients, and checks that the table has exactly the acknowledged rows. */
  @Override
  public void close() throws SQLException {
    running = false;
    threads.close();
    assertThat(clients).allSatisfy(Future::get);
    try (SqlSession session = cluster.direct()) {
      assertThat(session.run("SELECT COUNT(*) FROM t WHERE v LIKE 'client%'"))
          .isEqualTo("" + commits.get());
    }
  }
}
