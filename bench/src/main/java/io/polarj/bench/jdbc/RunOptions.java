package io.polarj.bench.jdbc;

import io.polarj.testbed.support.Arguments;
import picocli.CommandLine.Option;

/** The command-line options for the concurrency and duration of a single run. */
public final class RunOptions {
  @Option(
      names = "--threads",
      paramLabel = "N",
      description = "Client threads (default: 1 for run, one per processor for prepare).")
  private Integer threads;

  @Option(
      names = "--time",
      paramLabel = "SECONDS",
      defaultValue = "10",
      description = "Measured time (default: 10).")
  private int seconds;

  @Option(
      names = "--warmup",
      paramLabel = "SECONDS",
      defaultValue = "0",
      description = "Unmeasured time before the measurement (default: 0).")
  private int warmupSeconds;

  @Option(
      names = "--report-interval",
      paramLabel = "SECONDS",
      defaultValue = "0",
      description = "Time between progress lines (default: 0, none).")
  private int intervalSeconds;

  public RunPlan plan(long seed, Arguments arguments) {
    return new RunPlan(
        threads == null ? 1 : arguments.atLeast(1, threads, "--threads"),
        arguments.atLeast(0, warmupSeconds, "--warmup"),
        arguments.atLeast(1, seconds, "--time"),
        arguments.atLeast(0, intervalSeconds, "--report-interval"),
        seed);
  }

  public int loaderThreads() {
    return threads == null ? Runtime.getRuntime().availableProcessors() : threads;
  }
}
