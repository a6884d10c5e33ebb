package io.polarj.sql.plan.estimate;

import io.polarj.engine.api.LockMode;
import io.polarj.sql.bind.validate.PolarTable;
import io.polarj.sql.plan.analysis.Subtree;
import java.util.IdentityHashMap;
import org.apache.calcite.rel.RelNode;
import org.apache.calcite.rel.core.TableScan;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Connects the planning of a statement with its execution: the corrections from an earlier run, and
 * what the next run is compared with. Single-use.
 */
@NullMarked
public final class Feedback {
  private final ScanLocking locking;
  private final Corrections corrections;
  private final IdentityHashMap<PolarTable, Integer> numbers = new IdentityHashMap<>(0);
  private @Nullable RelNode unexamined;
  private boolean repeatable;
  private boolean observed;
  private @Nullable Expectation expectation;

  Feedback(ScanLocking locking, Corrections corrections) {
    this.locking = locking;
    this.corrections = corrections;
  }

  /** Names the query before it is rewritten. Only one that has a join is examined. */
  public void query(RelNode bound) {
    unexamined = bound;
  }

  /** Whether nobody can tell if a part of the statement has run twice, or has read more rows. */
  public boolean isRepeatable() {
    if (unexamined != null) {
      repeatable =
          locking.isQuery()
              && Subtree.hasNoEffects(unexamined)
              && !Subtree.contains(unexamined, this::numberAndTestForLocks);
      unexamined = null;
    }
    return repeatable;
  }

  private boolean numberAndTestForLocks(RelNode rel) {
    if (!(rel instanceof TableScan scan)) {
      return false;
    }
    numbers.putIfAbsent(scan.getTable().unwrapOrThrow(PolarTable.class), numbers.size());
    return locking.resolve(scan).lock() != LockMode.NONE;
  }

  /** The position of a table reference in a repeatable query, which every binding gives it. */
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

  public boolean isObserved() {
    return observed;
  }

  public void expect(Expectation expected) {
    expectation = expected;
  }

  /** Null unless the query may be planned again while it runs. */
  public @Nullable Expectation expectation() {
    return expectation;
  }
}
