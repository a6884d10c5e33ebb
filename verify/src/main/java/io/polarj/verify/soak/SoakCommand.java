package io.polarj.verify.soak;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.TimedRun;
import io.polarj.server.config.StartException;
import io.polarj.testbed.site.Workspace;
import io.polarj.testbed.support.Arguments;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import org.HdrHistogram.Recorder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code polarj bench soak}: looks for leaks and slowdowns on a temporary cluster. */
@Command(
    name = "soak",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description =
        "Run mixed SQL at a fixed rate on a temporary cluster, and fail if memory, descriptors,"
            + " threads, disk use or latency grow between the second and the last quarter.")
public final class SoakCommand implements Callable<Integer> {
  /** In a shorter run, the bounded caches are still filling during the second quarter. */
  private static final int MIN_JUDGED_SECONDS = 1800;

  @Spec private CommandSpec spec;

  @Option(
      names = "--time",
      paramLabel = "SECONDS",
      description =
          "Duration. Below " + MIN_JUDGED_SECONDS + ", growth is reported but is no failure.")
  private int seconds = 3600;

  @Option(names = "--rate", paramLabel = "N", description = "Operations per second, besides DDL.")
  private int rate = 100;

  @Option(names = "--rows", paramLabel = "N", description = "Rows of each engine's main table.")
  private int rows = 40_000;

  @Mixin private Workspace.OnLoopback workspace = new Workspace.OnLoopback();

  @Option(names = "--csv", paramLabel = "FILE", description = "Write the samples to this file.")
  private Path csv = Path.of("soak.csv");

  @Option(names = "--seed", paramLabel = "N", description = "Seed of the data and the operations.")
  private long seed = 1;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Arguments arguments = new Arguments(spec.commandLine());
    arguments.atLeast(1, seconds, "--time");
    arguments.atLeast(1, rate, "--rate");
    arguments.atLeast(1, rows, "--rows");
    arguments.checkWritable(csv, "--csv");
    workspace.use(this::run);
    System.out.println(
        seconds >= MIN_JUDGED_SECONDS
            ? "passed: no errors, consistent data, no growth"
            : "no errors, consistent data; the run was too short for a verdict on growth");
    return 0;
  }

  private void run(Path root) throws InterruptedException {
    Problems problems = new Problems();
    try (SoakCluster cluster = new SoakCluster(root, workspace.port(), workspace.overrides())) {
      cluster.start();
      soak(cluster, problems);
      cluster.loggedErrors().forEach(problems::add);
      cluster.stop();
    } catch (IOException | SQLException | StartException e) {
      problems.add(e.getMessage());
    }
    if (!problems.all().isEmpty()) {
      throw new StartException("the soak run failed:\n" + String.join("\n", problems.all()));
    }
  }

  private void soak(SoakCluster cluster, Problems problems)
      throws IOException, SQLException, InterruptedException {
    SplittableRandom seeds = new SplittableRandom(seed);
    SoakData data = new SoakData(rows);
    data.load(cluster.primary(), seeds.split());
    Recorder latencyMicros = new Recorder(3);
    SoakMonitor monitor = new SoakMonitor(cluster, data, latencyMicros, problems, csv);
    try (BinlogConsumer consumer = new BinlogConsumer(cluster.proxyPort(), problems);
        TimedRun run = new TimedRun()) {
      Duration period = Duration.ofSeconds(MixedClient.COUNT).dividedBy(rate);
      for (int i = 0; i < MixedClient.COUNT; i++) {
        run.add(
            new PacedClient(
                new MixedClient(cluster, data, i, seeds.split(), latencyMicros),
                period,
                run,
                problems));
      }
      run.add(new PacedClient(new DdlClient(cluster), Duration.ofSeconds(1), run, problems));
      run.add(
          new PacedClient(
              new VisitingClient(cluster, data, seeds.split()),
              period.multipliedBy(8),
              run,
              problems));
      run.add(new PacedClient(consumer, Duration.ofSeconds(20), run, problems));
      run.run(() -> monitor.watch(run, Duration.ofSeconds(seconds)));
      System.out.printf(
          "%d transfers committed, %d transactions read from the binlog%n",
          data.transfers(), consumer.transactions());
    }
    List<String> findings = monitor.report();
    findings.forEach(seconds >= MIN_JUDGED_SECONDS ? problems::add : System.out::println);
    for (Endpoint node : cluster.endpoints()) {
      data.finalViolations(node).forEach(problems::add);
    }
    cluster.archive().problems().forEach(problems::add);
  }
}
