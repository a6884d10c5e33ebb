package io.polarj.sql.catalog.text;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.metadata.event.Event;
import io.polarj.sql.metadata.program.CreationContext;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.parse.Programs;
import io.polarj.sql.value.type.MySqlTypes;
import java.util.StringJoiner;
import org.jspecify.annotations.NullMarked;

/** Prints the statements that create routines, triggers and events. */
@NullMarked
public final class ProgramText {
  private ProgramText() {}

  public static String of(Trigger trigger, TableDef table, NameQuoting quoting) {
    return String.join(
        " ",
        header(trigger.context(), "TRIGGER", trigger.name(), quoting),
        trigger.point().timing(),
        trigger.point().event(),
        "ON",
        quoting.name(table.name()),
        "FOR EACH ROW",
        trigger.body());
  }

  public static String of(Event event, NameQuoting quoting) {
    Event.Options options = event.options();
    return "%s ON SCHEDULE %s ON COMPLETION %s %s%s DO %s"
        .formatted(
            header(event.context(), "EVENT", event.name(), quoting),
            event.schedule().toSql(),
            options.onCompletion(),
            options.status().clause(),
            options.comment().isEmpty() ? "" : " COMMENT " + TypeText.quote(options.comment()),
            event.body());
  }

  /** As in MySQL, the names have the quotes of the routine's own sql_mode. */
  public static String of(Routine routine) {
    NameQuoting quoting = NameQuoting.of(routine.context().modes().has(SqlMode.ANSI_QUOTES), true);
    StringJoiner lines = new StringJoiner("\n    ", "", "\n" + routine.source().body());
    lines.add(
        header(routine.context(), routine.kind().name(), routine.name(), quoting)
            + "("
            + routine.source().parameters()
            + ")"
            + (routine.kind() == RoutineKind.FUNCTION
                ? returns(Programs.of(routine).result().type())
                : ""));
    Routine.Characteristics given = routine.characteristics();
    if (!given.dataAccess().equals(Routine.Characteristics.DEFAULT.dataAccess())) {
      lines.add(given.dataAccess());
    }
    if (given.deterministic()) {
      lines.add("DETERMINISTIC");
    }
    if (given.invoker()) {
      lines.add("SQL SECURITY INVOKER");
    }
    if (!given.comment().isEmpty()) {
      lines.add("COMMENT " + TypeText.quote(given.comment()));
    }
    return lines.toString();
  }

  private static String returns(ColumnType type) {
    String text = " RETURNS " + TypeText.full(type);
    if (!MySqlTypes.isText(type.kind())) {
      return text;
    }
    CharacterSet charset = type.collation().characterSet();
    return text
        + " CHARSET "
        + charset.sqlName()
        + (type.collation().equals(charset.defaultCollation())
            ? ""
            : " COLLATE " + type.collation().sqlName());
  }

  private static String header(
      CreationContext context, String kind, String name, NameQuoting quoting) {
    return "CREATE DEFINER="
        + quoting.requote(context.definer().toSql())
        + " "
        + kind
        + " "
        + quoting.name(name);
  }
}
