package io.polarj.sql.operator;

import org.jspecify.annotations.NullMarked;

/**
 * What one run of a {@link JoinStage} has done so far. The session's thread owns it, except that
 * workers add the output of batches through {@link PlanMonitor}.
 */
@NullMarked
public final class JoinCounts {
  /** The rows that have passed one point of a plan. */
  public static final class Count {
    private long rows;
    private boolean complete;

    public void add(long more) {
      rows += more;
    }

    /** Notes that no more rows will come, and that none have been skipped. */
    public void finish() {
      complete = true;
    }

    public long rows() {
      return rows;
    }

    public boolean complete() {
      return complete;
    }
  }

  private static final long NO_LOOKUP = -1;

  private final Count left = new Count();
  private final Count input = new Count();
  private final Count output = new Count();
  private long lookups;
  private long lookupWork;
  private long lookingSince = NO_LOOKUP;

  /** While it is incomplete, the output so far comes from these rows. */
  public Count left() {
    return left;
  }

  public Count input() {
    return input;
  }

  public Count output() {
    return output;
  }

  public void countLookup() {
    lookups++;
  }

  public long lookups() {
    return lookups;
  }

  /** The work from now until {@link #pauseLookup} belongs to the lookups. */
  public void resumeLookup(Execution execution) {
    lookingSince = execution.work();
  }

  public void pauseLookup(Execution execution) {
    lookupWork = lookupWork(execution);
    lookingSince = NO_LOOKUP;
  }

  /** Includes the lookup that is running. */
  public long lookupWork(Execution execution) {
    return lookupWork + (lookingSince == NO_LOOKUP ? 0 : execution.work() - lookingSince);
  }
}
