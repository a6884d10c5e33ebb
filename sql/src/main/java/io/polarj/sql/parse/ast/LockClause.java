package io.polarj.sql.parse.ast;

import io.polarj.engine.api.ReadMode;
import io.polarj.sql.error.SqlError;
import java.util.List;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlJoin;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlOrderBy;
import org.apache.calcite.sql.SqlSelect;
import org.apache.calcite.sql.SqlWith;

/**
 * FOR UPDATE, FOR SHARE or LOCK IN SHARE MODE. {@code tables} are the names after OF. As in MySQL,
 * a clause covers the tables of one SELECT, not those of its subqueries and derived tables.
 */
public record LockClause(ReadMode mode, List<SqlIdentifier> tables) {
  /** An item of FROM. {@code table} is null for a derived table. */
  record Item(String alias, TableReference table) {
    boolean isNamed(SqlIdentifier name) {
      return alias.equals(name.names.getLast())
          && (name.isSimple()
              || (table != null
                  && (table.isSimple() || table.names.getFirst().equals(name.names.getFirst()))));
    }
  }

  /** Marks the tables of the query's last SELECT. */
  public void applyTo(SqlNode query) {
    switch (query) {
      case SqlSelect select -> lockTables(items(select.getFrom()).toList());
      case SqlOrderBy ordered -> applyTo(ordered.query);
      case SqlWith with -> applyTo(with.body);
      case SqlCall call when call.isA(SqlKind.SET_QUERY) -> applyTo(call.operand(1));
      case SqlCall call when call.getKind() == SqlKind.VALUES -> lockTables(List.of());
      default -> throw SqlError.PARSE.with("a locking clause must follow a SELECT");
    }
  }

  private void lockTables(List<Item> items) {
    if (tables.isEmpty()) {
      items.stream().filter(item -> item.table != null).forEach(this::lock);
    }
    for (SqlIdentifier name : tables) {
      lock(
          items.stream()
              .filter(item -> item.isNamed(name))
              .findFirst()
              .orElseThrow(() -> SqlError.UNRESOLVED_TABLE_LOCK.with(name.names.getLast())));
    }
  }

  private void lock(Item item) {
    if (item.table == null || item.table.modifiers().lock() != null) {
      throw SqlError.DUPLICATE_TABLE_LOCK.with(item.alias);
    }
    item.table.modifiers(item.table.modifiers().withLock(mode));
  }

  static Stream<Item> items(SqlNode from) {
    return switch (from) {
      case SqlJoin join -> Stream.concat(items(join.getLeft()), items(join.getRight()));
      case TableReference table -> Stream.of(new Item(table.names.getLast(), table));
      case SqlCall call when call.getKind() == SqlKind.AS ->
          Stream.of(
              new Item(
                  call.<SqlIdentifier>operand(1).getSimple(),
                  call.operand(0) instanceof TableReference table ? table : null));
      case null, default -> Stream.empty();
    };
  }
}
