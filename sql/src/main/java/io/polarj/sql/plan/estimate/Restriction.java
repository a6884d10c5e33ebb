package io.polarj.sql.plan.estimate;

import io.polarj.sql.plan.range.KeyConversion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * A condition as range analysis sees it: ANDs and ORs of predicates on single columns of one table,
 * with negations pushed into the predicates. Only its shape is known here. Its values are known at
 * execution, when {@code IndexRanges} has compiled it for an index.
 */
public sealed interface Restriction {
  static Restriction always() {
    return new And(List.of());
  }

  static Restriction never() {
    return new Or(List.of());
  }

  static Restriction unknown() {
    return new Unknown();
  }

  /** The columns that it has predicates on. */
  default ImmutableBitSet columns() {
    return ImmutableBitSet.of();
  }

  /** The same condition, with the predicates on other columns unknown. */
  default Restriction on(ImmutableBitSet columns) {
    return this;
  }

  /** Whether it excludes values of the column, at least for some parameters. */
  default boolean restricts(int column) {
    return false;
  }

  /** Whether it can be false for all rows because of a constant part. */
  default boolean canFold() {
    return false;
  }

  /**
   * How many values of the column it allows at most, or infinity. Unless {@code exact} is set, the
   * few values that a lossy conversion makes equal count as one.
   */
  default double values(int column, boolean exact) {
    return Double.POSITIVE_INFINITY;
  }

  /** An upper limit for the number of its ranges, apart from a small factor. */
  default double ranges() {
    return 1;
  }

  /** Estimates the fraction of the column's values that the restriction allows. */
  default double share(int column, double shareOfValue) {
    return 1;
  }

  /** The predicates and constants in it. */
  default Stream<Restriction> leaves() {
    return Stream.of(this);
  }

  /** The parts that must all hold. */
  default List<Restriction> conjuncts() {
    return this instanceof And and ? and.parts : List.of(this);
  }

  /** Replaces parts from the top down. The function returns its argument to keep a part. */
  default Restriction map(UnaryOperator<Restriction> replacement) {
    return switch (replacement.apply(this)) {
      case And and when and == this ->
          and(and.parts.stream().map(part -> part.map(replacement)).toList());
      case Or or when or == this -> or(or.branches, branch -> branch.map(replacement));
      case Restriction other -> other;
    };
  }

  /** The expressions that a leaf evaluates. */
  default List<RexNode> operands() {
    return List.of();
  }

  static Restriction and(List<Restriction> parts) {
    if (parts.size() == 1) {
      return parts.getFirst();
    }
    List<Restriction> flat = new ArrayList<>(parts.size());
    boolean allUnknown = true;
    for (Restriction part : parts) {
      for (Restriction each : part.conjuncts()) {
        if (each instanceof Or or && or.branches.isEmpty()) {
          return each;
        }
        allUnknown &= each instanceof Unknown;
        flat.add(each);
      }
    }
    if (allUnknown && !flat.isEmpty()) {
      return unknown();
    }
    return flat.size() == 1 ? flat.getFirst() : new And(flat);
  }

  private static ImmutableBitSet columnsOf(List<Restriction> restrictions) {
    ImmutableBitSet.Builder columns = ImmutableBitSet.builder();
    restrictions.forEach(restriction -> columns.addAll(restriction.columns()));
    return columns.build();
  }

  /** Stops at the first unknown branch, which makes the whole unknown. */
  static <T> Restriction or(List<T> sources, Function<T, Restriction> branchOf) {
    List<Restriction> flat = new ArrayList<>();
    for (T source : sources) {
      Restriction branch = branchOf.apply(source);
      if (branch instanceof Unknown) {
        return unknown();
      }
      flat.addAll(branch instanceof Or or ? or.branches : List.of(branch));
    }
    return flat.size() == 1 ? flat.getFirst() : new Or(flat);
  }

  /** A condition that gives no range, and that a filter must evaluate. */
  record Unknown() implements Restriction {}

  /** A condition whose value is known before the table is read. */
  record Constant(RexNode condition) implements Restriction {
    @Override
    public boolean canFold() {
      return true;
    }

    @Override
    public List<RexNode> operands() {
      return List.of(condition);
    }
  }

  /** A predicate on one column. */
  sealed interface OnColumn extends Restriction {
    int column();

    /** Whether its keys are those of matching rows only, if the index has the whole column. */
    boolean exact();

    /** Whether it names a single value. */
    boolean isEquality();

    @Override
    default ImmutableBitSet columns() {
      return ImmutableBitSet.of(column());
    }

    @Override
    default Restriction on(ImmutableBitSet columns) {
      return columns.get(column()) ? this : unknown();
    }

    @Override
    default boolean restricts(int column) {
      return column == column();
    }

    @Override
    default double values(int column, boolean exact) {
      return column == column() && isEquality() && (!exact || exact())
          ? 1
          : Double.POSITIVE_INFINITY;
    }

    @Override
    default double share(int column, double shareOfValue) {
      return column != column() ? 1 : isEquality() ? shareOfValue : rangeShare(shareOfValue);
    }

    /** The {@link #share} of a predicate that is not an equality. */
    default double rangeShare(double shareOfValue) {
      return 1 - shareOfValue;
    }
  }

  /** An expression that a column is compared with. The conversion follows from their types. */
  record Operand(RexNode node, KeyConversion conversion) {
    @Override
    public boolean equals(Object other) {
      return other instanceof Operand operand && node.equals(operand.node);
    }

    @Override
    public int hashCode() {
      return node.hashCode();
    }
  }

  /** {@code column operator value}. */
  record Comparison(int column, SqlKind operator, Operand value) implements OnColumn {
    private static final double SHARE_OF_BOUND = 0.33;

    @Override
    public boolean exact() {
      return value.conversion.exact();
    }

    @Override
    public boolean isEquality() {
      return operator == SqlKind.EQUALS || operator == SqlKind.IS_NOT_DISTINCT_FROM;
    }

    /** A comparison with a tolerance gives an interval, within which no later column narrows. */
    @Override
    public double values(int column, boolean exact) {
      return value.conversion.comparison().hashable()
          ? OnColumn.super.values(column, exact)
          : Double.POSITIVE_INFINITY;
    }

    private boolean isInequality() {
      return operator == SqlKind.NOT_EQUALS || operator == SqlKind.IS_DISTINCT_FROM;
    }

    @Override
    public double ranges() {
      return isInequality() ? 2 : 1;
    }

    @Override
    public double rangeShare(double shareOfValue) {
      return isInequality() ? 1 - shareOfValue : SHARE_OF_BOUND;
    }

    @Override
    public List<RexNode> operands() {
      return List.of(value.node);
    }
  }

  /** IS NULL or IS NOT NULL. */
  record NullTest(int column, boolean isNull) implements OnColumn {
    @Override
    public boolean exact() {
      return true;
    }

    @Override
    public boolean isEquality() {
      return isNull;
    }
  }

  /**
   * {@code column LIKE pattern}, in the column's collation or in a stricter one.
   *
   * @param escape null for the default
   * @param literal whether this is an equality, whose value has no wildcards
   */
  record Like(int column, Operand pattern, RexNode escape, boolean literal) implements OnColumn {
    private static final double SHARE_OF_PREFIX = 0.1;

    @Override
    public boolean exact() {
      return false;
    }

    @Override
    public boolean isEquality() {
      return literal;
    }

    @Override
    public double rangeShare(double shareOfValue) {
      return Math.max(shareOfValue, SHARE_OF_PREFIX);
    }

    @Override
    public List<RexNode> operands() {
      return escape == null ? List.of(pattern.node) : List.of(pattern.node, escape);
    }
  }

  /** {@code column IN (subquery)}. It counts as one value, because a scan takes them in turn. */
  record InSubQuery(int column, Operand subQuery) implements OnColumn {
    @Override
    public boolean exact() {
      return subQuery.conversion.exact();
    }

    @Override
    public boolean isEquality() {
      return true;
    }

    @Override
    public List<RexNode> operands() {
      return List.of(subQuery.node);
    }
  }

  /** A conjunction. */
  record And(List<Restriction> parts) implements Restriction {
    @Override
    public ImmutableBitSet columns() {
      return columnsOf(parts);
    }

    @Override
    public Restriction on(ImmutableBitSet columns) {
      return and(parts.stream().map(part -> part.on(columns)).toList());
    }

    @Override
    public boolean restricts(int column) {
      return parts.stream().anyMatch(part -> part.restricts(column));
    }

    @Override
    public boolean canFold() {
      return parts.stream().anyMatch(Restriction::canFold);
    }

    @Override
    public double values(int column, boolean exact) {
      double values = Double.POSITIVE_INFINITY;
      for (Restriction part : parts) {
        values = Math.min(values, part.values(column, exact));
      }
      return values;
    }

    /** Ranges on the same columns cut each other, and ranges on different ones multiply. */
    @Override
    public double ranges() {
      Map<ImmutableBitSet, Double> byColumns = new HashMap<>();
      parts.forEach(part -> byColumns.merge(part.columns(), part.ranges(), Double::sum));
      return byColumns.values().stream().reduce(1.0, (a, b) -> a * b);
    }

    @Override
    public double share(int column, double shareOfValue) {
      return parts.stream()
          .mapToDouble(part -> part.share(column, shareOfValue))
          .reduce(1, (a, b) -> a * b);
    }

    @Override
    public Stream<Restriction> leaves() {
      return parts.stream().flatMap(Restriction::leaves);
    }
  }

  /** A disjunction. */
  record Or(List<Restriction> branches) implements Restriction {
    /** The chance that a branch with a constant part, such as {@code ? IS NULL}, is true. */
    private static final double SHARE_OF_CONSTANT = 0.1;

    @Override
    public ImmutableBitSet columns() {
      return columnsOf(branches);
    }

    @Override
    public Restriction on(ImmutableBitSet columns) {
      return or(branches, branch -> branch.on(columns));
    }

    @Override
    public boolean restricts(int column) {
      boolean any = false;
      for (Restriction branch : branches) {
        if (branch.restricts(column)) {
          any = true;
        } else if (!branch.canFold()) {
          return false;
        }
      }
      return any;
    }

    @Override
    public boolean canFold() {
      return branches.stream().allMatch(Restriction::canFold);
    }

    @Override
    public double values(int column, boolean exact) {
      double values = 0;
      for (int i = 0; i < branches.size() && Double.isFinite(values); i++) {
        values += branches.get(i).values(column, exact);
      }
      return values;
    }

    @Override
    public double ranges() {
      return Math.max(1, branches.stream().mapToDouble(Restriction::ranges).sum());
    }

    @Override
    public double share(int column, double shareOfValue) {
      double share = 0;
      for (Restriction branch : branches) {
        share +=
            branch.canFold() && !branch.restricts(column)
                ? SHARE_OF_CONSTANT
                : branch.share(column, shareOfValue);
      }
      return Math.min(1, share);
    }

    @Override
    public Stream<Restriction> leaves() {
      return branches.stream().flatMap(Restriction::leaves);
    }
  }
}
