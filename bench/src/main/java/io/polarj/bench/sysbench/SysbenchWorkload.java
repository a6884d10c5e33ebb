package io.polarj.bench.sysbench;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.RunPlan;
import io.polarj.bench.jdbc.TimedRun;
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
  public Measurement measure(Endpoint endpoint, RunPlan plan)
      throws SQLException, InterruptedException {
    return run(endpoint, plan, System.out).measurement();
  }

  Report run(Endpoint endpoint, RunPlan plan, PrintStream out)
      throws SQLException, InterruptedException {
    List<Counts> counts = Stream.generate(Counts::new).limit(plan.threads()).toList();
    Report report = new Report(counts);
    SplittableRandom seeds = new SplittableRandom(plan.seed());
    try (TimedRun run = new TimedRun()) {
      for (Counts own : counts) {
        run.add(new Client(this, endpoint, seeds.split(), own));
      }
      run.run(plan, report, out);
    }
    return report;
  }
}
