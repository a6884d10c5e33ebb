package io.polarj.verify.sim.cluster;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxy;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.Invariant;
import io.polarj.sql.error.SqlError;
import io.polarj.verify.sim.hooks.Hooks;
import io.polarj.verify.sim.os.SimOs;
import java.sql.SQLException;
import java.util.ConcurrentModificationException;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Prints the logs of all processes in the order of virtual time, and fails the run if one shows a
 * bug. PolarJ's debug level is always enabled, so that printing it does not change the run.
 */
@NullMarked
final class Trace extends UnsynchronizedAppenderBase<ILoggingEvent> {
  private final SimOs os;
  private final Level threshold;

  private Trace(SimOs os, Level threshold) {
    this.os = os;
    this.threshold = threshold;
  }

  static void install(SimOs os, boolean debug) {
    LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    Trace trace = new Trace(os, debug ? Level.DEBUG : Level.INFO);
    trace.setContext(context);
    trace.start();
    context.getLogger(Logger.ROOT_LOGGER_NAME).addAppender(trace);
    context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.WARN);
    context.getLogger("org.mariadb").setLevel(Level.ERROR);
    context.getLogger("io.polarj").setLevel(Level.DEBUG);
  }

  @Override
  protected void append(ILoggingEvent event) {
    if (event.getLevel().isGreaterOrEqual(threshold)) {
      Hooks.withoutPreemption(() -> print(event));
    }
    if (event.getThrowableProxy() instanceof ThrowableProxy logged
        && isBug(logged.getThrowable())) {
      os.fail(os.caller() + " logged a bug", logged.getThrowable());
    }
  }

  private static boolean isInternalError(Throwable error) {
    return error instanceof SQLException answer
        && answer.getErrorCode() == SqlError.INTERNAL.code();
  }

  /** PolarJ survives most of its own bugs, by failing a task, a statement or a term. */
  private static boolean isBug(@Nullable Throwable error) {
    return switch (error) {
      case null -> false;
      case Error _,
          NullPointerException _,
          IndexOutOfBoundsException _,
          ClassCastException _,
          ConcurrentModificationException _,
          EngineException.Corruption _ ->
          true;
      default -> isViolation(error) || isInternalError(error) || isBug(error.getCause());
    };
  }

  private static boolean isViolation(Throwable error) {
    StackTraceElement[] stack = error.getStackTrace();
    return stack.length > 0 && stack[0].getClassName().equals(Invariant.class.getName());
  }

  private void print(ILoggingEvent event) {
    String logger = event.getLoggerName();
    System.out.printf(
        Locale.ROOT,
        "%11.6f %-5s [%s] %s: %s%n",
        os.scheduler().nowNanos() / 1e9,
        event.getLevel(),
        os.caller(),
        logger.substring(logger.lastIndexOf('.') + 1),
        event.getFormattedMessage());
    if (event.getThrowableProxy() != null) {
      System.out.print(ThrowableProxyUtil.asString(event.getThrowableProxy()));
    }
  }
}
