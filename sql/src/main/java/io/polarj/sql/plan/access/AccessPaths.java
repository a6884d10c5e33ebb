package io.polarj.sql.plan.access;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.KeyPlan;
import io.polarj.sql.operator.KeyUse;
import io.polarj.sql.operator.RowReader;
import io.polarj.sql.operator.TableAccess;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.RangeSize;
import io.polarj.sql.plan.estimate.Restriction;
import io.polarj.sql.plan.estimate.ScanLocking;
import io.polarj.sql.plan.estimate.SubQueryValues;
import io.polarj.sql.plan.estimate.TableEstimates;
import io.polarj.sql.plan.range.KeyLayout;
import io.polarj.sql.plan.range.UnlessImpossible;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Chooses the cheapest access path for a table: a full scan, ranges of one index, a skip scan, an
 * index union, or a search of a full-text, spatial or multi-valued index. The unit of cost is one
 * row of a table scan.
 */
public final class AccessPaths {
  static final double DIVE_COST = 2;

  /** A dive that is made for one value of a subquery or of an index, with finding that value. */
  static final double PROBE_COST = 10;

  private static final double LOOKUP_COST = 1.5;

  /** A search in an LSM tree visits several sources, and may have to decompress a block. */
  private static final double LSM_SEARCH_FACTOR = 2;

  private static final double INDEX_ENTRY_COST = 0.6;
  private static final double SORT_COST = 0.3;
  private static final double UNWANTED_COST = 1e15;
  private static final double SHORT_SCAN_ROWS = 16;
  private static final double MAX_PREFERRED_LOOKUP_COST = 5000;
  private static final double MIN_ROWS = 0.1;

  /** Testing one row against the result of an IN subquery. */
  private static final double MEMBERSHIP_COST = 1;

  /**
   * A locking scan without a key blocks the whole table, however small it is, and its cached plan
   * outlives the statistics. It is costed with this many extra rows, each at a higher price.
   */
  private static final double LOCKED_TABLE_ROWS = 100;

  /** Ranges of a secondary index with this share of a larger table count as locking all of it. */
  private static final double LOCKED_TABLE_SHARE = 0.9;

  /**
   * The requirements for an access path.
   *
   * @param terms the restrictions that follow from the conditions
   * @param needed the columns that are read above the scan
   * @param order columns of this table in the required order, or empty
   */
  record Goal(
      List<RexNode> conditions,
      List<Term> terms,
      ImmutableBitSet needed,
      List<Request.FieldOrder> order) {
    long subQueries() {
      return terms.stream()
          .filter(term -> term.restriction() instanceof Restriction.InSubQuery)
          .count();
    }

    /** The terms other than IN subqueries, which a path uses only if that is cheaper. */
    List<Term> plainTerms() {
      return terms.stream()
          .filter(term -> !(term.restriction() instanceof Restriction.InSubQuery))
          .toList();
    }
  }

  private final ReadMode mode;
  private final boolean updates;
  private final IndexChoice choice;
  private final PolarTable table;
  private final TableDef def;
  private final TableKeys keys;
  private final String alias;
  private final int offset;
  private final TableEstimates statistics;
  private final RangeEstimates sizes;
  private final Assumptions assumptions;
  private final PlanContext context;
  private final Compilation compilation;

  public AccessPaths(TableScan scan, int offset, PlanContext context, Compilation compilation) {
    this.table = scan.getTable().unwrap(PolarTable.class);
    this.mode = context.locking().resolve(scan).deferringLongValues();
    this.updates = context.locking().updates(scan);
    this.choice = IndexChoice.of(table, context.unreadableIndexes(table));
    this.def = table.def();
    this.keys = TableKeys.of(def);
    this.alias = table.alias();
    this.offset = offset;
    this.context = context;
    this.compilation = compilation;
    this.statistics = context.estimates(def);
    this.sizes = new RangeEstimates(def, context, compilation, locks());
    this.assumptions = new Assumptions(def, context, compilation);
    context.values().reads(scan);
  }

  public boolean locks() {
    return mode.lock() != LockMode.NONE;
  }

  TableEstimates statistics() {
    return statistics;
  }

  /** The B-tree indexes that the planner may use. */
  List<KeyLayout> indexes() {
    return keys.layouts().stream().filter(layout -> choice.allows(layout.index())).toList();
  }

  /** Whether the hints allow a loose index scan. */
  public boolean allowsGrouping(AccessPath path) {
    return choice.allowsOrder(path.index()) && choice.violations(path, false) == 0;
  }

  /** {@code known}: the fields that have values before the table is read, from an outer row. */
  Goal goal(
      List<RexNode> conditions,
      ImmutableBitSet known,
      ImmutableBitSet needed,
      List<Request.FieldOrder> order) {
    RestrictionFinder finder = new RestrictionFinder(def, offset, known, compilation);
    List<Term> terms = new ArrayList<>(finder.terms(conditions));
    terms.addAll(
        finder.terms(
            IndexedExpressions.implied(
                conditions, def, keys.indexedGenerated(), offset, context, compilation)));
    return new Goal(conditions, assumptions.withoutImpossibleBranches(terms), needed, order);
  }

  /** The cheapest path, if {@code rowsRead} of its rows are read. See {@link #goal}. */
  public AccessPath best(
      List<RexNode> conditions,
      ImmutableBitSet known,
      ImmutableBitSet needed,
      List<Request.FieldOrder> order,
      double rowsRead) {
    Goal goal = goal(conditions, known, needed, order);
    List<IndexRanges> indexes = new ArrayList<>();
    for (KeyLayout layout : indexes()) {
      IndexRanges ranges = new IndexRanges(layout, goal.plainTerms(), 0);
      if (ranges.type() == AccessType.POINT) {
        return path(ranges, goal);
      }
      indexes.add(ranges);
    }
    List<AccessPath> paths = new ArrayList<>();
    if (!choice.allows(def.primary()) || !choice.accessHints().isEmpty()) {
      List<Term> constants =
          goal.terms().stream().filter(term -> term.restriction().columns().isEmpty()).toList();
      paths.add(path(new IndexRanges(new KeyLayout(def, def.primary()), constants, 0), goal));
    }
    boolean readsAll = order.isEmpty() && Double.isInfinite(rowsRead);
    double leastScanCost = statistics.rows() * INDEX_ENTRY_COST;
    ImmutableBitSet restricted = Term.conjunction(goal.terms()).columns();
    for (IndexRanges ranges : indexes) {
      // Estimating the rows of a scan that cannot win would evaluate its filter on the sample.
      boolean loses =
          readsAll
              && !canSearch(ranges.layout(), restricted)
              && paths.stream().anyMatch(path -> rank(path, order, rowsRead) < leastScanCost);
      if (!loses) {
        paths.addAll(pathsOf(ranges, goal));
      }
    }
    paths.addAll(new IndexUnions(this, goal).paths());
    paths.addAll(arraySearches(goal, known));
    paths.addAll(spatialSearches(goal, known));
    // All paths return the same rows, and the narrowest ranges limit their number.
    double maxRows = paths.stream().mapToDouble(AccessPath::scanned).min().orElseThrow();
    paths.replaceAll(path -> path.returningAtMost(Math.max(MIN_ROWS, maxRows)));
    AccessPath best = choose(paths, order, rowsRead);
    if (context.prefersIndexes() || paths.stream().anyMatch(path -> isRival(path, best, goal))) {
      context.values().hasRival();
    }
    // Queries rely on the relevance order of a search, so only a lookup is preferred to it.
    return known.isEmpty() ? search(conditions).orElse(best) : best;
  }

  /** The ranges of the primary key that the conditions allow, which may be the whole table. */
  AccessPath clustered(List<RexNode> conditions) {
    Goal goal = goal(conditions, ImmutableBitSet.of(), ImmutableBitSet.of(), List.of());
    return path(new IndexRanges(new KeyLayout(def, def.primary()), goal.plainTerms(), 0), goal);
  }

  /**
   * A scan that LIMIT ends is cheap only if the matching rows are spread evenly, but in a queue
   * they follow all finished ones. A lookup that ends as early has no such risk.
   */
  private AccessPath choose(
      List<AccessPath> paths, List<Request.FieldOrder> order, double rowsRead) {
    Comparator<AccessPath> byRank = Comparator.comparingDouble(path -> rank(path, order, rowsRead));
    AccessPath cheapest = Collections.min(paths, byRank);
    if (cheapest.keyed() || rowsRead >= cheapest.rows()) {
      return cheapest;
    }
    return paths.stream()
        .filter(path -> path.type() == AccessType.LOOKUP && (order.isEmpty() || path.ordered()))
        .filter(path -> rank(path, order, rowsRead) <= MAX_PREFERRED_LOOKUP_COST)
        .min(byRank)
        .orElse(cheapest);
  }

  private boolean canSearch(KeyLayout layout, ImmutableBitSet restricted) {
    return IntStream.range(0, layout.size())
        .anyMatch(
            at -> restricted.get(layout.column(at).ordinal()) && !leadsPrimaryKey(layout, at));
  }

  /** Whether other values could make this path cheaper than the best one. */
  private static boolean isRival(AccessPath path, AccessPath best, Goal goal) {
    boolean canBeKeyed = path.ranges() == null || path.ranges().keyed();
    if (path == best) {
      // A table scan beats many row lookups, and ranges that are everything can become narrow.
      return !path.indexOnly() || (canBeKeyed && !path.keyed());
    }
    return canBeKeyed || (path.ordered() && !goal.order().isEmpty());
  }

  /** For each column of an index, the IN subquery with the fewest values to look up. */
  private Collection<Term> smallestSubQueries(IndexRanges ranges, Goal goal) {
    Map<Integer, Term> smallest = new LinkedHashMap<>();
    for (Term term : goal.terms()) {
      if (term.restriction() instanceof Restriction.InSubQuery in
          && (locks() || statistics.analyzed())
          && ranges.layout().find(in.column()) != null
          && ranges.canLookUp(in)) {
        smallest.merge(in.column(), term, (a, b) -> values(b) < values(a) ? b : a);
      }
    }
    return smallest.values();
  }

  private double values(Term term) {
    return SubQueryValues.of((RexSubQuery) term.origin(), context, compilation);
  }

  /** The plain ranges of an index, and those with lookups for a subquery or with skipping. */
  List<AccessPath> pathsOf(IndexRanges ranges, Goal goal) {
    AccessPath plain = path(ranges, goal);
    List<AccessPath> paths = new ArrayList<>(List.of(plain));
    for (Term term : smallestSubQueries(ranges, goal)) {
      if (term.restriction() instanceof Restriction.InSubQuery in) {
        List<Term> terms = Stream.concat(goal.plainTerms().stream(), Stream.of(term)).toList();
        IndexRanges lookups = new IndexRanges(ranges.layout(), terms, 0);
        double ownValues = ranges.restriction().values(in.column(), false);
        if (Double.isInfinite(ownValues) && locks()) {
          // A locking read prefers lookups however many there are, because they lock fewer rows.
          return List.of(path(lookups, goal));
        } else if (Double.isInfinite(ownValues)) {
          RangeSize size = sizes.of(lookups);
          paths.add(path(lookups, plain.keyed() ? size.within(plain.size()) : size, goal));
        } else if (!locks() && sizes.isCheaper(in, ownValues, plain.cost())) {
          paths.add(path(lookups, sizes.ofLookupsInList(in, plain.size()), goal));
        }
      }
    }
    skipScan(ranges, plain.size(), goal).ifPresent(paths::add);
    return paths;
  }

  /** An UPDATE does not skip, because it can add groups, and must not wait for other rows. */
  private Optional<AccessPath> skipScan(IndexRanges plain, RangeSize plainSize, Goal goal) {
    KeyLayout layout = plain.layout();
    int first = plain.listedColumns() + 1;
    int columns = updates || first >= plain.searchableColumns() ? 0 : canSkip(layout);
    for (int skipped = first; skipped <= columns; skipped++) {
      if (skipped < plain.searchableColumns()
          && !leadsPrimaryKey(layout, skipped)
          && Term.conjunction(goal.plainTerms()).restricts(layout.column(skipped).ordinal())) {
        IndexRanges ranges = new IndexRanges(layout, goal.plainTerms(), skipped);
        return choice.requiresSkipScan(layout.index())
                || statistics.rowsPerKey(layout.index(), skipped) > 2 * PROBE_COST
            ? Optional.of(
                path(ranges, sizes.ofSkipScan(ranges, plainSize, this::selectivity), goal))
            : Optional.empty();
      }
    }
    return Optional.empty();
  }

  /** Whether the primary key's suffix starts here. Its own index gives those ranges directly. */
  private boolean leadsPrimaryKey(KeyLayout layout, int position) {
    return position == layout.index().columns().size()
        && layout.column(position).ordinal() == def.primary().columns().getFirst().column();
  }

  /** The number of the index's leading columns whose distinct values can be read from it. */
  static int canSkip(KeyLayout layout) {
    int count = 0;
    while (count < layout.index().columns().size() && layout.column(count).whole()) {
      count++;
    }
    return count;
  }

  /** The cost of the rows that are read, with their sort and with the penalty of a hint. */
  private double rank(AccessPath path, List<Request.FieldOrder> order, double rowsRead) {
    boolean wantedOrder = choice.allows(path.index()) && path.ordered();
    boolean unwanted =
        !path.keyed() && (context.prefersIndexes() || (choice.forced() && !wantedOrder));
    int penalties = (unwanted ? 1 : 0) + choice.violations(path, !order.isEmpty());
    return total(path, order, rowsRead) + penalties * UNWANTED_COST;
  }

  public static double total(AccessPath path, List<Request.FieldOrder> order, double rowsRead) {
    boolean stopsEarly = order.isEmpty() || path.ordered();
    double share = stopsEarly ? Math.min(1, rowsRead / Math.max(1, path.rows())) : 1;
    double sort =
        stopsEarly ? 0 : SORT_COST * path.rows() * (1 + Math.log(Math.max(2, path.rows())));
    return DIVE_COST + (path.cost() - DIVE_COST) * share + sort;
  }

  AccessPath path(IndexRanges ranges, Goal goal) {
    return path(ranges, sizes.of(ranges), goal);
  }

  AccessPath path(IndexRanges ranges, RangeSize size, Goal goal) {
    context.step();
    IndexDef index = ranges.index();
    AccessType type = size.wholeIndex() && ranges.skipped() == 0 ? AccessType.SCAN : ranges.type();
    List<RexNode> rest = ranges.rest(goal.conditions());
    boolean locksTable =
        locks() && (type == AccessType.SCAN || (!index.primary() && isMostOfTable(size)));
    double priced = locksTable ? size.rows() + LOCKED_TABLE_ROWS : size.rows();
    double rows =
        type == AccessType.POINT
            ? 1
            : Math.max(MIN_ROWS, priced * selectivity(ranges.filters(goal.conditions())));
    boolean covering =
        index.primary()
            || keys.covers(
                index, goal.needed().union(columns(rest)).union(ranges.skippedColumns()));
    boolean probes = ranges.skipped() > 0 || (ranges.subQuery() != null && !locks());
    double cost =
        Math.max(1, size.ranges()) * (probes ? PROBE_COST : DIVE_COST) * searchFactor()
            + priced * rowCost(index, covering) * (locksTable ? ScanLocking.LOCKED_TABLE_FACTOR : 1)
            + size.rows()
                * MEMBERSHIP_COST
                * (goal.subQueries() - (ranges.subQuery() == null ? 0 : 1));
    int direction = direction(ranges.layout(), goal);
    return new AccessPath(
        index,
        type,
        ranges,
        List.of(),
        null,
        direction < 0,
        covering,
        direction != 0 || type == AccessType.POINT,
        goal.terms(),
        rest,
        size,
        rows,
        cost);
  }

  private boolean isMostOfTable(RangeSize size) {
    return size.rows() > Math.max(LOCKED_TABLE_ROWS, LOCKED_TABLE_SHARE * statistics.rows());
  }

  double rowCost(IndexDef index, boolean covering) {
    return index.primary() ? 1 : covering ? INDEX_ENTRY_COST : 1 + LOOKUP_COST * searchFactor();
  }

  /** A locking read gets the same plan on both engines, so that it locks the same rows. */
  private double searchFactor() {
    return IndexStructure.of(def) == IndexStructure.LSM && !locks() ? LSM_SEARCH_FACTOR : 1;
  }

  double selectivity(List<RexNode> conditions) {
    return statistics.selectivity(conditions, offset, compilation);
  }

  private List<AccessPath> arraySearches(Goal goal, ImmutableBitSet known) {
    List<AccessPath> paths = new ArrayList<>();
    for (IndexDef index : def.indexes()) {
      if (index.kind() == IndexKind.MULTI_VALUED
          && index.options().visible()
          && choice.allows(index)) {
        ArraySearch.Finder finder =
            new ArraySearch.Finder(
                IndexedExpressions.matcher(
                    def, ArraySearch.arrayColumn(def, index), offset, context, compilation),
                value ->
                    compilation.references(value).movable()
                        && known.contains(compilation.references(value).fields()));
        ArraySearch.in(goal, def, index, finder)
            .forEach(
                search -> paths.add(search.path(goal, statistics.rows(), rowCost(index, false))));
      }
    }
    return paths;
  }

  private List<AccessPath> spatialSearches(Goal goal, ImmutableBitSet known) {
    List<AccessPath> paths = new ArrayList<>(0);
    for (IndexDef index : def.indexes()) {
      if (index.kind() == IndexKind.SPATIAL && index.options().visible() && choice.allows(index)) {
        new SpatialSearch.Finder(def, offset, context, compilation)
            .searches(index, goal.conditions(), known)
            .forEach(
                search -> paths.add(search.path(goal, rowCost(index, false), this::selectivity)));
      }
    }
    return paths;
  }

  private Optional<AccessPath> search(List<RexNode> conditions) {
    return conditions.stream()
        .map(condition -> MatchCondition.of(condition, def, offset, compilation))
        .filter(match -> match != null && choice.allows(match.function().index()))
        .findFirst()
        .map(match -> searchPath(match, conditions));
  }

  private AccessPath searchPath(MatchCondition match, List<RexNode> conditions) {
    List<RexNode> rest = new ArrayList<>(conditions);
    if (match.exact() && !locks()) {
      rest.remove(match.condition());
    }
    double rows = statistics.rows() * MatchCondition.SELECTIVITY;
    return new AccessPath(
        match.function().index(),
        AccessType.FULLTEXT,
        null,
        List.of(),
        match,
        false,
        false,
        false,
        List.of(),
        rest,
        new RangeSize(rows, 1, false),
        rows,
        DIVE_COST + rows * (INDEX_ENTRY_COST + LOOKUP_COST));
  }

  private ImmutableBitSet columns(List<RexNode> conditions) {
    return RequiredFields.evaluated(compilation.fields(conditions))
        .slice(offset, def.columns().size())
        .all();
  }

  /** Returns 1 if a forward scan yields the required order, -1 if a backward scan does, else 0. */
  private int direction(KeyLayout layout, Goal goal) {
    if (goal.order().isEmpty() || !choice.allowsOrder(layout.index())) {
      return 0;
    }
    List<Term> terms = goal.plainTerms();
    Restriction restriction = Term.conjunction(terms);
    IntPredicate equated = column -> restriction.values(column, true) <= 1;
    int direction = direction(layout, goal.order(), equated);
    // Each execution checks an assumption, so none is made unless it could give the order.
    return direction != 0 || direction(layout, goal.order(), restriction::restricts) == 0
        ? direction
        : direction(
            layout, goal.order(), equated.or(column -> assumptions.hasOneValue(terms, column)));
  }

  private int direction(
      KeyLayout layout, List<Request.FieldOrder> order, IntPredicate hasOneValue) {
    int direction = 0;
    int at = 0;
    for (Request.FieldOrder wanted : order) {
      int column = wanted.field() - offset;
      if (hasOneValue.test(column)) {
        continue;
      }
      while (at < layout.size()
          && layout.column(at).whole()
          && hasOneValue.test(layout.column(at).ordinal())) {
        at++;
      }
      if (at == layout.size()
          || layout.column(at).ordinal() != column
          || !layout.column(at).whole()) {
        return 0;
      }
      int wantedDirection = wanted.descending() != layout.column(at++).descending() ? -1 : 1;
      if (direction != 0 && direction != wantedDirection) {
        return 0;
      }
      direction = wantedDirection;
    }
    return direction == 0 ? 1 : direction;
  }

  /**
   * The check is repeated for each scan, so the lookups of a join omit it, and so do ranges that a
   * dive has found short.
   */
  private boolean checksContradictions(AccessPath path) {
    return switch (path.type()) {
      case SCAN -> true;
      case LOOKUP, RANGE, SKIP_SCAN, LOOSE_SCAN ->
          path.ranges() != null
              && (path.scanned() > SHORT_SCAN_ROWS || path.ranges().skipped() > 0)
              && path.ranges().peekable(compilation) != null;
      case UNION ->
          path.scanned() > SHORT_SCAN_ROWS
              && path.terms().stream().allMatch(term -> term.peekable(compilation));
      case POINT, FULLTEXT, VECTOR -> false;
    };
  }

  /** Builds the physical form of a path. {@code wholeRows} is set if DML needs the stored rows. */
  TableAccess access(
      AccessPath path, RowReader reader, Expr residual, boolean wholeRows, boolean tableScan) {
    KeyPlan ranges = path.ranges() == null ? null : path.ranges().compile(compilation);
    KeyUse keyUse =
        path.ranges() == null ? KeyUse.NONE : path.ranges().keyUse(path.type(), compilation);
    if (path.match() instanceof ArraySearch search) {
      ranges = search.compile(compilation);
      keyUse = search.keyUse(compilation);
    } else if (path.match() instanceof SpatialSearch search) {
      ranges = search.compile();
      keyUse = search.keyUse();
    }
    boolean impossible = path.size().ranges() == 0;
    if (checksContradictions(path)) {
      List<Term> terms =
          path.ranges() == null
              ? path.terms()
              : path.keyed() ? path.ranges().inexact() : path.ranges().conditions();
      ranges = RestrictionCompiler.unlessImpossible(ranges, terms, def, compilation);
      impossible |=
          context.parametersKnown()
              && ranges instanceof UnlessImpossible check
              && check.isImpossible(context.peek());
    }
    return new TableAccess(
        context.ordinal(table),
        def,
        alias,
        table.modifiers().offset(),
        path.index(),
        path.type(),
        ranges,
        PartitionPlanner.plan(table, path, context, compilation),
        switch (path.match()) {
          case MatchCondition match -> match.compile(compilation);
          case VectorSearch search -> search.compile();
          case null, default -> null;
        },
        path.union().stream().map(branch -> access(branch, reader, residual, true, false)).toList(),
        path.reverse(),
        path.indexOnly() && !path.index().primary() && !wholeRows,
        tableScan,
        mode,
        updates,
        reader,
        residual,
        path.rows(),
        keyUse,
        impossible);
  }
}
