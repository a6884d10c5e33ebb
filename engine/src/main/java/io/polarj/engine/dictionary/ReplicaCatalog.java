package io.polarj.engine.dictionary;

import io.polarj.engine.api.TableStatistics;
import org.jspecify.annotations.NullMarked;
import org.pcollections.PMap;

/**
 * What a replica has read from the dictionary, with all changes up to an LSN. If its node is
 * promoted, the primary reads only the rows that later redo has changed.
 *
 * @param statistics the summaries by table id
 */
@NullMarked
public record ReplicaCatalog(long lsn, CatalogView view, PMap<Long, TableStatistics> statistics) {}
