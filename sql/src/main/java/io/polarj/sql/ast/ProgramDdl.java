package io.polarj.sql.ast;

import io.polarj.sql.program.Routine;
import io.polarj.sql.program.RoutineKind;
import io.polarj.sql.program.Trigger;

/** CREATE, ALTER or DROP of a stored program. */
public sealed interface ProgramDdl extends Statement.Command {
  record CreateRoutine(
      RoutineKind kind,
      TableName name,
      AccountReference definer,
      boolean ifNotExists,
      Routine.Source source,
      Routine.Characteristics characteristics)
      implements ProgramDdl {}

  record AlterRoutine(RoutineKind kind, TableName name, Routine.Characteristics characteristics)
      implements ProgramDdl {}

  record DropRoutine(RoutineKind kind, TableName name, boolean ifExists) implements ProgramDdl {}

  /** {@code order} is null if the trigger is to run last. */
  record CreateTrigger(
      TableName name,
      AccountReference definer,
      boolean ifNotExists,
      Trigger.Point point,
      TableName table,
      Order order,
      String body)
      implements ProgramDdl {}

  record DropTrigger(TableName name, boolean ifExists) implements ProgramDdl {}

  /** FOLLOWS or PRECEDES. */
  record Order(boolean follows, String other) {}
}
