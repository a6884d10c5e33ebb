package io.polarj.verify.statements;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.function.Supplier;

/** The seeded choices of a generator. */
final class Dice {
  private final SplittableRandom random;

  Dice(long seed) {
    random = new SplittableRandom(seed);
  }

  int below(int bound) {
    return random.nextInt(bound);
  }

  int between(int min, int max) {
    return random.nextInt(min, max + 1);
  }

  boolean percent(int chance) {
    return below(100) < chance;
  }

  /** Returns {@code text} with the given chance in percent, and otherwise nothing. */
  String maybe(int chance, String text) {
    return percent(chance) ? text : "";
  }

  String pick(String... choices) {
    return choices[below(choices.length)];
  }

  <T> T pick(List<T> choices) {
    return choices.get(below(choices.size()));
  }

  <T> List<T> shuffled(List<T> items) {
    List<T> copy = new ArrayList<>(items);
    Collections.shuffle(copy, random);
    return copy;
  }

  /** Between 1 and {@code max} of the items, in random order. */
  <T> List<T> some(int max, List<T> items) {
    return shuffled(items).subList(0, between(1, Math.min(max, items.size())));
  }

  /** Between {@code min} and {@code max} generated items, separated by commas. */
  String list(int min, int max, Supplier<String> item) {
    StringJoiner items = new StringJoiner(", ");
    for (int count = between(min, max); count > 0; count--) {
      items.add(item.get());
    }
    return items.toString();
  }
}
