package io.polarj.sql.parse.ast;

import io.polarj.sql.metadata.event.Event;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.metadata.program.Trigger;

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

  record CreateEvent(
      TableName name,
      AccountReference definer,
      boolean ifNotExists,
      WrittenSchedule schedule,
      Event.Options options,
      String body)
      implements ProgramDdl {}

  /** The schedule, the new name and the body are null if they stay. */
  record AlterEvent(
      TableName name,
      AccountReference definer,
      WrittenSchedule schedule,
      TableName newName,
      Event.Options options,
      String body)
      implements ProgramDdl {}

  record DropEvent(TableName name, boolean ifExists) implements ProgramDdl {}

  /** AT, which has only a start, or EVERY. A clause that was omitted is null. */
  record WrittenSchedule(Expression every, String unit, Expression start, Expression end) {}

  /** FOLLOWS or PRECEDES. */
  record Order(boolean follows, String other) {}
}
