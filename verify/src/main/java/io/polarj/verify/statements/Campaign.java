package io.polarj.verify.statements;

import io.polarj.verify.statements.ServerPair.ReferenceLostException;
import java.io.PrintStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.LongAdder;

/**
 * Checks histories on several threads and prints each difference as a case. Threads mainly hide the
 * lock waits, each of which lasts until its timeout of one second.
 *
 * <p>If the reference crashes, the campaign waits for its supervisor to restart it. The interrupted
 * histories run again at the end, one at a time, which identifies the one that caused the crash.
 */
final class Campaign {
  record History(String name, ServerPair.Source source) {
    static History generated(HistoryKind kind, long seed) {
      return new History(kind + "-" + seed, recording -> kind.generate(seed, recording));
    }
  }

  /** {@code refused} counts the statements to which the reference answered with an error. */
  record Totals(long histories, long statements, long refused, long differences, long crashes) {
    @Override
    public String toString() {
      return "%d histories, %d statements (%d refused by MySQL), %d differences, %d crashed MySQL"
          .formatted(histories, statements, refused, differences, crashes);
    }
  }

  private static final Duration RESTART_TIMEOUT = Duration.ofMinutes(2);
  private static final Duration RESTART_POLL = Duration.ofMillis(500);

  private final String subjectUrl;
  private final String referenceUrl;
  private final int shrinksPerSymptom;
  private final PrintStream out;
  private final Map<String, Integer> symptoms = new ConcurrentHashMap<>();
  private final Queue<History> interrupted = new ConcurrentLinkedQueue<>();
  private final LongAdder statements = new LongAdder();
  private final LongAdder refused = new LongAdder();

  Campaign(String subjectUrl, String referenceUrl, int shrinksPerSymptom, PrintStream out) {
    this.subjectUrl = subjectUrl;
    this.referenceUrl = referenceUrl;
    this.shrinksPerSymptom = shrinksPerSymptom;
    this.out = out;
  }

  Totals run(List<History> histories, int threads) throws SQLException, InterruptedException {
    try (ServerPair servers = new ServerPair(subjectUrl, referenceUrl)) {
      // An empty history reports a wrong URL at once.
      servers.compare(servers.record(List.of()));
      runConcurrently(new ConcurrentLinkedQueue<>(histories), Math.min(threads, histories.size()));
      long crashes = 0;
      for (History history : interrupted) {
        if (!check(history, servers)) {
          out.printf("## %s: crashes MySQL%n%n", history.name());
          crashes++;
        }
      }
      long differences = symptoms.values().stream().mapToLong(count -> count).sum();
      return new Totals(histories.size(), statements.sum(), refused.sum(), differences, crashes);
    }
  }

  private void runConcurrently(Queue<History> pending, int threads)
      throws SQLException, InterruptedException {
    List<Callable<Void>> workers = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      workers.add(() -> {
        work(pending);
        return null;
      });
    }
    try (ExecutorService pool = Executors.newCachedThreadPool()) {
      for (Future<Void> worker : pool.invokeAll(workers)) {
        worker.get();
      }
    } catch (ExecutionException e) {
      if (e.getCause() instanceof SQLException failure) {
        throw failure;
      }
      throw new IllegalStateException(e.getCause());
    }
  }

  private void work(Queue<History> pending) throws SQLException, InterruptedException {
    try (ServerPair servers = new ServerPair(subjectUrl, referenceUrl)) {
      for (History history = pending.poll(); history != null; history = pending.poll()) {
        if (!check(history, servers)) {
          interrupted.add(history);
        }
      }
      // Another thread's history may just have crashed the server on which this one cleans up.
      awaitReference(servers);
    } finally {
      // If this thread failed, the others stop too.
      pending.clear();
    }
  }

  /** Returns false if the reference was lost. It is available again by then. */
  private boolean check(History history, ServerPair servers)
      throws SQLException, InterruptedException {
    try {
      Recording recording = servers.record(history.source());
      Optional<Difference> difference = servers.compare(recording);
      statements.add(recording.steps().size());
      refused.add(recording.outcomes().stream().filter(Outcome::failed).count());
      if (difference.isPresent()) {
        report(history.name(), difference.get(), servers);
      }
      return true;
    } catch (ReferenceLostException e) {
      awaitReference(servers);
      return false;
    }
  }

  private void report(String name, Difference difference, ServerPair servers)
      throws SQLException, InterruptedException {
    Difference shown = difference;
    if (symptoms.merge(difference.symptom(), 1, Integer::sum) <= shrinksPerSymptom) {
      try {
        shown = Shrinker.shrink(difference, steps -> servers.compare(servers.record(steps)));
      } catch (ReferenceLostException e) {
        awaitReference(servers);
      }
    }
    out.println(shown.asCase(name));
  }

  private static void awaitReference(ServerPair servers)
      throws ReferenceLostException, InterruptedException {
    long deadline = System.nanoTime() + RESTART_TIMEOUT.toNanos();
    while (true) {
      try {
        servers.record(List.of());
        return;
      } catch (ReferenceLostException e) {
        if (System.nanoTime() - deadline > 0) {
          throw e;
        }
        Thread.sleep(RESTART_POLL);
      }
    }
  }
}
