package io.polarj.tools.history;

import io.polarj.server.config.StartException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** What a campaign has done so far, for the report of a failure. */
@NullMarked
final class CampaignLog {
  private final long seed;
  private final Path directory;
  private final Duration pauseLimit;
  private final List<String> rounds = new ArrayList<>();
  private final List<String> longPauses = new ArrayList<>();
  private String phase = "the start";
  private Duration longestPause = Duration.ZERO;

  CampaignLog(long seed, Path directory, Duration pauseLimit) {
    this.seed = seed;
    this.directory = directory;
    this.pauseLimit = pauseLimit;
  }

  /** Returns the round's description, whose time is that of the roles' logs. */
  String beginRound(int number, String faults) {
    phase = "round " + number;
    rounds.add(
        "%s at %s: %s".formatted(phase, Instant.now().truncatedTo(ChronoUnit.SECONDS), faults));
    return rounds.getLast();
  }

  void beginPhase(String name) {
    phase = name;
  }

  /** A pause over the limit does not end the campaign, because the cluster has recovered. */
  void recordPause(Duration pause, String details) {
    if (pause.compareTo(longestPause) > 0) {
      longestPause = pause;
    }
    if (pause.compareTo(pauseLimit) > 0) {
      longPauses.add("%s: %d ms for %s".formatted(phase, pause.toMillis(), details));
    }
  }

  Duration longestPause() {
    return longestPause;
  }

  void requireShortPauses() {
    if (!longPauses.isEmpty()) {
      throw new StartException(
          "the cluster always recovered, but these pauses exceed --max-pause %d:\n  %s"
              .formatted(pauseLimit.toSeconds(), String.join("\n  ", longPauses)));
    }
  }

  String report(String cause) {
    return """
    the campaign with --seed %d has failed in %s: %s
    The faults so far:
      %s
    The data and logs are kept in %s: see h*/log and h*.out\
    """
        .formatted(
            seed, phase, cause, rounds.isEmpty() ? "none" : String.join("\n  ", rounds), directory);
  }
}
