package io.polarj.sql.plan.access;

import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.KeyPlan;
import io.polarj.sql.operator.KeyUse;
import io.polarj.sql.plan.analysis.Subtree;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.Restriction;
import io.polarj.sql.plan.range.KeyColumn;
import io.polarj.sql.plan.range.KeyCondition;
import io.polarj.sql.plan.range.KeyLayout;
import io.polarj.sql.plan.range.KeyLookup;
import io.polarj.sql.plan.range.KeyValue;
import io.polarj.sql.plan.range.RangePlan;
import io.polarj.sql.plan.range.SubQueryKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * The conditions that give the ranges of one index. It determines from their shapes what holds for
 * any values, such as which conditions need no filter, and compiles them to a {@link KeyPlan}.
 */
final class IndexRanges {
  private final KeyLayout layout;
  private final int skipped;

  /** The number of leading key columns that the ranges can use. */
  private final int used;

  private final List<Term> conditions;
  private final List<Term> terms = new ArrayList<>();
  private final Restriction all;
  private final int maxRanges;
  private final Set<Term> exact = Collections.newSetFromMap(new IdentityHashMap<>(2));
  private KeyPlan compiled;

  /**
   * @param conditions of which at most one is a {@link Restriction.InSubQuery}
   * @param skipped the number of leading columns whose values are read from the index
   */
  IndexRanges(KeyLayout layout, List<Term> conditions, int skipped) {
    this.layout = layout;
    this.skipped = skipped;
    this.conditions = conditions;
    this.used = usedColumns(Term.conjunction(conditions));
    ImmutableBitSet columns = leadingColumns(used);
    for (Term term : conditions) {
      Restriction restriction = term.restriction().on(columns);
      if (!(restriction instanceof Restriction.Unknown)) {
        terms.add(new Term(term.origin(), restriction));
      }
    }
    this.all = Term.conjunction(terms);
    this.maxRanges = (int) Math.max(RangePlan.MAX_RANGES, 2 * all.leaves().count());
    findExactTerms();
  }

  /** As in InnoDB, a unique index is searched without the primary key, and so locks no gaps. */
  int searchableColumns() {
    return index().unique() ? index().columns().size() : layout.size();
  }

  private int usedColumns(Restriction conditions) {
    if (skipped == 0 && (layout.size() == 0 || !conditions.restricts(ordinal(0)))) {
      return 0;
    }
    ImmutableBitSet mentioned = conditions.columns();
    int count = skipped;
    while (count < searchableColumns() && mentioned.get(ordinal(count))) {
      count++;
    }
    return count;
  }

  private ImmutableBitSet leadingColumns(int count) {
    ImmutableBitSet.Builder columns = ImmutableBitSet.builder();
    for (int position = 0; position < count; position++) {
      columns.set(ordinal(position));
    }
    return columns.build();
  }

  private int ordinal(int position) {
    return layout.column(position).ordinal();
  }

  /** Each round takes the terms on one more column, if the earlier ones have lists of values. */
  private void findExactTerms() {
    double ranges = 1;
    for (int fixed = skipped, before = -1; fixed > before; ) {
      double added = 0;
      for (Term term : terms) {
        if (!exact.contains(term) && isExact(term.restriction(), fixed)) {
          double more = term.restriction().ranges();
          if (more == 1 || ranges * (added + more) <= maxRanges) {
            exact.add(term);
            added += more == 1 ? 0 : more;
          }
        }
      }
      ranges *= Math.max(1, added);
      before = fixed;
      if (fixed < used && listsValues(Term.conjunction(terms(true)), fixed, true)) {
        fixed++;
      }
    }
  }

  private List<Term> terms(boolean exactOnes) {
    return terms.stream().filter(term -> exact.contains(term) == exactOnes).toList();
  }

  /** Whether its ranges hold only matching rows, if {@code fixed} columns have single values. */
  private boolean isExact(Restriction restriction, int fixed) {
    return switch (restriction) {
      case Restriction.Unknown _ -> false;
      case Restriction.Constant _ -> true;
      case Restriction.OnColumn predicate -> {
        KeyColumn column = layout.find(predicate.column());
        yield column.position() <= fixed && column.whole() && predicate.exact();
      }
      case Restriction.Or or -> or.branches().stream().allMatch(branch -> isExact(branch, fixed));
      case Restriction.And and -> {
        int inner = listedColumns(and, fixed, true);
        yield and.parts().stream().allMatch(part -> isExact(part, inner));
      }
    };
  }

  private boolean listsValues(Restriction restriction, int position, boolean exactly) {
    return (!exactly || layout.column(position).whole())
        && Double.isFinite(restriction.values(ordinal(position), exactly));
  }

  /** The position of the first column, from {@code start} on, without a list of values. */
  private int listedColumns(Restriction restriction, int start, boolean exactly) {
    int position = start;
    while (position < used && listsValues(restriction, position, exactly)) {
      position++;
    }
    return position;
  }

  KeyLayout layout() {
    return layout;
  }

  IndexDef index() {
    return layout.index();
  }

  int skipped() {
    return skipped;
  }

  ImmutableBitSet skippedColumns() {
    return leadingColumns(skipped);
  }

  /** All conditions on the table, including those on other columns. */
  List<Term> conditions() {
    return conditions;
  }

  /** The conditions on the table that its ranges do not ensure, on any columns. */
  List<Term> inexact() {
    Set<RexNode> ensured = origins(terms(true));
    return conditions.stream().filter(term -> !ensured.contains(term.origin())).toList();
  }

  /** The conditions on this key column. Empty if one of them also has predicates on others. */
  List<RexNode> onlyOn(int position) {
    List<Term> own =
        conditions.stream()
            .filter(term -> term.restriction().restricts(ordinal(position)))
            .toList();
    return own.stream().allMatch(term -> term.restriction().columns().cardinality() == 1)
        ? own.stream().map(Term::origin).toList()
        : List.of();
  }

  Restriction restriction() {
    return all;
  }

  /** Whether the conditions can exclude values of a key column. */
  boolean keyed() {
    return used > 0;
  }

  /** The number of leading columns that are skipped or have a list of values. */
  int listedColumns() {
    return listedColumns(all, skipped, false);
  }

  /** The number of ranges for each skipped prefix and each row of a subquery. */
  double dives() {
    double combinations = 1;
    for (int position = skipped, listed = listedColumns(); position < listed; position++) {
      combinations *= all.values(ordinal(position), false);
    }
    return Math.clamp(combinations, 1, all.ranges());
  }

  /** The subquery whose rows are looked up, or null. */
  Restriction.InSubQuery subQuery() {
    for (Term term : terms) {
      if (term.restriction() instanceof Restriction.InSubQuery in) {
        return in;
      }
    }
    return null;
  }

  /** Whether a subquery's values for the column can extend lists of values for all earlier ones. */
  boolean canLookUp(Restriction.InSubQuery in) {
    KeyColumn column = layout.find(in.column());
    return column != null
        && ((column.whole() && in.exact()) || Subtree.allowsChoice(in.subQuery().node()))
        && column.position() < searchableColumns()
        && column.position() <= listedColumns(Term.conjunction(terms(true)), 0, true);
  }

  /** The value that a term equates a whole key column with, exactly, or null. */
  private Restriction.Operand equality(int position) {
    for (Term term : terms) {
      if (term.restriction() instanceof Restriction.Comparison comparison
          && comparison.column() == ordinal(position)
          && comparison.operator() == SqlKind.EQUALS
          && exact.contains(term)) {
        return comparison.value();
      }
    }
    return null;
  }

  private boolean allEqualities() {
    return used > 0 && IntStream.range(0, used).allMatch(position -> equality(position) != null);
  }

  AccessType type() {
    if (skipped > 0) {
      return AccessType.SKIP_SCAN;
    }
    if (!keyed()) {
      return AccessType.SCAN;
    }
    if (index().unique() && used == index().columns().size() && allEqualities()) {
      return AccessType.POINT;
    }
    return listedColumns() == used && dives() == 1 && subQuery() == null
        ? AccessType.LOOKUP
        : AccessType.RANGE;
  }

  KeyUse keyUse(AccessType type, Compilation compilation) {
    boolean lookup = type == AccessType.POINT || type == AccessType.LOOKUP;
    int count =
        type == AccessType.SCAN ? index().columns().size() : Math.min(used, listedColumns() + 1);
    List<IndexColumn> columns = new ArrayList<>(count);
    List<Integer> sources = new ArrayList<>(count);
    for (int position = 0; position < count; position++) {
      columns.add(layout.column(position).part());
      if (lookup) {
        sources.add(source(position, compilation));
      }
    }
    return new KeyUse(columns, sources);
  }

  private int source(int position, Compilation compilation) {
    for (Term term : terms) {
      if (term.restriction() instanceof Restriction.Comparison comparison
          && comparison.column() == ordinal(position)
          && comparison.isEquality()) {
        RexNode value = comparison.value().node();
        if (value instanceof RexInputRef field) {
          return field.getIndex();
        }
        return compilation.peekable(value) ? KeyUse.CONSTANT : KeyUse.EXPRESSION;
      }
    }
    return KeyUse.CONSTANT;
  }

  /** The conditions that a filter must still check. */
  List<RexNode> rest(List<RexNode> conditions) {
    return without(conditions, terms(true));
  }

  /** The conditions that reject rows within the ranges, not counting those that gave the ranges. */
  List<RexNode> filters(List<RexNode> conditions) {
    int narrowed = Math.min(used, listedColumns() + 1);
    return without(
        conditions,
        terms.stream()
            .filter(term ->
                exact.contains(term)
                    || IntStream.range(0, narrowed)
                        .anyMatch(position -> term.restriction().restricts(ordinal(position))))
            .toList());
  }

  private static List<RexNode> without(List<RexNode> conditions, List<Term> removed) {
    if (removed.isEmpty()) {
      return conditions;
    }
    Set<RexNode> origins = origins(removed);
    return conditions.stream().filter(condition -> !origins.contains(condition)).toList();
  }

  private static Set<RexNode> origins(List<Term> terms) {
    Set<RexNode> origins = Collections.newSetFromMap(new IdentityHashMap<>(terms.size()));
    terms.forEach(term -> origins.add(term.origin()));
    return origins;
  }

  /**
   * These ranges as far as they can be evaluated during planning: without the constant terms that
   * need an outer row or a subquery. Returns null if a predicate on a column needs one.
   */
  IndexRanges peekable(Compilation compilation) {
    List<Term> known = new ArrayList<>();
    for (Term term : terms) {
      if (term.peekable(compilation)) {
        known.add(term);
      } else if (!(term.restriction() instanceof Restriction.Constant)) {
        return null;
      }
    }
    return known.size() == terms.size() ? this : new IndexRanges(layout, known, skipped);
  }

  /** Returns null if there are no conditions to evaluate. */
  KeyPlan compile(Compilation compilation) {
    if (compiled == null && (skipped > 0 || !terms.isEmpty())) {
      compiled = plan(new RestrictionCompiler(layout, compilation), compilation);
    }
    return compiled;
  }

  private KeyPlan plan(RestrictionCompiler compiler, Compilation compilation) {
    if (skipped == 0 && terms.size() == used && allEqualities()) {
      return new KeyLookup(
          layout, IntStream.range(0, used).mapToObj(i -> compiler.value(equality(i))).toList());
    }
    KeyCondition ensured = compiler.condition(Term.conjunction(terms(true)));
    KeyCondition filtered = compiler.condition(Term.conjunction(terms(false)));
    Restriction.InSubQuery in = subQuery();
    if (in == null) {
      return new RangePlan(layout, ensured, filtered, maxRanges, skipped);
    }
    KeyColumn column = layout.find(in.column());
    KeyValue rows =
        new KeyValue(
            compilation.subQueries().values((RexSubQuery) in.subQuery().node()),
            in.subQuery().conversion());
    if (column.whole() && in.exact()) {
      return new SubQueryKeys(
          new RangePlan(layout, ensured, filtered, maxRanges, skipped), column, rows);
    }
    // The ranges of different values can overlap, so they are merged like those of an IN list.
    KeyCondition listed = KeyCondition.and(List.of(filtered, KeyCondition.anyOf(column, rows)));
    return new RangePlan(layout, ensured, listed, maxRanges, skipped);
  }
}
