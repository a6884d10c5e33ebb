package io.polarj.bench.scale;

import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.RunPlan;
import io.polarj.bench.jdbc.Warmup;
import io.polarj.bench.jdbc.Workload;
import io.polarj.bench.sysbench.SysbenchOptions;
import io.polarj.bench.tpcc.TpccOptions;
import io.polarj.server.ctl.TextTable;
import io.polarj.testbed.site.Workspace;
import io.polarj.testbed.support.Arguments;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code polarj bench limits}: derives the cores at which each serial stage would be saturated. */
@NullMarked
@Command(
    name = "limits",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description = {
      "Derive how many busy cores of the primary each single thread and global lock can serve.",
      "A stage with 1/N of the primary's CPU time limits it to N cores."
    })
public final class LimitsCommand implements Callable<Integer> {
  private static final String INDEXES = "indexes";
  private static final PrintStream SILENT = new PrintStream(OutputStream.nullOutputStream());

  private record Limit(String role, String stage, double cores) {}

  /** Runs clients until {@code until} is over. */
  private interface Clients {
    void run(Endpoint endpoint, Warmup until) throws SQLException, InterruptedException;
  }

  private record Load(Dataset dataset, Clients clients) {}

  @SuppressWarnings("NullAway.Init") // Injected by picocli.
  @Spec
  private CommandSpec spec;

  @Option(
      names = "--workloads",
      split = ",",
      paramLabel = "NAME",
      description = "sysbench's OLTP tests, tpcc or indexes.")
  private List<String> names = List.of("oltp_write_only", "tpcc", INDEXES);

  @Option(names = "--threads", paramLabel = "N", description = "Client threads, 1 to 1000.")
  private int threads = 64;

  @Option(names = "--warmup", paramLabel = "SECONDS", description = "Duration of each warm-up.")
  private int warmupSeconds = 100;

  @Option(names = "--time", paramLabel = "SECONDS", description = "Duration of each measurement.")
  private int seconds = 60;

  @Option(names = "--below", paramLabel = "CORES", description = "List the limits below this.")
  private int below = 200;

  @Mixin private SysbenchOptions sysbench = new SysbenchOptions();
  @Mixin private TpccOptions tpcc = new TpccOptions();
  @Mixin private Workspace.OnLoopback workspace = new Workspace.OnLoopback();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Arguments arguments = new Arguments(spec.commandLine());
    arguments.between(1, 1000, threads, "--threads");
    arguments.atLeast(0, warmupSeconds, "--warmup");
    arguments.atLeast(1, seconds, "--time");
    Map<String, Load> loads = loads(arguments);
    for (String name : names) {
      arguments.check(
          loads.containsKey(name),
          "--workloads: '" + name + "' is not one of " + String.join(", ", loads.keySet()));
    }
    workspace.use(root -> {
      try (ScaleCluster cluster =
          new ScaleCluster(
              root, workspace.port(), workspace.settings(Map.of("loop.idle", "block")))) {
        cluster.start();
        for (String name : names) {
          print(name, measure(cluster, Objects.requireNonNull(loads.get(name))));
        }
      }
    });
    return 0;
  }

  private Map<String, Load> loads(Arguments arguments) {
    List<Workload> workloads = new ArrayList<>(sysbench.workloads(arguments));
    workloads.add(tpcc.workload(arguments));
    RunPlan plan = new RunPlan(threads, 0, 1, 0, 1);
    Map<String, Load> loads = new LinkedHashMap<>();
    for (Workload workload : workloads) {
      Clients clients = (endpoint, until) -> workload.measure(endpoint, plan, until);
      loads.put(workload.name(), new Load(workload.dataset(), clients));
    }
    IndexedUpdates updates = new IndexedUpdates();
    loads.put(
        INDEXES, new Load(updates, (endpoint, until) -> updates.run(endpoint, threads, until)));
    return loads;
  }

  private List<Limit> measure(ScaleCluster cluster, Load load)
      throws IOException, SQLException, InterruptedException {
    Endpoint primary = cluster.primary();
    load.dataset.load(primary, Runtime.getRuntime().availableProcessors(), 1, SILENT);
    cacheOnReplica(cluster.replica(), load.dataset);
    StageMeter onPrimary = meter(cluster, "primary");
    StageMeter onReplica = meter(cluster, "replica");
    List<Limit> limits = new ArrayList<>();
    load.clients.run(
        primary,
        second -> {
          if (second >= warmupSeconds) {
            limits.addAll(observe(onPrimary, onReplica));
          }
          return second >= warmupSeconds;
        });
    load.dataset.drop(primary, SILENT);
    return limits;
  }

  /** A replica changes only the pages that it has cached. */
  private static void cacheOnReplica(Endpoint replica, Dataset dataset) throws SQLException {
    try (Connection connection = replica.connect();
        Statement statement = connection.createStatement()) {
      statement.execute("SET polarj_batch_execution = OFF");
      for (String table : dataset.tables()) {
        List<String> scans = new ArrayList<>();
        try (ResultSet keys = statement.executeQuery("SHOW INDEX FROM " + table)) {
          while (keys.next()) {
            if (keys.getInt("Seq_in_index") == 1) {
              scans.add(
                  "SELECT COUNT(`%s`) FROM %s FORCE INDEX (`%s`)"
                      .formatted(keys.getString("Column_name"), table, keys.getString("Key_name")));
            }
          }
        }
        for (String scan : scans) {
          statement.execute(scan);
        }
      }
    }
  }

  private List<Limit> observe(StageMeter primary, StageMeter replica) {
    try {
      primary.record();
      replica.record();
      primary.begin();
      replica.begin();
      Thread.sleep(Duration.ofSeconds(seconds));
      StageMeter.Result primaryThreads = primary.threads();
      StageMeter.Result replicaThreads = replica.threads();
      List<Limit> limits = new ArrayList<>();
      double cpuNanos = (double) primaryThreads.cpuNanos();
      Map.of(
              "primary", primary.withLocks(primaryThreads),
              "replica", replica.withLocks(replicaThreads))
          .forEach((role, result) ->
              result
                  .stageNanos()
                  .forEach((stage, nanos) -> limits.add(new Limit(role, stage, cpuNanos / nanos))));
      return limits;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("the measurement was interrupted", e);
    }
  }

  private static StageMeter meter(ScaleCluster cluster, String role)
      throws IOException, InterruptedException {
    return new StageMeter(cluster.probe(cluster.node(role)), cluster.root().resolve(role + ".jfr"));
  }

  private void print(String workload, List<Limit> limits) {
    TextTable table = new TextTable("WORKLOAD", "NODE", "STAGE", "CORES");
    limits.stream()
        .filter(limit -> limit.cores > 0 && limit.cores < below)
        .sorted(Comparator.comparingDouble(Limit::cores))
        .forEach(limit -> table.row(workload, limit.role, limit.stage, Math.round(limit.cores)));
    spec.commandLine().getOut().println(table);
  }
}
