package io.polarj.bench;

import io.polarj.bench.compare.CompareCommand;
import io.polarj.bench.compare.CostCommand;
import io.polarj.bench.jmh.JmhCommand;
import io.polarj.bench.roundtrips.RoundTripsCommand;
import io.polarj.bench.scale.LimitsCommand;
import io.polarj.bench.scale.ScaleCommand;
import io.polarj.bench.storage.FailoverCommand;
import io.polarj.bench.storage.HopCommand;
import io.polarj.bench.storage.RecoveryCommand;
import io.polarj.bench.storage.RestartCommand;
import io.polarj.bench.sysbench.SysbenchCommand;
import io.polarj.bench.tpcc.TpccCommand;
import io.polarj.bench.vectors.VectorsCommand;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** {@code polarj bench}: load generators and micro-benchmarks. */
@Command(
    name = "bench",
    mixinStandardHelpOptions = true,
    description = "Load generators and micro-benchmarks.",
    subcommands = {
      SysbenchCommand.class,
      TpccCommand.class,
      CompareCommand.class,
      CostCommand.class,
      JmhCommand.class,
      FailoverCommand.class,
      HopCommand.class,
      LimitsCommand.class,
      RecoveryCommand.class,
      RestartCommand.class,
      RoundTripsCommand.class,
      ScaleCommand.class,
      VectorsCommand.class
    })
public final class BenchCommand implements Runnable {
  @CommandLine.Spec private CommandLine.Model.CommandSpec spec;

  @Override
  public void run() {
    spec.commandLine().usage(System.out);
  }
}
