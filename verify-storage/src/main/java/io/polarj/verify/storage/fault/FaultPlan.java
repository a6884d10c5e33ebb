package io.polarj.verify.storage.fault;

import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Selects which of a seed's faults are injected: all of them, or only the listed numbers. */
public final class FaultPlan {
  public static final FaultPlan ALL = new FaultPlan(null);

  private final NavigableSet<Integer> numbers;

  private FaultPlan(NavigableSet<Integer> numbers) {
    this.numbers = numbers;
  }

  public static FaultPlan only(List<Integer> numbers) {
    return new FaultPlan(new TreeSet<>(numbers));
  }

  /** Parses the format of {@link #toString}. */
  public static FaultPlan parse(String text) {
    if (text.equals("all")) {
      return ALL;
    }
    NavigableSet<Integer> numbers = new TreeSet<>();
    for (String part : text.equals("none") ? new String[0] : text.split(",")) {
      numbers.add(Integer.parseInt(part));
    }
    return new FaultPlan(numbers);
  }

  public boolean allows(int number) {
    return numbers == null || numbers.contains(number);
  }

  public boolean isEmpty() {
    return numbers != null && numbers.isEmpty();
  }

  @Override
  public String toString() {
    if (numbers == null) {
      return "all";
    }
    return numbers.isEmpty()
        ? "none"
        : numbers.stream().map(String::valueOf).collect(Collectors.joining(","));
  }
}
