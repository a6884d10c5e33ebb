package io.polarj.testbed.campaign;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** The pauses that each kind of fault has caused. Not thread-safe. */
@NullMarked
public final class PauseTable {
  private final Map<String, List<Long>> millis = new LinkedHashMap<>();

  public void add(String fault, long pauseMillis) {
    millis.computeIfAbsent(fault, _ -> new ArrayList<>()).add(pauseMillis);
  }

  public Set<String> faults() {
    return Set.copyOf(millis.keySet());
  }

  public void print() {
    millis.forEach((fault, pauses) -> {
      Collections.sort(pauses);
      System.out.printf(
          "| %s | %d rounds | median %d ms | longest %d ms |%n",
          fault, pauses.size(), pauses.get(pauses.size() / 2), pauses.getLast());
    });
  }
}
