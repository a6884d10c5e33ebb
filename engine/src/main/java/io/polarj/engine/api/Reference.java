package io.polarj.engine.api;

import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.TableDef;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** A foreign key together with the table that declares it. */
public record Reference(TableDef child, ForeignKey key) {
  private static final TableIndex BY_PARENT =
      table ->
          table.foreignKeys().stream()
              .map(key -> TableIndex.key(key.parentSchema(), key.parentTable()));

  /** Finds tables by the {@link TableIndex#key} of a parent. */
  @Internal
  public static TableIndex byParent() {
    return BY_PARENT;
  }

  /** All foreign keys of these tables, in InnoDB's order of evaluation: by schema and key name. */
  public static List<Reference> declaredBy(Stream<TableDef> tables) {
    return tables
        .flatMap(table -> table.foreignKeys().stream().map(key -> new Reference(table, key)))
        .sorted(
            Comparator.comparing((Reference r) -> r.child.schema())
                .thenComparing(r -> r.key.name()))
        .toList();
  }

  public ObjectName parent() {
    return new ObjectName(key.parentSchema(), key.parentTable());
  }
}
