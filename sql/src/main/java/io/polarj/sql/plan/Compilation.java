package io.polarj.sql.plan;

import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.RexCompiler;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;

/** Compiles the expressions of one query level, and knows what lies outside of it. */
final class Compilation {
  private final RexCompiler compiler;
  private final SubQueries subQueries;
  private final Set<Integer> outer;

  /** {@code outer}: the ids of correlation variables of the levels around this one. */
  Compilation(PlanContext context, Set<Integer> outer) {
    this.outer = Set.copyOf(outer);
    this.subQueries = new SubQueries(context, this.outer);
    this.compiler = new RexCompiler(subQueries);
  }

  Set<Integer> outer() {
    return outer;
  }

  Expr compile(RexNode node) {
    return compiler.compile(node);
  }

  /** Compiles a condition that may return false instead of NULL. */
  Expr filter(RexNode condition) {
    return condition instanceof RexSubQuery in && in.getKind() == SqlKind.IN
        ? subQueries.in(in, compiler.operands(in), false)
        : compile(condition);
  }

  Expr comparand(RexNode node, Converter converter) {
    return compiler.comparand(node, converter);
  }

  Expr toStore(RexNode node) {
    return compiler.toStore(node);
  }

  /** Whether its value is known while the statement is planned. */
  boolean peekable(RexNode node) {
    References references = References.of(node, outer);
    return references.constant() && !references.callsStoredFunction();
  }

  /** Fields that the expression reads, from within subqueries too. */
  References references(RexNode node) {
    return References.of(node, outer);
  }

  Map<Integer, org.apache.calcite.util.ImmutableBitSet> free(org.apache.calcite.rel.RelNode rel) {
    return References.freeVariables(rel);
  }
}
