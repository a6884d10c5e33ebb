package io.polarj.sql.plan.access;

import io.polarj.engine.schema.IndexDef;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.estimate.RangeSize;
import io.polarj.sql.plan.estimate.Restriction;
import io.polarj.sql.plan.range.KeyLayout;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.util.ImmutableBitSet;

/** Finds the paths that read the branches of an OR from different indexes. */
final class IndexUnions {
  /** The cost of remembering a row, so that no other branch returns it. */
  private static final double DEDUPLICATION_COST = 0.5;

  private record Union(Term or, List<AccessPath> branches) {}

  private final AccessPaths paths;
  private final AccessPaths.Goal goal;

  IndexUnions(AccessPaths paths, AccessPaths.Goal goal) {
    this.paths = paths;
    this.goal = goal;
  }

  /** For each set of two or more indexes, the cheapest OR whose branches all use one of them. */
  List<AccessPath> paths() {
    List<Term> ors =
        conjuncts(goal.terms()).stream()
            .filter(term ->
                term.restriction() instanceof Restriction.Or or && or.columns().cardinality() > 1)
            .toList();
    if (ors.isEmpty()) {
      return List.of();
    }
    List<Term> shared = sharedTerms();
    Map<Set<IndexDef>, Union> cheapest = new LinkedHashMap<>();
    for (Term or : ors) {
      List<AccessPath> branches = branches(or.origin(), (Restriction.Or) or.restriction(), shared);
      if (branches != null) {
        cheapest.merge(
            branches.stream().map(AccessPath::index).collect(Collectors.toSet()),
            new Union(or, branches),
            (a, b) -> cost(b.branches) < cost(a.branches) ? b : a);
      }
    }
    cheapest.keySet().removeIf(indexes -> indexes.size() < 2);
    return cheapest.values().stream().map(each -> union(each.or, each.branches)).toList();
  }

  private static List<Term> conjuncts(List<Term> terms) {
    List<Term> conjuncts = new ArrayList<>(terms.size());
    for (Term term : terms) {
      term.restriction().conjuncts().forEach(part -> conjuncts.add(new Term(term.origin(), part)));
    }
    return conjuncts;
  }

  /** The predicates outside of ORs over several columns, which narrow each branch. */
  private List<Term> sharedTerms() {
    return conjuncts(goal.plainTerms()).stream()
        .filter(term ->
            term.restriction().columns().cardinality() <= 1
                && !References.of(term.origin(), Set.of()).hasSubQuery())
        .toList();
  }

  /** Returns null if a branch has no index. Branches on the same columns share a scan. */
  private List<AccessPath> branches(RexNode origin, Restriction.Or or, List<Term> shared) {
    Map<ImmutableBitSet, List<Restriction>> byColumns = new LinkedHashMap<>();
    or.branches()
        .forEach(branch ->
            byColumns.computeIfAbsent(branch.columns(), _ -> new ArrayList<>()).add(branch));
    List<Restriction> constants = byColumns.remove(ImmutableBitSet.of());
    if (byColumns.isEmpty()) {
      return null;
    }
    if (constants != null) {
      byColumns.values().iterator().next().addAll(0, constants);
    }
    List<AccessPath> branches = new ArrayList<>();
    for (List<Restriction> group : byColumns.values()) {
      List<AccessPath> found = pathsOf(origin, Restriction.or(group, branch -> branch), shared);
      if (found == null) {
        return null;
      }
      branches.addAll(found);
    }
    return branches;
  }

  /** The cheapest index for a branch, or else the indexes of an OR within it, or else null. */
  private List<AccessPath> pathsOf(RexNode origin, Restriction branch, List<Term> shared) {
    List<Term> terms = Stream.concat(shared.stream(), Stream.of(new Term(origin, branch))).toList();
    // Rows are read whole, because each branch checks the whole condition.
    ImmutableBitSet columns =
        ImmutableBitSet.range(paths.statistics().table().def().columns().size());
    AccessPaths.Goal rows = new AccessPaths.Goal(List.of(), terms, columns, List.of());
    Optional<AccessPath> cheapest =
        paths.indexes().stream()
            .filter(layout -> hasAny(layout, branch.columns()))
            .flatMap(layout -> paths.pathsOf(new IndexRanges(layout, terms, 0), rows).stream())
            .filter(path -> path.ranges().keyed() && narrows(branch, path.ranges()))
            .min(Comparator.comparingDouble(AccessPath::cost));
    if (cheapest.isPresent()) {
      AccessPath path = cheapest.get();
      return List.of(path.as(AccessType.RANGE, List.of(), path.rows(), path.cost()));
    }
    List<Restriction> parts = branch instanceof Restriction.And and ? and.parts() : List.of();
    return parts.stream()
        .map(part -> part instanceof Restriction.Or or ? branches(origin, or, shared) : null)
        .filter(Objects::nonNull)
        .min(Comparator.comparingDouble(IndexUnions::cost))
        .orElse(null);
  }

  private static boolean hasAny(KeyLayout layout, ImmutableBitSet columns) {
    return columns.asList().stream().anyMatch(column -> layout.find(column) != null);
  }

  private static boolean narrows(Restriction branch, IndexRanges ranges) {
    return IntStream.range(0, Math.min(ranges.layout().size(), ranges.listedColumns() + 1))
        .anyMatch(position -> branch.restricts(ranges.layout().column(position).ordinal()));
  }

  private static double cost(List<AccessPath> branches) {
    return branches.stream()
        .mapToDouble(branch -> branch.cost() + branch.scanned() * DEDUPLICATION_COST)
        .sum();
  }

  private AccessPath union(Term or, List<AccessPath> branches) {
    double scanned = branches.stream().mapToDouble(AccessPath::scanned).sum();
    double ranges = branches.stream().mapToDouble(branch -> branch.size().ranges()).sum();
    List<RexNode> others = new ArrayList<>(goal.conditions());
    others.remove(or.origin());
    double rows = Math.min(scanned, paths.statistics().rows()) * paths.selectivity(others);
    return new AccessPath(
        branches.getFirst().index(),
        AccessType.UNION,
        null,
        branches,
        null,
        false,
        false,
        false,
        goal.terms(),
        goal.conditions(),
        new RangeSize(scanned, ranges, false),
        Math.max(0.1, rows),
        cost(branches));
  }
}
