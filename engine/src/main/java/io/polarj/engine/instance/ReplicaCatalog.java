package io.polarj.engine.instance;

import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.statistics.StatisticsStore;
import org.jspecify.annotations.NullMarked;

/**
 * What a replica has read from the dictionary, with all changes up to an LSN. If its node is
 * promoted, the primary reads only the rows that later redo has changed.
 */
@NullMarked
public record ReplicaCatalog(long lsn, CatalogView view, StatisticsStore.Summaries statistics) {}
