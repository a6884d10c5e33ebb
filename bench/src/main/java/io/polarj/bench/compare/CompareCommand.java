package io.polarj.bench.compare;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.bench.events.EventsWorkload;
import io.polarj.bench.everyday.EverydayWorkload;
import io.polarj.bench.jdbc.ClientOptions;
import io.polarj.bench.jdbc.Dataset;
import io.polarj.bench.jdbc.SqlErrors;
import io.polarj.bench.jdbc.TimedWorkload;
import io.polarj.bench.jdbc.Workload;
import io.polarj.bench.spatial.SpatialWorkload;
import io.polarj.bench.sysbench.SysbenchOptions;
import io.polarj.bench.tpcc.TpccOptions;
import io.polarj.bench.tpcds.TpcdsOptions;
import io.polarj.bench.tpch.TpchOptions;
import io.polarj.testbed.support.Arguments;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code polarj bench compare NAME=URL...}. */
@Command(
    name = "compare",
    mixinStandardHelpOptions = true,
    sortOptions = false,
    description = {
      "Compare servers on sysbench, TPC-C, TPC-H and bulk work, and write an HTML report.",
      "Loads the same data into each server, warms each up until its background work runs,"
          + " measures it, checks the data and drops it."
    })
public final class CompareCommand implements Callable<Integer> {
  private record Selection(List<Workload> throughput, List<TimedWorkload> timed) {
    List<Dataset> datasets() {
      return Stream.concat(
              throughput.stream().map(Workload::dataset),
              timed.stream().flatMap(workload -> workload.datasets().stream()))
          .distinct()
          .toList();
    }
  }

  @Spec private CommandSpec spec;

  @Mixin private TargetOptions servers;

  @Option(
      names = "--workloads",
      paramLabel = "NAME",
      split = ",",
      defaultValue = "oltp_point_select,oltp_read_only,oltp_read_write,oltp_write_only,tpcc",
      description =
          "tpcc, tpch, tpcds, events, large_table, everyday, spatial and any sysbench tests (default: ${DEFAULT-VALUE}).")
  private List<String> workloadNames;

  @Option(
      names = "--threads",
      paramLabel = "N",
      split = ",",
      defaultValue = "8",
      description = "Thread counts to measure (default: 8).")
  private List<Integer> threadCounts;

  @Mixin private ScheduleOptions schedule;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      defaultValue = "comparison.html",
      description = "The HTML report (default: ${DEFAULT-VALUE}).")
  private Path report;

  @Option(names = "--json", paramLabel = "FILE", description = "Also write all results as JSON.")
  private Path json;

  @Option(names = "--svg", paramLabel = "FILE", description = "Also draw throughput over time.")
  private Path svg;

  @Option(
      names = "--reuse",
      description = "Run on benchmark tables that already exist, and keep all tables afterwards.")
  private boolean reuse;

  @Option(
      names = "--space",
      description = "After the runs, compact the tables and report the size of their files.")
  private boolean space;

  @Option(
      names = "--large-table-size",
      paramLabel = "ROWS",
      defaultValue = "4000000",
      description = "Rows of the large_table workload (default: ${DEFAULT-VALUE}).")
  private int largeTableSize;

  @Option(
      names = "--everyday-size",
      paramLabel = "ROWS",
      defaultValue = "100000",
      description = "Rows of the everyday workload's main table (default: ${DEFAULT-VALUE}).")
  private int everydaySize;

  @Option(
      names = "--spatial-size",
      paramLabel = "ROWS",
      defaultValue = "1000000",
      description = "Points in each table of the spatial workload (default: ${DEFAULT-VALUE}).")
  private int spatialSize;

  @Option(
      names = "--events-size",
      paramLabel = "ROWS",
      defaultValue = "2000000",
      description = "Rows of the events workload (default: ${DEFAULT-VALUE}).")
  private int eventsSize;

  @Mixin private SysbenchOptions sysbench;
  @Mixin private TpccOptions tpcc;
  @Mixin private TpchOptions tpch;
  @Mixin private TpcdsOptions tpcds;
  @Mixin private ClientOptions client;

  @Override
  public Integer call() throws IOException, InterruptedException {
    Arguments arguments = new Arguments(spec.commandLine());
    List<Target> targets = servers.targets(client, arguments);
    Selection workloads = workloads(arguments);
    checkSupport(targets, workloads, arguments);
    arguments.check(
        !space || !workloads.datasets().isEmpty(),
        "--space needs a workload that keeps its tables, such as oltp_point_select or tpch");
    Comparison.Method method =
        schedule.method(
            !workloads.throughput().isEmpty(),
            targets.getFirst().endpoint().prepared(),
            client.seed(),
            arguments);
    threadCounts.forEach(threads -> arguments.atLeast(1, threads, "--threads"));
    arguments.checkWritable(report, "--report");
    if (json != null) {
      arguments.checkWritable(json, "--json");
    }
    if (svg != null) {
      arguments.check(!workloads.throughput().isEmpty(), "--svg needs a throughput workload");
      arguments.checkWritable(svg, "--svg");
    }
    Comparison comparison =
        new Comparison(
            method,
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>(),
            new ArrayList<>());
    try {
      try {
        measure(targets, workloads, comparison);
      } finally {
        for (Target target : targets) {
          target.close();
        }
      }
    } catch (SQLException e) {
      comparison.problems().add(SqlErrors.describe(e));
    }
    // Results that were complete before a failure are still reported.
    if (!comparison.results().isEmpty() || !comparison.timings().isEmpty()) {
      write(comparison);
    }
    comparison
        .problems()
        .forEach(problem -> spec.commandLine().getErr().println("compare: " + problem));
    return comparison.problems().isEmpty() ? 0 : 1;
  }

  private void measure(List<Target> targets, Selection workloads, Comparison comparison)
      throws IOException, SQLException, InterruptedException {
    Harness harness =
        Harness.prepare(
            targets,
            workloads.datasets(),
            reuse,
            comparison.method().settleSeconds(),
            client.seed());
    comparison.servers().addAll(harness.servers());
    comparison.loads().addAll(harness.loads());
    Rounds rounds = new Rounds(harness, comparison.method(), System.out);
    for (Workload workload : workloads.throughput()) {
      for (int threads : threadCounts) {
        comparison.results().add(rounds.measure(workload, threads));
      }
    }
    TimedRounds timed =
        new TimedRounds(targets, comparison.method(), comparison.problems(), System.out);
    for (TimedWorkload workload : workloads.timed()) {
      comparison.timings().add(timed.measure(workload));
    }
    if (space) {
      List<String> tables =
          workloads.datasets().stream().flatMap(dataset -> dataset.tables().stream()).toList();
      for (Target target : targets) {
        System.out.println("Compacting the tables of " + target.name());
        comparison.space().add(Space.measure(target, tables));
      }
    }
    comparison.problems().addAll(harness.data().violations());
    if (!reuse && comparison.problems().isEmpty()) {
      harness.data().dropLoaded();
    }
  }

  private void write(Comparison comparison) {
    System.out.println("\n" + TextReport.of(comparison));
    try {
      Files.writeString(report, HtmlReport.of(comparison));
      System.out.println("Report: " + report.toAbsolutePath());
      if (json != null) {
        new ObjectMapper().writerWithDefaultPrettyPrinter().writeValue(json.toFile(), comparison);
      }
      if (svg != null) {
        Files.writeString(svg, ThroughputChart.of(comparison.results()));
      }
    } catch (IOException e) {
      comparison.problems().add("cannot write the results: " + e.getMessage());
    }
  }

  private void checkSupport(List<Target> targets, Selection workloads, Arguments arguments) {
    if (targets.stream().anyMatch(Target::isDuckDb)) {
      arguments.check(
          workloads.throughput().isEmpty()
              && workloads.timed().stream().allMatch(TimedWorkload::runsOnDuckDb),
          "DuckDB runs only --workloads tpch, tpcds and events");
      arguments.check(!space, "--space cannot measure DuckDB");
    }
    arguments.check(
        targets.stream().allMatch(target -> target.writer().isEmpty())
            || workloads.timed().stream().anyMatch(workload -> workload.updates().isPresent()),
        "--writer needs --workloads tpch");
  }

  private Selection workloads(Arguments arguments) {
    List<Workload> available = new ArrayList<>(sysbench.workloads(arguments));
    available.add(tpcc.workload(arguments));
    int rows = arguments.between(1, 1_000_000_000, largeTableSize, "--large-table-size");
    int orders = arguments.between(1000, 10_000_000, everydaySize, "--everyday-size");
    int points = arguments.between(1000, 100_000_000, spatialSize, "--spatial-size");
    int events = arguments.between(1000, 1_000_000_000, eventsSize, "--events-size");
    List<TimedWorkload> timed =
        List.of(
            sysbench.largeTable(rows, arguments),
            tpch.workload(arguments),
            tpcds.workload(tpch.scale(), workloadNames.contains("tpcds"), arguments),
            new EventsWorkload(events),
            new EverydayWorkload(orders),
            new SpatialWorkload(points));
    List<String> names =
        Stream.concat(
                available.stream().map(Workload::name), timed.stream().map(TimedWorkload::name))
            .toList();
    for (String name : workloadNames) {
      arguments.check(
          names.contains(name),
          "--workloads: '" + name + "' is not one of " + String.join(", ", names));
    }
    List<String> withCustomers =
        Stream.of("tpcc", "tpch", "tpcds").filter(workloadNames::contains).toList();
    arguments.check(
        withCustomers.size() <= 1,
        "--workloads: "
            + String.join(" and ", withCustomers)
            + " use the same table names. Compare them separately.");
    return new Selection(selected(available, Workload::name), selected(timed, TimedWorkload::name));
  }

  private <W> List<W> selected(List<W> available, Function<W, String> nameOf) {
    return workloadNames.stream()
        .distinct()
        .flatMap(name -> available.stream().filter(workload -> nameOf.apply(workload).equals(name)))
        .toList();
  }
}
