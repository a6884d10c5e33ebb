package io.polarj.verify.workload;

import io.polarj.verify.workload.History.Append;
import io.polarj.verify.workload.History.Observed;
import io.polarj.verify.workload.History.Outcome;
import io.polarj.verify.workload.History.Read;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Checks a history against the final lists. Lists only grow, so each final list gives the order of
 * its writers, and the length that a reader saw places the reader in that order.
 */
final class HistoryChecker {
  private static final int MAX_FINDINGS = 20;

  /** A transaction in the dependency graph. */
  private static final class Vertex {
    final List<Vertex> successors = new ArrayList<>(2);
    int predecessors;

    void precedes(Vertex next) {
      successors.add(next);
      next.predecessors++;
    }
  }

  private final Map<Long, List<Long>> lists;
  private final Map<Long, Append> appends = new HashMap<>();
  private final Map<Long, Vertex> writers = new HashMap<>();
  private final List<Vertex> readers = new ArrayList<>();
  private final List<String> findings = new ArrayList<>();

  private HistoryChecker(Map<Long, List<Long>> lists) {
    this.lists = lists;
  }

  /** Returns the first anomalies found; empty if the history is correct. */
  static List<String> check(History history, Map<Long, List<Long>> finalLists) {
    HistoryChecker checker = new HistoryChecker(finalLists);
    history.appends().forEach(checker::checkAppend);
    finalLists.forEach(checker::checkList);
    history.reads().forEach(checker::checkRead);
    checker.checkSerializable();
    checker.checkSingleWriter();
    return checker.findings;
  }

  private void checkAppend(Append append) {
    appends.put(append.id(), append);
    int first = Collections.frequency(list(append.firstKey()), append.id());
    int second = Collections.frequency(list(append.secondKey()), append.id());
    if (first > 1 || second > 1) {
      report("duplicate append", append);
    } else if (first != second) {
      report("torn transaction", append);
    } else if (first == 0 && append.outcome() == Outcome.COMMITTED) {
      report("lost commit", append);
    } else if (first == 1 && append.outcome() == Outcome.ABORTED) {
      report("aborted transaction is visible", append);
    }
  }

  private void checkList(long key, List<Long> list) {
    long latestStart = Long.MIN_VALUE;
    for (int i = 0; i < list.size(); i++) {
      Append append = appends.get(list.get(i));
      if (append == null || (append.firstKey() != key && append.secondKey() != key)) {
        report("element that no client appended", list.get(i) + " under key " + key);
        continue;
      }
      if (acknowledgedBefore(append.id(), latestStart)) {
        report("commit ordered after a later transaction", append);
      }
      latestStart = Math.max(latestStart, append.startNanos());
      if (i > 0) {
        writer(list.get(i - 1)).precedes(writer(append.id()));
      }
    }
  }

  private void checkRead(Read read) {
    Vertex reader = new Vertex();
    readers.add(reader);
    for (Observed seen : read.lists()) {
      List<Long> list = list(seen.key());
      if (seen.length() > list.size()
          || !seen.equals(Observed.of(seen.key(), list.subList(0, seen.length())))) {
        report("read of data that was later lost", describe(read, seen));
        return;
      }
      List<Long> missed = list.subList(seen.length(), list.size());
      if (read.strict()
          && missed.stream().anyMatch(id -> acknowledgedBefore(id, read.startNanos()))) {
        report("stale strict read", describe(read, seen));
      }
      if (seen.length() > 0) {
        writer(list.get(seen.length() - 1)).precedes(reader);
      }
      if (!missed.isEmpty()) {
        reader.precedes(writer(missed.getFirst()));
      }
    }
  }

  private static String describe(Read read, Observed seen) {
    return "%s at %s, started at %d".formatted(seen, read.source(), read.startNanos());
  }

  /** Sorts the dependency graph topologically. A fractured snapshot, for example, is a cycle. */
  private void checkSerializable() {
    ArrayDeque<Vertex> ready = new ArrayDeque<>();
    Stream.concat(writers.values().stream(), readers.stream())
        .filter(vertex -> vertex.predecessors == 0)
        .forEach(ready::add);
    int unsorted = writers.size() + readers.size();
    for (; !ready.isEmpty(); unsorted--) {
      for (Vertex next : ready.remove().successors) {
        if (--next.predecessors == 0) {
          ready.add(next);
        }
      }
    }
    if (unsorted > 0) {
      report("dependency cycle", unsorted + " transactions have no serial order");
    }
  }

  /** A connection ends with its primary's term, so no other node commits between its commits. */
  private void checkSingleWriter() {
    TreeMap<Long, Append> byStart = new TreeMap<>();
    appends.values().stream()
        .filter(append -> append.outcome() == Outcome.COMMITTED)
        .filter(append -> append.serverId() != History.UNKNOWN_SERVER)
        .forEach(append -> byStart.put(append.startNanos(), append));
    Map<Long, Append> previous = new HashMap<>();
    for (Append commit : byStart.values()) {
      Append before = previous.put(commit.connection(), commit);
      if (before != null) {
        byStart.subMap(before.startNanos(), commit.startNanos()).values().stream()
            .filter(other -> other.serverId() != commit.serverId())
            .filter(other -> other.endNanos() < commit.startNanos())
            .findFirst()
            .ifPresent(other -> report("second writer", commit + " after " + other));
      }
    }
  }

  private boolean acknowledgedBefore(long id, long nanos) {
    Append append = appends.get(id);
    return append != null && append.outcome() == Outcome.COMMITTED && append.endNanos() < nanos;
  }

  private List<Long> list(long key) {
    return lists.getOrDefault(key, List.of());
  }

  private Vertex writer(long id) {
    return writers.computeIfAbsent(id, _ -> new Vertex());
  }

  private void report(String anomaly, Object evidence) {
    if (findings.size() < MAX_FINDINGS) {
      findings.add(anomaly + ": " + evidence);
    }
  }
}
