package io.polarj.sql.parse;

import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableReference;
import io.polarj.sql.parse.ast.Trees;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.jspecify.annotations.NullMarked;

/**
 * A table reference as the hints of a statement rule name it.
 *
 * @param table the name of the table or view, without its database
 * @param block the number of its query block, in the order of the text
 * @param outermost whether a hint may omit the block
 * @param membership whether the block is the subquery of EXISTS or IN
 */
@NullMarked
public record HintTarget(
    String table, String alias, int block, boolean outermost, boolean membership) {
  /** The references of a query or DML statement, by {@link TableModifiers#offset}. */
  public static Map<Integer, HintTarget> allIn(Statement statement) {
    SqlNode root = RuleHints.root(statement);
    Set<Integer> memberships = new HashSet<>();
    for (SqlNode node : Trees.nodes(root)) {
      if (node.isA(Set.of(SqlKind.EXISTS, SqlKind.IN, SqlKind.NOT_IN))) {
        SqlNode query = ((SqlCall) node).getOperandList().getLast();
        if ((query instanceof SqlOrderBy ordered ? ordered.query : query)
            instanceof SqlSelect select) {
          memberships.add(QueryBlock.offset(select));
        }
      }
    }
    List<QueryBlock> blocks = QueryBlock.allIn(root, table -> table);
    QueryBlock top = QueryBlock.top(root, blocks);
    Map<Integer, HintTarget> targets = new HashMap<>();
    for (int i = 0; i < blocks.size(); i++) {
      QueryBlock block = blocks.get(i);
      for (String alias : block.aliases()) {
        TableReference table = block.namedTable(alias);
        if (table != null) {
          targets.put(
              table.modifiers().offset(),
              new HintTarget(
                  table.names.getLast(),
                  alias,
                  i + 1,
                  block.equals(top),
                  memberships.contains(block.offset())));
        }
      }
    }
    return targets;
  }

  /** The block as an argument of a hint. */
  public String blockText() {
    return "@`select#" + block + "`";
  }

  /** The table as an argument of a hint. */
  public String text() {
    return Identifiers.quote(alias) + (outermost ? "" : blockText());
  }
}
