package io.polarj.verify.storage;

import io.polarj.verify.storage.fault.FaultPlan;
import java.util.ArrayList;
import java.util.List;

/**
 * Minimizes a failing run: fewer faults (by delta debugging), fewer clients and less virtual time,
 * while violating the same invariant. Omitting a fault changes everything after it, so the result
 * always fails but need not be minimal.
 */
final class Shrinker {
  private final NamedScenario scenario;
  private final long seed;
  private final int maxRuns;
  private String invariant;
  private RunConfig best;
  private Run failing;
  private int runs;

  Shrinker(NamedScenario scenario, long seed, int maxRuns) {
    this.scenario = scenario;
    this.seed = seed;
    this.maxRuns = maxRuns;
  }

  /** Returns null if the seed passes. */
  RunConfig shrink(RunConfig whole) {
    failing = scenario.run(seed, whole);
    if (failing.passed()) {
      return null;
    }
    invariant = failing.invariant();
    best = whole;
    try {
      shorten();
      dropClients();
      dropFaults();
      shorten();
      dropFaults();
    } catch (OutOfRuns enough) {
      return best;
    }
    return best;
  }

  Run failing() {
    return failing;
  }

  int runs() {
    return runs;
  }

  private static final class OutOfRuns extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Returns whether the configuration still fails, and keeps it if so. */
  private boolean fails(RunConfig config) {
    if (runs++ >= maxRuns) {
      throw new OutOfRuns();
    }
    Run run = scenario.run(seed, config);
    if (!run.invariant().equals(invariant)) {
      return false;
    }
    best = config;
    failing = run;
    return true;
  }

  private void shorten() {
    for (int percent : new int[] {10, 25, 50, 75, 90}) {
      int millis = best.chaosMillis() * percent / 100;
      if (millis > 0 && fails(best.withChaos(millis))) {
        return;
      }
    }
  }

  private void dropClients() {
    for (int clients = 1; clients < best.clients(); clients++) {
      if (fails(best.withClients(clients))) {
        return;
      }
    }
  }

  private void dropFaults() {
    List<Integer> left = new ArrayList<>(failing.trace().numbers());
    if (left.isEmpty() || fails(best.with(FaultPlan.only(List.of())))) {
      return;
    }
    int parts = 2;
    while (left.size() > 1) {
      int size = (left.size() + parts - 1) / parts;
      boolean smaller = false;
      for (int from = 0; from < left.size() && !smaller; from += size) {
        List<Integer> rest = new ArrayList<>(left);
        rest.subList(from, Math.min(from + size, left.size())).clear();
        if (fails(best.with(FaultPlan.only(rest)))) {
          left = rest;
          smaller = true;
        }
      }
      if (!smaller && size == 1) {
        return;
      }
      parts = smaller ? Math.max(2, parts - 1) : Math.min(left.size(), parts * 2);
    }
  }
}
