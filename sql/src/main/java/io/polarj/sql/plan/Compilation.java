package io.polarj.sql.plan;

import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compile.RexCompiler;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/** Compiles the expressions of one query level, and tracks the enclosing levels. */
final class Compilation {
  private final RexCompiler compiler;
  private final RexCompiler conditions;
  private final SubQueryPlanner subQueries;
  private final Set<Integer> outer;
  private final IdentityHashMap<RexNode, References> references = new IdentityHashMap<>();

  /** {@code outer} holds the ids of the enclosing levels' correlation variables. */
  Compilation(PlanContext context, Set<Integer> outer) {
    this.outer = Set.copyOf(outer);
    this.subQueries = context.subQueryPlanner(this.outer);
    this.compiler = new RexCompiler(subQueries);
    this.conditions = compiler.forConditions();
  }

  Set<Integer> outer() {
    return outer;
  }

  SubQueryPlanner subQueries() {
    return subQueries;
  }

  Expr compile(RexNode node) {
    return compiler.compile(node);
  }

  /** Compiles a condition that may return false instead of NULL. */
  Expr filter(RexNode condition) {
    return condition instanceof RexSubQuery in && in.getKind() == SqlKind.IN
        ? subQueries.in(in, conditions.operands(in), false)
        : conditions.compile(condition);
  }

  Expr comparand(RexNode node, Converter converter) {
    return conditions.comparand(node, converter);
  }

  Expr toStore(RexNode node) {
    return compiler.toStore(node);
  }

  /** Whether its value is known while the statement is planned. */
  boolean peekable(RexNode node) {
    return references(node).constant() && !references(node).callsStoredFunction();
  }

  /** The fields that any of the expressions reads. */
  ImmutableBitSet fields(List<RexNode> nodes) {
    ImmutableBitSet all = ImmutableBitSet.of();
    for (RexNode node : nodes) {
      all = all.union(references(node).fields());
    }
    return all;
  }

  /** The fields that the expression reads, including those read by its subqueries. */
  References references(RexNode node) {
    References found = references.get(node);
    if (found == null) {
      found = References.of(node, outer);
      references.put(node, found);
    }
    return found;
  }
}
