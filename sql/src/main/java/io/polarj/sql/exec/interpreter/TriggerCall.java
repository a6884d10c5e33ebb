package io.polarj.sql.exec.interpreter;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.StoredPrograms;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Privileges;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.parse.Programs;
import io.polarj.sql.parse.ast.Program;
import io.polarj.sql.session.Session;

/** Passes rows to a trigger and takes back its changes, with the privileges of its definer. */
final class TriggerCall implements StoredPrograms.TriggerAction {
  private final ProgramRuntime runtime;
  private final Session session;
  private final Trigger trigger;
  private final Program program;
  private final Resource table;
  private final Privileges definer;

  TriggerCall(ProgramRuntime runtime, Session session, Trigger trigger, TableDef table) {
    this.runtime = runtime;
    this.session = session;
    this.trigger = trigger;
    this.program = Programs.of(trigger, table);
    this.table = Store.resourceOf(table);
    this.definer = session.security().privilegesOf(trigger.context().definer());
    definer.require(Privilege.TRIGGER, this.table);
    program.rowFields().stream()
        .filter(Program.RowField::read)
        .forEach(field -> require(Privilege.SELECT, field));
  }

  private void require(Privilege privilege, Program.RowField field) {
    if (!definer.unrestricted()) {
      definer.require(privilege, table.withColumn(field.variable().column().name()));
    }
  }

  @Override
  public void run(Object[] oldRow, Object[] newRow) {
    try (Frame frame = new Frame(program, null, session)) {
      run(frame, oldRow, newRow);
    }
  }

  private void run(Frame frame, Object[] oldRow, Object[] newRow) {
    for (Program.RowField field : program.rowFields()) {
      frame.values[field.variable().slot()] = (field.ofNewRow() ? newRow : oldRow)[field.column()];
    }
    runtime.runTrigger(frame, table.schema(), trigger.context());
    for (Program.RowField field : program.rowFields()) {
      if (frame.assigned.get(field.variable().slot())) {
        require(Privilege.UPDATE, field);
        newRow[field.column()] = frame.values[field.variable().slot()];
      }
    }
  }
}
