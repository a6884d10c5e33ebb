package io.polarj.verify.storage.raft;

import io.polarj.storage.raft.log.EntryHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The ground truth of what one replica's log holds durably, as observed at the simulated disk. */
final class DurableLogState {
  private final NavigableMap<Long, EntryHeader> entries = new TreeMap<>();
  private final NavigableMap<Long, EntryHeader> destroyed = new TreeMap<>();
  private long trimmed;
  private long destroyedBelow;

  void append(EntryHeader header) {
    entries.put(header.index(), header);
  }

  void truncateFrom(long index) {
    entries.tailMap(index, true).clear();
  }

  void trim(long index) {
    entries.headMap(index, true).clear();
    trimmed = Math.max(trimmed, index);
  }

  void clear() {
    entries.clear();
    trimmed = 0;
  }

  List<EntryHeader> entries() {
    return new ArrayList<>(entries.values());
  }

  /** Returns whether the request was durable here, when its index is unknown. */
  boolean holds(long client, long sequence) {
    return anyOf(entries, client, sequence) || anyOf(destroyed, client, sequence);
  }

  private static boolean anyOf(NavigableMap<Long, EntryHeader> some, long client, long sequence) {
    return some.values().stream()
        .anyMatch(e -> e.request().client() == client && e.request().sequence() == sequence);
  }

  String describe() {
    return entries.isEmpty() ? "nothing above " + trimmed : trimmed + ".." + entries.lastKey();
  }

  /**
   * Records a disk loss. Its entries are remembered, because their acknowledgments may still be in
   * flight.
   */
  void destroy() {
    destroyed.putAll(entries);
    destroyedBelow = Math.max(destroyedBelow, trimmed);
    clear();
  }

  /** Returns whether the request was durable here, even if the disk has since been destroyed. */
  boolean holds(long client, long sequence, long index) {
    if (index <= Math.max(trimmed, destroyedBelow)) {
      return true;
    }
    EntryHeader header = entries.getOrDefault(index, destroyed.get(index));
    return header != null
        && header.request().client() == client
        && header.request().sequence() == sequence;
  }
}
