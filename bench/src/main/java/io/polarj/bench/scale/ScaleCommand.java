package io.polarj.bench.scale;

import io.polarj.testbed.site.Workspace;
import io.polarj.testbed.support.Arguments;
import java.io.IOException;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code polarj bench scale}: runs each scenario at each size on a new, temporary cluster. */
@Command(
    name = "scale",
    mixinStandardHelpOptions = true,
    showDefaultValues = true,
    description =
        "Measure how memory and the times of start, recovery, failover, backup, check and DROP"
            + " grow with the database.")
public final class ScaleCommand implements Callable<Integer> {
  private static final Map<String, String> SMALL_POOLS =
      Map.of("buffer.pool.size", "128M", "replica.buffer.pool.size", "128M");

  private interface Scenario {
    void run(Operations operations) throws IOException, SQLException, InterruptedException;
  }

  private enum Kind {
    DATA,
    THIN,
    TABLES,
    INCREMENTAL
  }

  @Spec private CommandSpec spec;

  @Option(
      names = "--scenarios",
      split = ",",
      paramLabel = "NAME",
      description = "What to vary: DATA (--sizes), THIN (--volumes) or TABLES (--tables).")
  private List<Kind> scenarios = List.of(Kind.DATA, Kind.THIN, Kind.TABLES);

  @Option(names = "--sizes", split = ",", paramLabel = "MIB", description = "Sizes of the data.")
  private List<Integer> sizes = List.of(0, 1024, 4096, 12288);

  @Option(
      names = "--volumes",
      split = ",",
      paramLabel = "GIB",
      description = "Sizes of the thin volume.")
  private List<Integer> volumes = List.of(16, 102_400);

  @Option(names = "--tables", split = ",", paramLabel = "N", description = "Numbers of tables.")
  private List<Integer> tables = List.of(5_000, 50_000);

  @Option(names = "--failovers", paramLabel = "N", description = "Failovers at each size.")
  private int failovers = 3;

  @Mixin private Workspace.OnLoopback workspace = new Workspace.OnLoopback();

  @Override
  public Integer call() throws IOException, InterruptedException {
    Arguments arguments = new Arguments(spec.commandLine());
    sizes.forEach(size -> arguments.atLeast(0, size, "--sizes"));
    volumes.forEach(size -> arguments.atLeast(8, size, "--volumes"));
    tables.forEach(count -> arguments.atLeast(1, count, "--tables"));
    arguments.atLeast(1, failovers, "--failovers");
    for (Kind kind : scenarios) {
      Figures figures = new Figures(spec.commandLine().getOut());
      switch (kind) {
        case DATA -> {
          for (long size : sizes) {
            figures.beginColumn(size + " MiB");
            run(figures, SMALL_POOLS, operations -> LargeTableScenario.run(operations, size << 20));
          }
        }
        case INCREMENTAL -> {
          for (long size : sizes.stream().filter(size -> size > 0).toList()) {
            figures.beginColumn(size + " MiB");
            run(
                figures,
                SMALL_POOLS,
                operations -> IncrementalBackupScenario.run(operations, size));
          }
        }
        case THIN -> {
          for (int size : volumes) {
            figures.beginColumn(size + " GiB");
            run(figures, ThinVolumeScenario.settings(SMALL_POOLS, size), ThinVolumeScenario::run);
          }
        }
        case TABLES -> {
          for (int count : tables) {
            figures.beginColumn(count + " tables");
            run(figures, SMALL_POOLS, operations -> ManyTablesScenario.run(operations, count));
          }
        }
      }
      figures.printTable();
    }
    return 0;
  }

  private void run(Figures figures, Map<String, String> defaults, Scenario scenario)
      throws IOException, InterruptedException {
    workspace.use(root -> {
      try (ScaleCluster cluster =
          new ScaleCluster(root, workspace.port(), workspace.settings(defaults))) {
        scenario.run(new Operations(cluster, figures, failovers));
      }
    });
  }
}
