package io.polarj.tools.history;

import io.polarj.server.config.StartException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A pause over the limit fails a campaign only at its end, because the cluster has recovered. */
@NullMarked
final class PauseLimit {
  private final Duration limit;
  private final List<String> longPauses = new ArrayList<>();
  private Duration longest = Duration.ZERO;

  PauseLimit(Duration limit) {
    this.limit = limit;
  }

  void record(int round, Duration pause, String client) {
    longest = Collections.max(List.of(longest, pause));
    if (pause.compareTo(limit) > 0) {
      longPauses.add("round %d: %d ms for %s".formatted(round, pause.toMillis(), client));
    }
  }

  Duration longest() {
    return longest;
  }

  void check() {
    if (!longPauses.isEmpty()) {
      throw new StartException(
          "the cluster always recovered, but these pauses exceed --max-pause %d:\n  %s"
              .formatted(limit.toSeconds(), String.join("\n  ", longPauses)));
    }
  }
}
