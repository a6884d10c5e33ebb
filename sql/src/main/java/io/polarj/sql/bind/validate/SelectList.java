package io.polarj.sql.bind.validate;

import io.polarj.sql.error.SqlError;
import java.util.ArrayList;
import java.util.List;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.util.Litmus;

/**
 * The validated items of a select list, and their lookup by name or position, which counts as a
 * use.
 */
final class SelectList {
  /** {@code unchecked}: the reads whose privileges are checked when the item is first used. */
  record Item(String name, SqlNode expression, List<ColumnRead> unchecked) {}

  private final List<Item> items = new ArrayList<>();
  private final NameIndex names = new NameIndex(items, Item::name);

  void add(Item item) {
    items.add(item);
  }

  void requireReadable(int index) {
    List<ColumnRead> unchecked = items.get(index).unchecked();
    unchecked.forEach(ColumnRead::require);
    unchecked.clear();
  }

  List<Item> items() {
    return items;
  }

  SqlNode expression(int index) {
    return items.get(index).expression();
  }

  /**
   * The index of the item with this name, or -1. As in MySQL, two different columns are ambiguous,
   * but the first computed item wins.
   */
  int find(String name, Clause clause) {
    int found = -1;
    for (int i : names.find(name)) {
      requireReadable(i);
      if (!(expression(i) instanceof SqlIdentifier)) {
        return i;
      }
      if (found >= 0 && !expression(found).equalsDeep(expression(i), Litmus.IGNORE)) {
        throw SqlError.NON_UNIQ.with(name, clause);
      }
      found = i;
    }
    return found;
  }

  static boolean isColumn(SqlNode expression, String name) {
    return expression instanceof SqlIdentifier column
        && ColumnName.of(column).name().equalsIgnoreCase(name);
  }

  /** The index that an unsigned integer in GROUP BY or ORDER BY refers to; -1 for other keys. */
  int position(SqlNode key, Clause clause) {
    if (!(key instanceof SqlLiteral literal)
        || !(Expressions.constant(literal) instanceof Long number)
        || number < 0) {
      return -1;
    }
    if (number == 0 || number > items.size()) {
      throw SqlError.BAD_FIELD.with(number, clause);
    }
    requireReadable((int) (number - 1));
    return (int) (number - 1);
  }

  /** The items in the form {@code expression AS name}. */
  SqlNodeList toNodes() {
    SqlParserPos pos = SqlParserPos.ZERO;
    SqlNodeList nodes = new SqlNodeList(pos);
    for (Item item : items) {
      nodes.add(
          SqlStdOperatorTable.AS.createCall(
              pos, item.expression(), new SqlIdentifier(item.name(), pos)));
    }
    return nodes;
  }
}
