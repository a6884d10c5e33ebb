package io.polarj.verify.operator;

import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Counts what the histories have done. Thread-safe. */
@NullMarked
final class Tally {
  final Map<String, Integer> accepted = new ConcurrentSkipListMap<>();
  final Map<String, Integer> refused = new ConcurrentSkipListMap<>();

  void count(String feature, boolean wasAccepted) {
    (wasAccepted ? accepted : refused).merge(feature, 1, Integer::sum);
  }

  @Override
  public String toString() {
    return Stream.concat(accepted.keySet().stream(), refused.keySet().stream())
        .sorted()
        .distinct()
        .map(name ->
            "%6d %6d refused  %s"
                .formatted(accepted.getOrDefault(name, 0), refused.getOrDefault(name, 0), name))
        .collect(Collectors.joining("\n"));
  }
}
