package io.polarj.sql.catalog.system;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.metadata.event.Event;
import io.polarj.sql.metadata.event.Schedule;
import io.polarj.sql.metadata.program.CreationContext;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.metadata.program.TableTriggers;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.parse.Programs;
import io.polarj.sql.parse.ast.Program;
import io.polarj.sql.session.Session;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The ROUTINES, PARAMETERS, TRIGGERS and EVENTS tables of information_schema. */
final class ProgramViews {
  private final Catalog catalog;

  ProgramViews(Catalog catalog) {
    this.catalog = catalog;
  }

  List<VirtualTable> tables() {
    return List.of(
        VirtualTable.named("ROUTINES")
            .selectedRows((_, selection) -> routines(selection).map(ProgramViews::routineRow)),
        VirtualTable.named("PARAMETERS")
            .selectedRows(
                (_, selection) -> routines(selection).flatMap(ProgramViews::parameterRows)),
        VirtualTable.named("EVENTS").namedRows(this::eventRows),
        VirtualTable.named("TRIGGERS").selectedRows((_, selection) -> triggerRows(selection)));
  }

  private Stream<Routine> routines(CatalogSelection selection) {
    return Stream.of(RoutineKind.FUNCTION, RoutineKind.PROCEDURE)
        .flatMap(kind -> kind.list(catalog).stream())
        .filter(routine -> selection.includes(routine.schema(), routine.name()));
  }

  private static List<String> context(CreationContext context) {
    return List.of(
        context.definer().toString(),
        context.clientCharset().sqlName(),
        context.connectionCollation(),
        context.databaseCollation());
  }

  private static Object[] routineRow(Routine routine) {
    Routine.Characteristics given = routine.characteristics();
    return TypeColumns.row(
        routine.name(),
        "def",
        routine.schema(),
        routine.name(),
        routine.kind().name(),
        routine.kind() == RoutineKind.FUNCTION
            ? TypeColumns.ofRoutine(Programs.of(routine).result().type())
            : TypeColumns.absent(),
        "SQL",
        routine.source().body(),
        null,
        "SQL",
        "SQL",
        given.deterministic() ? "YES" : "NO",
        given.dataAccess(),
        null,
        given.securityType(),
        routine.context().created(ZoneOffset.UTC).withNano(0),
        routine.altered(ZoneOffset.UTC).withNano(0),
        routine.context().modes().toString(),
        given.comment(),
        context(routine.context()));
  }

  private static Stream<Object[]> parameterRows(Routine routine) {
    Program program = Programs.of(routine);
    List<String> name = List.of("def", routine.schema(), routine.name());
    List<Object[]> rows = new ArrayList<>();
    if (program.result() != null) {
      rows.add(
          TypeColumns.row(
              name,
              0L,
              null,
              null,
              TypeColumns.ofRoutine(program.result().type()),
              routine.kind().name()));
    }
    long position = 0;
    for (Program.Parameter parameter : program.parameters()) {
      ColumnDef variable = parameter.variable().column();
      rows.add(
          TypeColumns.row(
              name,
              ++position,
              parameter.mode().name(),
              variable.name(),
              TypeColumns.ofRoutine(variable.type()),
              routine.kind().name()));
    }
    return rows.stream();
  }

  private static Stream<Object[]> triggerRows(CatalogSelection selection) {
    return selection.tables().stream()
        .flatMap(table ->
            TableTriggers.of(table).all().stream().map(trigger -> triggerRow(table, trigger)));
  }

  private static Object[] triggerRow(TableDef table, Trigger trigger) {
    return TypeColumns.row(
        "def",
        table.schema(),
        trigger.name(),
        trigger.point().event(),
        "def",
        table.schema(),
        table.name(),
        TableTriggers.of(table).at(trigger.point()).indexOf(trigger) + 1L,
        null,
        trigger.body(),
        "ROW",
        trigger.point().timing(),
        null,
        null,
        "OLD",
        "NEW",
        trigger.context().created(ZoneOffset.UTC).withNano(0),
        trigger.context().modes().toString(),
        context(trigger.context()));
  }

  private Stream<Row> eventRows(Session session) {
    return Event.all(catalog.objects()).stream()
        .filter(event -> event.visibleTo(session.privileges()))
        .map(ProgramViews::eventRow);
  }

  private static Row eventRow(Event event) {
    Schedule schedule = event.schedule();
    CreationContext context = event.context();
    Row row =
        Row.of("EVENT_CATALOG", "def")
            .and("EVENT_SCHEMA", event.schema())
            .and("EVENT_NAME", event.name())
            .and("DEFINER", context.definer().toString())
            .and("TIME_ZONE", schedule.timeZone())
            .and("EVENT_BODY", "SQL")
            .and("EVENT_DEFINITION", event.body())
            .and("SQL_MODE", context.modes().toString())
            .and("STATUS", event.options().status().name())
            .and("ON_COMPLETION", event.options().onCompletion())
            .and("CREATED", Instant.ofEpochMilli(context.createdMillis()))
            .and("LAST_ALTERED", Instant.ofEpochMilli(event.alteredMillis()))
            .and("LAST_EXECUTED", schedule.local(event.progress().executedSecond()))
            .and("EVENT_COMMENT", event.options().comment())
            .and("ORIGINATOR", event.originator())
            .and("CHARACTER_SET_CLIENT", context.clientCharset().sqlName())
            .and("COLLATION_CONNECTION", context.connectionCollation())
            .and("DATABASE_COLLATION", context.databaseCollation());
    if (schedule.every() == null) {
      return row.and("EVENT_TYPE", "ONE TIME")
          .and("EXECUTE_AT", schedule.local(schedule.startSecond()));
    }
    return row.and("EVENT_TYPE", "RECURRING")
        .and("INTERVAL_VALUE", schedule.every().amountSql())
        .and("INTERVAL_FIELD", schedule.every().unit())
        .and("STARTS", schedule.local(schedule.startSecond()))
        .and("ENDS", schedule.local(schedule.endSecond()));
  }
}
