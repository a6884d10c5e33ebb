package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.sql.greedy.Call;
import io.polarj.sql.greedy.CallGenerator;
import io.polarj.sql.greedy.CallGenerator.Answer;
import io.polarj.sql.protocol.Greed;
import io.polarj.sql.protocol.RawClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Seeded greedy clients fill a cluster with a small heap, directly and through the proxy. Each must
 * get an error, while modest clients get none.
 */
@NullMarked
@Tag("heavy")
final class GreedyClientsTest {
  private static final long SEED = Long.getLong("polarj.seed", 1);
  private static final boolean CAMPAIGN = Boolean.getBoolean("polarj.campaign");
  private static final int ROUNDS = Integer.getInteger("polarj.rounds", CAMPAIGN ? 100 : 3);
  private static final int MAX_CONNECTIONS = CAMPAIGN ? 48 : 16;
  private static final int MAX_CALLERS = 12;
  private static final List<Integer> REFUSALS =
      List.of(1038, 1041, 1114, 1153, 1461, 3170, 3700, 4081);

  private final Random random = new Random(SEED);
  private final CallGenerator calls = new CallGenerator(SEED);
  private final Deque<Greed> unused = new ArrayDeque<>();

  @SuppressWarnings("NullAway.Init") // Each test sets it.
  private SmallHeapCluster cluster;

  @Test
  void greedyClientsGetErrorsAndModestOnesContinue(@TempDir Path data) throws Exception {
    test(data, List.of(), CAMPAIGN ? EnumSet.allOf(Crowd.class) : Crowd.READING);
  }

  /** Each role has its own heap. The modest clients would notice the restart of one. */
  @Test
  @Tag("nightly")
  void theSameHoldsForSeparateProcesses(@TempDir Path data) throws Exception {
    test(data, List.of("--processes"), EnumSet.allOf(Crowd.class));
  }

  private void test(Path data, List<String> flags, Set<Crowd> crowds) throws Exception {
    try (ExecutorService threads = Executors.newCachedThreadPool();
        SmallHeapCluster started = new SmallHeapCluster(data, PolarJ.class, "G1", flags)) {
      cluster = started;
      try {
        run(threads, crowds);
      } catch (Exception | AssertionError e) {
        throw new AssertionError("seed " + SEED + "; the cluster wrote:\n" + cluster.output(), e);
      }
    }
  }

  private void run(ExecutorService threads, Set<Crowd> crowds) throws Exception {
    try (RawClient root = cluster.connectRoot()) {
      for (String sql : Greed.SCHEMA) {
        root.run(sql);
      }
      for (String sql : CallGenerator.SCHEMA) {
        root.run(sql);
      }
      root.run("CREATE TABLE notes (id INT PRIMARY KEY, body MEDIUMTEXT)");
      root.run("CREATE USER greedy, modest");
      root.run("GRANT ALL ON test.* TO greedy, modest");
      try (RawClient direct = connect("modest", false);
          RawClient proxied = connect("modest", true);
          RawClient neighbour = connect("greedy", false)) {
        Callable<Void> modestWork =
            () -> {
              work(direct, 1, 100_000);
              work(proxied, 2, 100_000);
              neighbour.run("REPLACE INTO notes VALUES (3, 'short')");
              return null;
            };
        for (int round = 0; round < ROUNDS; round++) {
          round(threads, modestWork);
          callers(threads, modestWork);
          ProxiedCluster.await().until(() -> usedBytes(root) == 0);
        }
        for (Crowd crowd : crowds) {
          crowd(crowd, root, threads, modestWork);
          ProxiedCluster.await().until(() -> usedBytes(root) == 0);
        }
      }
      for (String name : List.of("collections", "cancellations", "refusals")) {
        System.out.println(
            "heap " + name + ": " + SmallHeapCluster.status(root, "Polarj_heap_" + name));
      }
    }
  }

  private RawClient connect(String user, boolean proxied) throws IOException {
    return connect(user, proxied, false);
  }

  private RawClient connect(String user, boolean proxied, boolean compressed) throws IOException {
    return cluster.connect(
        proxied ? SmallHeapCluster.PROXY : SmallHeapCluster.PRIMARY, user, compressed);
  }

  private static long usedBytes(RawClient root) throws IOException {
    return SmallHeapCluster.status(root, "Global_connection_memory");
  }

  private static void work(RawClient client, int id, int size) throws IOException {
    client.run("SET @body = '" + "m".repeat(size) + "'");
    client.run("PREPARE s FROM 'REPLACE INTO notes VALUES (" + id + ", ?)'");
    client.run("BEGIN");
    client.run("SAVEPOINT a");
    client.run("EXECUTE s USING @body");
    client.run("COMMIT");
    client.run("SET @body = NULL");
    client.run("CREATE TEMPORARY TABLE copy SELECT * FROM notes WHERE id = " + id);
    assertThat(client.run("SELECT LENGTH(body) FROM copy").values()).containsExactly("" + size);
    client.run("DROP TEMPORARY TABLE copy");
    assertThat(client.run("SELECT id FROM numbers ORDER BY id % 7, id").values()).hasSize(32);
  }

  /** The greedy clients keep what they have until all of them were refused. */
  private void round(ExecutorService threads, Callable<Void> modestWork) throws Exception {
    List<RawClient> clients = new ArrayList<>();
    List<Future<?>> greedy = new ArrayList<>();
    Set<Greed> kinds = EnumSet.noneOf(Greed.class);
    long startNanos = System.nanoTime();
    try {
      boolean alike = CAMPAIGN && random.nextBoolean();
      Greed greed = nextGreed();
      for (int left = random.nextInt(CAMPAIGN ? 1 : 6, MAX_CONNECTIONS); left > 0; left--) {
        boolean proxied = random.nextBoolean();
        int size = 50_000 << random.nextInt(6);
        boolean compressed = random.nextInt(3) == 0;
        RawClient client = connect("greedy", proxied, compressed);
        clients.add(client);
        Greed own = greed;
        kinds.add(own);
        greedy.add(
            threads.submit(() ->
                assertThat(own.untilRefused(client, size))
                    .as(
                        "%s of size %d, proxied: %s, compressed: %s",
                        own, size, proxied, compressed)
                    .isIn(REFUSALS)));
        greed = alike || left == 1 ? greed : nextGreed();
      }
      for (boolean proxied : List.of(false, true)) {
        RawClient client = connect("greedy", proxied, random.nextBoolean());
        clients.add(client);
        int size = 1000 << random.nextInt(12);
        var _ = threads.submit(() -> neverRead(client, size));
      }
      beside(greedy, modestWork);
    } finally {
      long seconds = Duration.ofNanos(System.nanoTime() - startNanos).toSeconds();
      System.out.printf("%d s for %d clients of %s%n", seconds, greedy.size(), kinds);
      for (RawClient client : clients) {
        client.close();
      }
    }
  }

  /**
   * Several clients make the same generated call at once. Any error but an internal one will do.
   */
  private void callers(ExecutorService threads, Callable<Void> modestWork) throws Exception {
    Call call = nextCall();
    int size = 256 << 10 << random.nextInt(3);
    System.out.println(call.sql(size));
    List<Future<?>> running = new ArrayList<>();
    for (int left = random.nextInt(2, MAX_CALLERS); left > 0; left--) {
      boolean proxied = random.nextInt(4) == 0;
      running.add(
          threads.submit(() -> {
            try (RawClient client = connect("greedy", proxied)) {
              RawClient.Reply reply = call(client, call, size);
              assertThat(reply.error())
                  .as("%s: %s", call.sql(size), reply.message())
                  .isNotEqualTo(1815);
            }
            return null;
          }));
    }
    beside(running, modestWork);
  }

  private Call nextCall() throws IOException {
    try (RawClient client = connect("greedy", false)) {
      return calls.ofAnyFunction(call -> {
        RawClient.Reply reply = call(client, call, CallGenerator.TRIAL_SIZE);
        return reply.error() != 0
            ? Answer.ERROR
            : reply.values().contains("NULL") ? Answer.NULL : Answer.VALUE;
      });
    }
  }

  private static RawClient.Reply call(RawClient client, Call call, int size) {
    try {
      client.run("SET max_execution_time = 1000");
      for (Call.Variable variable : call.variables(size)) {
        RawClient.Reply reply = client.query(variable.assignment());
        if (reply.error() != 0) {
          return reply;
        }
      }
      return client.query(call.sql(size));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void crowd(
      Crowd crowd, RawClient root, ExecutorService threads, Callable<Void> modestWork)
      throws Exception {
    List<RawClient> clients = new ArrayList<>();
    try {
      for (int i = 0; i < Crowd.SIZE; i++) {
        clients.add(connect("greedy", random.nextInt(4) == 0));
      }
      crowd.prepare(root, clients);
      List<Future<?>> running = new ArrayList<>();
      for (RawClient client : clients) {
        String statement = crowd.statement(running.size());
        running.add(
            threads.submit(() -> {
              RawClient.Reply reply = client.query(statement);
              if (reply.error() != 0) {
                assertThat(reply.error()).as("%s: %s", crowd, reply.message()).isIn(REFUSALS);
              }
              return null;
            }));
      }
      beside(running, modestWork);
    } catch (IOException | ExecutionException e) {
      throw new AssertionError("in the crowd of " + crowd, e);
    } finally {
      for (RawClient client : clients) {
        client.close();
      }
    }
  }

  private static void beside(List<Future<?>> greedy, Callable<Void> modestWork) throws Exception {
    for (Future<?> client : greedy) {
      while (!client.isDone()) {
        long startNanos = System.nanoTime();
        modestWork.call();
        awaitAll(greedy, System.nanoTime() - startNanos);
      }
      client.get();
    }
    modestWork.call();
  }

  /** The modest clients work for half of the time, and leave the rest to the greedy ones. */
  private static void awaitAll(List<Future<?>> clients, long nanos) throws Exception {
    long deadlineNanos = System.nanoTime() + nanos;
    for (Future<?> client : clients) {
      try {
        client.get(deadlineNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      } catch (TimeoutException _) {
        return;
      }
    }
  }

  /** Every kind has its turn before any has another. */
  private Greed nextGreed() {
    if (unused.isEmpty()) {
      List<Greed> all = new ArrayList<>(List.of(Greed.values()));
      Collections.shuffle(all, random);
      unused.addAll(all);
    }
    return unused.remove();
  }

  /** Sends commands and reads no reply. It blocks, and fails when its socket is closed. */
  private static Void neverRead(RawClient client, int size) throws IOException {
    byte[] sql =
        ("SELECT SPACE(" + size + ") -- " + "x".repeat(10_000)).getBytes(StandardCharsets.UTF_8);
    while (true) {
      client.send(0, RawClient.command(0x03).writeBytes(sql));
    }
  }
}
