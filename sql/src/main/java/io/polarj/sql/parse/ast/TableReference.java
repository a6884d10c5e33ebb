package io.polarj.sql.parse.ast;

import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.util.Litmus;

/**
 * A table name in FROM, with its {@link TableModifiers}. The validator treats it as an ordinary
 * identifier. Only the parser and view expansion modify it.
 */
public final class TableReference extends SqlIdentifier {
  private TableModifiers modifiers;

  public TableReference(SqlIdentifier name) {
    super(name.names, name.getParserPosition());
    modifiers = TableModifiers.forParser(name.getParserPosition().getColumnNum() - 1);
  }

  public TableModifiers modifiers() {
    return modifiers;
  }

  public void modifiers(TableModifiers changed) {
    modifiers = changed;
  }

  /** The names in the PARTITION clause, for the parser to add to. */
  public List<String> partitions() {
    return modifiers.partitions();
  }

  /** For the parser to add to. */
  public List<IndexHint> indexHints() {
    return modifiers.indexHints();
  }

  public void asOf(SqlNode time) {
    modifiers = modifiers.withAsOf(time);
  }

  /** The table's own hints, for the parser to modify. */
  public TableHints editHints() {
    if (modifiers.hints().equals(TableHints.NONE)) {
      modifiers = modifiers.withHints(new TableHints());
    }
    return modifiers.hints();
  }

  @Override
  public SqlNode clone(SqlParserPos position) {
    TableReference copy = new TableReference(new SqlIdentifier(names, position));
    copy.modifiers = modifiers;
    return copy;
  }

  @Override
  public boolean equalsDeep(SqlNode node, Litmus litmus) {
    if (node instanceof TableReference other && !modifiers.selectSameRows(other.modifiers)) {
      return litmus.fail("{} and {} read different rows", this, node);
    }
    return super.equalsDeep(node, litmus);
  }
}
