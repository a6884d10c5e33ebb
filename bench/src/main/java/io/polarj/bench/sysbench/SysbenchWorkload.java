package io.polarj.bench.sysbench;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.RunPlan;
import io.polarj.bench.jdbc.TimedRun;
import io.polarj.bench.jdbc.Warmup;
import io.polarj.bench.jdbc.Workload;
import java.io.PrintStream;
import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** Runs one sysbench test with one client per thread. */
record SysbenchWorkload(OltpTest test, Tables dataset, int rangeSize) implements Workload {
  @Override
  public String name() {
    return test.name().toLowerCase(Locale.ROOT);
  }

  @Override
  public String description() {
    if (dataset.spread()) {
      return "%d table(s) of %d rows, random keys".formatted(dataset.count(), dataset.rows());
    }
    String distribution = dataset.distribution().name().toLowerCase(Locale.ROOT);
    return "%d table(s) of %d rows, %s distribution, ranges of %d rows"
        .formatted(dataset.count(), dataset.rows(), distribution, rangeSize);
  }

  @Override
  public String unit() {
    return "transactions/s";
  }

  @Override
  public boolean writes() {
    return test != OltpTest.OLTP_POINT_SELECT && test != OltpTest.OLTP_READ_ONLY;
  }

  @Override
  public Measurement measure(Endpoint endpoint, RunPlan plan, Warmup warmup)
      throws SQLException, InterruptedException {
    try (TimedRun run = new TimedRun()) {
      Report report = addClients(run, endpoint, plan);
      return report.measurement(run.run(plan, warmup, report, System.out));
    }
  }

  Report run(Endpoint endpoint, RunPlan plan, PrintStream out)
      throws SQLException, InterruptedException {
    try (TimedRun run = new TimedRun()) {
      Report report = addClients(run, endpoint, plan);
      run.run(plan, Warmup.of(plan.warmupSeconds()), report, out);
      return report;
    }
  }

  private Report addClients(TimedRun run, Endpoint endpoint, RunPlan plan) throws SQLException {
    List<Counts> counts = Stream.generate(Counts::new).limit(plan.threads()).toList();
    SplittableRandom seeds = new SplittableRandom(plan.seed());
    for (Counts own : counts) {
      run.add(new Client(this, endpoint, seeds.split(), own));
    }
    return new Report(counts);
  }
}
