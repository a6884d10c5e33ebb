package io.polarj.sql.plan.analysis;

import io.polarj.sql.value.type.MySqlTypeFactory;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.apache.calcite.rex.RexBuilder;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlOperator;
import org.apache.calcite.sql.fun.SqlStdOperatorTable;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Extracts from an OR the conditions that joins and scans can use. Conditions with subqueries,
 * stored functions or volatile functions stay where they are.
 */
public final class Disjunctions {
  private static final RexBuilder REX = new RexBuilder(new MySqlTypeFactory());

  private Disjunctions() {}

  /** The operands of nested calls of one operator, in order. */
  public static List<RexNode> flatten(RexNode node, SqlKind kind) {
    List<RexNode> operands = new ArrayList<>();
    flatten(node, kind, operands);
    return operands;
  }

  private static void flatten(RexNode node, SqlKind kind, List<RexNode> operands) {
    if (node.isA(kind)) {
      ((RexCall) node).getOperands().forEach(operand -> flatten(operand, kind, operands));
    } else {
      operands.add(node);
    }
  }

  /**
   * Returns conditions whose conjunction equals the OR: {@code (a AND b) OR (a AND c)} becomes
   * {@code a} and {@code b OR c}. The rule also holds for NULL.
   */
  static List<RexNode> factored(RexCall or) {
    List<List<RexNode>> branches =
        flatten(or, SqlKind.OR).stream().map(branch -> flatten(branch, SqlKind.AND)).toList();
    Map<TreeKey, RexNode> shared = new LinkedHashMap<>();
    branches.getFirst().forEach(part -> shared.putIfAbsent(TreeKey.of(part), part));
    for (int i = 1; i < branches.size() && !shared.isEmpty(); i++) {
      shared.keySet().retainAll(Set.copyOf(TreeKey.of(branches.get(i))));
    }
    shared.values().removeIf(part -> !repeatable(part));
    if (shared.isEmpty()) {
      return List.of(or);
    }
    List<RexNode> common = new ArrayList<>(shared.values());
    List<RexNode> remainders = new ArrayList<>();
    for (List<RexNode> branch : branches) {
      List<RexNode> rest =
          branch.stream().filter(part -> !shared.containsKey(TreeKey.of(part))).toList();
      if (rest.isEmpty()) {
        return common;
      }
      remainders.add(combine(SqlStdOperatorTable.AND, rest, or));
    }
    common.add(combine(SqlStdOperatorTable.OR, remainders, or));
    return common;
  }

  /**
   * Returns a condition on {@code fields} alone that holds whenever the given one does, or null if
   * there is none. For {@code (t.a = 1 AND u.b = 2) OR (t.a = 3 AND u.b = 4)} and the fields of
   * {@code t}, it is {@code t.a = 1 OR t.a = 3}.
   */
  public static RexNode implied(RexNode condition, ImmutableBitSet fields) {
    return implied(
        condition,
        part -> {
          ImmutableBitSet read = References.of(part, Set.of()).fields();
          return !read.isEmpty() && fields.contains(read) && repeatable(part);
        });
  }

  /** Likewise, from the operands of its ANDs and ORs that pass the test. */
  public static RexNode implied(RexNode condition, Predicate<RexNode> usable) {
    if (!condition.isA(SqlKind.AND) && !condition.isA(SqlKind.OR)) {
      return usable.test(condition) ? condition : null;
    }
    RexCall call = (RexCall) condition;
    List<RexNode> parts = new ArrayList<>();
    for (RexNode operand : call.getOperands()) {
      RexNode part = implied(operand, usable);
      if (part != null) {
        parts.add(part);
      } else if (call.isA(SqlKind.OR)) {
        return null;
      }
    }
    return parts.isEmpty() ? null : combine(call.getOperator(), parts, call);
  }

  private static boolean repeatable(RexNode condition) {
    References references = References.of(condition, Set.of());
    return references.movable() && !references.hasSubQuery() && !references.callsStoredFunction();
  }

  private static RexNode combine(SqlOperator operator, List<RexNode> operands, RexCall like) {
    return operands.size() == 1
        ? operands.getFirst()
        : REX.makeCall(
            like.getType(),
            operator,
            operands.stream()
                .flatMap(operand -> flatten(operand, operator.getKind()).stream())
                .toList());
  }
}
