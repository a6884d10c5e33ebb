package io.polarj.server;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/** The INFO messages of some loggers of this process, in order, until it is closed. */
@NullMarked
final class RecordedLog extends AppenderBase<ILoggingEvent> implements AutoCloseable {
  private final List<Logger> loggers;
  private final StringBuilder text = new StringBuilder();

  RecordedLog(String... names) {
    loggers = Stream.of(names).map(name -> (Logger) LoggerFactory.getLogger(name)).toList();
    start();
    for (Logger logger : loggers) {
      logger.setLevel(Level.INFO);
      logger.addAppender(this);
    }
  }

  @Override
  protected synchronized void append(ILoggingEvent event) {
    text.append(event.getFormattedMessage()).append('\n');
  }

  synchronized String text() {
    return text.toString();
  }

  @Override
  public void close() {
    for (Logger logger : loggers) {
      logger.setLevel(null);
      logger.detachAppender(this);
    }
  }
}
