package io.polarj.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.PatternLayout;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.IThrowableProxy;
import ch.qos.logback.core.AppenderBase;
import io.polarj.platform.progress.Progress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;

/**
 * Writes a command's log to a file in DIR/log. The terminal gets one line for each error, each
 * progress report and each warning that an operator can act on.
 */
final class CommandLog extends AppenderBase<ILoggingEvent> {
  /** Their warnings concern settings, certificates, space and backups. */
  private static final List<String> OPERATOR_LOGGERS =
      List.of(
          "io.polarj.server.",
          "io.polarj.backup.",
          "io.polarj.engine.space.",
          "io.polarj.storage.chunkserver.ChunkServer",
          "io.polarj.polarctrl.state.volume.TemporarySnapshots",
          "io.polarj.engine.redo.OutOfSpaceState",
          "io.polarj.platform.net.tls.");

  private final Path data;
  private final Path path;
  private final RoleLog file;
  private final Consumer<String> terminal;
  private final PatternLayout layout = new PatternLayout();

  CommandLog(LoggerContext logging, Path data, String command, Consumer<String> terminal) {
    this.data = data;
    this.terminal = terminal;
    path = data.resolve("log").resolve(command + ".log");
    file =
        new RoleLog(path, LogRotation.MAX_BYTES, problem -> terminal.accept("error: " + problem));
    setContext(logging);
    layout.setContext(logging);
    layout.setPattern(LogSetup.LINE);
    layout.start();
    start();
  }

  @Override
  protected void append(ILoggingEvent event) {
    String line = layout.doLayout(event).stripTrailing();
    // Commands such as `backup list` need no data directory, and must not create one.
    boolean stored = Files.isDirectory(data) && file.append(line);
    if (event.getLoggerName().equals(Progress.class.getName())) {
      terminal.accept("  " + event.getFormattedMessage());
    } else if (!stored && event.getLevel().isGreaterOrEqual(Level.WARN)) {
      terminal.accept(line);
    } else if (event.getLevel() == Level.ERROR) {
      terminal.accept("error: " + summary(event));
    } else if (event.getLevel() == Level.WARN
        && OPERATOR_LOGGERS.stream().anyMatch(event.getLoggerName()::startsWith)) {
      terminal.accept("warning: " + summary(event));
    }
  }

  private String summary(ILoggingEvent event) {
    IThrowableProxy cause = event.getThrowableProxy();
    if (cause == null) {
      return event.getFormattedMessage();
    }
    String reason = cause.getMessage() == null ? cause.getClassName() : cause.getMessage();
    return "%s: %s (see %s)".formatted(event.getFormattedMessage(), reason, path);
  }
}
