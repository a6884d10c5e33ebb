package io.polarj.sql.parse.ast;

import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.ForeignKey.Action;
import io.polarj.engine.schema.IndexOptions;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.parse.ast.Statement.AlterAction;
import io.polarj.sql.parse.ast.Statement.IndexPart;
import io.polarj.sql.parse.ast.Statement.IndexSpec;
import java.util.List;

/** Collects the parts of a REFERENCES clause while it is parsed. */
public final class ForeignKeyBuilder {
  private final TableName parent;
  private List<String> parentColumns = List.of();
  private Action onDelete = Action.NO_ACTION;
  private Action onUpdate = Action.NO_ACTION;

  public ForeignKeyBuilder(TableName parent) {
    this.parent = parent;
  }

  public void parentColumns(List<IndexPart> parts) {
    parentColumns = names(parts);
  }

  public void onDelete(Action action) {
    onDelete = action;
  }

  public void onUpdate(Action action) {
    onUpdate = action;
  }

  /** The key and its implicit index, which is discarded if redundant. Both names may be null. */
  public List<AlterAction> actions(String name, String indexName, List<IndexPart> columns) {
    IndexSpec index =
        new IndexSpec(
            name != null ? name : indexName, false, false, columns, IndexOptions.IMPLICIT);
    ForeignKey key =
        new ForeignKey(
            name,
            names(columns),
            parent.schema(),
            parent.name(),
            parentColumns,
            onDelete,
            onUpdate);
    return List.of(new AlterAction.AddIndex(index), new AlterAction.AddConstraint(key));
  }

  private static List<String> names(List<IndexPart> parts) {
    if (parts.stream().anyMatch(part -> part.length() > 0)) {
      throw SqlError.PARSE.with("a foreign key cannot use a column prefix");
    }
    return parts.stream().map(IndexPart::column).toList();
  }
}
