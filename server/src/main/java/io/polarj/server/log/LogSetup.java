package io.polarj.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.encoder.PatternLayoutEncoder;
import ch.qos.logback.classic.spi.Configurator;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.joran.spi.ConsoleTarget;
import ch.qos.logback.core.spi.ContextAwareBase;
import io.polarj.platform.clock.SystemClock;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.LoggerFactory;

/**
 * Configures Logback, which loads this class as a service. Logs go to standard error, unless the
 * command calls {@link #logToFile}. {@code POLARJ_LOG_LEVEL} sets the level (default WARN). {@code
 * -Dlogback.configurationFile=FILE} takes precedence.
 *
 * <p>The configuration is in Java because parsing XML would take a tenth of a role's restart time.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {
  /** The name of an environment variable or a system property. */
  private static final String LEVEL = "POLARJ_LOG_LEVEL";

  private static final String CONSOLE = "STDERR";
  private static final String CONFIGURATION_FILE = "logback.configurationFile";
  private static final Pattern PROGRESS_LINE =
      Pattern.compile("\\S+ INFO +\\[.*] \\S+\\.Progress - (.*)");

  static final String LINE =
      "%d{yyyy-MM-dd'T'HH:mm:ss.SSSXXX} %-5level [%thread] %logger{24} - %msg%n";

  /** Their INFO lines record elections, failovers, rebuilds and recoveries. */
  private static final List<String> EVENT_LOGGERS =
      List.of(
          "io.polarj.polarctrl.topology",
          "io.polarj.polarctrl.server",
          "io.polarj.polarctrl.jdbc",
          "io.polarj.polarctrl.state.repair.Mover",
          "io.polarj.polarctrl.state.repair.MovePlanner",
          "io.polarj.polarctrl.state.Operator",
          "io.polarj.storage.chunkserver.Departure",
          "io.polarj.storage.chunkserver.Group",
          "io.polarj.storage.chunkserver.LeadershipTransfers",
          "io.polarj.replication.failover",
          "io.polarj.engine.space",
          "io.polarj.engine.instance.VectorRetrainer",
          "io.polarj.platform.net.tls",
          "io.polarj.platform.progress",
          "io.polarj.backup",
          "io.polarj.server.backup",
          "io.polarj.server.node",
          "io.polarj.server.security");

  @Override
  public ExecutionStatus configure(LoggerContext logging) {
    if (System.getProperty(CONFIGURATION_FILE) != null) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    setUp(logging, chosenLevel());
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  private static String chosenLevel() {
    return System.getProperty(LEVEL, System.getenv(LEVEL));
  }

  /**
   * Moves the log to a {@link CommandLog}. With a chosen level, standard error keeps a full copy.
   */
  public static void logToFile(Path data, String command) {
    if (System.getProperty(CONFIGURATION_FILE) == null
        && LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
      Logger root = logging.getLogger(Logger.ROOT_LOGGER_NAME);
      boolean detached = chosenLevel() == null && root.detachAppender(CONSOLE);
      root.addAppender(
          new CommandLog(logging, data, command, detached ? System.err::println : _ -> {}));
    }
  }

  /** Stops logging elections and other routine events, unless a level was chosen. */
  public static void omitEvents() {
    if (System.getProperty(CONFIGURATION_FILE) == null
        && LoggerFactory.getILoggerFactory() instanceof LoggerContext logging) {
      EVENT_LOGGERS.forEach(name -> logging.getLogger(name).setLevel(null));
    }
  }

  /** The progress report in a line of another process's log, if it has one. */
  public static Optional<String> progressIn(String line) {
    return Optional.of(PROGRESS_LINE.matcher(line))
        .filter(Matcher::matches)
        .map(match -> match.group(1));
  }

  /** Without a level, logs warnings and the {@link #EVENT_LOGGERS}. */
  static void setUp(LoggerContext logging, String level) {
    PatternLayoutEncoder encoder = new PatternLayoutEncoder();
    encoder.setContext(logging);
    encoder.setPattern(LINE);
    encoder.start();
    ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
    console.setContext(logging);
    console.setName(CONSOLE);
    console.setTarget(ConsoleTarget.SystemErr.getName());
    console.setEncoder(encoder);
    console.start();
    logging.addTurboFilter(new RepeatedFailures(SystemClock.INSTANCE));
    logging.getLogger("org.apache.calcite").setLevel(Level.ERROR);
    logging.getLogger("org.mariadb.jdbc").setLevel(Level.ERROR); // warns of every SQL error
    logging.getLogger("org.apache.ratis").setLevel(Level.ERROR); // warns of every retry
    logging.getLogger("io.netty").setLevel(Level.WARN);
    logging.getLogger("software.amazon.awssdk").setLevel(Level.WARN);
    logging.getLogger("org.apache.hc").setLevel(Level.WARN); // Its DEBUG lines hold credentials.
    if (level == null) {
      EVENT_LOGGERS.forEach(name -> logging.getLogger(name).setLevel(Level.INFO));
    }
    Logger root = logging.getLogger(Logger.ROOT_LOGGER_NAME);
    root.setLevel(Level.toLevel(level, Level.WARN));
    root.addAppender(console);
  }
}
