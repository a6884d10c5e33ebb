package io.polarj.bench.compare;

import io.polarj.testbed.support.Arguments;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The command-line options for the number and duration of a comparison's runs. */
final class ScheduleOptions {
  private static final int BURST_ROUNDS = 3;

  @Mixin private DurationOptions durations = new DurationOptions();

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description =
          "Runs per server, workload and thread count (default: 1; 3 for bursts or timed workloads"
              + " alone).")
  private Integer rounds;

  @Option(
      names = "--settle",
      paramLabel = "SECONDS",
      description =
          "Maximum wait for the other servers' background writes before a run (default: 30; 0 for"
              + " bursts).")
  private Integer settleSeconds;

  Comparison.Method method(boolean throughput, boolean prepared, long seed, Arguments arguments) {
    boolean sustained = throughput && durations.seconds(arguments) >= Conditions.SUSTAINED_SECONDS;

    String machine =
        "%s %s with %d processors, Java %s"
            .formatted(
                System.getProperty("os.name"),
                System.getProperty("os.arch"),
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("java.version"));
    return new Comparison.Method(
        Instant.now().truncatedTo(ChronoUnit.SECONDS).toString(),
        machine,
        arguments.atLeast(
            1, Objects.requireNonNullElse(rounds, sustained ? 1 : BURST_ROUNDS), "--rounds"),
        durations.minWarmupSeconds(arguments),
        durations.maxWarmupSeconds(sustained, arguments),
        arguments.atLeast(
            0,
            Objects.requireNonNullElse(settleSeconds, sustained ? Harness.SETTLE_SECONDS : 0),
            "--settle"),
        durations.seconds(arguments),
        prepared,
        seed);
  }
}
