package io.polarj.bench.roundtrips;

import io.polarj.server.config.StartException;
import io.polarj.testbed.site.DelayLine;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import io.polarj.testbed.site.SqlPort;
import io.polarj.testbed.support.Waits;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;

/**
 * Counts the sequential round trips between hosts that operations need. A count is the increase of
 * the mean latency when the round trip doubles, divided by that increase of the round trip. Time on
 * a processor or a disk is the same in both measurements. They alternate, and the median of the
 * pairs discards those that background work disturbed.
 */
@NullMarked
final class RoundTrips {
  private static final List<Integer> CLIENTS = List.of(1, 16);
  private static final Duration SETTLING = Duration.ofSeconds(5);
  private static final Duration WARM_UP = Duration.ofMillis(1500);
  private static final Duration ADAPTATION = Duration.ofMillis(200);
  private static final Duration SLICE = Duration.ofMillis(800);

  /**
   * The mean pause between operations. Without it, reads that need no round trip saturate the
   * machine.
   */
  private static final long THINK_NANOS_PER_CLIENT = 1_000_000;

  /** The table spans several chunks. */
  private static final String SETTINGS =
      """
      volume.size = 512M
      chunk.size = 16M
      disk.size = 4G
      disk.wal.size = 32M
      buffer.pool.size = 16M
      redo.file.size = 16M
      redo.age.max = 64M
      """;

  private record Row(TimedOperation operation, int clients) {}

  private record Sample(long executions, long nanos) {}

  private final DelayedSite.Options options;
  private final DelayedSite hosts;
  private final Site site;
  private final DelayLine delay;
  private final Duration rtt;

  RoundTrips(DelayedSite hosts, DelayedSite.Options options) {
    this.options = options;
    this.hosts = hosts;
    site = hosts.site();
    delay = hosts.delay();
    rtt = options.rtt();
  }

  void count() throws IOException, InterruptedException, ExecutionException {
    hosts.startCluster(SETTINGS);
    TimedOperation.createTable(hosts.port(site.hosts().getFirst(), Site.PORT));
    Map<Row, DoubleSummaryStatistics> counts = new LinkedHashMap<>();
    for (SiteHost primary : site.hosts().subList(0, options.primaries())) {
      delay.roundTrip(Duration.ZERO);
      site.makePrimary(primary);
      site.awaitHealthy(primary);
      Waits.pause(SETTLING);
      site.log("the primary is on " + primary);
      for (TimedOperation operation : TimedOperation.values()) {
        SiteHost host =
            operation.onPrimarysHost ? primary : site.hosts().get(primary.id() % DelayedSite.HOSTS);
        for (int clients : CLIENTS) {
          Row row = new Row(operation, clients);
          double count = count(row, hosts.port(host, operation.port));
          counts.computeIfAbsent(row, _ -> new DoubleSummaryStatistics()).accept(count);
        }
      }
    }

    System.out.println(
        "| Round trips | Clients | Mean | Lowest | Highest |\n|---|---|---|---|---|");
    counts.forEach((row, count) ->
        System.out.printf(
            Locale.ROOT,
            "| %s | %d | %.2f | %.2f | %.2f |%n",
            row.operation.title,
            row.clients,
            count.getAverage(),
            count.getMin(),
            count.getMax()));
  }

  private double count(Row row, SqlPort target) throws InterruptedException, ExecutionException {
    try (Clients clients = new Clients(row, target)) {
      clients.run(WARM_UP);
      double[] counts = new double[options.seconds()];
      StringBuilder latencies = new StringBuilder();
      for (int pair = 0; pair < counts.length; pair++) {
        double shorter = clients.meanNanos(rtt);
        double longer = clients.meanNanos(rtt.multipliedBy(2));
        counts[pair] = (longer - shorter) / rtt.toNanos();
        latencies.append(String.format(Locale.ROOT, " %.1f/%.1f", shorter / 1e6, longer / 1e6));
      }
      Arrays.sort(counts);
      double median = (counts[(counts.length - 1) / 2] + counts[counts.length / 2]) / 2;
      site.log(
          String.format(
              Locale.ROOT,
              "  %s, %d clients: %.2f (ms:%s)",
              row.operation.title,
              row.clients,
              median,
              latencies));
      return median;
    } catch (SQLException e) {
      throw new StartException(row.operation.title + ": " + e.getMessage(), e);
    }
  }

  /** The connections for one row. */
  private final class Clients implements AutoCloseable {
    private final Row row;
    private final SqlPort target;
    private final List<Connection> connections = new ArrayList<>();

    Clients(Row row, SqlPort target) throws SQLException {
      this.row = row;
      this.target = target;
      delay.roundTrip(Duration.ZERO);
      for (int i = 0; i < row.clients; i++) {
        connections.add(target.connectWithDeadline());
      }
    }

    double meanNanos(Duration roundTrip) throws InterruptedException, ExecutionException {
      delay.roundTrip(roundTrip);
      run(ADAPTATION);
      long missesBefore = misses();
      Sample sample = run(SLICE);
      return (double) sample.nanos
          / (row.operation.countsMisses() ? misses() - missesBefore : sample.executions);
    }

    private long misses() {
      return row.operation.countsMisses()
          ? target.number("SHOW GLOBAL STATUS LIKE 'Innodb_buffer_pool_reads'")
          : 0;
    }

    Sample run(Duration length) throws InterruptedException, ExecutionException {
      long endNanos = System.nanoTime() + length.toNanos();
      List<Callable<Sample>> loops =
          IntStream.range(0, row.clients)
              .<Callable<Sample>>mapToObj(client -> () -> loop(client, endNanos))
              .toList();
      long executions = 0;
      long nanos = 0;
      try (ExecutorService threads = Executors.newFixedThreadPool(row.clients)) {
        for (Future<Sample> result : threads.invokeAll(loops)) {
          executions += result.get().executions;
          nanos += result.get().nanos;
        }
      }
      return new Sample(executions, nanos);
    }

    private Sample loop(int client, long endNanos) throws SQLException {
      long executions = 0;
      long nanos = 0;
      try (Statement statement = connections.get(client).createStatement()) {
        do {
          LockSupport.parkNanos(
              ThreadLocalRandom.current().nextLong(2 * THINK_NANOS_PER_CLIENT * row.clients));
          long start = System.nanoTime();
          row.operation.execute(target, statement, client);
          nanos += System.nanoTime() - start;
          executions++;
        } while (System.nanoTime() - endNanos < 0);
      }
      return new Sample(executions, nanos);
    }

    @Override
    public void close() throws SQLException {
      for (Connection connection : connections) {
        connection.close();
      }
    }
  }
}
