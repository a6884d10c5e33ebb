package io.polarj.sql.bind.validate;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlDynamicParam;
import org.apache.calcite.sql.SqlIdentifier;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;
import org.apache.calcite.util.Litmus;
import org.jspecify.annotations.NullMarked;

/** Expressions that are found by their structure. Calcite's nodes hash only by identity. */
@NullMarked
final class ExpressionSet {
  private final Map<Integer, List<SqlNode>> byHash = new HashMap<>();
  private final IdentityHashMap<SqlNode, Integer> hashes = new IdentityHashMap<>();

  ExpressionSet(List<SqlNode> members) {
    members.forEach(each -> byHash.computeIfAbsent(hash(each), _ -> new ArrayList<>()).add(each));
  }

  boolean contains(SqlNode expression) {
    return !byHash.isEmpty()
        && byHash.getOrDefault(hash(expression), List.of()).stream()
            .anyMatch(each -> each == expression || each.equalsDeep(expression, Litmus.IGNORE));
  }

  private int hash(SqlNode node) {
    Integer known = hashes.get(node);
    if (known != null) {
      return known;
    }
    int hash =
        switch (node) {
          case SqlIdentifier name -> name.names.hashCode();
          case SqlLiteral literal -> Objects.hashCode(literal.getValue());
          case SqlDynamicParam parameter -> parameter.getIndex();
          case SqlCall call -> call.getOperator().getName().toUpperCase(Locale.ROOT).hashCode();
          default -> 0;
        };
    for (SqlNode child : Expressions.children(node)) {
      hash = 31 * hash + hash(child);
    }
    hashes.put(node, hash);
    return hash;
  }
}
