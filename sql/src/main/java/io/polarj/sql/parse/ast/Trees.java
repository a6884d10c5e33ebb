package io.polarj.sql.parse.ast;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.sql.SqlNodeList;

/** Searches parsed trees. It uses no recursion, because a chain of ANDs can be very deep. */
public final class Trees {
  private Trees() {}

  /** The node and all nodes below it. */
  public static List<SqlNode> nodes(SqlNode root) {
    List<SqlNode> nodes = new ArrayList<>(List.of(root));
    for (int i = 0; i < nodes.size(); i++) {
      children(nodes.get(i)).filter(Objects::nonNull).forEach(nodes::add);
    }
    return nodes;
  }

  public static List<TableReference> tables(SqlNode root) {
    return nodes(root).stream()
        .filter(TableReference.class::isInstance)
        .map(TableReference.class::cast)
        .toList();
  }

  /** The names that a query or DML statement uses as tables, including common table expressions. */
  public static List<TableName> tableNames(Statement statement) {
    Stream<? extends SqlIdentifier> names =
        switch (statement) {
          case Statement.Query query -> tables(query.node()).stream();
          case Statement.Dml dml when dml.node() instanceof MySqlInsert insert ->
              Stream.concat(
                  Stream.of((SqlIdentifier) insert.getTargetTable()), tables(insert).stream());
          case Statement.Dml dml -> tables(dml.node()).stream();
          default -> Stream.empty();
        };
    return statement instanceof Statement.Explain explain
        ? tableNames(explain.statement())
        : names.map(Trees::tableName).distinct().toList();
  }

  private static TableName tableName(SqlIdentifier name) {
    int parts = name.names.size();
    return new TableName(parts > 1 ? name.names.get(parts - 2) : null, name.names.getLast());
  }

  private static Stream<SqlNode> children(SqlNode node) {
    List<SqlNode> additional =
        switch (node) {
          case MySqlUpdate update -> update.commonTables();
          case MySqlDelete delete -> delete.commonTables();
          case MySqlInsert insert -> insert.duplicateValues();
          case SqlNodeList list -> list;
          default -> List.of();
        };
    return node instanceof SqlCall call
        ? Stream.concat(call.getOperandList().stream(), additional.stream())
        : additional.stream();
  }
}
