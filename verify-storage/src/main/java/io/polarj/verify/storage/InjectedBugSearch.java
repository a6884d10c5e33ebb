package io.polarj.verify.storage;

import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;

/** Searches for the first run that detects each injected bug. */
final class InjectedBugSearch {
  private final PrintStream out;
  private final List<InjectedBugCase> rows;
  private final long maxRuns;
  private final AtomicInteger next = new AtomicInteger();
  private final AtomicInteger missed = new AtomicInteger();

  /** {@code maxRuns} limits the attempts per bug. */
  InjectedBugSearch(PrintStream out, List<InjectedBugCase> rows, long maxRuns) {
    this.out = out;
    this.rows = rows;
    this.maxRuns = maxRuns;
  }

  /** Returns the number of undetected bugs. */
  int search(int threads) {
    out.println("| bug | scenario | first seed | detected as |");
    Workers.run(
        threads,
        worker -> {
          for (int at = next.getAndIncrement(); at < rows.size(); at = next.getAndIncrement()) {
            search(rows.get(at));
          }
        });
    return missed.get();
  }

  private void search(InjectedBugCase row) {
    for (long seed = 1; seed <= maxRuns; seed++) {
      Optional<String> violated = row.attempt().apply(seed);
      if (violated.isPresent()) {
        out.printf("| %s | %s | %d | %s |%n", row.name(), row.where(), seed, violated.get());
        return;
      }
    }
    missed.incrementAndGet();
    out.printf("| %s | %s | none of %d | |%n", row.name(), row.where(), maxRuns);
  }
}
