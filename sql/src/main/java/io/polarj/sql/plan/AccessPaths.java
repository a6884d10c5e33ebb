package io.polarj.sql.plan;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.KeyConversion;
import io.polarj.sql.operator.KeyPlan;
import io.polarj.sql.operator.ValueOrder;
import io.polarj.sql.validate.PolarTable;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexSubQuery;
import org.apache.calcite.util.ImmutableBitSet;

/**
 * Finds the cheapest way to a table's rows: the whole table, or a range of an index, with its rows
 * looked up or (when the index has all columns that are read) not.
 */
final class AccessPaths {
  private static final double DIVE_COST = 2;

  /** A dive for one row of a subquery, with the sort of those rows. */
  private static final double SUBQUERY_DIVE_COST = 10;

  private static final double LOOKUP_COST = 1.5;
  private static final double INDEX_ENTRY_COST = 0.6;
  private static final double SORT_COST = 0.3;
  private static final double UNWANTED_COST = 1e15;

  /** Bounds the product of IN lists on several key parts. A single list may be any length. */
  private static final int MAX_COMBINED_RANGES = 4096;

  /**
   * A locking scan without a key blocks the whole table, however small it is, and its cached plan
   * outlives the statistics. It is costed with this many extra rows, each at a higher price.
   */
  private static final double LOCKED_TABLE_ROWS = 100;

  private static final double LOCKED_TABLE_FACTOR = 8;

  private final ReadMode mode;
  private final boolean updates;
  private final IndexChoice choice;
  private final TableDef def;
  private final int offset;
  private final List<ColumnType> types;
  private final TableEstimates statistics;
  private final PlanContext context;
  private final Compilation compilation;

  AccessPaths(TableScan scan, int offset, PlanContext context, Compilation compilation) {
    PolarTable table = scan.getTable().unwrap(PolarTable.class);
    this.mode = context.locking().resolve(scan);
    this.updates = context.locking().updates(scan);
    this.choice = IndexChoice.of(table);
    this.def = table.def();
    this.offset = offset;
    this.types = def.columns().stream().map(ColumnDef::type).toList();
    this.context = context;
    this.compilation = compilation;
    this.statistics = context.estimates(def);
  }

  ReadMode mode() {
    return mode;
  }

  boolean locks() {
    return mode.lock() != LockMode.NONE;
  }

  boolean updates() {
    return updates;
  }

  TableEstimates statistics() {
    return statistics;
  }

  /**
   * The cheapest path. {@code known}: fields with values before the table is read (of an outer
   * row); {@code needed}: columns read above. {@code order}: columns of this table in the wanted
   * order, or empty.
   */
  AccessPath best(
      List<RexNode> conditions,
      ImmutableBitSet known,
      ImmutableBitSet needed,
      List<Request.FieldOrder> order,
      double rowsRead) {
    Sarg.Finder finder = new Sarg.Finder(offset, types, known, compilation.outer());
    List<Sarg> sargs = new ArrayList<>(finder.find(conditions));
    sargs.addAll(
        finder.find(IndexedExpressions.implied(conditions, def, offset, context, compilation)));
    List<Sarg> subQueries =
        locks() || statistics.analyzed() ? finder.findSubQueries(conditions) : List.of();
    AccessPath best = null;
    double bestCost = Double.POSITIVE_INFINITY;
    for (IndexDef index : def.indexes()) {
      if (!index.options().visible() || index.kind() != IndexKind.BTREE) {
        continue;
      }
      boolean allowed = choice.allows(index);
      if (!allowed && !index.primary()) {
        continue;
      }
      AccessPath path = path(index, allowed ? sargs : List.of(), conditions, needed, order);
      if (allowed && !subQueries.isEmpty()) {
        List<Sarg> all = Stream.concat(sargs.stream(), subQueries.stream()).toList();
        AccessPath listed = path(index, all, conditions, needed, order);
        if (locks() || total(listed, order, rowsRead) < total(path, order, rowsRead)) {
          path = listed;
        }
      }
      double cost = total(path, order, rowsRead);
      if (!path.keyed()
          && (context.keysFirst() || (choice.forced() && !(allowed && path.ordered())))) {
        cost += UNWANTED_COST;
      }
      if (cost < bestCost) {
        best = path;
        bestCost = cost;
      }
    }
    // Queries rely on the relevance order of a search, so only a lookup is preferred to it.
    return best.point() || !known.isEmpty() ? best : search(conditions).orElse(best);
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
    double cost = DIVE_COST + rows * (INDEX_ENTRY_COST + LOOKUP_COST);
    return new AccessPath(
        match.function().index(),
        List.of(),
        null,
        null,
        false,
        false,
        false,
        false,
        false,
        rest,
        rows,
        rows,
        cost,
        match);
  }

  private static double total(AccessPath path, List<Request.FieldOrder> order, double rowsRead) {
    boolean stopsEarly = order.isEmpty() || path.ordered();
    double share = stopsEarly ? Math.min(1, rowsRead / Math.max(1, path.rows())) : 1;
    double sort =
        stopsEarly ? 0 : SORT_COST * path.rows() * (1 + Math.log(Math.max(2, path.rows())));
    return DIVE_COST + (path.cost() - DIVE_COST) * share + sort;
  }

  private AccessPath path(
      IndexDef index,
      List<Sarg> sargs,
      List<RexNode> conditions,
      ImmutableBitSet needed,
      List<Request.FieldOrder> order) {
    List<Sarg> equalities = new ArrayList<>();
    int next = 0;
    for (; next < index.columns().size(); next++) {
      IndexColumn part = index.columns().get(next);
      Sarg equal = equal(sargs, part.column());
      // A subquery has any number of rows, so its values are never combined with another list.
      if (equal == null && part.prefixLength() == 0 && equalities.stream().allMatch(this::one)) {
        equal = first(sargs, part.column(), Sarg.Kind.IN_SUBQUERY);
      }
      if (equal == null || multipliesTooFar(equalities, equal)) {
        break;
      }
      equalities.add(equal);
      if (part.prefixLength() > 0) {
        next++;
        break;
      }
    }
    Sarg low = null;
    Sarg high = null;
    boolean notNull = false;
    boolean plainTail = equalities.isEmpty() || index.columns().get(next - 1).prefixLength() == 0;
    if (next < index.columns().size()
        && plainTail
        && index.columns().get(next).prefixLength() == 0) {
      int column = index.columns().get(next).column();
      low = first(sargs, column, Sarg.Kind.LOW);
      high = first(sargs, column, Sarg.Kind.HIGH);
      notNull = first(sargs, column, Sarg.Kind.NOT_NULL) != null;
    }
    return costed(index, equalities, low, high, notNull, conditions, sargs, needed, order);
  }

  private AccessPath costed(
      IndexDef index,
      List<Sarg> equalities,
      Sarg low,
      Sarg high,
      boolean notNull,
      List<RexNode> conditions,
      List<Sarg> sargs,
      ImmutableBitSet needed,
      List<Request.FieldOrder> order) {
    List<RexNode> rest = rest(index, conditions, sargs, equalities, low, high);
    boolean keyed = !equalities.isEmpty() || low != null || high != null || notNull;
    boolean point =
        index.unique()
            && !index.columns().isEmpty()
            && equalities.size() == index.columns().size()
            && equalities.stream().allMatch(this::one)
            && index.columns().stream().allMatch(c -> c.prefixLength() == 0);
    double scanned =
        point ? 1 : keyed ? estimate(index, equalities, low, high, notNull) : statistics.rows();
    boolean locksTable = locks() && !keyed;
    double priced = locksTable ? scanned + LOCKED_TABLE_ROWS : scanned;
    double rows = Math.max(point ? 1 : 0.1, priced * selectivity(rest, equalities, low, high));
    ImmutableBitSet read = needed.union(columns(rest));
    boolean covering = index.primary() || covers(index, read);
    double perRow = index.primary() ? 1 : covering ? INDEX_ENTRY_COST : 1 + LOOKUP_COST;
    double cost = diveCost(equalities) + priced * perRow * (locksTable ? LOCKED_TABLE_FACTOR : 1);
    int direction = direction(index, equalities, order);
    return new AccessPath(
        index,
        equalities,
        low,
        high,
        notNull,
        point,
        direction < 0,
        covering,
        direction != 0 || point,
        rest,
        scanned,
        rows,
        cost,
        null);
  }

  private double diveCost(List<Sarg> equalities) {
    boolean listed =
        !locks() && equalities.stream().anyMatch(s -> s.kind() == Sarg.Kind.IN_SUBQUERY);
    return dives(equalities) * (listed ? SUBQUERY_DIVE_COST : DIVE_COST);
  }

  /** A condition that is checked again after it has narrowed the range counts only once. */
  private double selectivity(List<RexNode> rest, List<Sarg> equalities, Sarg low, Sarg high) {
    List<RexNode> filters = new ArrayList<>(rest);
    Stream.concat(equalities.stream(), Stream.of(low, high))
        .filter(Objects::nonNull)
        .forEach(sarg -> filters.remove(sarg.origin()));
    return statistics.selectivity(filters, offset, compilation);
  }

  /** Whether the column surely has one value only. */
  private boolean one(Sarg sarg) {
    return sarg.kind() == Sarg.Kind.EQUAL
        && sarg.values().size() == 1
        && sarg.values().getFirst().conversion().exact();
  }

  private boolean multipliesTooFar(List<Sarg> equalities, Sarg next) {
    if (equalities.stream().anyMatch(sarg -> sarg.kind() == Sarg.Kind.IN_SUBQUERY)) {
      return next.values().size() > 1 || !next.exact();
    }
    double ranges = dives(equalities);
    return ranges > 1
        && next.values().size() > 1
        && ranges * next.values().size() > MAX_COMBINED_RANGES;
  }

  private double dives(List<Sarg> equalities) {
    double dives = 1;
    for (Sarg sarg : equalities) {
      // A locking read prefers lookups however many there are, because they lock fewer rows.
      dives *=
          sarg.kind() == Sarg.Kind.IN_SUBQUERY && !locks()
              ? Math.max(
                  1,
                  new SubQueries(context, compilation.outer())
                      .estimatedRows((RexSubQuery) sarg.origin()))
              : Math.max(1, sarg.values().size());
    }
    return dives;
  }

  private ImmutableBitSet columns(List<RexNode> conditions) {
    ImmutableBitSet.Builder columns = ImmutableBitSet.builder();
    for (int field : References.fields(conditions, compilation.outer())) {
      if (field >= offset && field < offset + types.size()) {
        columns.set(field - offset);
      }
    }
    return columns.build();
  }

  private boolean covers(IndexDef index, ImmutableBitSet read) {
    ImmutableBitSet.Builder has = ImmutableBitSet.builder();
    index.columns().stream().filter(this::wholeInKey).forEach(c -> has.set(c.column()));
    def.primary().columns().stream().filter(this::wholeInKey).forEach(c -> has.set(c.column()));
    return has.build().contains(read);
  }

  /** Whether a key has the value: of characters it has what they sort by, which is less. */
  private boolean wholeInKey(IndexColumn part) {
    return part.prefixLength() == 0
        && switch (def.columns().get(part.column()).type().kind()) {
          case TINYINT, SMALLINT, MEDIUMINT, INT, BIGINT, DECIMAL, BIT, YEAR -> true;
          case DATE, TIME, DATETIME, TIMESTAMP, BINARY, VARBINARY -> true;
          default -> false;
        };
  }

  private double estimate(
      IndexDef index, List<Sarg> equalities, Sarg low, Sarg high, boolean notNull) {
    if (context.parametersKnown()
        && equalities.stream().allMatch(this::constant)
        && (low == null || constant(low))
        && (high == null || constant(high))) {
      KeyPlan plan = keys(index, equalities, low, high, notNull);
      return statistics.rows(index, plan.ranges(Execution.NO_ROW, context.peek()));
    }
    double rows =
        equalities.isEmpty()
            ? statistics.rows()
            : dives(equalities) * statistics.rowsPerKey(index, equalities.size());
    double bounds = (low != null ? 0.33 : 1) * (high != null ? 0.33 : 1);
    return Math.max(1, Math.min(rows, statistics.rows()) * bounds);
  }

  private boolean constant(Sarg sarg) {
    return sarg.values().stream().map(Sarg.Value::node).allMatch(compilation::peekable);
  }

  /** Conditions that the ranges do not already answer. */
  private List<RexNode> rest(
      IndexDef index,
      List<RexNode> conditions,
      List<Sarg> sargs,
      List<Sarg> equalities,
      Sarg low,
      Sarg high) {
    if (!equalities.stream().allMatch(Sarg::exact)) {
      // The ranges may then ignore the columns after the inexact one.
      return conditions;
    }
    Set<Sarg> used = new HashSet<>(equalities);
    used.add(low);
    used.add(high);
    List<RexNode> rest = new ArrayList<>();
    for (RexNode condition : conditions) {
      boolean answered = false;
      for (Sarg sarg : sargs) {
        if (sarg.origin() == condition) {
          answered = used.contains(sarg) && sarg.exact() && wholePart(index, sarg.column());
          if (!answered) {
            break;
          }
        }
      }
      if (!answered) {
        rest.add(condition);
      }
    }
    return rest;
  }

  private static boolean wholePart(IndexDef index, int column) {
    return index.columns().stream().anyMatch(c -> c.column() == column && c.prefixLength() == 0);
  }

  private static Sarg equal(List<Sarg> sargs, int column) {
    Sarg found = null;
    for (Sarg sarg : sargs) {
      boolean equal = sarg.kind() == Sarg.Kind.EQUAL || sarg.kind() == Sarg.Kind.NULL_SAFE_EQUAL;
      if (equal
          && sarg.column() == column
          && (found == null || sarg.values().size() < found.values().size())) {
        found = sarg;
      }
    }
    return found;
  }

  private static Sarg first(List<Sarg> sargs, int column, Sarg.Kind kind) {
    for (Sarg sarg : sargs) {
      if (sarg.column() == column && sarg.kind() == kind) {
        return sarg;
      }
    }
    return null;
  }

  /** 1 if the index gives the wanted order, -1 if backwards, 0 if not. */
  private int direction(IndexDef index, List<Sarg> equalities, List<Request.FieldOrder> order) {
    if (order.isEmpty()) {
      return 0;
    }
    List<IndexColumn> parts = new ArrayList<>(index.columns());
    if (!index.primary()) {
      parts.addAll(def.primary().columns());
    }
    int direction = 0;
    int at = 0;
    for (Request.FieldOrder wanted : order) {
      int column = wanted.field() - offset;
      if (fixed(equalities, column)) {
        continue;
      }
      while (at < parts.size()
          && parts.get(at).column() != column
          && at < index.columns().size()
          && fixed(equalities, parts.get(at).column())) {
        at++;
      }
      if (at >= parts.size()
          || parts.get(at).column() != column
          || parts.get(at).prefixLength() > 0) {
        return 0;
      }
      int wantedDirection = wanted.descending() != parts.get(at).descending() ? -1 : 1;
      if (direction != 0 && direction != wantedDirection) {
        return 0;
      }
      direction = wantedDirection;
      at++;
    }
    return direction == 0 ? 1 : direction;
  }

  /** Whether the column has only one value in what is read. */
  private boolean fixed(List<Sarg> equalities, int column) {
    return equalities.stream()
        .anyMatch(s -> s.column() == column && (s.values().isEmpty() || one(s)));
  }

  KeyPlan keys(AccessPath path) {
    return path.keyed()
        ? keys(path.index(), path.equalities(), path.low(), path.high(), path.notNull())
        : null;
  }

  private KeyPlan keys(
      IndexDef index, List<Sarg> equalities, Sarg low, Sarg high, boolean notNull) {
    List<KeyPlan.Equality> equal = new ArrayList<>();
    for (int i = 0; i < equalities.size(); i++) {
      Sarg sarg = equalities.get(i);
      List<KeyPlan.Value> values =
          sarg.values().isEmpty()
              ? List.of(KeyPlan.Value.NULL)
              : sarg.values().stream()
                  .map(sarg.kind() == Sarg.Kind.IN_SUBQUERY ? this::list : this::value)
                  .toList();
      equal.add(
          new KeyPlan.Equality(
              types.get(sarg.column()),
              index.columns().get(i),
              values,
              sarg.kind() == Sarg.Kind.NULL_SAFE_EQUAL));
    }
    return new KeyPlan(equal, bound(low), bound(high), notNull);
  }

  private KeyPlan.Bound bound(Sarg sarg) {
    if (sarg == null) {
      return null;
    }
    List<KeyPlan.Value> values = sarg.values().stream().map(this::value).toList();
    return new KeyPlan.Bound(
        values.size() == 1 ? values.getFirst() : loosest(values, sarg.kind() == Sarg.Kind.LOW),
        sarg.inclusive());
  }

  /** The lowest or highest bound of the branches of an OR. A branch with NULL matches no row. */
  private static KeyPlan.Value loosest(List<KeyPlan.Value> bounds, boolean lowest) {
    KeyConversion conversion = bounds.getFirst().conversion();
    ValueOrder order = ValueOrder.of(conversion.comparison());
    Expr loosest =
        (row, execution) ->
            bounds.stream()
                .map(bound -> bound.expr().eval(row, execution))
                .filter(Objects::nonNull)
                .min(lowest ? order : order.reversed())
                .orElse(null);
    return new KeyPlan.Value(loosest, conversion, false);
  }

  private KeyPlan.Value value(Sarg.Value value) {
    return new KeyPlan.Value(
        compilation.comparand(value.node(), value.conversion().comparison().right()),
        value.conversion(),
        false);
  }

  private KeyPlan.Value list(Sarg.Value subQuery) {
    return new KeyPlan.Value(
        new SubQueries(context, compilation.outer()).values((RexSubQuery) subQuery.node()),
        subQuery.conversion(),
        true);
  }
}
