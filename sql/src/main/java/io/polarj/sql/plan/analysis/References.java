package io.polarj.sql.plan.analysis;

import io.polarj.sql.bind.rel.FreeVariables;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.metadata.program.ProgramOperator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.Values;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexFieldAccess;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.rex.RexVisitorImpl;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/** The fields of its row that an expression reads, directly or from subqueries. */
public final class References {

  private ImmutableBitSet fields = ImmutableBitSet.of();
  private List<RexSubQuery> subQueries = List.of();
  private boolean storedFunction;
  private boolean correlated;
  private boolean outerField;
  private boolean volatileBuiltIn;
  private boolean volatileFunction;

  private References() {}

  /** {@code outer} holds the ids of the enclosing queries' correlation variables. */
  public static References of(RexNode node, Set<Integer> outer) {
    References references = new References();
    node.accept(references.new Visitor(outer));
    return references;
  }

  /**
   * Whether it sets a user variable, and must therefore be evaluated even if its value is unused.
   */
  public static boolean assigns(RexNode node) {
    return node instanceof RexCall call
        && (call.getOperator().getName().equals("@:=")
            || call.getOperands().stream().anyMatch(References::assigns));
  }

  /** Whether it can be compiled and evaluated twice without repeating a subquery or function. */
  public static boolean canBeRepeated(RexNode node) {
    return switch (node) {
      case RexSubQuery query -> query.isA(SqlKind.SCALAR_QUERY) && !StoredCalls.in(query);
      case RexCall call when call.getOperator() instanceof ProgramOperator.FunctionCall function ->
          function.isCached();
      case RexCall call -> call.getOperands().stream().allMatch(References::canBeRepeated);
      default -> true;
    };
  }

  public static ImmutableBitSet fields(Iterable<? extends RexNode> nodes, Set<Integer> outer) {
    ImmutableBitSet.Builder all = ImmutableBitSet.builder();
    for (RexNode node : nodes) {
      all.addAll(of(node, outer).fields());
    }
    return all.build();
  }

  public ImmutableBitSet fields() {
    return fields;
  }

  /** The fields that the expression reads outside its subqueries. */
  public static ImmutableBitSet direct(RexNode node) {
    return switch (node) {
      case RexInputRef field -> ImmutableBitSet.of(field.getIndex());
      case RexCall call ->
          ImmutableBitSet.union(call.getOperands().stream().map(References::direct).toList());
      default -> ImmutableBitSet.of();
    };
  }

  public boolean callsStoredFunction() {
    return storedFunction;
  }

  public boolean hasSubQuery() {
    return !subQueries.isEmpty();
  }

  /** The subqueries of the expression, without those nested in them. */
  List<RexSubQuery> subQueries() {
    return subQueries;
  }

  /** Whether a subquery in it refers to the row by a correlation variable. */
  public boolean correlated() {
    return correlated;
  }

  /** Whether it may be evaluated at another point in the plan, or a different number of times. */
  public boolean movable() {
    return !volatileBuiltIn && !volatileFunction && !correlated;
  }

  public boolean readsOuterRow() {
    return outerField;
  }

  public boolean callsVolatileBuiltIn() {
    return volatileBuiltIn;
  }

  /** Whether it has one value throughout a statement, without running a subquery. */
  public boolean constant() {
    return fields.isEmpty() && !outerField && !hasSubQuery() && movable();
  }

  /** Whether MySQL would replace the subquery by its expressions, which call a stored function. */
  public static boolean callsWithoutTables(RelNode subQuery) {
    return subQuery instanceof Project project
        && project.getInput() instanceof Values
        && StoredCalls.inAny(project.getProjects());
  }

  private final class Visitor extends RexVisitorImpl<Void> {
    private final Set<Integer> outer;

    Visitor(Set<Integer> outer) {
      super(true);
      this.outer = outer;
    }

    @Override
    public Void visitInputRef(RexInputRef ref) {
      fields = fields.set(ref.getIndex());
      return null;
    }

    @Override
    public Void visitCall(RexCall call) {
      boolean isVolatile = Volatility.ofCall(call) == Volatility.VOLATILE;
      if (call.getOperator() instanceof ProgramOperator.FunctionCall) {
        storedFunction = true;
        volatileFunction |= isVolatile;
      } else {
        volatileBuiltIn |= isVolatile;
      }
      return super.visitCall(call);
    }

    @Override
    public Void visitFieldAccess(RexFieldAccess access) {
      outerField = true;
      return null;
    }

    @Override
    public Void visitSubQuery(RexSubQuery node) {
      if (callsWithoutTables(node.rel)) {
        volatileFunction |=
            ((Project) node.rel)
                .getProjects().stream().anyMatch(item -> of(item, outer).volatileFunction);
      }
      if (subQueries.isEmpty()) {
        subQueries = new ArrayList<>();
      }
      subQueries.add(node);
      freeVariables(node.rel)
          .forEach((id, accessed) -> {
            if (!outer.contains(id)) {
              correlated = true;
              fields = fields.union(accessed);
            }
          });
      for (RexNode operand : node.getOperands()) {
        operand.accept(this);
      }
      return null;
    }
  }

  /** The correlation variables that the tree uses but does not set, with the fields used. */
  public static Map<Integer, ImmutableBitSet> freeVariables(RelNode rel) {
    return FreeVariables.of(rel);
  }
}
