package io.polarj.sql.exec.write;

import io.polarj.engine.api.Row;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.context.StoredPrograms;
import io.polarj.sql.metadata.program.TableTriggers;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.operator.Execution;
import io.polarj.sql.parse.Programs;
import io.polarj.sql.session.Session;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Fires the triggers of one table for one statement. Used by one thread. */
public final class RowTriggers {
  private final TableDef table;
  private final Execution execution;
  private final Session session;
  private final TableTriggers triggers;
  private Map<Trigger.Point, List<StoredPrograms.TriggerAction>> prepared;

  RowTriggers(TableDef table, Execution execution) {
    this.table = table;
    this.execution = execution;
    this.session = Session.of(execution);
    this.triggers = session.writes().replicating() ? TableTriggers.NONE : TableTriggers.of(table);
  }

  /** Whether the table has any trigger. */
  public boolean any() {
    return !triggers.all().isEmpty();
  }

  public boolean any(Trigger.Point point) {
    return !triggers.at(point).isEmpty();
  }

  boolean readsGeneratedColumn(Trigger.Point point) {
    return table.columns().stream().anyMatch(ColumnDef::generated)
        && triggers.at(point).stream()
            .flatMap(trigger -> Programs.of(trigger, table).rowFields().stream())
            .anyMatch(field -> field.ofNewRow() && table.columns().get(field.column()).generated());
  }

  /**
   * A row that the event lacks is null. A BEFORE trigger may leave NULL in any column of {@code
   * newRow}.
   */
  public void fire(Trigger.Point point, Row oldRow, Object[] newRow) {
    if (!any()) {
      return;
    }
    execution.stopMonitor();
    if (prepared == null) {
      prepared = new EnumMap<>(Trigger.Point.class);
    }
    for (StoredPrograms.TriggerAction action : prepared.computeIfAbsent(point, this::prepare)) {
      action.run(oldRow == null ? null : oldRow.toArray(), newRow);
    }
  }

  private List<StoredPrograms.TriggerAction> prepare(Trigger.Point point) {
    return triggers.at(point).stream()
        .map(trigger -> session.programs().prepare(trigger, table))
        .toList();
  }
}
