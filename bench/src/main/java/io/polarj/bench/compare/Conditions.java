package io.polarj.bench.compare;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.ArrayList;
import java.util.List;

/**
 * How one round was measured. The component names are the keys of the JSON output.
 *
 * @param notRunning the background work that had not begun when the warm-up ended
 */
record Conditions(int warmupSeconds, List<String> notRunning, int seconds) {
  static final int SUSTAINED_SECONDS = 120;

  /** The time that a JIT compiler needs. */
  static final int MIN_WARMUP_SECONDS = 20;

  @JsonProperty
  boolean sustained() {
    return shortfalls().isEmpty();
  }

  String label() {
    return sustained() ? "sustained" : "burst: " + String.join(", ", shortfalls());
  }

  private List<String> shortfalls() {
    List<String> shortfalls = new ArrayList<>();
    if (seconds < SUSTAINED_SECONDS) {
      shortfalls.add("only " + seconds + " s");
    }
    if (warmupSeconds < MIN_WARMUP_SECONDS) {
      shortfalls.add("not warmed up");
    } else {
      notRunning.forEach(work -> shortfalls.add("no " + work + " in the warm-up"));
    }
    return shortfalls;
  }
}
