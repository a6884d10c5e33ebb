package io.polarj.sql.exec.statement;

import io.polarj.sql.batch.BatchNode;
import io.polarj.sql.batch.BatchScan;
import io.polarj.sql.batch.BatchUnion;
import io.polarj.sql.batch.BatchedRows;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.metadata.variable.BatchMode;
import io.polarj.sql.metadata.variable.QueryVariables;
import io.polarj.sql.operator.AccessType;
import io.polarj.sql.operator.FirstRowsNode;
import io.polarj.sql.operator.LooseScanNode;
import io.polarj.sql.operator.Operator;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.ScanNode;
import io.polarj.sql.operator.TableAccess;
import io.polarj.sql.operator.join.DependentJoinNode;
import io.polarj.sql.operator.join.HashJoinNode;
import io.polarj.sql.operator.join.IndexJoinNode;
import io.polarj.sql.operator.order.SetOperationNode;
import io.polarj.sql.operator.subquery.AdaptiveRowsNode;
import io.polarj.sql.operator.subquery.RecursiveNode;
import io.polarj.sql.parse.HintTarget;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.plan.estimate.Expectation;
import io.polarj.sql.plan.estimate.SubQueryPlan;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Derives the hints that reproduce a finished plan: each table's indexes, the order and the methods
 * of joins, the strategies of subqueries, and the choice between rows and batches. Single-use.
 */
@NullMarked
public final class PlanHints {
  /**
   * The hints of a plan, which are empty if it reads no stored table.
   *
   * @param unpinned describes the parts of the plan that no hint can express
   * @param refusal why these hints could cost far more than the plan does, or null
   * @param endsRestarts whether the plan can start over, but cannot with these hints
   */
  public record Result(
      String hints, List<String> unpinned, @Nullable String refusal, boolean endsRestarts) {
    /** The refusal of this plan, or of an equal one among those that have run. */
    public @Nullable String refusalAfter(Collection<Result> executed) {
      return Stream.concat(Stream.of(this), executed.stream())
          .filter(plan -> plan.hints.equals(hints))
          .flatMap(plan -> Stream.ofNullable(plan.refusal))
          .findFirst()
          .orElse(null);
    }
  }

  private static final String IN_VIEW = "the tables within a view (put index hints into the view)";

  private enum Method {
    HASH_JOIN,
    NO_HASH_JOIN,
    /** The table's hint would apply to several joins, which differ. */
    AMBIGUOUS
  }

  private final Map<Integer, HintTarget> targets;
  private final IdentityHashMap<Operator, List<HintTarget>> visited = new IdentityHashMap<>();
  private final Map<HintTarget, List<TableAccess>> accesses = new LinkedHashMap<>();
  private final Map<HintTarget, Method> methods = new LinkedHashMap<>();
  private final Set<List<HintTarget>> orders = new LinkedHashSet<>();
  private final Map<String, String> strategies = new LinkedHashMap<>();
  private final Set<String> unpinned = new LinkedHashSet<>();
  private final Set<HintTarget> scannedOnBatches = new HashSet<>();
  private final Set<HintTarget> belowBatchJoins = new HashSet<>();
  private int batchScans;

  private PlanHints(Statement statement) {
    this.targets = HintTarget.allIn(statement);
  }

  /** The plan must have been made from the text of this statement. */
  public static Result of(StatementPlan plan, Statement statement) {
    PlanHints derived = new PlanHints(statement);
    PlanNode source = Explanation.source(plan);
    if (source != null) {
      derived.visit(source, false, false);
    }
    plan.basis().subQueries().forEach(derived::subQuery);
    if (derived.accesses.isEmpty() && derived.batchScans == 0 && derived.unpinned.isEmpty()) {
      return new Result("", List.of(), null, false);
    }
    String hints = derived.hints(plan.basis().hints().rewrites());
    return new Result(
        hints,
        List.copyOf(derived.unpinned),
        derived.refusal(plan.expectation()),
        derived.batchScans == 0 && plan.expectation() != null);
  }

  /**
   * A hint moves its table or join to rows, FORCED moves every table without a hint to batches, and
   * a join with hints never starts over.
   */
  private @Nullable String refusal(@Nullable Expectation expected) {
    if (batchScans == 0) {
      return expected != null && expected.abandoned().get()
          ? "executions have given this plan up for a better one, which a pin would prevent; pin a"
              + " statement with other hints, such as the JOIN_ORDER that EXPLAIN ANALYZE shows, or"
              + " SET_VAR(polarj_batch_execution = FORCED)"
          : null;
    }
    boolean displaces =
        unpinned.contains(IN_VIEW)
            || scannedOnBatches.stream().anyMatch(accesses::containsKey)
            || Stream.concat(methods.keySet().stream(), orders.stream().flatMap(List::stream))
                .anyMatch(belowBatchJoins::contains);
    return displaces
        ? "hints cannot reproduce how this plan combines rows and batches; pin the statement with"
            + " polarj_batch_execution FORCED or OFF, or use set_hints"
        : null;
  }

  private void subQuery(SubQueryPlan subQuery) {
    int batchScansBefore = batchScans;
    Optional<HintTarget> outermost =
        Stream.of(subQuery.perRow(), subQuery.materialized())
            .filter(Objects::nonNull)
            .flatMap(root -> visit(root, false, false).stream())
            .toList()
            .stream()
            .min(Comparator.comparingInt(HintTarget::block));
    if (batchScans == batchScansBefore && outermost.filter(HintTarget::membership).isPresent()) {
      String block = outermost.get().blockText();
      String adaptive = "NO_SEMIJOIN(" + block + ")";
      String only = subQuery.perRow() == null ? " MATERIALIZATION)" : " INTOEXISTS)";
      strategies.merge(
          block,
          subQuery.perRow() != null && subQuery.materialized() != null
              ? adaptive
              : "SUBQUERY(" + block + only,
          (first, second) -> first.equals(second) ? first : adaptive);
    }
  }

  /** Returns the tables that the operator reads by rows, in the order in which it joins them. */
  private List<HintTarget> visit(Operator node, boolean inJoin, boolean inBatches) {
    List<HintTarget> tables = visited.get(node);
    if (tables == null) {
      tables =
          switch (node) {
            case ScanNode scan -> read(scan.access());
            case LooseScanNode scan -> read(scan.access());
            case BatchScan scan -> {
              target(scan.access()).ifPresent(scannedOnBatches::add);
              batchScans++;
              yield List.of();
            }
            case BatchNode batches -> visit(batches.root(), inJoin, true);
            case BatchedRows rows -> visit(rows.plan(), false, false);
            default -> visitInputs(node, inJoin, inBatches);
          };
      visited.put(node, tables);
    } else {
      tables.forEach(table -> methods.put(table, Method.AMBIGUOUS));
    }
    return tables;
  }

  private List<HintTarget> visitInputs(Operator node, boolean inJoin, boolean inBatches) {
    boolean joins =
        node.inputs().size() > 1
            && !(node instanceof SetOperationNode
                || node instanceof RecursiveNode
                || node instanceof FirstRowsNode
                || node instanceof AdaptiveRowsNode
                || node instanceof BatchUnion);
    Set<HintTarget> tables = new LinkedHashSet<>();
    List<HintTarget> last = List.of();
    for (Operator input : node.inputs()) {
      last = visit(input, inJoin || joins, inBatches);
      for (HintTarget table : last) {
        if (!tables.add(table)) {
          methods.put(table, Method.AMBIGUOUS);
        }
      }
    }
    if (joins && inBatches) {
      unpinned.add("the order of a join on batches (JOIN_ORDER would move it to rows)");
      belowBatchJoins.addAll(tables);
    } else if (joins) {
      joined(last, node);
      if (!inJoin && tables.size() > 1) {
        orders.add(List.copyOf(tables));
      }
    }
    return List.copyOf(tables);
  }

  /** The hint of any table in a join's right input decides that join's method. */
  private void joined(List<HintTarget> right, Operator join) {
    Method method =
        switch (join) {
          case HashJoinNode _ -> Method.HASH_JOIN;
          case IndexJoinNode _, DependentJoinNode _ -> Method.NO_HASH_JOIN;
          default -> Method.AMBIGUOUS;
        };
    boolean agree = right.stream().allMatch(table -> methods.getOrDefault(table, method) == method);
    right.forEach(table -> methods.put(table, agree ? method : Method.AMBIGUOUS));
  }

  /** Empty for a table within a view. */
  private Optional<HintTarget> target(TableAccess access) {
    return Optional.ofNullable(targets.get(access.textOffset()))
        .filter(target ->
            target.alias().equals(access.alias()) && target.table().equals(access.def().name()));
  }

  private List<HintTarget> read(TableAccess access) {
    HintTarget target = target(access).orElse(null);
    if (target == null) {
      unpinned.add(IN_VIEW);
      return List.of();
    }
    accesses.computeIfAbsent(target, _ -> new ArrayList<>()).add(access);
    return List.of(target);
  }

  private String hints(boolean rewrites) {
    List<String> hints = new ArrayList<>();
    addJoins(hints);
    accesses.forEach((table, reads) -> addAccess(table, reads, hints));
    for (HintTarget table : accesses.keySet()) {
      if (table.membership() && batchScans == 0) {
        // The plan has no subquery for the block, so the block has become an input of a join.
        strategies.putIfAbsent(table.blockText(), "SEMIJOIN(" + table.blockText() + " LOOSESCAN)");
      }
    }
    hints.addAll(strategies.values());
    if (!rewrites) {
      hints.add("NO_REWRITES()");
    }
    BatchMode mode = batchScans > 0 ? BatchMode.FORCED : BatchMode.OFF;
    hints.add("SET_VAR(" + QueryVariables.BATCH_EXECUTION.name() + " = " + mode + ")");
    return String.join(" ", hints);
  }

  /** A subquery with two strategies can join its tables in two orders. */
  private void addJoins(List<String> hints) {
    Map<HintTarget, Long> occurrences =
        orders.stream()
            .flatMap(List::stream)
            .collect(Collectors.groupingBy(table -> table, Collectors.counting()));
    for (List<HintTarget> order : orders) {
      if (order.stream().allMatch(table -> Objects.equals(occurrences.get(table), 1L))) {
        hints.add(hint("JOIN_ORDER", order.stream()));
      } else {
        order.forEach(table -> methods.put(table, Method.AMBIGUOUS));
      }
    }
    for (Method method : EnumSet.of(Method.HASH_JOIN, Method.NO_HASH_JOIN)) {
      if (methods.containsValue(method)) {
        hints.add(
            hint(method.name(), methods.keySet().stream().filter(t -> methods.get(t) == method)));
      }
    }
    if (methods.containsValue(Method.AMBIGUOUS)) {
      unpinned.add("the joins of a subquery, derived table or common table expression");
    }
  }

  private static String hint(String name, Stream<HintTarget> tables) {
    return tables.map(HintTarget::text).collect(Collectors.joining(", ", name + "(", ")"));
  }

  private static void addAccess(HintTarget table, List<TableAccess> reads, List<String> hints) {
    String indexes =
        reads.stream()
            .filter(read -> read.type() != AccessType.SCAN || !read.index().primary())
            .flatMap(read -> read.indexes().stream())
            .map(index -> Identifiers.quote(index.name()))
            .distinct()
            .collect(Collectors.joining(", "));
    if (indexes.isEmpty()) {
      hints.add("NO_INDEX(" + table.text() + ")");
      return;
    }
    String arguments = "(" + table.text() + " " + indexes + ")";
    hints.add("INDEX" + arguments);
    if (reads.stream().allMatch(read -> read.type() == AccessType.UNION)) {
      hints.add("INDEX_MERGE" + arguments);
    } else if (reads.stream().allMatch(read -> read.type() == AccessType.SKIP_SCAN)) {
      hints.add("SKIP_SCAN" + arguments);
    } else if (reads.stream().allMatch(read -> read.type() == AccessType.SCAN)) {
      hints.add("NO_SKIP_SCAN" + arguments); // INDEX alone prefers any search to a scan.
    }
  }
}
