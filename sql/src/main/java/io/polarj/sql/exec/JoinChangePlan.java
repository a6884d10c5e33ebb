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
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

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
   * is null when its rows are deleted. {@code viewChecks} apply to the updated joined row.
   */
  record Target(WriteTarget rows, int[] key, RowChange change, RowChecks viewChecks) {}

  /** A row to change: its row key, and a value for each assignment, or null if IGNORE skips it. */
  private record Found(Object[] key, Object[] values) {}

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
    List<Map<List<Object>, Found>> found = found(execution);
    boolean deletes = targets.get(0).change() == null;
    long matched = found.stream().mapToLong(Map::size).sum();
    long changed = 0;
    for (int i = 0; i < targets.size(); i++) {
      TableWriter writer = targets.get(i).rows().open(execution);
      for (Found row : found.get(i).values()) {
        changed += changed(writer, targets.get(i).change(), row, execution) ? 1 : 0;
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
  private List<Map<List<Object>, Found>> found(Execution execution) {
    List<Map<List<Object>, Found>> found = new ArrayList<>();
    targets.forEach(target -> found.add(new LinkedHashMap<>()));
    int matched = 0;
    try (RowSource rows = source.open(execution)) {
      for (Object[] row = rows.next(); row != null; row = rows.next()) {
        for (int i = 0; i < targets.size(); i++) {
          Target target = targets.get(i);
          List<Object> key = key(target, row);
          if (row[target.key()[0]] != null && !found.get(i).containsKey(key)) {
            found.get(i).put(key, found(target, row, execution, ++matched));
          }
        }
      }
    }
    return found;
  }

  private Found found(Target target, Object[] joined, Execution execution, int number) {
    Object[] key = Arrays.stream(target.key()).mapToObj(field -> joined[field]).toArray();
    execution.keep(key);
    if (target.change() == null) {
      return new Found(key, Execution.NO_ROW);
    }
    Object[] updated = joined.clone();
    Object[] values = target.change().values(updated, execution, number, ignore);
    execution.keep(values);
    return new Found(key, target.viewChecks().admit(updated, execution, ignore) ? values : null);
  }

  private static List<Object> key(Target target, Object[] row) {
    List<Object> key = new ArrayList<>(target.key().length);
    for (int field : target.key()) {
      key.add(row[field] instanceof byte[] bytes ? ByteBuffer.wrap(bytes) : row[field]);
    }
    return key;
  }

  private boolean changed(TableWriter writer, RowChange change, Found found, Execution execution) {
    Row current = writer.find(found.key());
    if (current == null || found.values() == null) {
      return false;
    }
    if (change == null) {
      return writer.delete(current);
    }
    Object[] row = current.toArray();
    return change.set(found.values(), row)
        && change.write(writer, current, row, execution.session(), ignore);
  }
}
