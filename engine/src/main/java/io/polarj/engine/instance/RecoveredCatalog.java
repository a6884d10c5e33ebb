package io.polarj.engine.instance;

import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.statistics.StatisticsStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Loads a starting primary's catalog and statistics. A promoted node continues from those of its
 * replica, and reads only what the later logical records name. Not thread-safe.
 */
@NullMarked
final class RecoveredCatalog {
  private final List<byte[]> dictionaryChanges = new ArrayList<>();
  private final Set<Long> analyzedTables = new HashSet<>();
  private @Nullable ReplicaCatalog inherited;

  RecoveredCatalog(@Nullable ReplicaCatalog inherited) {
    this.inherited = inherited;
  }

  void logical(long endLsn, int type, byte[] payload) {
    if (inherited == null || endLsn <= inherited.lsn()) {
      return;
    }
    if (type == LogicalType.DICTIONARY.code()) {
      dictionaryChanges.add(payload);
    } else if (type == LogicalType.STATISTICS.code()) {
      analyzedTables.add(LogicalPayload.field(payload, 0));
    }
  }

  /** Recovery has read the redo between these LSNs. It must continue the inherited catalog. */
  void recovered(long checkpointLsn, long endLsn) {
    if (inherited != null && (inherited.lsn() < checkpointLsn || inherited.lsn() > endLsn)) {
      inherited = null;
    }
  }

  CatalogCache catalog(Dictionary dictionary) {
    if (inherited == null) {
      CatalogCache catalog = new CatalogCache(dictionary, CatalogView.EMPTY);
      catalog.reload(dictionary.version());
      return catalog;
    }
    CatalogCache catalog = new CatalogCache(dictionary, inherited.view());
    dictionaryChanges.forEach(dictionary::noteChange);
    catalog.publishChanges(dictionary.version());
    if (!dictionary.hasNameIndex()) {
      catalog.complete(); // Only that shows which tables the interrupted DDL has left behind.
    }
    return catalog;
  }

  StatisticsStore statistics(Dictionary dictionary, Kernel kernel) {
    StatisticsStore store = StatisticsStore.ofPrimary(dictionary.tree(), kernel);
    if (inherited == null) {
      store.reload();
    } else {
      store.adopt(inherited.statistics());
      analyzedTables.forEach(store::reload);
    }
    return store;
  }
}
