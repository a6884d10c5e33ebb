package io.polarj.sql.memory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * A statement that may hold memory which nothing counts. The JVM does not tell what a thread
 * retains, so the choice among suspects rests on an upper bound.
 *
 * @param boundBytes the most that the statement can hold uncounted
 */
@NullMarked
record Suspect<S>(S statement, long boundBytes) {
  /**
   * Chooses statements until their bounds add up to {@code wantedBytes}, and at least one.
   *
   * <p>A long scan that only makes garbage has a high bound too, if the heap grew while it ran.
   * Among the bounds of at least a third of the highest, the latest statement therefore comes
   * first: the heap has grown since it began, and had not grown much before.
   *
   * @param suspects in the order in which they began
   */
  static <S> List<S> choose(List<Suspect<S>> suspects, long wantedBytes) {
    long high = suspects.stream().mapToLong(Suspect::boundBytes).max().orElse(0) / 3;
    List<Suspect<S>> ranked = new ArrayList<>(suspects.reversed());
    ranked.sort(Comparator.comparingLong(suspect -> -Math.min(suspect.boundBytes(), high)));
    List<S> chosen = new ArrayList<>();
    long bytes = 0;
    for (Suspect<S> suspect : ranked) {
      chosen.add(suspect.statement());
      bytes += suspect.boundBytes();
      if (bytes >= wantedBytes) {
        break;
      }
    }
    return chosen;
  }
}
