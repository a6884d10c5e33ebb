package io.polarj.bench.tpcc;

import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.jdbc.RunPlan;
import io.polarj.bench.jdbc.TimedRun;
import io.polarj.bench.jdbc.Warmup;
import io.polarj.bench.jdbc.Workload;
import java.io.PrintStream;
import java.sql.SQLException;
import java.util.List;
import java.util.SplittableRandom;

/** Runs one terminal per thread against loaded data. */
record TpccWorkload(TpccDataset dataset, Isolation isolation, boolean thinkTime)
    implements Workload {
  private record Outcome(TpccReport report, List<Double> perSecond) {}

  @Override
  public String name() {
    return "tpcc";
  }

  @Override
  public String description() {
    return "%d warehouse(s), %s, %s foreign keys, %s keying and think times"
        .formatted(
            dataset.scale().warehouses(),
            isolation.sql(),
            dataset.foreignKeys() ? "with" : "no",
            thinkTime ? "with" : "no");
  }

  @Override
  public String unit() {
    return "tpmC (unaudited)";
  }

  @Override
  public boolean writes() {
    return true;
  }

  @Override
  public Measurement measure(Endpoint endpoint, RunPlan plan, Warmup warmup)
      throws SQLException, InterruptedException {
    TpccDataset loaded = TpccDataset.loadedIn(endpoint);
    if (!loaded.equals(dataset)) {
      throw new SQLException(
          "The data was loaded with --warehouses %d%s. Use the same options, or load it again."
              .formatted(
                  loaded.scale().warehouses(), loaded.foreignKeys() ? " --foreign-keys" : ""));
    }
    Outcome outcome = run(endpoint, List.of(), plan, warmup, System.out);
    TpccReport report = outcome.report();
    TpccReport.Latency newOrder = report.transactions().getFirst().latencyMillis();
    long retries = report.transactions().stream().mapToLong(TpccReport.Row::retries).sum();
    return new Measurement(
        report.tpmC(),
        newOrder.p50(),
        newOrder.p95(),
        newOrder.p99(),
        retries,
        outcome.perSecond());
  }

  TpccReport run(Endpoint primary, List<Endpoint> replicas, RunPlan plan, PrintStream out)
      throws SQLException, InterruptedException {
    return run(primary, replicas, plan, Warmup.of(plan.warmupSeconds()), out).report();
  }

  private Outcome run(
      Endpoint primary, List<Endpoint> replicas, RunPlan plan, Warmup warmup, PrintStream out)
      throws SQLException, InterruptedException {
    List<Double> perSecond;
    TpccMeter meter = new TpccMeter();
    SplittableRandom seeds = new SplittableRandom(plan.seed());
    try (TimedRun run = new TimedRun()) {
      Terminal.Pacing pacing = thinkTime ? run::pause : Terminal.Pacing.NONE;
      for (int i = 0; i < plan.threads(); i++) {
        TerminalInput input = new TerminalInput(dataset.scale(), i, plan.threads(), seeds.split());
        Terminal terminal = new Terminal(new Database(primary, isolation), input, pacing, meter);
        run.add(terminal);
        if (!replicas.isEmpty()) {
          terminal.readFrom(replicas.get(i % replicas.size()), isolation.onReplica());
        }
      }
      perSecond = run.run(plan, warmup, meter, out);
    }
    TpccReport.Setup setup =
        new TpccReport.Setup(
            primary.toString(),
            dataset.scale().warehouses(),
            plan.threads(),
            isolation.sql(),
            dataset.foreignKeys(),
            thinkTime,
            replicas.size(),
            plan.warmupSeconds(),
            plan.seed());
    return new Outcome(meter.report(setup), perSecond);
  }
}
