package io.polarj.engine.api;

import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Recycled;
import io.polarj.engine.schema.TableDef;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A table or schema in the {@link RecycleBin}. Every node's catalog has the entries.
 *
 * @param table null for a schema. After DROP or TRUNCATE PARTITION, it lists all partitions of that
 *     time, and those that the statement left alone have the table id 0.
 */
@NullMarked
public record BinEntry(String name, Recycled origin, @Nullable TableDef table) {
  /** Oldest first. A schema precedes its tables. */
  public static List<BinEntry> all(Catalog catalog) {
    Stream<BinEntry> schemas =
        catalog
            .objects()
            .from(
                new ObjectKey(ObjectKey.Kind.RECYCLED, "", ""),
                key -> key.kind() == ObjectKey.Kind.RECYCLED)
            .keySet()
            .stream()
            .map(key -> Recycled.ofSchemaKey(key.name()))
            .map(origin -> new BinEntry("__database_" + origin.micros(), origin, null));
    Stream<BinEntry> tables =
        catalog.tables(Catalog.INTERNAL_SCHEMA).stream()
            .filter(table -> table.extension(Recycled.class) != null)
            .map(table -> new BinEntry(table.name(), table.extension(Recycled.class), table));
    return Stream.concat(schemas, tables)
        .sorted(Comparator.comparingLong(entry -> entry.origin.micros()))
        .toList();
  }

  /** The catalog object of a schema's entry. */
  public static ObjectKey keyOf(Recycled schema) {
    return new ObjectKey(ObjectKey.Kind.RECYCLED, "", schema.schemaKey());
  }

  /** The name in the catalog and in metadata locks. */
  public ObjectName storedName() {
    return new ObjectName(Catalog.INTERNAL_SCHEMA, name);
  }

  /** A table that is restored and dropped again has the same name, but is another entry. */
  public boolean existsIn(Catalog catalog) {
    if (table == null) {
      return catalog.objects().definition(keyOf(origin)) != null;
    }
    TableDef current = catalog.table(Catalog.INTERNAL_SCHEMA, name);
    return current != null && origin.equals(current.extension(Recycled.class));
  }

  /** The ids of the table and of its recycled leaves. */
  public List<Long> tableIds() {
    return table == null ? List.of() : Partitioning.withLeafIds(table);
  }

  /** The names of the recycled leaves; empty if the entry is a whole table. */
  public List<String> partitions() {
    return table == null || !Partitioning.tableIds(table).contains(0L)
        ? List.of()
        : Partitioning.of(table).leaves().stream()
            .filter(leaf -> leaf.tableId() != 0)
            .map(Partition::name)
            .toList();
  }
}
