package io.polarj.bench.tpch;

import io.polarj.bench.jdbc.TimedWorkload;
import io.polarj.testbed.support.Arguments;
import java.util.List;
import java.util.stream.IntStream;
import picocli.CommandLine.Option;

/** The command-line options that define the TPC-H workload. */
public final class TpchOptions {
  @Option(
      names = "--scale",
      paramLabel = "FACTOR",
      defaultValue = "0.1",
      description =
          "Scale factor of TPC-H and TPC-DS, 0.01 to 100; 1 is about 1 GB (default: 0.1).")
  private double scale;

  @Option(
      names = "--queries",
      paramLabel = "N",
      split = ",",
      description = "TPC-H queries to run (default: all 22).")
  private List<Integer> queries = IntStream.rangeClosed(1, Queries.COUNT).boxed().toList();

  public double scale() {
    return scale;
  }

  public TimedWorkload workload(Arguments arguments) {
    arguments.check(scale >= 0.01 && scale <= 100, "--scale must be 0.01 to 100");
    queries.forEach(query -> arguments.between(1, Queries.COUNT, query, "--queries"));
    return new TpchWorkload(new TpchDataset(scale), queries.stream().distinct().toList());
  }
}
