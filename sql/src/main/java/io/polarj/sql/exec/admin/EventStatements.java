package io.polarj.sql.exec.admin;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.expr.Values;
import io.polarj.sql.expr.convert.TemporalConversion;
import io.polarj.sql.metadata.event.Event;
import io.polarj.sql.metadata.event.Recurrence;
import io.polarj.sql.metadata.event.Schedule;
import io.polarj.sql.metadata.program.CreationContext;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.Programs;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.ProgramDdl;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Definers;
import io.polarj.sql.session.ReportedVariables;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.binlog.ChangeCapture;
import io.polarj.sql.value.temporal.Interval;
import io.polarj.sql.value.temporal.TemporalParser.ParsedDate;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** Creates, alters and drops events. Single use. */
final class EventStatements {
  private final SqlEngine engine;
  private final Session session;
  private final ProgramStatements programs;
  private final Instant now;

  EventStatements(SqlEngine engine, Session session, ProgramStatements programs) {
    this.engine = engine;
    this.session = session;
    this.programs = programs;
    this.now = session.statementTime();
  }

  void create(ProgramDdl.CreateEvent create) {
    engine.engine().requireFormat(FormatLevel.V0_3, "An event");
    TableName name = create.name().qualified(session.currentSchema());
    Schedule schedule = schedule(create.schedule());
    Event event =
        new Event(
            name.schema(),
            name.name(),
            create.body(),
            schedule,
            Event.Options.DEFAULT.overriddenBy(create.options()),
            programs.context(name.schema(), create.definer()),
            now.toEpochMilli(),
            serverId(),
            Event.Progress.NONE);
    Programs.of(event); // text that does not parse in its stored form must not reach the catalog
    change(
        schedule,
        objects -> {
          if (Event.find(objects, name.schema(), name.name()) != null) {
            programs.report(create.ifNotExists(), SqlError.EVENT_ALREADY_EXISTS, name.name());
            return objects;
          }
          if (isOver(event) && !event.options().preserve()) {
            session.warnings().note(SqlError.EVENT_CANNOT_CREATE_IN_THE_PAST);
            return objects;
          }
          return disabledIfOver(event).storeIn(objects);
        });
  }

  void alter(ProgramDdl.AlterEvent alter) {
    TableName name = alter.name().qualified(session.currentSchema());
    TableName newName =
        alter.newName() == null ? name : alter.newName().qualified(session.currentSchema());
    boolean moves =
        !newName.schema().equals(name.schema()) || !newName.name().equalsIgnoreCase(name.name());
    if (alter.newName() != null && !moves) {
      throw SqlError.EVENT_SAME_NAME.with();
    }
    Schedule schedule = alter.schedule() == null ? null : schedule(alter.schedule());
    CreationContext context = programs.context(newName.schema(), alter.definer());
    change(
        schedule,
        objects -> {
          Event old = changeable(Event.find(objects, name.schema(), name.name()), name);
          if (moves && Event.find(objects, newName.schema(), newName.name()) != null) {
            throw SqlError.EVENT_ALREADY_EXISTS.with(newName.name());
          }
          Event event =
              altered(
                  old,
                  alter,
                  moves ? newName : new TableName(old.schema(), old.name()),
                  schedule,
                  context);
          Programs.of(event);
          if (schedule != null && isOver(event) && !event.options().preserve()) {
            throw SqlError.EVENT_CANNOT_ALTER_IN_THE_PAST.with();
          }
          return (schedule == null ? event : disabledIfOver(event))
              .storeIn(old.removeFrom(objects));
        });
  }

  /**
   * As in MySQL, every ALTER sets the definer. The body keeps the settings that it was written in.
   */
  private Event altered(
      Event old,
      ProgramDdl.AlterEvent alter,
      TableName name,
      Schedule schedule,
      CreationContext current) {
    CreationContext settings = alter.body() == null ? old.context() : current;
    return new Event(
        name.schema(),
        name.name(),
        Objects.requireNonNullElse(alter.body(), old.body()),
        Objects.requireNonNullElse(schedule, old.schedule()),
        old.options().overriddenBy(alter.options()),
        new CreationContext(
            current.definer(),
            settings.modes(),
            settings.clientCharset(),
            settings.connectionCollation(),
            settings.databaseCollation(),
            old.context().createdMillis()),
        now.toEpochMilli(),
        serverId(),
        schedule == null || schedule.equals(old.schedule())
            ? old.progress()
            : old.progress().rescheduled());
  }

  /** {@code schedule} is null if the statement has none. */
  private void change(Schedule schedule, UnaryOperator<CatalogObjects> edit) {
    if (schedule != null) {
      session.binlog().capture().describe(new ChangeCapture.EventSchedule(schedule.toSql()));
    }
    programs.changeObjects(edit);
  }

  void drop(ProgramDdl.DropEvent drop) {
    TableName name = drop.name().qualified(session.currentSchema());
    programs.changeObjects(objects -> {
      Event event = Event.find(objects, name.schema(), name.name());
      if (event == null && drop.ifExists()) {
        session.warnings().note(SqlError.SP_DOES_NOT_EXIST, "Event", name.name());
        return objects;
      }
      return changeable(event, name).removeFrom(objects);
    });
  }

  private Event changeable(Event event, TableName name) {
    if (event == null) {
      throw SqlError.EVENT_DOES_NOT_EXIST.with(name.name());
    }
    new Definers(session).requireChangeable(event.context().definer());
    return event;
  }

  private long serverId() {
    return (Long) ReportedVariables.value(session, "server_id");
  }

  private boolean isOver(Event event) {
    return event.schedule().endsBefore(now.getEpochSecond());
  }

  private Event disabledIfOver(Event event) {
    if (!isOver(event) || event.options().status() != Event.Status.ENABLED) {
      return event;
    }
    session.warnings().note(SqlError.EVENT_EXEC_TIME_IN_THE_PAST);
    return event.with(event.options().withStatus(Event.Status.DISABLED));
  }

  private Schedule schedule(ProgramDdl.WrittenSchedule written) {
    String zone = session.variable(Variables.TIME_ZONE).name();
    if (written.every() == null) {
      return new Schedule(zone, requireSecond(written.start(), "AT"), null, null);
    }
    Object amount = evaluate(written.every());
    if (amount == null) {
      throw SqlError.WRONG_TEMPORAL_VALUE.with("INTERVAL", "NULL");
    }
    Recurrence every =
        Interval.parts(written.unit()).size() == 1
            ? Recurrence.of(Values.toLong(amount), written.unit())
            : Recurrence.of(Values.toText(amount), written.unit());
    long start =
        written.start() == null ? now.getEpochSecond() : requireSecond(written.start(), "STARTS");
    if (written.end() == null) {
      return new Schedule(zone, start, every, null);
    }
    long end = second(evaluate(written.end()));
    if (end <= start) {
      throw SqlError.EVENT_ENDS_BEFORE_STARTS.with();
    }
    return new Schedule(zone, start, every, end);
  }

  private long requireSecond(Expression expression, String clause) {
    Object value = evaluate(expression);
    long second = second(value);
    if (second <= 0) {
      throw SqlError.WRONG_TEMPORAL_VALUE.with(
          clause, value == null ? "NULL" : Values.toText(value));
    }
    return second;
  }

  /**
   * Zero for a value that is no date. Of a local time that occurs twice, a past one is not meant.
   */
  private long second(Object value) {
    ParsedDate parsed = value == null ? null : TemporalConversion.parseDate(value, session);
    if (parsed == null || !parsed.fields().isCalendarDate()) {
      return 0;
    }
    ZonedDateTime time =
        ZonedDateTime.of(parsed.fields().toDate(), parsed.fields().time(), session.timeZone());
    return (time.toEpochSecond() < now.getEpochSecond() ? time.withLaterOffsetAtOverlap() : time)
        .toEpochSecond();
  }

  private Object evaluate(Expression expression) {
    return new CommandValues(engine, session, new Object[0]).evaluate(expression).value();
  }
}
