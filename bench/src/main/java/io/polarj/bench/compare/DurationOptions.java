package io.polarj.bench.compare;

import io.polarj.testbed.support.Arguments;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The command-line options for the length of a run and of its warm-up. */
@NullMarked
final class DurationOptions {
  private static final int MAX_WARMUP_SECONDS = 600;

  @Option(
      names = "--time",
      paramLabel = "SECONDS",
      description = "Duration of each run (default: 120). Shorter runs are bursts.")
  private int seconds = Conditions.SUSTAINED_SECONDS;

  @Option(
      names = "--warmup",
      paramLabel = "SECONDS",
      description = "Minimum duration of the warm-up (default: 20).")
  private @Nullable Integer warmupSeconds;

  @Option(
      names = "--max-warmup",
      paramLabel = "SECONDS",
      description =
          "Extend the warm-up until flushing, purge and compaction run, up to this duration"
              + " (default: 600; no extension with --warmup, or for the bursts of compare).")
  private @Nullable Integer maxWarmupSeconds;

  int seconds(Arguments arguments) {
    return arguments.atLeast(1, seconds, "--time");
  }

  int minWarmupSeconds(Arguments arguments) {
    return arguments.atLeast(
        0, Objects.requireNonNullElse(warmupSeconds, Conditions.MIN_WARMUP_SECONDS), "--warmup");
  }

  int maxWarmupSeconds(boolean extendsByDefault, Arguments arguments) {
    int min = minWarmupSeconds(arguments);
    int byDefault = extendsByDefault && warmupSeconds == null ? MAX_WARMUP_SECONDS : min;
    return arguments.atLeast(
        min, Objects.requireNonNullElse(maxWarmupSeconds, byDefault), "--max-warmup");
  }
}
