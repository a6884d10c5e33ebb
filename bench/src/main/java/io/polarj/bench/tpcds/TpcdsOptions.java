package io.polarj.bench.tpcds;

import io.polarj.bench.jdbc.TimedWorkload;
import io.polarj.testbed.support.Arguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import picocli.CommandLine.Option;

/** The command-line options that define the TPC-DS workload. */
@NullMarked
public final class TpcdsOptions {
  @Option(
      names = "--tpcds-queries",
      paramLabel = "FILE",
      split = ",",
      description = "The files that tpcds runs, with one query in each. PolarJ includes none.")
  private List<Path> files = new ArrayList<>();

  /** {@code selected} tells whether the command runs this workload. */
  public TimedWorkload workload(double scale, boolean selected, Arguments arguments) {
    arguments.check(
        selected != files.isEmpty(), "--workloads tpcds and --tpcds-queries need each other");
    List<TpcdsWorkload.Query> queries = new ArrayList<>();
    for (Path file : files) {
      String name = String.valueOf(file.getFileName()).replaceFirst("\\.sql$", "");
      arguments.check(
          queries.stream().noneMatch(query -> query.name().equals(name)),
          "--tpcds-queries: two files are named " + name);
      try {
        queries.add(new TpcdsWorkload.Query(name, Files.readString(file)));
      } catch (IOException e) {
        arguments.check(false, "--tpcds-queries: " + file + " is not a readable text file: " + e);
      }
    }
    return new TpcdsWorkload(new TpcdsDataset(scale), queries);
  }
}
