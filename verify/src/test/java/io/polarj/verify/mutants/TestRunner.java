package io.polarj.verify.mutants;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Runs test methods with some mutants of a sample enabled. */
@NullMarked
interface TestRunner {
  /**
   * The outcome of a run.
   *
   * @param started the methods that began, in order
   * @param reached the enabled mutants whose code ran
   */
  record Result(boolean passed, List<String> started, Set<Integer> reached, Duration time) {
    /** A failure in the setup of the class counts as one of its first method. */
    String failed(List<String> requested) {
      return started.isEmpty() ? requested.getFirst() : started.getLast();
    }
  }

  /** Stops at the first method that fails, or that takes longer than the limit. */
  Result run(List<String> methods, Set<Integer> mutants, Duration limit)
      throws IOException, InterruptedException;
}
