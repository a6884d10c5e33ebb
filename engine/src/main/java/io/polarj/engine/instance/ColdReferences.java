package io.polarj.engine.instance;

import io.polarj.engine.clock.ClockRows;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.CatalogView;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.lsm.LsmTrees;
import io.polarj.engine.mtr.LogicalPayload;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.TreeLatches;
import io.polarj.engine.redo.RedoGroup;
import io.polarj.engine.space.DatabaseHeader;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.ClockHistory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * Finds the cold objects that a copy of a database refers to, from its pages and its redo, without
 * opening an engine. It starts at the dictionary, so the remains of dropped tables and of
 * interrupted index builds do not count. One thread.
 */
public final class ColdReferences {
  /** The number of pages that a {@link Source} reads at a time. */
  public static final int RUN_PAGES = 64;

  /** The pages of the copy. None is older than the start of its redo. */
  @FunctionalInterface
  public interface Source {
    /** Reads an aligned run. It is short or empty if the copy lacks those pages. */
    byte[] read(long firstPageId) throws IOException;
  }

  private record Tree(int spaceId, int rootPageNo) {}

  private final MetadataPages pages;
  private final Dictionary dictionary;
  private final CatalogCache catalog;
  private final Set<Long> changedIndexes = new HashSet<>();

  /** By index id. Null until the dictionary has been read. */
  private Map<Long, Tree> coldTrees;

  private boolean dictionaryChanged = true;

  public ColdReferences(Source source) {
    pages = new MetadataPages(source);
    dictionary = new Dictionary(SystemPages.dictionaryTree(pages, new TreeLatches()), 0);
    catalog = new CatalogCache(dictionary, CatalogView.EMPTY);
  }

  /** Advances the copy by the next group of its redo. */
  public void apply(RedoGroup group) throws IOException {
    try {
      pages.apply(group, this::note);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void note(LogicalType type, byte[] payload) {
    if (type == LogicalType.DICTIONARY) {
      dictionary.noteChange(payload);
      dictionaryChanged = true;
    } else if (type == LogicalType.LSM_SHAPE) {
      changedIndexes.add(LogicalPayload.field(payload, 0));
    }
  }

  /**
   * Adds the names of the objects in use, except for the trees that have not changed since the last
   * call. The redo must have made the pages consistent.
   */
  public void collect(Set<String> names) throws IOException {
    try {
      if (dictionaryChanged) {
        readDictionary();
      }
      for (long indexId : changedIndexes) {
        Tree tree = coldTrees.get(indexId);
        if (tree != null) {
          names.addAll(LsmTrees.coldObjects(pages, tree.spaceId, tree.rootPageNo, indexId));
        }
      }
      changedIndexes.clear();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  private void readDictionary() {
    if (coldTrees == null) {
      coldTrees = Map.of();
      catalog.reload(0);
    } else {
      catalog.publishChanges(0);
    }
    Map<Long, Tree> trees = new HashMap<>();
    for (StoredTable table : catalog.coldTables()) {
      table
          .indexes()
          .forEach(
              index -> trees.put(index.indexId(), new Tree(table.spaceId(), index.rootPageNo())));
    }
    trees.keySet().stream()
        .filter(id -> !trees.get(id).equals(coldTrees.get(id)))
        .forEach(changedIndexes::add);
    coldTrees = trees;
    dictionaryChanged = false;
  }

  /** The stored history of the copy's clock. The redo must have made the pages consistent. */
  public ClockHistory clockHistory() throws IOException {
    try {
      return new ClockRows(dictionary.tree()).read();
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }

  public FormatLevel formatLevel() throws IOException {
    try {
      return DatabaseHeader.formatLevel(pages);
    } catch (UncheckedIOException e) {
      throw e.getCause();
    }
  }
}
