package io.polarj.engine.history;

import io.polarj.engine.error.EngineException;
import io.polarj.platform.clock.ClockHistory;
import io.polarj.platform.clock.ClockPeriod;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the moment that the time of an AS OF clause names, or explains why it names none or
 * several.
 *
 * @param window the history of the clock, limited to the window
 * @param refusal creates the error for a cause
 */
@NullMarked
record WindowTimes(ClockHistory window, Function<String, EngineException> refusal) {
  static final String NO_HISTORY = "it has no recorded history";
  static final String TOO_EARLY = "it is before the flashback window";
  static final String NOT_RECORDED =
      "it is in the future or has not been recorded; the closest earlier time is ";

  private static final int MAX_NAMED_CANDIDATES = 3;

  long databaseMicros(long wallMicros) {
    if (window.periods().isEmpty()) {
      throw refusal.apply(NO_HISTORY);
    }
    List<ClockPeriod> showing = window.showing(wallMicros);
    if (showing.size() == 1) {
      return showing.getFirst().databaseMicros(wallMicros);
    }
    if (!showing.isEmpty()) {
      throw refusal.apply(repeated(showing, wallMicros));
    }
    long newest = window.periods().getLast().lastWallMicros();
    if (wallMicros > newest) {
      throw refusal.apply(NOT_RECORDED + Micros.literal(newest));
    }
    List<ClockHistory.Transition> skipping = window.skipping(wallMicros);
    if (skipping.isEmpty()) {
      throw refusal.apply(TOO_EARLY);
    }
    if (skipping.size() == 1 && !skipping.getFirst().showsStep()) {
      return skipping.getFirst().before().lastMicros(); // No primary was running.
    }
    throw refusal.apply(
        "the primary's clock skipped it; the clock went "
            + skipping.reversed().stream()
                .limit(MAX_NAMED_CANDIDATES)
                .map(each ->
                    "from %s to %s"
                        .formatted(
                            Micros.literal(each.fromWallMicros()),
                            Micros.literal(each.toWallMicros())))
                .collect(Collectors.joining(" and ")));
  }

  private String repeated(List<ClockPeriod> showing, long wallMicros) {
    long now = window.periods().getLast().lastMicros();
    String candidates =
        showing.reversed().stream()
            .limit(MAX_NAMED_CANDIDATES)
            .map(period -> (now - period.databaseMicros(wallMicros)) / 1e6)
            .map(seconds -> String.format(Locale.ROOT, "%.1f s", seconds))
            .collect(Collectors.joining(" and "));
    // Two periods overlap from the second earliest start to the second latest end.
    long first = showing.stream().map(ClockPeriod::firstWallMicros).sorted().toList().get(1);
    long last =
        showing.stream().map(ClockPeriod::lastWallMicros).sorted().toList().reversed().get(1);
    return "the primary's clock stepped back, and showed it %s ago; choose a time up to %s or from %s on"
        .formatted(
            candidates,
            Micros.literal(first - 1),
            Micros.literal(last + ClockHistory.READING_INTERVAL_MICROS + 1));
  }
}
