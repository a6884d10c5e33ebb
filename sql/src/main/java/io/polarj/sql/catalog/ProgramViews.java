package io.polarj.sql.catalog;

import io.polarj.engine.api.Catalog;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.ast.Program;
import io.polarj.sql.parse.Programs;
import io.polarj.sql.program.CreationContext;
import io.polarj.sql.program.Routine;
import io.polarj.sql.program.RoutineKind;
import io.polarj.sql.program.TableTriggers;
import io.polarj.sql.program.Trigger;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The ROUTINES, PARAMETERS and TRIGGERS tables of information_schema. */
final class ProgramViews {
  private static final String[] CONTEXT = {
    "DEFINER", "CHARACTER_SET_CLIENT", "COLLATION_CONNECTION", "DATABASE_COLLATION"
  };

  private final Catalog catalog;

  ProgramViews(Catalog catalog) {
    this.catalog = catalog;
  }

  List<VirtualTable> tables() {
    return List.of(
        TypeColumns.declare(
                VirtualTable.named("ROUTINES")
                    .text(
                        "SPECIFIC_NAME",
                        "ROUTINE_CATALOG",
                        "ROUTINE_SCHEMA",
                        "ROUTINE_NAME",
                        "ROUTINE_TYPE"),
                "DTD_IDENTIFIER")
            .text("ROUTINE_BODY")
            .longText("ROUTINE_DEFINITION")
            .text("EXTERNAL_NAME", "EXTERNAL_LANGUAGE", "PARAMETER_STYLE")
            .text("IS_DETERMINISTIC", "SQL_DATA_ACCESS", "SQL_PATH", "SECURITY_TYPE")
            .time("CREATED", "LAST_ALTERED")
            .text("SQL_MODE", "ROUTINE_COMMENT")
            .text(CONTEXT)
            .selectedRows((session, selection) ->
                routines(selection)
                    .map(routine -> routineRow(routine, session.timeZone()))
                    .toList()),
        TypeColumns.declare(
                VirtualTable.named("PARAMETERS")
                    .text("SPECIFIC_CATALOG", "SPECIFIC_SCHEMA", "SPECIFIC_NAME")
                    .number("ORDINAL_POSITION")
                    .text("PARAMETER_MODE", "PARAMETER_NAME"),
                "DTD_IDENTIFIER")
            .text("ROUTINE_TYPE")
            .selectedRows((_, selection) ->
                routines(selection).flatMap(ProgramViews::parameterRows).toList()),
        VirtualTable.named("TRIGGERS")
            .text("TRIGGER_CATALOG", "TRIGGER_SCHEMA", "TRIGGER_NAME", "EVENT_MANIPULATION")
            .text("EVENT_OBJECT_CATALOG", "EVENT_OBJECT_SCHEMA", "EVENT_OBJECT_TABLE")
            .number("ACTION_ORDER")
            .text("ACTION_CONDITION")
            .longText("ACTION_STATEMENT")
            .text("ACTION_ORIENTATION", "ACTION_TIMING")
            .text("ACTION_REFERENCE_OLD_TABLE", "ACTION_REFERENCE_NEW_TABLE")
            .text("ACTION_REFERENCE_OLD_ROW", "ACTION_REFERENCE_NEW_ROW")
            .time("CREATED")
            .text("SQL_MODE")
            .text(CONTEXT)
            .selectedRows((session, selection) -> triggerRows(selection, session.timeZone())));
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

  private static Object[] routineRow(Routine routine, ZoneId zone) {
    Routine.Characteristics given = routine.characteristics();
    return TypeColumns.row(
        routine.name(),
        "def",
        routine.schema(),
        routine.name(),
        routine.kind().name(),
        routine.kind() == RoutineKind.FUNCTION
            ? TypeColumns.values(Programs.of(routine).result().type())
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
        routine.context().created(zone).withNano(0),
        routine.altered(zone).withNano(0),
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
              TypeColumns.values(program.result().type()),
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
              TypeColumns.values(variable.type()),
              routine.kind().name()));
    }
    return rows.stream();
  }

  private static List<Object[]> triggerRows(CatalogSelection selection, ZoneId zone) {
    return selection.tables().stream()
        .flatMap(table ->
            TableTriggers.of(table).all().stream().map(trigger -> triggerRow(table, trigger, zone)))
        .toList();
  }

  private static Object[] triggerRow(TableDef table, Trigger trigger, ZoneId zone) {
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
        trigger.context().created(zone).withNano(0),
        trigger.context().modes().toString(),
        context(trigger.context()));
  }
}
