package io.polarj.engine.dictionary;

import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableIndex;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListSet;

/** The entries of one {@link TableIndex}. One thread changes them, and any thread may read. */
final class IndexedTables {
  private record Entry(String key, ObjectName table) {}

  private static final ObjectName FIRST_NAME = new ObjectName("", "");

  private final TableIndex index;
  private final NavigableSet<Entry> entries =
      new ConcurrentSkipListSet<>(Comparator.comparing(Entry::key).thenComparing(Entry::table));
  private final Map<ObjectName, List<Entry>> entriesByTable = new HashMap<>();

  IndexedTables(TableIndex index) {
    this.index = index;
  }

  /** Replaces the entries of a name. {@code table} is null if the name no longer exists. */
  void put(ObjectName name, StoredTable table) {
    entriesByTable.getOrDefault(name, List.of()).forEach(entries::remove);
    List<Entry> own =
        table == null
            ? List.of()
            : index.keys(table.def()).map(key -> new Entry(key, name)).toList();
    entries.addAll(own);
    entriesByTable.compute(name, (_, _) -> own.isEmpty() ? null : own);
  }

  /** The tables with a key that starts with the prefix, ordered by name. */
  Set<ObjectName> find(String prefix) {
    Set<ObjectName> found = new TreeSet<>();
    for (Entry entry : entries.tailSet(new Entry(prefix, FIRST_NAME))) {
      if (!entry.key().startsWith(prefix)) {
        break;
      }
      found.add(entry.table());
    }
    return found;
  }
}
