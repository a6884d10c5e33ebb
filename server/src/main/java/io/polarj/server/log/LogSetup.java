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
import java.util.List;

/**
 * Configures Logback, which loads this class as a service. Logs go to standard error, which a
 * detached {@code up} redirects to DIR/log. {@code POLARJ_LOG_LEVEL} sets the level (default WARN).
 * {@code -Dlogback.configurationFile=FILE} takes precedence.
 *
 * <p>The configuration is in Java because parsing XML would take a tenth of a role's restart time.
 */
public final class LogSetup extends ContextAwareBase implements Configurator {
  /** The name of an environment variable or a system property. */
  private static final String LEVEL = "POLARJ_LOG_LEVEL";

  private static final String LINE =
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
          "io.polarj.storage.chunkserver.Group",
          "io.polarj.storage.chunkserver.LeadershipTransfers",
          "io.polarj.replication.failover",
          "io.polarj.engine.space",
          "io.polarj.platform.net.tls",
          "io.polarj.backup",
          "io.polarj.server.node",
          "io.polarj.server.security");

  @Override
  public ExecutionStatus configure(LoggerContext logging) {
    if (System.getProperty("logback.configurationFile") != null) {
      return ExecutionStatus.INVOKE_NEXT_IF_ANY;
    }
    setUp(logging, System.getProperty(LEVEL, System.getenv(LEVEL)));
    return ExecutionStatus.DO_NOT_INVOKE_NEXT_IF_ANY;
  }

  /** Without a level, logs warnings and the {@link #EVENT_LOGGERS}. */
  static void setUp(LoggerContext logging, String level) {
    PatternLayoutEncoder encoder = new PatternLayoutEncoder();
    encoder.setContext(logging);
    encoder.setPattern(LINE);
    encoder.start();
    ConsoleAppender<ILoggingEvent> console = new ConsoleAppender<>();
    console.setContext(logging);
    console.setName("STDERR");
    console.setTarget(ConsoleTarget.SystemErr.getName());
    console.setEncoder(encoder);
    console.start();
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
