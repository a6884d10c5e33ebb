package io.polarj.bench.sysbench;

import io.polarj.bench.jdbc.TimedWorkload;
import io.polarj.bench.jdbc.Workload;
import io.polarj.testbed.support.Arguments;
import java.util.Arrays;
import java.util.List;
import picocli.CommandLine.Option;

/** The command-line options that define the sysbench workloads. */
public final class SysbenchOptions {
  @Option(
      names = "--tables",
      defaultValue = "1",
      paramLabel = "N",
      description = "Number of sysbench tables (default: 1).")
  private int tables;

  @Option(
      names = "--table-size",
      defaultValue = "10000",
      paramLabel = "ROWS",
      description = "Rows per sysbench table (default: 10000).")
  private int tableSize;

  @Option(
      names = "--range-size",
      defaultValue = "100",
      paramLabel = "ROWS",
      description = "Rows per sysbench range query (default: 100).")
  private int rangeSize;

  @Option(
      names = "--rand-type",
      defaultValue = "special",
      paramLabel = "DISTRIBUTION",
      description = "Key distribution: uniform or special (default: special).")
  private String distribution;

  /** One workload for each test. */
  public List<Workload> workloads(Arguments arguments) {
    return Arrays.stream(OltpTest.values())
        .<Workload>map(test -> workload(test, arguments))
        .toList();
  }

  /** Bulk work on one table of {@code rows} rows. */
  public TimedWorkload largeTable(int rows, Arguments arguments) {
    return new LargeTable(rows, arguments.choice(Distribution.class, distribution, "--rand-type"));
  }

  SysbenchWorkload workload(OltpTest test, Arguments arguments) {
    Tables dataset =
        new Tables(
            arguments.atLeast(1, tables, "--tables"),
            arguments.between(1, 1_000_000_000, tableSize, "--table-size"),
            arguments.choice(Distribution.class, distribution, "--rand-type"),
            test == OltpTest.RANDOM_INSERT);
    return new SysbenchWorkload(test, dataset, arguments.atLeast(1, rangeSize, "--range-size"));
  }
}
