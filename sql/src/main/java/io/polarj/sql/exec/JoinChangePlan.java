package io.polarj.sql.exec;

import io.polarj.engine.api.Row;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.exec.write.RowChecks;
import io.polarj.sql.exec.write.TableWriter;
import io.polarj.sql.exec.write.WriteTarget;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.operator.PlanNode;
import io.polarj.sql.operator.RowSource;
import io.polarj.sql.result.ResultColumn;
import io.polarj.sql.result.ResultSink;
import io.polarj.sql.spill.HashKey;
import io.polarj.sql.spill.KeyTable;
import io.polarj.sql.spill.SpillList;
import io.polarj.sql.spill.StatementMemory;
import java.util.Arrays;
import java.util.List;

/**
 * UPDATE of, or DELETE from, tables of a join. The joined rows are all read first, under exclusive
 * locks, and the new values computed from them; then each row of a table that is among them is
 * changed once, found again by its primary key or row id. A table that is joined with itself is
 * changed once for each alias, and keeps what the alias before has set.
 */
record JoinChangePlan(
    Basis basis, PlanNode source, List<Target> targets, boolean ignore, boolean unkeyed)
    implements StatementPlan {
  /**
   * A table to change: {@code key} are the places of its row key in the joined row, {@code change}
   * is null when its rows are deleted. {@code viewChecks} apply to the updated joined row. With
   * {@code rowByRow}, the new values of a row are computed just before it is written.
   */
  record Target(
      WriteTarget rows, int[] key, RowChange change, RowChecks viewChecks, boolean rowByRow) {}

  /**
   * The row keys of a target, and for each a value per assignment, or null if IGNORE skips it. A
   * row-by-row target keeps the joined row instead.
   */
  private record Found(KeyTable keys, SpillList<Object[]> values) {}

  @Override
  public boolean writes() {
    return true;
  }

  @Override
  public boolean changes(TableDef def) {
    return targets.stream().anyMatch(t -> t.rows().table().id() == def.id());
  }

  @Override
  public boolean stores() {
    return !ignore;
  }

  @Override
  public List<ResultColumn> columns() {
    return List.of();
  }

  @Override
  public void run(Execution execution, ResultSink sink) {
    int warnings = execution.session().warningCount();
    List<Found> found = found(execution);
    boolean deletes = targets.get(0).change() == null;
    long matched = found.stream().mapToLong(rows -> rows.keys().size()).sum();
    long changed = 0;
    for (int i = 0; i < targets.size(); i++) {
      TableWriter writer = targets.get(i).rows().open(execution);
      try (KeyTable keys = found.get(i).keys();
          SpillList<Object[]> values = found.get(i).values()) {
        for (int row = 0; row < keys.size(); row++) {
          execution.tick();
          Object[] key = ((HashKey) keys.key(row)).content();
          Target target = targets.get(i);
          Object[] kept = values.get(row);
          Object[] assigned = target.rowByRow() ? values(target, kept, execution, row + 1) : kept;
          changed += changed(writer, target.change(), key, assigned, execution) ? 1 : 0;
        }
      }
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
            + (execution.session().warningCount() - warnings);
    sink.ok(execution.session().countsFoundRows() ? matched : changed, 0, info);
  }

  /** For each target its rows, as first joined; an outer join may have none. */
  private List<Found> found(Execution execution) {
    StatementMemory memory = execution.memory();
    List<Found> found =
        targets.stream()
            .map(_ -> new Found(new KeyTable(memory), SpillList.ofRows(memory)))
            .toList();
    int matched = 0;
    try (RowSource rows = source.open(execution)) {
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        for (int i = 0; i < targets.size(); i++) {
          Target target = targets.get(i);
          if (row[target.key()[0]] != null && found.get(i).keys().add(key(target, row))) {
            matched++;
            found
                .get(i)
                .values()
                .add(target.rowByRow() ? row : values(target, row, execution, matched));
          }
        }
      }
    }
    return found;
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
        && change.write(writer, current, row, execution.session(), ignore);
  }
}
