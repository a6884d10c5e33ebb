package io.polarj.engine.trx;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The read views of the LSNs that the {@link TransactionTable}'s window has passed. Immutable.
 *
 * <p>Each open snapshot of this node has one, and so has the purge horizon. The primary does not
 * know where the snapshots of other nodes will stop the horizon next. It therefore keeps a few
 * evenly spaced <i>spare</i> views above the horizon, and purge advances from one to the next.
 */
final class ReadViews {
  static final ReadViews NONE = new ReadViews(List.of());
  static final int MAX_SPARES = 64;

  private final List<ReadView> views;
  private final long[] lsns;

  private ReadViews(Collection<ReadView> ascending) {
    views = List.copyOf(ascending);
    lsns = views.stream().mapToLong(ReadView::lsn).toArray();
  }

  /** The newest view at or below the LSN. */
  ReadView floor(long lsn) {
    int found = Arrays.binarySearch(lsns, lsn);
    int index = found >= 0 ? found : -found - 2;
    return index < 0 ? ReadView.EMPTY : views.get(index);
  }

  /** Adds views, and drops those that neither the snapshots nor purge need. */
  ReadViews update(List<ReadView> added, Set<Long> snapshots, long horizon) {
    NavigableMap<Long, ReadView> kept = new TreeMap<>();
    views.forEach(view -> kept.put(view.lsn(), view));
    added.forEach(view -> kept.put(view.lsn(), view));
    Long ofHorizon = kept.floorKey(horizon);
    if (ofHorizon != null) {
      kept.headMap(ofHorizon).keySet().retainAll(snapshots);
    }
    List<Long> spares = new ArrayList<>(kept.tailMap(horizon, false).keySet());
    spares.removeAll(snapshots);
    while (spares.size() > MAX_SPARES) {
      kept.remove(spares.remove(densest(spares)));
    }
    return new ReadViews(kept.values());
  }

  /** The index of the LSN whose removal leaves the smallest gap. */
  private static int densest(List<Long> lsns) {
    int best = 1;
    for (int i = 2; i < lsns.size() - 1; i++) {
      if (lsns.get(i + 1) - lsns.get(i - 1) < lsns.get(best + 1) - lsns.get(best - 1)) {
        best = i;
      }
    }
    return best;
  }
}
