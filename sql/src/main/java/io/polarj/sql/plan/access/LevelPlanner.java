package io.polarj.sql.plan.access;

import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.operator.ConstantFilterNode;
import io.polarj.sql.operator.FilterNode;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowReader;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.operator.TableAccess;
import io.polarj.sql.operator.order.Limits;
import io.polarj.sql.plan.analysis.Conditions;
import io.polarj.sql.plan.analysis.FirstRows;
import io.polarj.sql.plan.analysis.References;
import io.polarj.sql.plan.analysis.Request;
import io.polarj.sql.plan.analysis.RequiredFields;
import io.polarj.sql.plan.estimate.Compilation;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.Planned;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexCall;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexLiteral;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.util.ImmutableBitSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One query level, as the planners of its operators see it. Plans its scans and filters. */
@NullMarked
public abstract class LevelPlanner {
  private final PlanContext context;
  private final Compilation compilation;
  private final boolean handle;

  protected LevelPlanner(PlanContext context, Set<Integer> outer, boolean handle) {
    this.context = context;
    this.compilation = new Compilation(context, outer);
    this.handle = handle;
  }

  public abstract Planned plan(RelNode rel, Request request);

  /** Plans a part of this level that also reads the correlation variable. */
  public abstract Planned nested(RelNode rel, int variable, RequiredFields needs);

  /** Whether the rows end with the stored row, for UPDATE or DELETE. */
  public boolean returnsStoredRows() {
    return handle;
  }

  public PlanContext context() {
    return context;
  }

  public Compilation compilation() {
    return compilation;
  }

  /** Adds a filter for the conditions that could not be pushed down. */
  public Planned filtered(Planned planned, List<RexNode> conditions) {
    if (conditions.isEmpty()) {
      return planned;
    }
    List<RexNode> constant = conditions.stream().filter(this::readsNoRow).toList();
    List<RexNode> perRow = conditions.stream().filter(c -> !readsNoRow(c)).toList();
    double rows = planned.rows() * Conditions.selectivity(perRow);
    PlanNode node = planned.node();
    if (!perRow.isEmpty()) {
      node = new FilterNode(node, conjunction(perRow), rows);
    }
    if (!constant.isEmpty()) {
      node = new ConstantFilterNode(node, conjunction(constant));
    }
    return new Planned(node, rows, planned.cost() + planned.rows() * 0.2, planned.ordered());
  }

  protected boolean readsNoRow(RexNode condition) {
    References references = compilation.references(condition);
    return references.movable()
        && references.fields().isEmpty()
        && !references.callsStoredFunction();
  }

  /** Compiles the AND of the conditions, cheapest first. Returns null if there are none. */
  public @Nullable Expr conjunction(List<RexNode> conditions) {
    if (conditions.isEmpty()) {
      return null;
    }
    // With stored functions the order is visible. MySQL keeps it, except for simple equalities.
    Comparator<RexNode> order =
        StoredCalls.inAny(conditions)
            ? Comparator.comparing(c -> !isSimpleEquality(c))
            : Comparator.comparing(c -> compilation.references(c).hasSubQuery());
    Expr[] parts = conditions.stream().sorted(order).map(compilation::filter).toArray(Expr[]::new);
    if (parts.length == 1) {
      return parts[0];
    }
    return (row, execution) -> {
      for (Expr part : parts) {
        if (!part.holds(row, execution)) {
          return 0L;
        }
      }
      return 1L;
    };
  }

  private boolean isSimpleEquality(RexNode condition) {
    return condition.isA(SqlKind.EQUALS)
        && ((RexCall) condition)
            .getOperands().stream()
                .allMatch(
                    side -> side instanceof RexInputRef || compilation.references(side).constant());
  }

  public ImmutableBitSet fields(List<RexNode> nodes) {
    return compilation.fields(nodes);
  }

  /**
   * Plans a table whose columns start at {@code offset} in a row of {@code width} fields. The
   * request refers to the fields of that row.
   */
  public Planned scan(TableScan scan, int offset, int width, Request request) {
    PolarTable table = scan.getTable().unwrapOrThrow(PolarTable.class);
    if (table.virtual()) {
      VirtualAccess access =
          new VirtualAccess(this, table.def(), offset, request.conditions(), ImmutableBitSet.of());
      return new Planned(access.node(width), access.rows(), access.cost(), false);
    }
    AccessPaths paths = new AccessPaths(scan, offset, context, compilation);
    int columns = table.def().columns().size();
    List<RexNode> conditions = request.conditions();
    ImmutableBitSet needed = neededColumns(request.needs(), conditions, offset, columns);
    AccessPath path =
        paths.best(conditions, ImmutableBitSet.of(), needed, request.order(), request.rowsRead());
    boolean tableScan = path.scansTable(needed, !request.order().isEmpty());
    Planned planned =
        new Planned(
            new ScanNode(
                access(table.def(), paths, path, offset, width, request.needs(), tableScan)),
            path.rows(),
            path.cost(),
            path.ordered());
    return request.rowsRead() >= path.rows()
        ? planned
        : context
            .queryCost()
            .stopsEarly(planned, AccessPaths.total(path, request.order(), request.rowsRead()));
  }

  /** Plans a stored table by its primary key. The cost is the number of rows that are read. */
  public Planned clusteredScan(TableScan scan, List<RexNode> conditions) {
    TableDef def = scan.getTable().unwrapOrThrow(PolarTable.class).def();
    AccessPaths paths = new AccessPaths(scan, 0, context, compilation);
    AccessPath path = paths.clustered(conditions);
    RequiredFields none = RequiredFields.evaluated(ImmutableBitSet.of());
    TableAccess access = access(def, paths, path, 0, def.columns().size(), none, !path.keyed());
    return new Planned(new ScanNode(access), path.rows(), path.scanned(), false);
  }

  /**
   * Moves the conditions to the front that an index would apply. The others then see the same rows
   * as after an index scan, and raise the same warnings.
   */
  public List<RexNode> keyConditionsFirst(
      TableScan scan, List<RexNode> conditions, ImmutableBitSet columns) {
    if (conditions.size() < 2) {
      return conditions;
    }
    Set<RexNode> rest =
        Set.copyOf(
            new AccessPaths(scan, 0, context, compilation)
                .best(
                    conditions, ImmutableBitSet.of(), columns, List.of(), Double.POSITIVE_INFINITY)
                .rest());
    return conditions.stream().sorted(Comparator.comparing(rest::contains)).toList();
  }

  public Limits limits(Sort sort) {
    Limits written =
        new Limits(
            sort.fetch == null ? null : compilation.compile(sort.fetch),
            sort.offset == null ? null : compilation.compile(sort.offset));
    return sort instanceof FirstRows ? written.includingSkipped() : written;
  }

  /** The number of input rows that a LIMIT and its OFFSET read, if it is known at planning time. */
  public double rowsRead(Sort sort) {
    return peek(sort.fetch, Double.POSITIVE_INFINITY) + peek(sort.offset, 0);
  }

  private double peek(@Nullable RexNode node, double absent) {
    if (node == null) {
      return absent;
    }
    if (!(node instanceof RexLiteral) && !context.parametersKnown()) {
      return 100;
    }
    return context.values().limit(node, compilation.compile(node));
  }

  public ImmutableBitSet neededColumns(
      RequiredFields needs, List<RexNode> conditions, int offset, int columns) {
    return needs.plus(fields(conditions)).slice(offset, columns).all();
  }

  /** The physical form of a path. */
  public TableAccess access(
      TableDef def,
      AccessPaths paths,
      AccessPath path,
      int offset,
      int width,
      RequiredFields needs) {
    return access(def, paths, path, offset, width, needs, false);
  }

  private TableAccess access(
      TableDef def,
      AccessPaths paths,
      AccessPath path,
      int offset,
      int width,
      RequiredFields needs,
      boolean tableScan) {
    int columns = def.columns().size();
    RequiredFields own = needs.plus(fields(path.rest())).slice(offset, columns);
    ImmutableBitSet filtered =
        RequiredFields.evaluated(fields(path.rest())).slice(offset, columns).all();
    int[] decoded =
        IntStream.concat(
                Arrays.stream(filtered.toArray()),
                Arrays.stream(own.all().except(filtered).toArray()))
            .toArray();
    boolean[] raw = new boolean[decoded.length];
    for (int i = 0; i < decoded.length; i++) {
      raw[i] = !own.evaluated().get(decoded[i]) && rawText(def.columns().get(decoded[i]).type());
    }
    RowReader reader =
        new RowReader(
            width + (handle ? 1 : 0), offset, decoded, raw, filtered.cardinality(), handle);
    return paths.access(path, reader, conjunction(path.rest()), handle, tableScan);
  }

  private static boolean rawText(ColumnType type) {
    return switch (type.kind()) {
      case CHAR, VARCHAR, TINYTEXT, TEXT, MEDIUMTEXT, LONGTEXT -> true;
      default -> false;
    };
  }
}
