package io.polarj.sql.exec.statement;

import io.polarj.engine.api.Row;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.exec.write.RowChecks;
import io.polarj.sql.exec.write.TableWriter;
import io.polarj.sql.exec.write.WriteTarget;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.spill.HashKey;
import io.polarj.sql.spill.KeyTable;
import io.polarj.sql.spill.SpillList;
import java.util.Arrays;
import java.util.List;

/**
 * A multi-table UPDATE or DELETE. All joined rows are read first, under exclusive locks, and the
 * new values are computed from them. Each matching table row is then looked up by primary key or
 * row id and changed once. In a self-join, a row is changed once per alias and keeps the changes
 * made through earlier aliases. {@link Timing} describes the exceptions for statements that call
 * stored functions.
 */
record JoinChangePlan(
    Basis basis, PlanNode source, List<Target> targets, boolean ignore, boolean modifiesWithoutKey)
    implements StatementPlan.Change {
  /** When the rows of a target are computed and written. */
  enum Timing {
    /** Computed while the join is read, and written afterwards. */
    AFTER_JOIN,
    /** After the join, each row is computed just before it is written. */
    ROW_BY_ROW,
    /** Written before the next joined row is read, unless a cascade could change the join. */
    DURING_JOIN
  }

  /**
   * A target table. {@code key} holds the positions of its row key in the joined row. {@code
   * change} is null if its rows are deleted. {@code viewChecks} apply to the updated joined row.
   */
  record Target(
      WriteTarget rows, int[] key, RowChange change, RowChecks viewChecks, Timing timing) {}

  @Override
  public boolean changes(TableDef def) {
    return targets.stream().anyMatch(t -> t.rows().table().id() == def.id());
  }

  @Override
  public boolean stores() {
    return !ignore;
  }

  @Override
  public void run(Execution execution, ResultSink sink) {
    int warnings = execution.session().warnings().count();
    List<Changes> all = targets.stream().map(target -> new Changes(target, execution)).toList();
    int found = 0;
    try (RowSource rows = source.open(execution)) {
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        for (Changes changes : all) {
          found += changes.add(row, found + 1) ? 1 : 0;
        }
      }
    }
    boolean deletes = targets.get(0).change() == null;
    long matched = found;
    long changed = 0;
    for (Changes changes : all) {
      changed += changes.finish();
    }
    if (deletes) {
      sink.ok(changed, 0, "");
      return;
    }
    String info =
        "Rows matched: "
            + matched
            + "  Changed: "
            + changed
            + "  Warnings: "
            + (execution.session().warnings().count() - warnings);
    sink.ok(execution.session().counters().countsFoundRows() ? matched : changed, 0, info);
  }

  /** The rows of one target, as first joined. */
  private final class Changes {
    private final Target target;
    private final Execution execution;
    private final TableWriter writer;
    private final boolean immediate;
    private final KeyTable keys;

    /** For each key the joined row, or with AFTER_JOIN its new values; null if IGNORE skips it. */
    private final SpillList<Object[]> pending;

    private long changed;

    Changes(Target target, Execution execution) {
      this.target = target;
      this.execution = execution;
      writer = target.rows().open(execution);
      immediate =
          target.timing() == Timing.DURING_JOIN
              && basis.tables().stream().noneMatch(writer::mayCascadeTo);
      keys = new KeyTable(execution.memory());
      pending = SpillList.ofRows(execution.memory());
    }

    /** Returns false if the target's row has been seen before, or an outer join has none. */
    boolean add(Object[] joined, int number) {
      HashKey key = joined[target.key()[0]] == null ? null : key(target, joined);
      if (key == null || !keys.add(key)) {
        return false;
      }
      if (immediate) {
        write(key, values(target, joined, execution, number));
      } else {
        pending.add(keepsValues() ? values(target, joined, execution, number) : joined);
      }
      return true;
    }

    private boolean keepsValues() {
      return target.timing() == Timing.AFTER_JOIN;
    }

    /** Writes the pending rows, and returns the number of all changed rows. */
    long finish() {
      try (keys;
          pending) {
        for (int i = 0; i < pending.size(); i++) {
          execution.tick();
          Object[] kept = pending.get(i);
          write(
              (HashKey) keys.key(i), keepsValues() ? kept : values(target, kept, execution, i + 1));
        }
      }
      return changed;
    }

    private void write(HashKey key, Object[] values) {
      changed += changed(writer, target.change(), key.content(), values, execution) ? 1 : 0;
    }
  }

  private Object[] values(Target target, Object[] joined, Execution execution, int number) {
    if (target.change() == null) {
      return Execution.NO_ROW;
    }
    Object[] updated = joined.clone();
    Object[] values = target.change().values(updated, execution, number, ignore);
    return target.viewChecks().admit(updated, execution, ignore) ? values : null;
  }

  private static HashKey key(Target target, Object[] row) {
    return new HashKey(Arrays.stream(target.key()).mapToObj(field -> row[field]).toArray());
  }

  private boolean changed(
      TableWriter writer, RowChange change, Object[] key, Object[] values, Execution execution) {
    Row current = writer.find(key);
    if (current == null || values == null) {
      return false;
    }
    if (change == null) {
      return writer.delete(current);
    }
    Object[] row = current.toArray();
    return change.set(values, row)
        && change.write(writer, current, row, Session.of(execution), ignore);
  }
}
