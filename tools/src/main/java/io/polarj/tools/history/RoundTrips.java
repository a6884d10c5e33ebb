package io.polarj.tools.history;

import io.polarj.server.config.StartException;
import io.polarj.server.log.LogSetup;
import io.polarj.tools.site.DelayLine;
import io.polarj.tools.site.Sandbox;
import io.polarj.tools.site.Site;
import io.polarj.tools.site.SiteHost;
import io.polarj.tools.support.Waits;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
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
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Counts the sequential round trips between hosts that operations need. A count is the increase of
 * the mean latency when the round trip doubles, divided by that increase of the round trip. Time on
 * a processor or a disk is the same in both measurements, unless other programs load the machine.
 */
@NullMarked
final class RoundTrips {
  static final int HOSTS = 3;

  private static final List<Integer> CLIENTS = List.of(1, 16);
  private static final Duration SETTLING = Duration.ofSeconds(5);
  private static final Duration WARM_UP = Duration.ofMillis(500);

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

  record Options(
      int rttMillis,
      int seconds,
      int primaries,
      @Nullable String release,
      @Nullable String command,
      boolean processes,
      Map<String, String> settings) {}

  static final class Entry implements Sandbox.Scenario {
    @Override
    public void run(Path root) throws Exception {
      LogSetup.omitEvents();
      new RoundTrips(Sandbox.readOptions(root, Options.class), new Site(root)).run();
    }
  }

  private record Row(TimedOperation operation, int clients) {}

  private record Sample(long executions, long nanos) {}

  private final Options options;
  private final Site site;
  private final DelayLine delay;
  private final Duration rtt;

  private RoundTrips(Options options, Site site) throws IOException {
    this.options = options;
    this.site = site;
    for (int i = 0; i < HOSTS; i++) {
      configure(site.addHost());
    }
    delay = new DelayLine(site);
    rtt = Duration.ofMillis(options.rttMillis());
  }

  private void configure(SiteHost host) {
    if (!options.processes()) {
      host.useThreads();
    }
    if (options.release() != null && options.command() != null) {
      host.useReleaseAtFullSpeed(Path.of(options.release()));
    } else if (options.release() != null) {
      host.useRelease(Path.of(options.release()));
    }
  }

  private void run() throws IOException, InterruptedException, ExecutionException {
    site.initCluster(
        (options.command() == null ? SETTINGS : "")
            + options.settings().entrySet().stream()
                .map(Object::toString)
                .collect(Collectors.joining("\n")));
    site.install(site.hosts());
    site.start(site.hosts());
    site.log("three hosts serve");
    if (options.command() == null) {
      count();
    } else {
      execute(options.command());
    }
  }

  private SqlPort port(SiteHost host, int port) {
    return new SqlPort(host.address(), port, site.rootPassword());
  }

  private void execute(String command) throws IOException, InterruptedException {
    SiteHost primary = site.primary(site.hosts().getFirst());
    port(primary, Site.PORT).execute("CREATE DATABASE IF NOT EXISTS bench");
    delay.roundTrip(rtt);
    ProcessBuilder shell =
        new ProcessBuilder("sh", "-c", command)
            .redirectOutput(Redirect.INHERIT)
            .redirectError(Redirect.INHERIT);
    shell.environment().put("POLARJ_URL", url(port(primary, Site.PORT)));
    shell.environment().put("POLARJ_PROXY_URL", url(port(primary, Site.PROXY_PORT)));
    int code = shell.start().waitFor();
    if (code != 0) {
      throw new StartException("the command ended with exit code " + code);
    }
  }

  private static String url(SqlPort port) {
    return "jdbc:mariadb://" + port + "/bench?user=root&password=" + port.password();
  }

  private void count() throws InterruptedException, ExecutionException {
    TimedOperation.createTable(port(site.hosts().getFirst(), Site.PORT));
    Map<Row, DoubleSummaryStatistics> counts = new LinkedHashMap<>();
    for (SiteHost primary : site.hosts().subList(0, options.primaries())) {
      delay.roundTrip(Duration.ZERO);
      site.makePrimary(primary);
      site.awaitHealthy(primary);
      Waits.pause(SETTLING);
      site.log("the primary is on " + primary);
      for (TimedOperation operation : TimedOperation.values()) {
        SiteHost host = operation.onPrimarysHost ? primary : site.hosts().get(primary.id() % HOSTS);
        for (int clients : CLIENTS) {
          Row row = new Row(operation, clients);
          double count = count(row, port(host, operation.port));
          site.log(
              String.format(
                  Locale.ROOT, "  %s, %d clients: %.2f", operation.title, clients, count));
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
      double shorter = clients.meanNanos(rtt);
      return (clients.meanNanos(rtt.multipliedBy(2)) - shorter) / rtt.toNanos();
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
      run(WARM_UP);
      long missesBefore = misses();
      Sample sample = run(Duration.ofSeconds(options.seconds()));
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
