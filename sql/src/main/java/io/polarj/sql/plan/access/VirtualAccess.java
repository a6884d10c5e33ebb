package io.polarj.sql.plan.access;

import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.compare.ComparisonType;
import io.polarj.sql.expr.function.MySqlFunction;
import io.polarj.sql.operator.NameCondition;
import io.polarj.sql.operator.VirtualRows;
import io.polarj.sql.operator.VirtualScanNode;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.References;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/** Plans the read of a virtual table: finds the conditions that name its objects. Single-use. */
public final class VirtualAccess {
  private static final double ROWS_OF_SCHEMA = 2000;
  private static final double ROWS_OF_OBJECT = 10;
  private static final double OBJECT_COST = 2;

  /** A value that a column equals, or a pattern that it matches. */
  private record Term(RexNode value, ComparisonType comparison, boolean like) {
    boolean resembles(Term other) {
      return like == other.like && comparison.collation() == other.comparison.collation();
    }
  }

  private final LevelPlanner planner;
  private final TableDef def;
  private final VirtualRows source;
  private final int offset;
  private final List<RexNode> conditions;
  private final ImmutableBitSet known;
  private final Map<Integer, List<Term>> termsByColumn = new TreeMap<>();
  private final List<RexNode> unused;

  /** {@code known}: the fields that have values before the table is read. */
  public VirtualAccess(
      LevelPlanner planner,
      TableDef def,
      int offset,
      List<RexNode> conditions,
      ImmutableBitSet known) {
    this.planner = planner;
    this.def = def;
    this.source = planner.context().virtualTable(def);
    this.offset = offset;
    this.conditions = conditions;
    this.known = known;
    this.unused = new ArrayList<>(conditions);
    for (int column = 0; column < def.columns().size(); column++) {
      int field = offset + column;
      List<Term> terms =
          source.narrowing(column) == VirtualRows.Narrowing.NONE
              ? null
              : termsOfAll(conditions, field);
      if (terms != null) {
        termsByColumn.put(column, terms);
        unused.removeIf(condition -> terms(condition, field) != null);
      }
    }
  }

  /** The terms of the most selective condition on the field, or null if there is none. */
  private List<Term> termsOfAll(List<RexNode> conjuncts, int field) {
    return conjuncts.stream()
        .map(condition -> terms(condition, field))
        .filter(Objects::nonNull)
        .min(
            Comparator.comparing((List<Term> terms) -> terms.getFirst().like())
                .thenComparingInt(List::size))
        .orElse(null);
  }

  /** Alternatives of which the field satisfies one if the condition holds, or null. */
  private List<Term> terms(RexNode condition, int field) {
    if (!(condition instanceof RexCall call) || condition instanceof RexSubQuery) {
      return null;
    }
    List<RexNode> operands = call.getOperands();
    if (call.isA(SqlKind.AND)) {
      return termsOfAll(operands, field);
    }
    List<Term> terms = new ArrayList<>();
    if (call.isA(SqlKind.OR)) {
      for (RexNode branch : operands) {
        List<Term> own = terms(branch, field);
        if (own == null) {
          return null;
        }
        terms.addAll(own);
      }
    } else if (call.getOperator().equals(MySqlFunction.IN_LIST)) {
      operands.stream()
          .skip(1)
          .forEach(item -> terms.add(term(operands.getFirst(), item, false, field)));
    } else if (call.isA(SqlKind.EQUALS)) {
      int side = isField(operands.getFirst(), field) ? 0 : 1;
      terms.add(term(operands.get(side), operands.get(1 - side), false, field));
    } else if (call.isA(SqlKind.LIKE) && operands.size() == 2) {
      terms.add(term(operands.get(0), operands.get(1), true, field));
    }
    boolean usable =
        !terms.isEmpty()
            && !terms.contains(null)
            && terms.stream().allMatch(terms.getFirst()::resembles);
    return usable ? terms : null;
  }

  private static boolean isField(RexNode node, int field) {
    return node instanceof RexInputRef ref && ref.getIndex() == field;
  }

  private Term term(RexNode column, RexNode value, boolean like, int field) {
    if (!isField(column, field)) {
      return null;
    }
    References references = planner.compilation().references(value);
    ComparisonType comparison = ComparisonType.of(column, value);
    boolean usable =
        references.movable()
            && known.contains(references.fields())
            && comparison.domain() == ComparisonType.Domain.STRING
            && !(like && comparison.collation() == Collation.BINARY);
    return usable ? new Term(value, comparison, like) : null;
  }

  private boolean narrowed(VirtualRows.Narrowing narrowing) {
    return termsByColumn.keySet().stream()
        .anyMatch(column -> source.narrowing(column) == narrowing);
  }

  /** Whether the rows that are computed depend on the known fields. */
  public boolean usesKnownFields() {
    return termsByColumn.values().stream()
        .flatMap(List::stream)
        .anyMatch(term -> !planner.compilation().references(term.value()).fields().isEmpty());
  }

  private double computedRows() {
    if (narrowed(VirtualRows.Narrowing.TO_OBJECT)) {
      return ROWS_OF_OBJECT;
    }
    return narrowed(VirtualRows.Narrowing.TO_SCHEMA) ? ROWS_OF_SCHEMA : source.estimatedRows();
  }

  public double rows() {
    return computedRows() * Conditions.selectivity(unused);
  }

  public double cost() {
    return narrowed(VirtualRows.Narrowing.TO_OBJECT) ? OBJECT_COST : computedRows();
  }

  public VirtualScanNode node(int width) {
    List<NameCondition.Plan> names = new ArrayList<>();
    termsByColumn.forEach((column, terms) ->
        names.add(
            new NameCondition.Plan(
                column,
                terms.getFirst().comparison().collation(),
                terms.getFirst().like(),
                terms.stream().map(this::compile).toList())));
    return new VirtualScanNode(
        def.name(), source, names, offset, width, planner.conjunction(conditions), rows());
  }

  private Expr compile(Term term) {
    return planner.compilation().comparand(term.value(), term.comparison().right());
  }
}
