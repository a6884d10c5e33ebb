package io.polarj.sql.operator.join;

import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.JoinCounts;
import io.polarj.sql.operator.PlanMonitor;
import io.polarj.sql.operator.RowSource;

/**
 * Finds the joined rows of each left row, in the order of the left rows: by lookups, in a hash
 * table, or first one and then the other. See {@link Adaptation}.
 */
final class NestedLoop implements RowSource {
  private final RowSource left;
  private final JoinKind kind;
  private final Execution execution;
  private final JoinCounts counts;
  private final MatchFinder hashTable;
  private final double budget;
  private MatchFinder.Matches matches;
  private boolean looksUp;
  private RowSource right = RowSource.EMPTY;
  private Object[] unmatched;

  /** One of the methods may be null. */
  NestedLoop(
      RowSource left,
      MatchFinder lookups,
      MatchFinder hashTable,
      JoinKind kind,
      Adaptation adaptation,
      Execution execution) {
    this.left = left;
    this.kind = kind;
    this.execution = execution;
    this.counts = PlanMonitor.countsOf(adaptation.stage(), execution);
    this.hashTable = hashTable;
    this.budget = adaptation.budget();
    this.looksUp = lookups != null;
    this.matches = (looksUp ? lookups : hashTable).matches(execution, counts);
  }

  @Override
  public Object[] next() {
    while (true) {
      Object[] row = nextMatch();
      if (row == null || kind == JoinKind.ANTI) {
        right.close();
        right = RowSource.EMPTY;
        row = row == null ? unmatched : null;
      }
      unmatched = null;
      if (row != null) {
        counts.output().add(1);
        return row;
      }
      Object[] leftRow = left.next();
      if (leftRow == null) {
        counts.left().finish();
        counts.output().finish();
        return null;
      }
      unmatched = kind.keepsUnmatched() ? leftRow : null;
      right = find(leftRow);
    }
  }

  private Object[] nextMatch() {
    if (!looksUp) {
      return right.next();
    }
    counts.resumeLookup(execution);
    Object[] row = right.next();
    counts.pauseLookup(execution);
    return row;
  }

  private RowSource find(Object[] leftRow) {
    execution.tick();
    counts.left().add(1);
    if (looksUp && hashTable != null && counts.lookupWork(execution) > budget) {
      looksUp = false;
      matches.close();
      matches = hashTable.matches(execution, counts);
    }
    if (!looksUp) {
      return matches.of(leftRow);
    }
    counts.countLookup();
    counts.resumeLookup(execution);
    execution.countLookup();
    RowSource rows = matches.of(leftRow);
    counts.pauseLookup(execution);
    return rows;
  }

  @Override
  public void close() {
    right.close();
    left.close();
    matches.close();
  }
}
