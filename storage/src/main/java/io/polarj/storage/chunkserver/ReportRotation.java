package io.polarj.storage.chunkserver;

import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.StorageLimits;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * Chooses the replicas that a heartbeat reports to PolarCtrl. If they do not all fit, those that
 * were recently awake come first, and all take turns in the remaining space. The turns are slow
 * unless PolarCtrl may lack reports. Confined to one event loop.
 */
final class ReportRotation {
  private static final int MIN_TURNS = 64;

  /** PolarCtrl needs two reports of a leader to know whether its followers have caught up. */
  private static final int QUIESCENT_REPORTS = 2;

  /** PolarCtrl forgets a deleted replica after two whole rounds without it. */
  private static final int FAST_ROUNDS = 3;

  private final NavigableMap<ChunkId, Group> groups;

  /** The remaining reports of each recently awake replica, least recently reported first. */
  private final LinkedHashMap<ChunkId, Integer> recent = new LinkedHashMap<>();

  private ChunkId lastTurn;
  private int fastTurns;
  private boolean answered;

  ReportRotation(NavigableMap<ChunkId, Group> groups) {
    this.groups = groups;
  }

  /** Records that a replica has started or woken. */
  void woke(ChunkId chunk) {
    recent.put(chunk, QUIESCENT_REPORTS);
  }

  void remove(ChunkId chunk) {
    recent.remove(chunk);
    fastTurns = FAST_ROUNDS * groups.size();
  }

  /** Records PolarCtrl's reply. Without one, it may have been restarted or replaced. */
  void answered() {
    answered = true;
  }

  Collection<Group> next() {
    if (groups.size() <= StorageLimits.MAX_REPORTS) {
      return groups.values();
    }
    if (!answered) {
      fastTurns = Math.max(fastTurns, groups.size() + StorageLimits.MAX_REPORTS);
    }
    answered = false;
    TreeMap<ChunkId, Group> chosen = new TreeMap<>();
    addRecent(chosen);
    int turns = fastTurns > 0 ? StorageLimits.MAX_REPORTS - chosen.size() : MIN_TURNS;
    fastTurns = Math.max(0, fastTurns - turns);
    for (int i = 0; i < turns; i++) {
      ChunkId following = lastTurn == null ? null : groups.higherKey(lastTurn);
      lastTurn = following == null ? groups.firstKey() : following;
      chosen.put(lastTurn, groups.get(lastTurn));
    }
    return chosen.values();
  }

  private void addRecent(Map<ChunkId, Group> chosen) {
    for (int i = Math.min(recent.size(), StorageLimits.MAX_REPORTS - MIN_TURNS); i > 0; i--) {
      Map.Entry<ChunkId, Integer> oldest = recent.pollFirstEntry();
      Group group = groups.get(oldest.getKey());
      chosen.put(oldest.getKey(), group);
      int left = oldest.getValue() - (group.replica().quiescent() ? 1 : 0);
      if (left > 0) {
        recent.put(oldest.getKey(), left);
      }
    }
  }
}
