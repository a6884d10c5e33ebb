package io.polarj.bench.compare;

import io.polarj.bench.jdbc.ClientOptions;
import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.SqlErrors;
import io.polarj.bench.jdbc.Workload;
import io.polarj.bench.sysbench.NativeSysbench;
import io.polarj.bench.sysbench.SysbenchOptions;
import io.polarj.testbed.support.Arguments;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code polarj bench cost NAME=URL...}. */
@NullMarked
@Command(
    name = "cost",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Run the C sysbench in steady state, and report what a transaction costs each server.",
      "Counts CPU time by role, context switches and disk I/O over all of a server's processes."
    })
public final class CostCommand implements Callable<Integer> {

  @SuppressWarnings("NullAway.Init") // Injected by picocli.
  @Spec
  private CommandSpec spec;

  @Mixin private DeploymentOptions servers = new DeploymentOptions();

  @Option(
      names = "--paired",
      description =
          "Let two servers take turns, by SIGSTOP and SIGCONT of their processes, and report the"
              + " ratio of their throughputs with a confidence interval.")
  private boolean paired;

  @Option(
      names = "--workloads",
      paramLabel = "NAME",
      split = ",",
      description = "sysbench's OLTP tests (default: oltp_write_only).")
  private List<String> workloadNames = List.of("oltp_write_only");

  @Option(names = "--threads", paramLabel = "N", description = "Client threads (default: 16).")
  private int threads = 16;

  @Mixin private DurationOptions durations = new DurationOptions();

  @Option(
      names = "--counters",
      paramLabel = "NAME",
      split = ",",
      description =
          "Status variables to report per transaction, for the servers that have them (default:"
              + " those of redo writes, page writes and strict reads' round trips).")
  private List<String> counters =
      List.of(
          "Innodb_log_writes",
          "Innodb_os_log_written",
          "Innodb_pages_written",
          "Polarj_replica_position_requests");

  @Option(
      names = "--results",
      paramLabel = "FILE",
      description = "Add the runs to this JSON file, and report all that it holds.")
  private @Nullable Path results;

  @Option(
      names = "--reuse",
      description = "Run on benchmark tables that already exist, and keep all tables afterwards.")
  private boolean reuse;

  @Mixin private SysbenchOptions sysbench = new SysbenchOptions();
  @Mixin private ClientOptions client = new ClientOptions();

  @Override
  public Integer call() throws InterruptedException {
    Arguments arguments = new Arguments(spec.commandLine());
    List<Deployment> deployments = servers.deployments(client, arguments);
    List<CostRun.Plan> plans =
        workloadNames.stream().distinct().map(name -> plan(name, arguments)).toList();
    if (paired) {
      checkPair(deployments, arguments);
    }
    if (results != null) {
      arguments.checkWritable(results, "--results");
    }
    try {
      CostLog log = new CostLog(Optional.ofNullable(results));
      try {
        measure(deployments, plans, log);
      } finally {
        if (!log.costs().isEmpty()) {
          spec.commandLine().getOut().println("\n" + CostReport.of(log.costs()));
        }
      }
      return 0;
    } catch (SQLException e) {
      spec.commandLine().getErr().println("cost: " + SqlErrors.describe(e));
    } catch (IOException e) {
      spec.commandLine().getErr().println("cost: " + e.getMessage());
    }
    return 1;
  }

  private CostRun.Plan plan(String name, Arguments arguments) {
    List<Workload> available =
        sysbench.workloads(arguments).stream().filter(NativeSysbench::runs).toList();
    List<String> names = available.stream().map(Workload::name).toList();
    arguments.check(
        names.contains(name),
        "--workloads: '" + name + "' is not one of " + String.join(", ", names));

    return new CostRun.Plan(
        available.get(names.indexOf(name)),
        arguments.atLeast(1, threads, "--threads"),
        durations.minWarmupSeconds(arguments),
        durations.maxWarmupSeconds(/* extendsByDefault= */ true, arguments),
        durations.seconds(arguments),
        counters);
  }

  private void checkPair(List<Deployment> deployments, Arguments arguments) {
    arguments.check(deployments.size() == 2, "--paired needs exactly two servers");
    arguments.atLeast(
        PairedRatio.MIN_BLOCKS * PairedRatio.BLOCK_SECONDS,
        durations.seconds(arguments),
        "With --paired, --time");
    List<Long> first = deployments.getFirst().processes().pids();
    List<Long> second = deployments.getLast().processes().pids();
    long own = ProcessHandle.current().pid();
    arguments.check(
        !first.contains(own) && !second.contains(own),
        "--paired would stop this command too. Name only the servers' processes with --pids.");
    arguments.check(
        Collections.disjoint(first, second), "--paired needs servers that share no process");
  }

  private void measure(List<Deployment> deployments, List<CostRun.Plan> plans, CostLog log)
      throws IOException, SQLException, InterruptedException {
    List<Target> targets = deployments.stream().map(Deployment::target).toList();
    List<Dataset> datasets =
        plans.stream().map(plan -> plan.workload().dataset()).distinct().toList();
    Harness harness =
        Harness.prepare(
            targets, datasets, reuse, paired ? 0 : Harness.SETTLE_SECONDS, client.seed());
    for (CostRun.Plan plan : plans) {
      CostRuns runs = new CostRuns(plan);
      if (paired) {
        System.out.println("Running " + plan.workload().name() + " on both servers");
        log.addAll(runs.paired(deployments.getFirst(), deployments.getLast()));
      } else {
        harness.inTurn(target -> {
          System.out.println("Running " + plan.workload().name() + " on " + target.name());
          log.addAll(runs.alone(deployments.get(targets.indexOf(target))));
        });
      }
    }
    if (!reuse) {
      harness.data().dropLoaded();
    }
  }
}
