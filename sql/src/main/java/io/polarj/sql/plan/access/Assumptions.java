package io.polarj.sql.plan.access;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Restriction;
import io.polarj.sql.plan.range.KeyCondition;
import io.polarj.sql.plan.range.KeyLayout;
import io.polarj.sql.plan.range.TrialAnalysis;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Facts about the conditions on one table that follow from the statement's values and change the
 * shape of its plan. A plan is wrong for values that contradict them, so {@code ValueEstimates}
 * checks each of them before every execution.
 */
final class Assumptions {
  private record PossibleBranches(int table, List<Term> terms) {}

  private record OneValue(int table, List<Term> terms, int column) {}

  private final TableDef table;
  private final PlanContext context;
  private final Compilation compilation;

  Assumptions(TableDef table, PlanContext context, Compilation compilation) {
    this.table = table;
    this.context = context;
    this.compilation = compilation;
  }

  /**
   * The terms without the branches that no matching row can satisfy. Such a branch would otherwise
   * need an index of its own.
   */
  List<Term> withoutImpossibleBranches(List<Term> terms) {
    Restriction whole = enforced(terms);
    if (!context.parametersKnown() || branchesOf(whole).isEmpty()) {
      return terms;
    }
    Restriction known = known(whole);
    RestrictionCompiler compiler =
        new RestrictionCompiler(KeyLayout.of(table, whole.columns().asList()), compilation);
    List<Restriction> numbered = new ArrayList<>();
    List<TrialAnalysis.Branch> branches = compile(whole, compiler, numbered);
    KeyCondition condition = compiler.condition(known);
    BitSet numbers =
        context
            .values()
            .assume(
                new PossibleBranches(context.ordinal(table), terms),
                run -> new TrialAnalysis(run).impossibleBranches(condition, branches));
    if (numbers.isEmpty()) {
      return terms;
    }
    Set<Restriction> impossible = Collections.newSetFromMap(new IdentityHashMap<>());
    numbers.stream().mapToObj(numbered::get).forEach(impossible::add);
    return terms.stream().map(term -> without(term, impossible)).toList();
  }

  private static Restriction enforced(List<Term> terms) {
    return Term.conjunction(
        terms.stream().filter(term -> !Conditions.onlyNarrowsScan(term.origin())).toList());
  }

  /** The ranges of an OR on one column already omit its impossible branches in each execution. */
  private static List<Restriction> branchesOf(Restriction restriction) {
    List<Restriction> branches = new ArrayList<>();
    for (Restriction part : restriction.conjuncts()) {
      if (part instanceof Restriction.Or or && or.columns().cardinality() > 1) {
        branches.addAll(or.branches());
      }
    }
    return branches;
  }

  private List<TrialAnalysis.Branch> compile(
      Restriction restriction, RestrictionCompiler compiler, List<Restriction> numbered) {
    List<TrialAnalysis.Branch> compiled = new ArrayList<>();
    for (Restriction branch : branchesOf(restriction)) {
      int number = numbered.size();
      numbered.add(branch);
      compiled.add(
          new TrialAnalysis.Branch(
              number, compiler.condition(known(branch)), compile(branch, compiler, numbered)));
    }
    return compiled;
  }

  /** A changed term stays in the filter, which raises the warnings of the omitted branches. */
  private static Term without(Term term, Set<Restriction> impossible) {
    Restriction rest =
        term.restriction().map(part -> impossible.contains(part) ? Restriction.never() : part);
    return rest.equals(term.restriction())
        ? term
        : new Term(term.origin(), Restriction.and(List.of(rest, Restriction.unknown())));
  }

  /** The same condition, with the predicates unknown that need an outer row or a subquery. */
  private Restriction known(Restriction restriction) {
    return restriction.map(part ->
        part.operands().stream().allMatch(compilation::peekable) ? part : Restriction.unknown());
  }

  /**
   * Whether all matching rows have the same value in the column, as for {@code BETWEEN 2 AND 2}.
   */
  boolean hasOneValue(List<Term> terms, int column) {
    Restriction known = known(enforced(terms)).on(ImmutableBitSet.of(column));
    if (!context.parametersKnown() || !known.restricts(column)) {
      return false;
    }
    KeyLayout layout = KeyLayout.of(table, List.of(column));
    KeyCondition condition = new RestrictionCompiler(layout, compilation).condition(known);
    return context
        .values()
        .assume(
            new OneValue(context.ordinal(table), terms, column),
            run -> new TrialAnalysis(run).allowsOneValue(condition, layout.column(0)));
  }
}
