package io.polarj.verify.mutants;

import io.polarj.verify.mutants.TestRunner.Result;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the mutants that the methods of one test class detect, by group testing. The methods run
 * with all surviving mutants enabled together, so survivors cost one run of the tests in all, and
 * not one each. After a failure, the search divides the mutants that the method has reached.
 *
 * <p>A mutant is detected only by a method that reaches it and fails with it alone, and that passes
 * without it. Mutants that hide each other can therefore only lower the score.
 */
@NullMarked
final class MutantSearch {
  /** A method hangs if it takes this much longer than five times its run without mutants. */
  private static final Duration GRACE = Duration.ofSeconds(20);

  /** A failure needs a new JVM, or waits for a hang. A short method thus gets small groups. */
  private static final Duration FAILURE_COST = Duration.ofSeconds(10);

  private static final Duration LIMIT_WITHOUT_MUTANTS = Duration.ofMinutes(20);

  private final TestRunner runner;
  private final Journal journal;

  MutantSearch(TestRunner runner, Journal journal) {
    this.runner = runner;
    this.journal = journal;
  }

  /** A method that takes longer than {@code usualLimit} is treated like one that fails. */
  void search(List<String> methods, Duration usualLimit) throws IOException, InterruptedException {
    List<String> remaining = new ArrayList<>(methods);
    while (!remaining.isEmpty() && !journal.survivors().isEmpty()) {
      Result result = runner.run(List.copyOf(remaining), journal.survivors(), usualLimit);
      if (result.passed()) {
        journal.reached(result.reached(), remaining.getFirst());
        return;
      }
      String failed = result.failed(remaining);
      journal.reached(result.reached(), failed);
      remaining.removeAll(result.started());
      remaining.remove(failed);
      examine(failed, result.reached());
    }
  }

  private void examine(String method, Set<Integer> reached)
      throws IOException, InterruptedException {
    Result original = runner.run(List.of(method), Set.of(), LIMIT_WITHOUT_MUTANTS);
    if (!original.passed()) {
      journal.failsWithoutMutants(method);
      return;
    }
    if (original.time().compareTo(GRACE) < 0) {
      // The JVM was probably new, which takes most of a short method's time.
      original = runner.run(List.of(method), Set.of(), LIMIT_WITHOUT_MUTANTS);
    }
    // A failure keeps the method from reaching further mutants, so it runs until it passes.
    Set<Integer> suspects = reached;
    while (divide(method, original.time(), shuffled(suspects, method))) {
      Result result = run(method, original.time(), journal.survivors());
      journal.reached(result.reached(), method);
      suspects = result.passed() ? Set.of() : result.reached();
    }
  }

  /** Concurrent searches then do not try the same mutants at the same time. */
  private static List<Integer> shuffled(Set<Integer> mutants, String method) {
    List<Integer> order = new ArrayList<>(new TreeSet<>(mutants));
    Collections.shuffle(order, new Random(method.hashCode()));
    return order;
  }

  /** Returns whether the method detects one of the suspects. */
  private boolean divide(String method, Duration time, List<Integer> suspects)
      throws IOException, InterruptedException {
    int groups = Math.clamp(FAILURE_COST.dividedBy(time.plusMillis(1)), 2, Switches.MAX_MUTANTS);
    int size = Math.ceilDiv(suspects.size(), groups);
    boolean found = false;
    for (int from = 0; from < suspects.size(); from += size) {
      List<Integer> group =
          new ArrayList<>(suspects.subList(from, Math.min(from + size, suspects.size())));
      group.retainAll(journal.survivors());
      if (group.isEmpty()) {
        continue;
      }
      Result result = run(method, time, Set.copyOf(group));
      if (result.passed() || result.reached().isEmpty()) {
        continue;
      }
      if (group.size() == 1) {
        journal.detected(group.getFirst(), method);
        found = true;
      } else {
        found |= divide(method, time, group);
      }
    }
    return found;
  }

  private Result run(String method, Duration time, Set<Integer> mutants)
      throws IOException, InterruptedException {
    return runner.run(List.of(method), mutants, time.multipliedBy(5).plus(GRACE));
  }
}
