package io.polarj.sql.exec.statement;

import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.batch.BatchNode;
import io.polarj.sql.batch.BatchScan;
import io.polarj.sql.batch.BatchedRows;
import io.polarj.sql.batch.pipeline.BatchOperator;
import io.polarj.sql.exec.ddl.StorageSizes;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.ConstantFilterNode;
import io.polarj.sql.operator.FilterNode;
import io.polarj.sql.operator.FirstRowsNode;
import io.polarj.sql.operator.KeyUse;
import io.polarj.sql.operator.LooseScanNode;
import io.polarj.sql.operator.PlaceNode;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ProjectNode;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.operator.TableAccess;
import io.polarj.sql.operator.VirtualScanNode;
import io.polarj.sql.operator.aggregate.AggregateNode;
import io.polarj.sql.operator.join.DependentJoinNode;
import io.polarj.sql.operator.join.HashJoinNode;
import io.polarj.sql.operator.join.IndexJoinNode;
import io.polarj.sql.operator.join.JoinKind;
import io.polarj.sql.operator.join.VirtualJoinNode;
import io.polarj.sql.operator.order.SetOperationNode;
import io.polarj.sql.operator.order.SortNode;
import io.polarj.sql.operator.subquery.RecursiveNode;
import io.polarj.sql.plan.estimate.SubQueryPlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rows of tabular EXPLAIN, with the columns of {@link Explanation#COLUMNS}. Single-use. */
final class ExplainRows {
  private static final int SELECT_TYPE = 1;
  private static final int PARTITIONS = 3;
  private static final int POSSIBLE_KEYS = 5;
  private static final int KEY = 6;
  private static final int KEY_LENGTH = 7;
  private static final int REF = 8;
  private static final int ROWS = 9;
  private static final int FILTERED = 10;
  private static final int EXTRA = 11;

  /** A query block. {@code accesses} are the tables so far whose columns share one joined row. */
  private static final class Block {
    final long id;
    final String type;
    final List<Object[]> rows = new ArrayList<>();
    List<TableAccess> accesses = new ArrayList<>();

    Block(long id, String type) {
      this.id = id;
      this.type = type;
    }
  }

  private final List<Block> blocks = new ArrayList<>();
  private Block block;

  private ExplainRows() {}

  static List<Object[]> of(StatementPlan plan) {
    ExplainRows explained = new ExplainRows();
    PlanNode source = Explanation.source(plan);
    explained.queryBlock(
        source == null && plan instanceof InsertPlan ? "INSERT" : "SIMPLE", source);
    plan.basis().subQueries().forEach(explained::subQuery);
    if (source != null && explained.blocks.size() > 1) {
      explained.blocks.getFirst().rows.forEach(row -> row[SELECT_TYPE] = "PRIMARY");
    }
    return explained.blocks.stream().flatMap(each -> each.rows.stream()).toList();
  }

  private void subQuery(SubQueryPlan subQuery) {
    if (subQuery.perRow() == null) {
      queryBlock("SUBQUERY", subQuery.materialized());
      return;
    }
    Block dependent = queryBlock("DEPENDENT SUBQUERY", subQuery.perRow());
    if (subQuery.materialized() != null) {
      addExtra(dependent, 0, "Materialize after many lookups");
    }
  }

  /** {@code root} may be null. */
  private Block queryBlock(String type, PlanNode root) {
    return inNewBlock(
        type,
        () -> {
          if (root != null) {
            tables(root, false);
          }
          requireRow();
        });
  }

  private Block inNewBlock(String type, Runnable addRows) {
    Block enclosing = block;
    Block added = new Block(blocks.size() + 1, type);
    blocks.add(added);
    block = added;
    addRows.run();
    block = enclosing;
    return added;
  }

  private void requireRow() {
    if (block.rows.isEmpty()) {
      row(null, null, "No tables used");
    }
  }

  private Object[] row(String table, String type, String extra) {
    Object[] row = {
      block.id, block.type, table, null, type, null, null, null, null, null, null, extra
    };
    block.rows.add(row);
    return row;
  }

  private static void addExtra(Block block, int row, String note) {
    if (row < block.rows.size()) {
      addExtra(block.rows.get(row), note);
    }
  }

  static void addExtra(Object[] row, String note) {
    row[EXTRA] = with((String) row[EXTRA], note);
  }

  private void tables(PlanNode node, boolean sorted) {
    switch (node) {
      case ScanNode scan -> access(scan.access(), sorted);
      case BatchNode batches -> batches(batches.root(), sorted);
      case LooseScanNode scan -> access(scan.access(), sorted);
      case FirstRowsNode ends when ends.inputs().stream().allMatch(ExplainRows::hasNoFilter) ->
          row(null, null, "Select tables optimized away");
      case IndexJoinNode join -> {
        tables(join.inputs().get(0), sorted);
        access(join.access(), false);
        noteAntiJoin(join.kind());
      }
      case HashJoinNode join -> {
        tables(join.left(), sorted);
        int before = block.rows.size();
        tables(join.right(), false);
        noteAntiJoin(join.kind());
        addExtra(block, before, "Using join buffer (hash join)");
      }
      case AggregateNode groups when groups.groupFields().length > 0 -> {
        int first = block.rows.size();
        tables(groups.input(), sorted);
        addExtra(block, first, "Using temporary");
      }
      case PlaceNode placed when isMerged(placed.input()) -> nested(placed.input(), sorted);
      case PlaceNode placed -> derived(placed.input(), sorted);
      case DependentJoinNode join -> {
        tables(join.inputs().get(0), sorted);
        nested(join.inputs().get(1), false);
        noteAntiJoin(join.kind());
      }
      case SetOperationNode operation -> setOperation(operation, sorted);
      case RecursiveNode recursion -> {
        tables(recursion.inputs().get(0), sorted);
        requireRow();
        addExtra(queryBlock("UNION", recursion.inputs().get(1)), 0, "Recursive");
      }
      case VirtualScanNode virtual ->
          row(virtual.table(), virtual.names().isEmpty() ? "ALL" : "ref", null);
      default -> node.inputs().forEach(input -> tables(input, sorted || node instanceof SortNode));
    }
  }

  private void batches(BatchOperator operator, boolean sorted) {
    switch (operator) {
      case BatchScan scan -> {
        access(scan.access(), sorted);
        addExtra(block, block.rows.size() - 1, "Using batches");
      }
      case BatchedRows rows -> nested(rows.plan(), sorted);
      default -> operator.inputs().forEach(input -> batches(input, sorted));
    }
  }

  private void noteAntiJoin(JoinKind kind) {
    if (kind == JoinKind.ANTI) {
      addExtra(block, block.rows.size() - 1, "Not exists");
    }
  }

  /** Whether an input of a join only filters and joins tables. */
  private static boolean isMerged(PlanNode node) {
    return switch (node) {
      case ScanNode _,
          VirtualScanNode _,
          IndexJoinNode _,
          HashJoinNode _,
          DependentJoinNode _,
          VirtualJoinNode _ ->
          true;
      case ProjectNode _, FilterNode _, ConstantFilterNode _ -> isMerged(node.inputs().getFirst());
      default -> false;
    };
  }

  /** Tables of this block that have a joined row of their own. */
  private void nested(PlanNode node, boolean sorted) {
    List<TableAccess> enclosing = block.accesses;
    block.accesses = new ArrayList<>();
    tables(node, sorted);
    block.accesses = enclosing;
  }

  private void derived(PlanNode node, boolean sorted) {
    Block derived = queryBlock("DERIVED", node);
    Object[] row = row("<derived" + derived.id + ">", "ALL", sorted ? "Using filesort" : null);
    row[ROWS] = Math.max(1, Math.round(node.estimatedRows()));
    row[FILTERED] = 100.0;
  }

  /** The first operand continues the current block. */
  private void setOperation(SetOperationNode operation, boolean sorted) {
    List<PlanNode> operands = operands(operation, operation).toList();
    String kind = operation.kind().name();
    tables(operands.getFirst(), false);
    requireRow();
    StringJoiner table = new StringJoiner(",", "<" + kind.toLowerCase(Locale.ROOT), ">");
    table.add(String.valueOf(block.id));
    operands.stream()
        .skip(1)
        .forEach(operand -> table.add(String.valueOf(queryBlock(kind, operand).id)));
    if (sorted || !operation.all() || operation.kind() != SetOperationNode.Kind.UNION) {
      String extra = sorted ? "Using temporary; Using filesort" : "Using temporary";
      inNewBlock(kind + " RESULT", () -> row(table.toString(), "ALL", extra));
    }
  }

  /** A chain of UNIONs is planned as a tree. */
  private static Stream<PlanNode> operands(PlanNode node, SetOperationNode root) {
    return node instanceof SetOperationNode inner && (node.equals(root) || isSameUnion(inner, root))
        ? inner.inputs().stream().flatMap(input -> operands(input, root))
        : Stream.of(node);
  }

  private static boolean isSameUnion(SetOperationNode a, SetOperationNode b) {
    return a.kind() == SetOperationNode.Kind.UNION && b.kind() == a.kind() && a.all() == b.all();
  }

  private static boolean hasNoFilter(PlanNode node) {
    return node instanceof ScanNode scan && scan.access().residual() == null;
  }

  private static String with(String extra, String more) {
    return extra == null ? more : extra + "; " + more;
  }

  private void access(TableAccess access, boolean sorted) {
    if (access.impossible() && block.rows.isEmpty()) {
      row(null, null, "Impossible WHERE");
      return;
    }
    if (access.partitions() != null
        && access.partitions().explained().isEmpty()
        && block.rows.isEmpty()) {
      row(null, null, "No matching rows after partition pruning");
      return;
    }
    IndexDef index = access.index();
    String type =
        switch (access.type()) {
          case SCAN -> index.primary() ? "ALL" : "index";
          case POINT ->
              access.keyUse().sources().stream().allMatch(source -> source == KeyUse.CONSTANT)
                  ? "const"
                  : "eq_ref";
          case LOOKUP -> "ref";
          case RANGE, SKIP_SCAN, LOOSE_SCAN -> "range";
          case UNION -> "index_merge";
          case FULLTEXT -> "fulltext";
          case VECTOR -> "index";
        };
    boolean keyed = access.type() != AccessType.SCAN || !index.primary();
    String keys = access.indexes().stream().map(IndexDef::name).collect(Collectors.joining(","));
    String extra = access.type() == AccessType.UNION ? "Using union(" + keys + ")" : null;
    if (access.residual() != null) {
      extra = with(extra, "Using where");
    }
    if (access.type() == AccessType.SKIP_SCAN) {
      extra = with(extra, "Using index for skip scan");
    } else if (access.type() == AccessType.LOOSE_SCAN) {
      extra = with(extra, "Using index for group-by");
    } else if (access.type() == AccessType.VECTOR) {
      extra = with(extra, "Using approximate vector search");
    } else if (access.indexOnly() && !index.primary()) {
      extra = with(extra, "Using index");
    }
    if (access.reverse()) {
      extra = with(extra, "Backward index scan");
    }
    if (sorted) {
      extra = with(extra, "Using filesort");
    }
    Object[] row = row(access.alias(), type, extra);
    if (access.partitions() != null && !access.partitions().explained().isEmpty()) {
      row[PARTITIONS] =
          access.partitions().explained().stream()
              .mapToObj(leaf -> Partitioning.of(access.def()).nameOf(leaf).toString())
              .collect(Collectors.joining(","));
    }
    if (keyed) {
      row[POSSIBLE_KEYS] = keys;
      row[KEY] = keys;
      row[KEY_LENGTH] = keyLength(access);
      row[REF] = references(access);
    }
    row[ROWS] = Math.max(1, Math.round(access.estimatedRows()));
    row[FILTERED] = 100.0;
    block.accesses.add(access);
  }

  private static String keyLength(TableAccess access) {
    if (access.union().isEmpty()) {
      return String.valueOf(StorageSizes.searchKeyBytes(access.def(), access.keyUse().columns()));
    }
    Map<IndexDef, String> lengths = new LinkedHashMap<>();
    access.union().forEach(branch -> lengths.putIfAbsent(branch.index(), keyLength(branch)));
    return String.join(",", lengths.values());
  }

  private String references(TableAccess access) {
    List<Integer> sources = access.keyUse().sources();
    return sources.isEmpty()
        ? null
        : sources.stream().map(this::reference).collect(Collectors.joining(","));
  }

  private String reference(int source) {
    for (TableAccess earlier : block.accesses) {
      TableDef table = earlier.def();
      int column = source - earlier.reader().offset();
      if (column >= 0 && column < table.columns().size()) {
        return table.schema() + "." + earlier.alias() + "." + table.columns().get(column).name();
      }
    }
    return source == KeyUse.CONSTANT ? "const" : "func";
  }
}
