package io.polarj.engine.dictionary;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableIndex;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/** The entries of one {@link TableIndex}. Immutable. */
final class IndexedTables {
  private record Entry(String key, ObjectName table) {}

  private static final ObjectName FIRST_NAME = new ObjectName("", "");

  private final TableIndex index;
  private final TreePSet<Entry> entries;
  private final TreePMap<ObjectName, List<Entry>> entriesByTable;

  private IndexedTables(
      TableIndex index, TreePSet<Entry> entries, TreePMap<ObjectName, List<Entry>> entriesByTable) {
    this.index = index;
    this.entries = entries;
    this.entriesByTable = entriesByTable;
  }

  static IndexedTables empty(TableIndex index) {
    return new IndexedTables(
        index,
        TreePSet.empty(Comparator.comparing(Entry::key).thenComparing(Entry::table)),
        TreePMap.empty());
  }

  /** Replaces the entries of a name. {@code table} is null if the name no longer exists. */
  IndexedTables with(ObjectName name, StoredTable table) {
    List<Entry> own =
        table == null
            ? List.of()
            : index.keys(table.def()).map(key -> new Entry(key, name)).toList();
    return new IndexedTables(
        index,
        entries.minusAll(entriesByTable.getOrDefault(name, List.of())).plusAll(own),
        own.isEmpty() ? entriesByTable.minus(name) : entriesByTable.plus(name, own));
  }

  /** The tables with a key that starts with the prefix, ordered by name. */
  Set<ObjectName> find(String prefix) {
    Set<ObjectName> found = new TreeSet<>();
    for (Entry entry = entries.ceiling(new Entry(prefix, FIRST_NAME));
        entry != null && entry.key().startsWith(prefix);
        entry = entries.higher(entry)) {
      found.add(entry.table());
    }
    return found;
  }
}
