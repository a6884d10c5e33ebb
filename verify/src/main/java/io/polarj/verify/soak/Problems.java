package io.polarj.verify.soak;

import java.util.ArrayList;
import java.util.List;

/** The failures of a run. A few do not end it, so that its samples remain useful. Thread-safe. */
final class Problems {
  private static final int LIMIT = 200;

  private final List<String> all = new ArrayList<>();

  synchronized void add(String problem) {
    if (!tooMany()) {
      all.add(problem);
      System.out.println("FAILED: " + problem);
    }
  }

  synchronized boolean tooMany() {
    return all.size() >= LIMIT;
  }

  synchronized List<String> all() {
    return List.copyOf(all);
  }
}
