package io.polarj.sql.plan.estimate;

import io.polarj.sql.expr.Converter;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compile.RexCompiler;
import io.polarj.sql.plan.analysis.References;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/** Compiles the expressions of one query level, and tracks the enclosing levels. */
public final class Compilation {
  private final PlanContext context;
  private final RexCompiler compiler;
  private final RexCompiler conditions;
  private final SubQueryPlanner subQueries;
  private final Set<Integer> outer;
  private final IdentityHashMap<RexNode, References> references = new IdentityHashMap<>();

  /** {@code outer} holds the ids of the enclosing levels' correlation variables. */
  public Compilation(PlanContext context, Set<Integer> outer) {
    this.context = context;
    this.outer = Set.copyOf(outer);
    this.subQueries = context.subQueryPlanner(this.outer);
    this.compiler = new RexCompiler(subQueries);
    this.conditions = compiler.forConditions();
  }

  public Set<Integer> outer() {
    return outer;
  }

  public SubQueryPlanner subQueries() {
    return subQueries;
  }

  public Expr compile(RexNode node) {
    context.step();
    return compiler.compile(node);
  }

  /** Compiles a condition that may return false instead of NULL. */
  public Expr filter(RexNode condition) {
    context.step();
    return condition instanceof RexSubQuery in && in.getKind() == SqlKind.IN
        ? subQueries.in(in, conditions.operands(in), false)
        : conditions.compile(condition);
  }

  public Expr comparand(RexNode node, Converter converter) {
    context.step();
    return conditions.comparand(node, converter);
  }

  public Expr toStore(RexNode node) {
    context.step();
    return compiler.toStore(node);
  }

  /** Whether its value is known while the statement is planned. */
  public boolean peekable(RexNode node) {
    return references(node).constant() && !references(node).callsStoredFunction();
  }

  /** The fields that any of the expressions reads. */
  public ImmutableBitSet fields(List<RexNode> nodes) {
    ImmutableBitSet.Builder all = ImmutableBitSet.builder();
    for (RexNode node : nodes) {
      all.addAll(references(node).fields());
    }
    return all.build();
  }

  /** The fields that the expression reads, including those read by its subqueries. */
  public References references(RexNode node) {
    context.step();
    References found = references.get(node);
    if (found == null) {
      found = References.of(node, outer);
      references.put(node, found);
    }
    return found;
  }
}
