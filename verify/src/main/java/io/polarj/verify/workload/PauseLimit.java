package io.polarj.verify.workload;

import io.polarj.server.config.StartException;
import io.polarj.verify.workload.ClientThreads.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** A pause over the limit fails a campaign only at its end, because the cluster has recovered. */
@NullMarked
public final class PauseLimit {
  private final Duration limit;
  private final String name;
  private final List<String> longPauses = new ArrayList<>();
  private Duration longest = Duration.ZERO;

  /** {@code name} is what a failure calls the limit. */
  public PauseLimit(Duration limit, String name) {
    this.limit = limit;
    this.name = name;
  }

  /** Records and prints the longest pause of any of these clients since the faults began. */
  void record(int round, List<Client> clients) {
    long now = System.nanoTime();
    clients.stream()
        .max(Comparator.comparing(client -> client.progress().longestPause(now)))
        .ifPresent(client -> {
          Duration pause = client.progress().longestPause(now);
          System.out.printf("  the longest pause was %d ms, for %s%n", pause.toMillis(), client);
          record(round, pause, client.toString());
        });
  }

  void record(int round, Duration pause, String client) {
    longest = Collections.max(List.of(longest, pause));
    if (pause.compareTo(limit) > 0) {
      longPauses.add("round %d: %d ms for %s".formatted(round, pause.toMillis(), client));
    }
  }

  public Duration longest() {
    return longest;
  }

  public void check() {
    if (!longPauses.isEmpty()) {
      throw new StartException(
          "the cluster always recovered, but these pauses exceed %s, %d s:\n  %s"
              .formatted(name, limit.toSeconds(), String.join("\n  ", longPauses)));
    }
  }
}
