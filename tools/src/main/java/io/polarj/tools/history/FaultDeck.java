package io.polarj.tools.history;

import io.polarj.server.config.StartException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * Deals the faults of a campaign's rounds. Each fault leads a round in turn, and faults with other
 * targets join it at random.
 *
 * @param <F> a fault
 * @param <T> a fault's target, in the order of injection
 */
@NullMarked
final class FaultDeck<F extends Enum<F>, T extends Enum<T>> {
  private final List<F> allowed;
  private final Function<F, T> target;
  private final Random random;
  private final List<F> leaders = new ArrayList<>();

  FaultDeck(Set<F> allowed, Function<F, T> target, Random random) {
    this.allowed = allowed.stream().sorted().toList();
    this.target = target;
    this.random = random;
  }

  /** The faults with these names on the command line, where {@code all} names every one. */
  static <F extends Enum<F>> Set<F> parse(Class<F> type, List<String> names) {
    Set<F> all = EnumSet.allOf(type);
    Set<F> faults = EnumSet.noneOf(type);
    for (String name : names) {
      List<F> named =
          all.stream()
              .filter(fault -> name.equals("all") || name.equals(fault.toString()))
              .toList();
      if (named.isEmpty()) {
        throw new StartException("'" + name + "' is not a fault; choose all, or from " + all);
      }
      faults.addAll(named);
    }
    return faults;
  }

  /** At most one fault for each target, in the order of injection. */
  List<F> next() {
    if (leaders.isEmpty()) {
      leaders.addAll(allowed);
      Collections.shuffle(leaders, random);
    }
    F leader = leaders.removeLast();
    List<F> faults = new ArrayList<>(List.of(leader));
    allowed.stream()
        .filter(fault -> target.apply(fault) != target.apply(leader))
        .collect(Collectors.groupingBy(target, TreeMap::new, Collectors.toList()))
        .forEach((_, others) -> {
          if (random.nextInt(4) == 0) {
            faults.add(others.get(random.nextInt(others.size())));
          }
        });
    faults.sort(Comparator.comparing(target));
    return faults;
  }
}
