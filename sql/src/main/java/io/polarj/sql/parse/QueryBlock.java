package io.polarj.sql.parse;

import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.parse.ast.TableReference;
import io.polarj.sql.parse.ast.Trees;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDelete;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlUpdate;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;

/**
 * A SELECT, UPDATE or DELETE as optimizer hints see it. A hint for a derived table or a common
 * table expression applies to all tables in it. Not thread-safe.
 */
final class QueryBlock {
  private final int offset;
  private final SqlNode from;
  private final Map<String, List<TableReference>> tablesByAlias = new LinkedHashMap<>();
  private final Map<String, TableReference> namedTables = new HashMap<>();
  private final Map<String, SqlNode> commonTables;
  private final UnaryOperator<TableReference> edited;
  private String name;

  private QueryBlock(
      SqlNode statement,
      SqlNode from,
      Map<String, SqlNode> commonTables,
      UnaryOperator<TableReference> edited) {
    this.edited = edited;
    this.offset = offset(statement);
    this.from = from;
    this.commonTables = commonTables;
    addItems(from);
  }

  /**
   * The blocks of a statement in the order of their keywords, named as in MySQL.
   *
   * @param edited gives the reference that takes the hints for one of the statement
   */
  static List<QueryBlock> allIn(SqlNode statement, UnaryOperator<TableReference> edited) {
    List<SqlNode> nodes = Trees.nodes(statement);
    Map<String, SqlNode> commonTables = new HashMap<>();
    for (SqlNode node : nodes) {
      if (node instanceof SqlWithItem item) {
        commonTables.put(item.name.getSimple(), item.query);
      }
    }
    List<QueryBlock> blocks = new ArrayList<>();
    for (SqlNode node : nodes) {
      switch (node) {
        case SqlSelect select ->
            blocks.add(new QueryBlock(node, select.getFrom(), commonTables, edited));
        case SqlUpdate update ->
            blocks.add(new QueryBlock(node, update.getTargetTable(), commonTables, edited));
        case SqlDelete delete ->
            blocks.add(new QueryBlock(node, delete.getTargetTable(), commonTables, edited));
        default -> {}
      }
    }
    blocks.sort(Comparator.comparingInt(block -> block.offset));
    for (int i = 0; i < blocks.size(); i++) {
      blocks.get(i).name = "select#" + (i + 1);
    }
    return blocks;
  }

  /** The outermost block, which follows those of its WITH clause. Null if there is none. */
  static QueryBlock top(SqlNode root, List<QueryBlock> blocks) {
    SqlNode query = root instanceof SqlOrderBy ordered ? ordered.query : root;
    int bodyOffset =
        switch (query) {
          case SqlWith with -> offset(with.body);
          case SqlUpdate _, SqlDelete _ -> offset(query);
          default -> 0;
        };
    return blocks.stream().filter(each -> each.offset() >= bodyOffset).findFirst().orElse(null);
  }

  static int offset(SqlNode node) {
    return node.getParserPosition().getColumnNum() - 1;
  }

  /** Where the block begins in the text. */
  int offset() {
    return offset;
  }

  String name() {
    return name;
  }

  void rename(String newName) {
    name = newName;
  }

  private void addItems(SqlNode item) {
    if (item instanceof SqlJoin join) {
      addItems(join.getLeft());
      addItems(join.getRight());
    } else if (item instanceof TableReference table) {
      addItem(table.names.getLast(), table);
    } else if (item instanceof SqlCall call && call.getKind() == SqlKind.AS) {
      addItem(call.<SqlIdentifier>operand(1).getSimple(), call.operand(0));
    }
  }

  private void addItem(String alias, SqlNode item) {
    tablesByAlias.put(alias, tablesIn(item));
    if (item instanceof TableReference table && commonTable(table) == null) {
      namedTables.put(alias, edited.apply(table));
    }
  }

  private SqlNode commonTable(TableReference table) {
    return table.isSimple() ? commonTables.get(table.getSimple()) : null;
  }

  private List<TableReference> tablesIn(SqlNode item) {
    return Trees.tables(item).stream()
        .flatMap(table ->
            commonTable(table) == null
                ? Stream.of(table)
                : Trees.tables(commonTable(table)).stream())
        .map(edited)
        .toList();
  }

  /** The aliases of FROM, in the written order. */
  List<String> aliases() {
    return List.copyOf(tablesByAlias.keySet());
  }

  /** The table or view with this alias, or null. */
  TableReference namedTable(String alias) {
    return namedTables.get(alias);
  }

  /** The hints of the tables behind an alias. */
  List<TableHints> hints(String alias) {
    return hints(tablesByAlias.get(alias));
  }

  private static List<TableHints> hints(List<TableReference> tables) {
    return tables.stream().map(TableReference::editHints).toList();
  }

  void joinInWrittenOrder() {
    joinInOrder(aliases().stream().map(this::hints).toList());
  }

  static void joinInOrder(List<List<TableHints>> items) {
    for (int i = 1; i < items.size(); i++) {
      for (List<TableHints> earlier : items.subList(0, i)) {
        items.get(i).forEach(table -> table.predecessors().addAll(earlier));
      }
    }
  }

  /** Makes the left side of each STRAIGHT_JOIN precede its right side. */
  void applyStraightJoins(IntPredicate isStraightJoinAt) {
    applyStraightJoins(from, isStraightJoinAt);
  }

  private void applyStraightJoins(SqlNode item, IntPredicate isStraightJoinAt) {
    if (item instanceof SqlJoin join) {
      if (isStraightJoinAt.test(offset(join.getJoinTypeNode()))) {
        joinInOrder(List.of(hints(tablesIn(join.getLeft())), hints(tablesIn(join.getRight()))));
      }
      applyStraightJoins(join.getLeft(), isStraightJoinAt);
      applyStraightJoins(join.getRight(), isStraightJoinAt);
    }
  }
}
