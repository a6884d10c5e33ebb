package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexOptions;
import io.polarj.engine.schema.KeyVersions;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.ddl.ColumnAlteration.Column;
import io.polarj.sql.parse.ast.Statement.AlterAction;
import io.polarj.sql.parse.ast.Statement.IndexPart;
import io.polarj.sql.parse.ast.Statement.IndexSpec;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Resolves the index clauses of one ALTER TABLE. DROP, RENAME and ALTER INDEX name indexes of the
 * old table, whose parts follow their columns. Added indexes use the new column names. Immutable.
 */
final class IndexAlteration {
  private final TableDef old;
  private final List<Column> columns;
  private final List<IndexSpec> indexes = new ArrayList<>();
  private final List<IndexDef> dropped = new ArrayList<>();
  private final Map<String, IndexDef> predecessors = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  private final List<IndexSpec> added = new ArrayList<>();

  IndexAlteration(TableDef old, List<AlterAction> actions, List<Column> columns, Session session) {
    this.old = old;
    this.columns = columns;
    Clauses clauses = new Clauses(actions);
    for (IndexDef index : old.indexes()) {
      if (index.columns().isEmpty()) {
        predecessors.put(index.name(), index);
      } else if (clauses.take(
              AlterAction.DropIndex.class, AlterAction.DropIndex::name, index.name())
          != null) {
        drop(index);
      } else {
        keep(index, clauses);
      }
    }
    for (AlterAction clause : clauses.remaining(AlterAction.class)) {
      switch (clause) {
        case AlterAction.AddIndex add -> added.add(SearchIndexes.inSession(add.index(), session));
        case AlterAction.PutColumn put -> added.addAll(put.indexes());
        case AlterAction.DropIndex drop -> throw SqlError.CANT_DROP_FIELD_OR_KEY.with(drop.name());
        default -> {}
      }
    }
    for (AlterAction.RenameIndex rename : clauses.remaining(AlterAction.RenameIndex.class)) {
      throw SqlError.KEY_DOES_NOT_EXIST.with(rename.from(), old.name());
    }
    for (AlterAction.IndexVisibility alter : clauses.remaining(AlterAction.IndexVisibility.class)) {
      throw SqlError.KEY_DOES_NOT_EXIST.with(alter.name(), old.name());
    }
    indexes.addAll(added);
  }

  /** A primary key that is added again unchanged continues, unless its sort keys are outdated. */
  private void drop(IndexDef index) {
    if (index.primary() && KeyVersions.outdatedIndexes(old).isEmpty()) {
      predecessors.put(index.name(), index);
    } else {
      dropped.add(index);
    }
  }

  /** An index disappears with its last column. */
  private void keep(IndexDef index, Clauses clauses) {
    List<IndexPart> parts =
        TableDefinition.spec(index, old).parts().stream()
            .flatMap(part -> successor(part).stream())
            .toList();
    if (parts.isEmpty()) {
      return;
    }
    AlterAction.RenameIndex rename =
        clauses.take(AlterAction.RenameIndex.class, AlterAction.RenameIndex::from, index.name());
    if (rename != null && index.primary()) {
      throw SqlError.WRONG_NAME_FOR_INDEX.with(rename.from());
    }
    String name = rename == null ? index.name() : rename.to();
    // A foreign key's index is no longer replaceable once the user has named it.
    IndexOptions options = rename == null ? visibility(index, clauses) : index.options().explicit();
    indexes.add(new IndexSpec(name, index.primary(), index.unique(), parts, options));
    predecessors.put(name, index);
  }

  /** The last clause for an index wins. */
  private static IndexOptions visibility(IndexDef index, Clauses clauses) {
    IndexOptions options = index.options();
    AlterAction.IndexVisibility alter;
    while ((alter =
            clauses.take(
                AlterAction.IndexVisibility.class, AlterAction.IndexVisibility::name, index.name()))
        != null) {
      options = options.withVisible(alter.visible());
    }
    return options;
  }

  /** As in MySQL, a column that is added under a dropped column's name inherits its key parts. */
  private Optional<IndexPart> successor(IndexPart part) {
    if (part.functional()) {
      return Optional.of(part);
    }
    int source = old.column(part.column());
    return columns.stream()
        .filter(column ->
            column.source() < 0
                ? column.def().name().equalsIgnoreCase(part.column())
                : column.source() == source)
        .findFirst()
        .map(column ->
            new IndexPart(column.def().name(), prefix(part, column), part.descending(), false));
  }

  /** A prefix that the changed column cannot have becomes the whole column. */
  private int prefix(IndexPart part, Column column) {
    ColumnType type = column.def().type();
    if (column.source() < 0) {
      return inheritedPrefix(part, type);
    }
    boolean fits = TableDefinition.allowsPrefix(type) && MySqlTypes.length(type) >= part.length();
    return fits ? part.length() : 0;
  }

  /** An added column also inherits the length of the key part, which its type may not allow. */
  private int inheritedPrefix(IndexPart part, ColumnType type) {
    ColumnType before = old.columns().get(old.column(part.column())).type();
    int length =
        part.length() > 0
            ? part.length()
            : (int) (StorageSizes.keyBytes(before, 0) / StorageSizes.characterBytes(before));
    boolean whole =
        type.kind() == TypeKind.GEOMETRY
            || (!TableDefinition.allowsPrefix(type) && length == StorageSizes.keyBytes(type, 0));
    return whole ? 0 : length;
  }

  List<IndexSpec> indexes() {
    return indexes;
  }

  /** The old index that continues under this name, or null. */
  IndexDef predecessor(String name) {
    return predecessors.get(name);
  }

  /** Dropping and re-adding an index upgrades its sort keys, which only a copy can do. */
  boolean needsRebuild() {
    return dropped.stream().anyMatch(IndexDef::primary)
        || (!added.isEmpty()
            && dropped.stream().anyMatch(KeyVersions.outdatedIndexes(old)::contains));
  }
}
