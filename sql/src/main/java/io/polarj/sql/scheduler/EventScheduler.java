package io.polarj.sql.scheduler;

import io.polarj.engine.api.DdlEngine;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.loop.PeriodicTask;
import io.polarj.sql.lex.StatementLimits;
import io.polarj.sql.metadata.event.Event;
import io.polarj.sql.metadata.variable.PersistedVariables;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.protocol.MySqlServer;
import io.polarj.sql.session.SessionServices;
import java.util.Comparator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts the events of a primary when they are due. It only reads the catalog; an {@link EventRun}
 * does all that can block. An event has at most one run at a time. Thread-safe.
 */
public final class EventScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EventScheduler.class);
  private static final long POLL_MILLIS = 100;
  private static final int MAX_RUNS = 32;

  /** A new primary still runs an occurrence that it has missed by this much. */
  private static final long CATCH_UP_SECONDS = 300;

  /** The pause after a run could not write the catalog. */
  private static final long RETRY_SECONDS = 2;

  private final MySqlServer server;
  private final SessionServices services;
  private final Executor threads;
  private final Set<ObjectName> running = ConcurrentHashMap.newKeySet();
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("event-scheduler").daemon().factory());
  private long sinceSecond;
  private volatile long pausedUntilSecond;

  public EventScheduler(MySqlServer server) {
    this(
        server,
        run ->
            Thread.ofPlatform()
                .name("event")
                .daemon()
                .stackSize(StatementLimits.STACK_BYTES)
                .start(run));
  }

  /** {@code threads} must give each run a thread that ends with it. */
  public EventScheduler(MySqlServer server, Executor threads) {
    this.server = server;
    this.services = server.context().services();
    this.threads = threads;
    this.sinceSecond = nowSecond() - CATCH_UP_SECONDS;
  }

  /**
   * Turns event_scheduler off, as SET PERSIST does, in a database that is a copy of another. Its
   * events would otherwise change the data before the owner has looked at it.
   */
  public static void switchOffInCopy(DdlEngine engine) {
    if (!Event.all(engine.catalog().objects()).isEmpty()) {
      engine.changeObjects(
          objects ->
              PersistedVariables.of(objects)
                  .with(Variables.EVENT_SCHEDULER, "OFF", false)
                  .storeIn(objects),
          DdlEngine.DEFAULT_LOCK_WAIT_SECONDS);
      LOG.warn(
          "events do not run in this copy of a database until SET PERSIST event_scheduler = ON");
    }
  }

  /** Calls {@link #poll} from now on, unless the scheduler has been closed. */
  public synchronized void start() {
    if (!timer.isShutdown()) {
      PeriodicTask.start(timer, this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    }
  }

  /** Starts a run for each event that is due or completed, beginning with the longest waiting. */
  public synchronized void poll() {
    long now = nowSecond();
    if (now < pausedUntilSecond) {
      return;
    }
    try {
      services.globals().follow(services.engine().catalog());
      VariableValues globals = services.globals().values();
      if (globals.get(Variables.EVENT_SCHEDULER).equals("OFF")
          || globals.get(Variables.SUPER_READ_ONLY)) {
        sinceSecond = now;
        return;
      }
      Event.all(services.engine().catalog().objects()).stream()
          .filter(event -> !running.contains(event.id()))
          .filter(event -> event.due(sinceSecond, now) || event.completed(sinceSecond, now))
          .sorted(Comparator.comparingLong(event -> event.progress().claimedSecond()))
          .limit(MAX_RUNS - running.size())
          .forEach(event -> launch(event.id(), sinceSecond));
    } catch (RuntimeException | OutOfMemoryError e) {
      LOG.error("the event scheduler cannot start events, and will retry", e);
      pausedUntilSecond = now + RETRY_SECONDS;
    }
  }

  /** Whether an event is running, or may become due. */
  public boolean hasWork() {
    return !running.isEmpty()
        || (!services.globals().values().get(Variables.EVENT_SCHEDULER).equals("OFF")
            && Event.all(services.engine().catalog().objects()).stream()
                .anyMatch(event -> event.options().status() == Event.Status.ENABLED));
  }

  private void launch(ObjectName event, long since) {
    running.add(event);
    try {
      threads.execute(() -> run(event, since));
    } catch (RuntimeException | OutOfMemoryError e) {
      running.remove(event);
      throw e;
    }
  }

  private void run(ObjectName event, long since) {
    try {
      EventRun run = new EventRun(server.context(), event, since);
      server.runOnThisThread(run, run);
    } catch (EngineException.LockWaitTimeout _) {
      LOG.debug("event {} waits for FLUSH TABLES WITH READ LOCK to end", event);
    } catch (RuntimeException e) {
      LOG.warn("event {} cannot record its progress, and will retry: {}", event, e.toString());
      pausedUntilSecond = nowSecond() + RETRY_SECONDS;
    } finally {
      running.remove(event);
    }
  }

  private long nowSecond() {
    return services.clock().wallMillis() / 1000;
  }

  /** Starts no further runs. The server drains and ends the running ones like its clients. */
  @Override
  public synchronized void close() {
    timer.shutdown();
  }
}
