package io.polarj.sql.exec.admin;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.text.NameQuoting;
import io.polarj.sql.catalog.text.ProgramText;
import io.polarj.sql.context.Store;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.event.Event;
import io.polarj.sql.metadata.event.Schedule;
import io.polarj.sql.metadata.program.CreationContext;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.metadata.program.TableTriggers;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import java.time.LocalDateTime;
import java.util.List;

/** The SHOW statements for routines, triggers and events. */
final class ShowPrograms {
  private final Session session;
  private final Catalog catalog;

  ShowPrograms(Session session, Catalog catalog) {
    this.session = session;
    this.catalog = catalog;
  }

  ShowTable status(RoutineKind kind, ShowTable table) {
    for (Routine routine : kind.list(catalog)) {
      CreationContext context = routine.context();
      if (routine.visibleTo(session.privileges())) {
        table.row(
            routine.schema(),
            routine.name(),
            kind.name(),
            context.definer().toString(),
            routine.altered(session.timeZone()).withNano(0),
            context.created(session.timeZone()).withNano(0),
            routine.characteristics().securityType(),
            routine.characteristics().comment(),
            context.clientCharset().sqlName(),
            context.connectionCollation(),
            context.databaseCollation());
      }
    }
    return table;
  }

  ShowTable createRoutine(RoutineKind kind, TableName written) {
    TableName name = written.qualified(session.currentSchema());
    Routine routine = kind.find(catalog.objects(), name.schema(), name.name());
    if (routine == null || !routine.visibleTo(session.privileges())) {
      throw SqlError.SP_DOES_NOT_EXIST.with(kind, name.name());
    }
    String title = kind == RoutineKind.FUNCTION ? "Function" : "Procedure";
    CreationContext context = routine.context();
    return new ShowTable()
        .text(title, "sql_mode")
        .longText("Create " + title)
        .text(ShowHeaders.PROGRAM_CONTEXT)
        .row(
            routine.name(),
            context.modes().toString(),
            routine.showsSourceTo(session.privileges()) ? ProgramText.of(routine) : null,
            context.clientCharset().sqlName(),
            context.connectionCollation(),
            context.databaseCollation());
  }

  ShowTable triggers(List<TableDef> tables, ShowTable shown) {
    for (TableDef table : tables) {
      if (!session.privileges().allows(Privilege.TRIGGER, Store.resourceOf(table))) {
        continue;
      }
      for (Trigger trigger : TableTriggers.of(table).all()) {
        CreationContext context = trigger.context();
        shown.row(
            trigger.name(),
            trigger.point().event(),
            table.name(),
            trigger.body(),
            trigger.point().timing(),
            context.created(session.timeZone()),
            context.modes().toString(),
            context.definer().toString(),
            context.clientCharset().sqlName(),
            context.connectionCollation(),
            context.databaseCollation());
      }
    }
    return shown;
  }

  ShowTable createTrigger(TableName written) {
    TableName name = written.qualified(session.currentSchema());
    TableDef table = TableTriggers.owner(catalog, name.schema(), name.name());
    if (table == null) {
      throw SqlError.TRG_DOES_NOT_EXIST.with();
    }
    if (!session.privileges().allows(Privilege.TRIGGER, Store.resourceOf(table))) {
      throw SqlError.SPECIFIC_ACCESS_DENIED.with("TRIGGER");
    }
    Trigger trigger = TableTriggers.of(table).find(name.name());
    CreationContext context = trigger.context();
    String definition = ProgramText.of(trigger, table, NameQuoting.of(session));
    return new ShowTable()
        .text("Trigger", "sql_mode")
        .longText("SQL Original Statement")
        .text(ShowHeaders.PROGRAM_CONTEXT)
        .time("Created", 2)
        .row(
            trigger.name(),
            context.modes().toString(),
            definition,
            context.clientCharset().sqlName(),
            context.connectionCollation(),
            context.databaseCollation(),
            context.created(session.timeZone()));
  }

  ShowTable events(String schema, ShowTable table) {
    for (Event event : Event.list(catalog.objects(), schema)) {
      Schedule schedule = event.schedule();
      boolean once = schedule.every() == null;
      LocalDateTime start = schedule.local(schedule.startSecond());
      CreationContext context = event.context();
      table.row(
          schema,
          event.name(),
          context.definer().toString(),
          schedule.timeZone(),
          once ? "ONE TIME" : "RECURRING",
          once ? start : null,
          once ? null : schedule.every().amountSql(),
          once ? null : schedule.every().unit(),
          once ? null : start,
          schedule.local(schedule.endSecond()),
          event.options().status().name(),
          event.originator(),
          context.clientCharset().sqlName(),
          context.connectionCollation(),
          context.databaseCollation());
    }
    return table;
  }

  ShowTable createEvent(TableName written) {
    TableName name = written.qualified(session.currentSchema());
    Event event = Event.find(catalog.objects(), name.schema(), name.name());
    if (event == null) {
      throw SqlError.EVENT_DOES_NOT_EXIST.with(name.name());
    }
    CreationContext context = event.context();
    String definition = ProgramText.of(event, NameQuoting.of(session));
    return new ShowTable()
        .text("Event", "sql_mode", "time_zone")
        .longText("Create Event")
        .text(ShowHeaders.PROGRAM_CONTEXT)
        .row(
            event.name(),
            context.modes().toString(),
            event.schedule().timeZone(),
            definition,
            context.clientCharset().sqlName(),
            context.connectionCollation(),
            context.databaseCollation());
  }
}
