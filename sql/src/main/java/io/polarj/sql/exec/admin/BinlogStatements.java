package io.polarj.sql.exec.admin;

import io.polarj.engine.api.Binlog;
import io.polarj.engine.api.BinlogFile;
import io.polarj.engine.api.EventReader;
import io.polarj.engine.api.StoredEvent;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.clock.ClockHistory;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.parse.ast.BinlogCommand;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.session.BinlogFormat;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.result.ResultSink;
import io.polarj.sql.value.gtid.GtidSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Runs authorized statements about the binary log. Single use. */
public final class BinlogStatements {
  private final SqlEngine engine;
  private final Session session;
  private final Binlog binlog;
  private final CommandValues values;

  public BinlogStatements(SqlEngine engine, Session session, Object[] parameters) {
    this.values = new CommandValues(engine, session, parameters);
    this.engine = engine;
    this.session = session;
    this.binlog = engine.engine().binlog();
  }

  public void run(BinlogCommand command, ResultSink sink) {
    // A proxied snapshot on a replica has its position there.
    if (command instanceof BinlogCommand.ShowStatus) {
      session.placement().preferPrimary();
    } else {
      session.placement().requirePrimary();
    }
    switch (command) {
      case BinlogCommand.ShowStatus _ -> status().send(sink);
      case BinlogCommand.ShowFiles _ -> files().send(sink);
      case BinlogCommand.ShowEvents show -> events(show, sink);

      case BinlogCommand.PurgeTo purge ->
          change(
              () ->
                  binlog.purgeBefore(
                      named(purge.file())
                          .orElseThrow(ReplicationError.UNKNOWN_TARGET_BINLOG::with)
                          .number()),
              sink);
      case BinlogCommand.PurgeBefore purge -> change(() -> purgeBefore(purge.epochSeconds()), sink);
      case BinlogCommand.Reset _ -> change(binlog::reset, sink);
    }
  }

  /** As in MySQL, these statements do nothing while the log is off. */
  private void change(Runnable action, ResultSink sink) {
    session.placement().beforeSideEffect();
    session.transactions().commit();
    if (binlog.enabled()) {
      if (engine.engine().readOnly()) {
        throw EngineErrors.readOnly(null, engine.server().primaryAddress());
      }
      action.run();
    }
    sink.ok(0, 0, "");
  }

  private void purgeBefore(Expression epochSeconds) {
    if (!(values.evaluate(epochSeconds).value() instanceof Number seconds)
        || seconds.longValue() == 0) {
      throw SqlError.WRONG_ARGUMENTS.with("PURGE LOGS BEFORE");
    }
    long micros = TimeUnit.SECONDS.toMicros(seconds.longValue());
    ClockHistory clock = engine.engine().clockHistory();
    if (clock.isSkippedByStep(micros)) {
      throw SqlError.WRONG_ARGUMENTS.with(
          "PURGE LOGS BEFORE: the primary's clock skipped that time; check the clock, or use PURGE BINARY LOGS TO");
    }
    binlog.purgeBefore(
        binlog.files().stream()
            .filter(file -> !clock.cameBefore(file.modifiedMillis() * 1000, micros))
            .mapToLong(BinlogFile::number)
            .findFirst()
            .orElse(Long.MAX_VALUE));
  }

  private Optional<BinlogFile> named(String name) {
    return binlog.files().stream()
        .filter(file -> name == null || file.name().equals(name))
        .findFirst();
  }

  private ShowTable status() {
    ShowTable table =
        new ShowTable()
            .text("File")
            .number("Position")
            .text("Binlog_Do_DB", "Binlog_Ignore_DB")
            .longText("Executed_Gtid_Set");
    BinlogFile end = session.binlog().position();
    return end == null
        ? table
        : table.row(
            end.name(), end.sizeBytes(), "", "", GtidSet.ofCounts(end.executed()).toString());
  }

  private ShowTable files() {
    List<BinlogFile> files = binlog.files();
    if (files.isEmpty()) {
      throw SqlError.NO_BINARY_LOGGING.with();
    }
    ShowTable table = new ShowTable().text("Log_name").number("File_size").text("Encrypted");
    files.forEach(file -> table.row(file.name(), file.sizeBytes(), "No"));
    return table;
  }

  /** Sends the rows one by one, because a file can be larger than the heap. */
  private void events(BinlogCommand.ShowEvents show, ResultSink sink) {
    ShowTable table =
        new ShowTable()
            .text("Log_name")
            .number("Pos")
            .text("Event_type")
            .number("Server_id", "End_log_pos")
            .longText("Info");
    if (session.binlog().position() == null) {
      table.send(sink);
      return;
    }
    BinlogFile file =
        named(show.file()).orElseThrow(() -> eventsFailed("Could not find target log"));
    EventReader events =
        new EventReader(file, Math.max(show.position(), BinlogFile.FIRST_EVENT), binlog::read);
    long skipped = count(show.skipped(), 0);
    long limit = count(show.limit(), Long.MAX_VALUE);
    StoredEvent event = next(events);
    sink.columns(table.columns());
    for (long count = -skipped; event != null && count < limit; count++) {
      session.checkInterrupted();
      if (count >= 0) {
        BinlogFormat.Summary summary =
            session.services().requireBinlogFormat().summarize(file, event);
        sink.row(
            new Object[] {
              file.name(),
              event.offset(),
              summary.type(),
              (long) file.serverId(),
              event.end(),
              summary.info()
            });
      }
      event = next(events);
    }
    sink.end();
  }

  private long count(Expression written, long absent) {
    long count = written == null ? absent : values.integer(written);
    if (count < 0) {
      throw SqlError.WRONG_ARGUMENTS.with("LIMIT");
    }
    return count;
  }

  private static StoredEvent next(EventReader events) {
    try {
      return events.next();
    } catch (EngineException.Corruption | EngineException.BinlogUnavailable e) {
      throw eventsFailed(e.getMessage());
    }
  }

  private static SqlException eventsFailed(String cause) {
    return ReplicationError.ERROR_WHEN_EXECUTING_COMMAND.with("SHOW BINLOG EVENTS", cause);
  }
}
