package io.polarj.sql.plan.estimate;

import io.polarj.engine.api.LockMode;
import io.polarj.engine.api.LockWait;
import io.polarj.engine.api.ReadMode;
import io.polarj.sql.bind.BoundAssignment;
import io.polarj.sql.bind.BoundDelete;
import io.polarj.sql.bind.BoundInsert;
import io.polarj.sql.bind.BoundJoinChange;
import io.polarj.sql.bind.BoundQuery;
import io.polarj.sql.bind.BoundStatement;
import io.polarj.sql.bind.BoundUpdate;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.expr.function.Volatility;
import io.polarj.sql.plan.analysis.Subtree;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.apache.calcite.rex.RexNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Connects the planning of a statement with its execution: whether it may start over, and the
 * corrections from an earlier run. Only a statement with a join is examined. Single-use.
 */
@NullMarked
public final class Feedback {
  private final BoundStatement statement;
  private final ScanLocking locking;
  private final Corrections corrections;
  private final IdentityHashMap<PolarTable, Integer> numbers = new IdentityHashMap<>(0);
  private boolean examined;
  private boolean restartable;
  private boolean locks;
  private boolean observed;

  Feedback(BoundStatement statement, ScanLocking locking, Corrections corrections) {
    this.statement = statement;
    this.locking = locking;
    this.corrections = corrections;
  }

  /** Whether nobody can tell if a part of the statement has run twice, or has read more rows. */
  public boolean isRepeatable() {
    return locking.isQuery() && mayRestart() && !locks;
  }

  /**
   * Whether a run that has written and returned nothing leaves only its locks behind. With SKIP
   * LOCKED, those would hide rows that the statement does not return from other transactions.
   */
  public boolean mayRestart() {
    if (!examined) {
      examined = true;
      List<RexNode> values = storedValues().filter(Objects::nonNull).toList();
      restartable =
          values.stream().allMatch(Subtree::hasNoEffects)
              && Stream.concat(
                      Stream.ofNullable(source()),
                      Subtree.subQueries(values).map(query -> query.rel))
                  .allMatch(rel ->
                      Subtree.hasNoEffects(rel)
                          && !Subtree.contains(rel, this::numberAndTestForSkipLocked));
    }
    return restartable;
  }

  /** Whether the statement has inputs that are not parameters, such as user variables. */
  boolean readsVariables() {
    return !Stream.concat(
            Stream.ofNullable(source()).map(Volatility::of),
            storedValues().filter(Objects::nonNull).map(Volatility::of))
        .allMatch(Volatility::isFixed);
  }

  /** Null for INSERT ... VALUES. */
  @Nullable RelNode source() {
    return switch (statement) {
      case BoundQuery query -> query.rel();
      case BoundInsert insert -> insert.source();
      case BoundUpdate update -> update.source();
      case BoundDelete delete -> delete.source();
      case BoundJoinChange change -> change.source();
    };
  }

  /** The expressions outside the source. Null stands for DEFAULT. */
  private Stream<RexNode> storedValues() {
    return switch (statement) {
      case BoundQuery _, BoundDelete _ -> Stream.empty();
      case BoundInsert insert ->
          Stream.concat(
              Stream.ofNullable(insert.rows()).flatMap(List::stream).flatMap(List::stream),
              valuesOf(insert.onDuplicate()));
      case BoundUpdate update -> valuesOf(update.assignments());
      case BoundJoinChange change ->
          change.targets().stream().flatMap(target -> valuesOf(target.assignments()));
    };
  }

  private static Stream<RexNode> valuesOf(@Nullable List<BoundAssignment> assignments) {
    return assignments == null ? Stream.empty() : assignments.stream().map(BoundAssignment::value);
  }

  private boolean numberAndTestForSkipLocked(RelNode rel) {
    if (!(rel instanceof TableScan scan)) {
      return false;
    }
    numbers.putIfAbsent(scan.getTable().unwrapOrThrow(PolarTable.class), numbers.size());
    ReadMode mode = locking.resolve(scan);
    locks |= mode.lock() != LockMode.NONE;
    return mode.onConflict() == LockWait.SKIP_LOCKED;
  }

  /** The position of a table reference in a restartable statement, the same in every binding. */
  public int number(PolarTable table) {
    return numbers.getOrDefault(table, -1);
  }

  public Corrections corrections() {
    return corrections;
  }

  /** Notes that an operator reports its counts. */
  public void observes() {
    observed = true;
  }

  /** Whether a restartable statement locks the rows that it reads. */
  boolean locks() {
    return locks;
  }

  boolean isObserved() {
    return observed;
  }
}
