package io.polarj.bench.compare;

import io.polarj.bench.jdbc.Arguments;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import picocli.CommandLine.Option;

/** The command-line options for the number and duration of a comparison's runs. */
final class ScheduleOptions {
  private static final int BURST_ROUNDS = 3;
  private static final int MAX_WARMUP_SECONDS = 600;
  private static final int SETTLE_SECONDS = 30;

  @Option(
      names = "--time",
      paramLabel = "SECONDS",
      description = "Duration of each run (default: 120). Shorter runs are bursts.")
  private int seconds = Conditions.SUSTAINED_SECONDS;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description =
          "Runs per server, workload and thread count (default: 1; 3 for bursts or timed workloads"
              + " alone).")
  private Integer rounds;

  @Option(
      names = "--warmup",
      paramLabel = "SECONDS",
      description = "Minimum duration of the warm-up (default: 20).")
  private Integer warmupSeconds;

  @Option(
      names = "--max-warmup",
      paramLabel = "SECONDS",
      description =
          "Extend the warm-up until flushing, purge and compaction run, up to this duration"
              + " (default: 600; no extension for bursts or with --warmup).")
  private Integer maxWarmupSeconds;

  @Option(
      names = "--settle",
      paramLabel = "SECONDS",
      description =
          "Maximum wait for the other servers' background writes before a run (default: 30; 0 for"
              + " bursts).")
  private Integer settleSeconds;

  Comparison.Method method(boolean throughput, boolean prepared, long seed, Arguments arguments) {
    boolean sustained = throughput && seconds >= Conditions.SUSTAINED_SECONDS;
    int minWarmup = Objects.requireNonNullElse(warmupSeconds, Conditions.MIN_WARMUP_SECONDS);
    int maxWarmup =
        Objects.requireNonNullElse(
            maxWarmupSeconds, sustained && warmupSeconds == null ? MAX_WARMUP_SECONDS : minWarmup);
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
        arguments.atLeast(0, minWarmup, "--warmup"),
        arguments.atLeast(minWarmup, maxWarmup, "--max-warmup"),
        arguments.atLeast(
            0,
            Objects.requireNonNullElse(settleSeconds, sustained ? SETTLE_SECONDS : 0),
            "--settle"),
        arguments.atLeast(1, seconds, "--time"),
        prepared,
        seed);
  }
}
