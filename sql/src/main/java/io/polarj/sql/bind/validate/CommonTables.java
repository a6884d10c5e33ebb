package io.polarj.sql.bind.validate;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.StatementLimits;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;
import org.apache.calcite.sql.SqlWith;
import org.apache.calcite.sql.SqlWithItem;
import org.apache.calcite.sql.parser.SqlParserPos;
import org.apache.calcite.sql.util.SqlShuttle;

/** Tracks the common table expressions in scope while a tree is rewritten, and finds recursion. */
final class CommonTables {
  private static final class Visible {
    final String name;

    /** The outer table of the same name, or null. */
    Visible hidden;

    int references;

    Visible(String name) {
      this.name = name;
    }
  }

  private final Deque<Visible> visible = new ArrayDeque<>();
  private final Map<String, Visible> byName = new HashMap<>();

  /** Counts a name in FROM, and returns whether it means a common table expression. */
  boolean reference(SqlIdentifier table) {
    Visible found = table.names.size() == 1 ? byName.get(table.names.getFirst()) : null;
    if (found != null) {
      found.references++;
    }
    return found != null;
  }

  private void push(Visible table) {
    visible.push(table);
    if (visible.size() > StatementLimits.MAX_COMMON_TABLES) {
      throw SqlError.STATEMENT_TOO_LARGE.with(
          StatementLimits.MAX_COMMON_TABLES, "common table expressions");
    }
    table.hidden = byName.put(table.name, table);
  }

  private Visible pop() {
    Visible table = visible.pop();
    byName.put(table.name, table.hidden);
    return table;
  }

  /** Copies the query, with each recursive item as a {@link RecursiveQuery}. */
  SqlWith rewrite(SqlWith with, SqlShuttle rewriter) {
    SqlNodeList items = new SqlNodeList(SqlParserPos.ZERO);
    Set<String> names = new HashSet<>();
    for (SqlNode node : with.withList) {
      SqlWithItem item = (SqlWithItem) node;
      if (!names.add(item.name.getSimple())) {
        throw SqlError.NONUNIQ_TABLE.with(item.name.getSimple());
      }
      items.add(declare(item, rewriter));
      visible.element().references = 0; // recursive references read the working table
    }
    SqlNode body = Rewriter.requireQuery(with.body.accept(rewriter));
    for (int i = items.size() - 1; i >= 0; i--) {
      int references = pop().references;
      if (references > 1) {
        items.set(i, new ReusedWithItem((SqlWithItem) items.get(i), references));
      }
    }
    return new SqlWith(with.getParserPosition(), items, body);
  }

  private SqlWithItem declare(SqlWithItem item, SqlShuttle rewriter) {
    Visible table = new Visible(item.name.getSimple());
    boolean seesItself = item.recursive.booleanValue();
    if (seesItself) {
      push(table);
    }
    SqlNode query = Rewriter.requireQuery(item.query.accept(rewriter));
    if (!seesItself) {
      push(table);
    }
    return new SqlWithItem(
        SqlParserPos.ZERO,
        item.name,
        item.columnList,
        table.references == 0 ? query : RecursiveQuery.of(item, query, table.references),
        SqlLiteral.createBoolean(false, SqlParserPos.ZERO));
  }
}
