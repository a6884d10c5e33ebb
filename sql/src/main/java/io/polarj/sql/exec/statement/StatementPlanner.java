package io.polarj.sql.exec.statement;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.audit.Footprint;
import io.polarj.sql.bind.Binder;
import io.polarj.sql.bind.BoundAssignment;
import io.polarj.sql.bind.BoundDelete;
import io.polarj.sql.bind.BoundInsert;
import io.polarj.sql.bind.BoundJoinChange;
import io.polarj.sql.bind.BoundQuery;
import io.polarj.sql.bind.BoundStatement;
import io.polarj.sql.bind.BoundUpdate;
import io.polarj.sql.bind.rel.BufferedResult;
import io.polarj.sql.bind.rel.StoredCalls;
import io.polarj.sql.bind.validate.BindInputs;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.bind.validate.ViewAccess;
import io.polarj.sql.catalog.system.InformationSchema;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.write.GeneratedColumns;
import io.polarj.sql.exec.write.RowChecks;
import io.polarj.sql.exec.write.WriteTarget;
import io.polarj.sql.expr.Expr;
import io.polarj.sql.expr.convert.ImplicitDefault;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.metadata.program.OutputFile;
import io.polarj.sql.metadata.program.VariableTarget;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ProjectNode;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.operator.TableAccess;
import io.polarj.sql.operator.join.IndexJoinNode;
import io.polarj.sql.operator.order.LimitNode;
import io.polarj.sql.operator.order.Limits;
import io.polarj.sql.operator.order.SortNode;
import io.polarj.sql.parse.ast.Statement.InsertMode;
import io.polarj.sql.plan.QueryPlanner;
import io.polarj.sql.plan.SubQueries;
import io.polarj.sql.plan.estimate.PlanContext;
import io.polarj.sql.plan.estimate.ScanLocking;
import io.polarj.sql.plan.partition.Partitioner;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.calcite.rel.RelCollations;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.Project;
import org.apache.calcite.rel.core.SetOp;
import org.apache.calcite.rel.core.Sort;
import org.apache.calcite.rel.logical.LogicalSort;
import org.apache.calcite.rex.RexInputRef;
import org.apache.calcite.rex.RexNode;
import org.apache.calcite.rex.RexUtil;

/** Builds plans for bound statements. Thread-safe. */
public final class StatementPlanner {

  /**
   * An UPDATE of the scanned key locks its range before it moves a row, as in MySQL. Past this many
   * rows it streams, and the scan skips the moved rows.
   */
  private static final int MOVED_ROWS_READ_AHEAD = 1000;

  /** {@code catalogVersion}: the catalog's version before the statement was bound. */
  public record Origin(long catalogVersion, HintEffects hints, Footprint footprint) {}

  private final Engine engine;
  private final InformationSchema informationSchema;
  private final Binder binder;

  public StatementPlanner(Engine engine, InformationSchema informationSchema, Binder binder) {
    this.engine = engine;
    this.binder = binder;
    this.informationSchema = informationSchema;
  }

  /** {@code parameters} is null if their values are not known yet. */
  public StatementPlan plan(
      BoundStatement bound, Session session, Object[] parameters, Origin origin) {
    boolean stored = bound.tables().stream().anyMatch(t -> !t.virtual());
    Transaction transaction = stored ? session.transactions().require() : null;
    Execution peek = new Execution(parameters, session, transaction, null);
    PlanContext context =
        new PlanContext(
            bound,
            session.statement().corrections(),
            peek,
            parameters != null,
            SubQueries::new,
            new ScanLocking(bound, session.transactions().readLocking()),
            engine,
            def -> StatementTables.reopen(session, def),
            informationSchema::source);
    context.rewrites(origin.hints().rewrites());
    bound.pastTables().forEach(past -> context.addPastTable(past, toStore(past.time(), context)));
    return switch (bound) {
      case BoundQuery query
          when !query.targets().isEmpty()
              && query.targets().getFirst() instanceof VariableTarget.Caller caller ->
          value(query, caller.stores(), context, origin);
      case BoundQuery query -> query(query, context, origin);
      case BoundInsert insert -> insert(insert, context, origin);
      case BoundUpdate update -> update(update, context, origin);
      case BoundDelete delete -> delete(delete, context, origin);
      case BoundJoinChange change -> joinChange(change, context, origin);
    };
  }

  private StatementPlan.Basis basis(BoundStatement bound, PlanContext context, Origin origin) {
    return new StatementPlan.Basis(
        new CatalogUsed(engine.catalog(), origin.catalogVersion(), bound),
        context.statisticsUsed(),
        context.valueEstimates(),
        context.tables(),
        bound.definitions(),
        context.pastTimes(),
        bound.tablesForUpdate(),
        origin.hints(),
        origin.footprint(),
        context.subQueryPlans(),
        context.cost(),
        context.expectation(),
        context.locking().locksReads(),
        bound.narrowedConstants().stream().map(node -> expression(node, context)).toList(),
        bound.cacheable() && context.reusable());
  }

  private StatementPlan value(
      BoundQuery query, boolean stores, PlanContext context, Origin origin) {
    if (!(query.rel() instanceof Project project && project.getInput().getInputs().isEmpty())) {
      throw SqlError.INVALID_GROUP_FUNC_USE.with();
    }
    Expr value = toStore(project.getProjects().getFirst(), context);
    return new ValuePlan(basis(query, context, origin), value, query.hasLockingClause(), stores);
  }

  private StatementPlan query(BoundQuery query, PlanContext context, Origin origin) {
    RelNode rel = query.rel();
    Limits counted = null;
    boolean limited = (rel instanceof Sort top && top.fetch != null) || !query.targets().isEmpty();
    if (query.calcFoundRows()) {
      counted = new Limits(null, null);
      if (rel instanceof Sort sort && (sort.fetch != null || sort.offset != null)) {
        counted = new Limits(expression(sort.fetch, context), expression(sort.offset, context));
        rel =
            sort.getCollation().equals(RelCollations.EMPTY)
                ? sort.getInput()
                : LogicalSort.create(sort.getInput(), sort.getCollation(), null, null);
      }
    }
    PlanNode node = QueryPlanner.query(context, rel, true);
    int width = query.columns().size();
    // FOUND_ROWS() includes the rows that OFFSET skips, so the plan's root skips them.
    boolean skips = counted == null && rel instanceof Sort root && root.offset != null;
    boolean projectsSentRows =
        skips
            || (counted != null
                && (StoredCalls.in(rel) || Volatility.of(rel) != Volatility.VOLATILE));
    List<ProjectNode> selectLists = new ArrayList<>();
    while (projectsSentRows
        && node instanceof ProjectNode list
        && (skips || selectLists.isEmpty())) {
      selectLists.addFirst(selectLists.isEmpty() ? list.firstFields(width) : list);
      node = list.input();
    }
    if (skips && node instanceof LimitNode limit) {
      counted = limit.limits();
      node = new LimitNode(limit.input(), counted.includingSkipped(), limit.estimatedRows());
    } else if (skips && node instanceof SortNode sort) {
      counted = sort.limits();
      node = new SortNode(sort.input(), sort.order(), counted.includingSkipped());
    }
    if (selectLists.isEmpty() && rel.getRowType().getFieldCount() > width) {
      node = new ProjectNode(node, IntStream.range(0, width).toArray(), new Expr[width]);
    }
    QueryPlan plan =
        new QueryPlan(
            basis(query, context, origin),
            node,
            query.columns(),
            query.hasLockingClause(),
            limited,
            counted == null ? null : new QueryPlan.CountedLimits(counted, selectLists));
    if (query.targets().isEmpty()) {
      return plan;
    }
    return query.targets().getFirst() instanceof OutputFile file
        ? new IntoFilePlan(plan, file)
        : IntoVariablesPlan.of(plan, query.targets());
  }

  private static Expr expression(RexNode node, PlanContext context) {
    return node == null ? null : QueryPlanner.expression(context, node);
  }

  private static Expr toStore(RexNode node, PlanContext context) {
    return node == null ? null : QueryPlanner.toStore(context, node);
  }

  private static Expr[] expressions(List<? extends RexNode> nodes, PlanContext context) {
    Expr[] expressions = new Expr[nodes.size()];
    for (int i = 0; i < expressions.length; i++) {
      expressions[i] = toStore(nodes.get(i), context);
    }
    return expressions;
  }

  private static void requireStored(PolarTable table) {
    if (table.virtual()) {
      throw SqlError.DBACCESS_DENIED.with("", "", table.def().schema());
    }
  }

  private StatementPlan insert(BoundInsert insert, PlanContext context, Origin origin) {
    requireStored(insert.table());
    TableDef def = insert.table().def();
    WriteTarget table =
        target(
            insert.table(),
            viewChecks(insert.table(), context),
            insert.mode() == InsertMode.IGNORE,
            context);
    requireNoGeneratedValues(insert);
    Expr[] defaults = expressions(insert.defaults(), context);
    InsertTarget target =
        new InsertTarget(
            table,
            insert.mode(),
            defaults,
            insert.onDuplicate().isEmpty()
                ? null
                : change(def, 0, insert.onDuplicate(), defaults, context));
    List<Expr[]> rows = null;
    PlanNode source = null;
    List<ColumnType> types = null;
    boolean buffered = insert.source() != null && isBuffered(insert);
    if (insert.source() == null) {
      rows = new ArrayList<>(insert.rows().size());
      for (List<RexNode> row : insert.rows()) {
        rows.add(expressions(row, context));
      }
    } else {
      source =
          QueryPlanner.query(
              context, buffered ? BufferedResult.of(insert.source()) : insert.source(), false);
      types =
          insert.source().getRowType().getFieldList().stream()
              .map(field -> MySqlTypes.columnType(field.getType()))
              .toList();
    }
    List<RexNode> values =
        insert.rows() == null ? List.of() : insert.rows().stream().flatMap(List::stream).toList();
    return new InsertPlan(
        basis(insert, context, origin),
        target,
        insert.targetColumns().stream().mapToInt(Integer::intValue).toArray(),
        rows,
        source,
        types,
        buffered,
        values.stream().anyMatch(value -> value != null && RexUtil.containsInputRef(value)));
  }

  /**
   * MySQL computes all rows first on request, or if they come from the target table or from a set
   * operation.
   */
  private static boolean isBuffered(BoundInsert insert) {
    RelNode query = insert.source();
    while (query instanceof Sort
        || (query instanceof Project list && !StoredCalls.inAny(list.getProjects()))) {
      query = query.getInput(0);
    }
    return ((insert.buffersResult() || query instanceof SetOp) && StoredCalls.in(query))
        || TableScans.of(insert.table(), insert.source(), List.of()) > 0;
  }

  private static void requireNoGeneratedValues(BoundInsert insert) {
    TableDef table = insert.table().def();
    for (int i = 0; i < insert.targetColumns().size(); i++) {
      int position = i;
      ColumnDef column = table.columns().get(insert.targetColumns().get(i));
      if (column.generated()
          && (insert.source() != null
              || insert.rows().stream().anyMatch(row -> row.get(position) != null))) {
        throw SqlError.VALUE_FOR_GENERATED_COLUMN.with(column.name(), table.name());
      }
    }
  }

  private static Set<TableAccess> accesses(PlanNode node) {
    Set<TableAccess> found = new HashSet<>();
    if (node instanceof ScanNode scan) {
      found.add(scan.access());
    } else if (node instanceof IndexJoinNode join) {
      found.add(join.access());
    }
    node.inputs().forEach(input -> found.addAll(accesses(input)));
    return found;
  }

  /** Whether one of these tables is read by a full scan without a LIMIT. */
  private static boolean modifiesWithoutKey(PlanNode source, int... ordinals) {
    Set<Integer> changed = Arrays.stream(ordinals).boxed().collect(Collectors.toSet());
    return !limited(source)
        && accesses(source).stream()
            .anyMatch(
                access -> access.type() == AccessType.SCAN && changed.contains(access.table()));
  }

  private static boolean limited(PlanNode node) {
    return switch (node) {
      case LimitNode limit -> true;
      case SortNode sort when sort.limits().limit() != null -> true;
      default -> node.inputs().size() == 1 && limited(node.inputs().getFirst());
    };
  }

  private static RowChecks viewChecks(PolarTable table, PlanContext context) {
    ViewAccess access = table.viewAccess();
    return access == null
        ? RowChecks.NONE
        : RowChecks.ofView(
            access.view().fullName(),
            access.checks().stream().map(check -> expression(check, context)).toList());
  }

  private WriteTarget target(
      PolarTable table, RowChecks viewChecks, boolean ignore, PlanContext context) {
    TableDef def = table.def();
    RowChecks checks = viewChecks.andThen(RowChecks.of(def, binder, Session.of(context.peek())));
    return new WriteTarget(
        engine,
        def,
        context.ordinal(def),
        table.namedLeaves(),
        new GeneratedColumns(def, Session.of(context.peek())),
        checks,
        ignore);
  }

  private RowChange change(
      TableDef def,
      int offset,
      List<BoundAssignment> assignments,
      Expr[] defaults,
      PlanContext context) {
    List<RowChange.Assignment> compiled = new ArrayList<>();
    for (BoundAssignment assignment : assignments) {
      ColumnDef column = def.columns().get(assignment.column());
      if (column.generated()) {
        if (assignment.value() != null) {
          throw SqlError.VALUE_FOR_GENERATED_COLUMN.with(column.name(), def.name());
        }
        continue;
      }
      Expr value =
          assignment.value() != null
              ? toStore(assignment.value(), context)
              : defaultOf(def, offset, assignment.column(), defaults);
      boolean toItself =
          assignment.value() instanceof RexInputRef source
              && source.getIndex() == offset + assignment.column();
      compiled.add(new RowChange.Assignment(assignment.column(), value, toItself));
    }
    return new RowChange(def, offset, compiled);
  }

  private static Expr defaultOf(TableDef def, int offset, int column, Expr[] defaults) {
    if (defaults[column] != null) {
      return offset == 0
          ? defaults[column]
          : (row, execution) ->
              defaults[column].eval(Arrays.copyOfRange(row, offset, row.length), execution);
    }
    ColumnDef required = def.columns().get(column);
    if (required.generated()) {
      return (_, _) -> null;
    }
    if (required.autoIncrement()) {
      return (_, _) -> 0L;
    }
    return (_, execution) -> {
      execution.warnOrThrow(SqlError.NO_DEFAULT_FOR_FIELD, required.name());
      return required.nullable() ? null : ImplicitDefault.of(required.type());
    };
  }

  private StatementPlan update(BoundUpdate update, PlanContext context, Origin origin) {
    requireStored(update.table());
    TableDef def = update.table().def();
    WriteTarget target =
        target(update.table(), viewChecks(update.table(), context), update.ignore(), context);
    SetList list = SetList.of(update);
    RowChange change =
        change(def, 0, list.assignments(), expressions(update.defaults(), context), context);
    context.prefersIndexes(context.peek().session().variable(Variables.SQL_SAFE_UPDATES));
    PlanNode source = QueryPlanner.changes(context, update.source());
    List<RexNode> values = update.assignments().stream().map(BoundAssignment::value).toList();
    boolean readsItself = TableScans.of(update.table(), update.source(), values) > 1;
    int movedAhead =
        !Store.of(def).has(Capability.MOVES_DURING_SCAN) || StoredCalls.in(update.source())
            ? Integer.MAX_VALUE
            : MOVED_ROWS_READ_AHEAD;
    PartialUpdate partial = PartialUpdate.of(source, update.assignments(), target, change);
    return new UpdatePlan(
        basis(update, context, origin),
        target,
        partial == null ? source : partial.source(),
        change,
        partial == null ? null : partial.assigned(),
        readsItself ? Integer.MAX_VALUE : moves(source, change, context) ? movedAhead : 0,
        list.hoisted().stream().map(node -> expression(node, context)).toList(),
        list.readsTable(),
        modifiesWithoutKey(source, target.ordinal()));
  }

  /** Whether the scan may encounter an updated row again (the Halloween problem). */
  private static boolean moves(PlanNode source, RowChange change, PlanContext context) {
    if (source instanceof SortNode || (source instanceof ScanNode scan && scan.access().point())) {
      return false;
    }
    TableDef def = change.table();
    List<Integer> read =
        new ArrayList<>(Partitioner.columnsOf(def, BindInputs.of(context.peek().session())));
    def.primary().columns().stream().map(IndexColumn::column).forEach(read::add);
    for (TableAccess access : accesses(source)) {
      access.indexes().stream()
          .flatMap(index -> index.columns().stream())
          .forEach(part -> read.add(part.column()));
    }
    return change.touches(read) || change.stamps(read);
  }

  private StatementPlan delete(BoundDelete delete, PlanContext context, Origin origin) {
    requireStored(delete.table());
    WriteTarget target = target(delete.table(), RowChecks.NONE, delete.ignore(), context);
    context.prefersIndexes(context.peek().session().variable(Variables.SQL_SAFE_UPDATES));
    PlanNode source = QueryPlanner.changes(context, delete.source());
    return new DeletePlan(
        basis(delete, context, origin),
        target,
        source,
        TableScans.of(delete.table(), delete.source(), List.of()) > 1,
        modifiesWithoutKey(source, target.ordinal()));
  }

  private StatementPlan joinChange(BoundJoinChange change, PlanContext context, Origin origin) {
    List<JoinChangePlan.Target> targets = new ArrayList<>();
    for (BoundJoinChange.Target target : change.targets()) {
      requireStored(target.table());
      TableDef def = target.table().def();
      RowChange row =
          target.assignments() == null
              ? null
              : change(
                  def,
                  target.offset(),
                  target.assignments(),
                  expressions(target.defaults(), context),
                  context);
      int[] key =
          Arrays.stream(def.rowKeyColumns()).map(column -> target.offset() + column).toArray();
      targets.add(
          new JoinChangePlan.Target(
              target(target.table(), RowChecks.NONE, change.ignore(), context),
              key,
              row,
              viewChecks(target.table(), context),
              JoinChangePlan.Timing.AFTER_JOIN));
    }
    context.prefersIndexes(context.peek().session().variable(Variables.SQL_SAFE_UPDATES));
    PlanNode source = QueryPlanner.query(context, change.source(), false);
    JoinChangeTiming.apply(change, source, targets);
    int[] changed = targets.stream().mapToInt(target -> target.rows().ordinal()).toArray();
    return new JoinChangePlan(
        basis(change, context, origin),
        source,
        targets,
        change.ignore(),
        modifiesWithoutKey(source, changed));
  }
}
