package io.polarj.binlog.follow;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.lex.StatementLimits;
import io.polarj.sql.metadata.variable.Isolation;
import io.polarj.sql.metadata.variable.SqlModes;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ast.ReplicaCommand.Option;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.SessionServices;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replication between START and STOP. Each attempt connects, starts a receiver thread and applies
 * from the stored position. A temporary failure leads to another attempt, and any other stops
 * replication. Thread-safe.
 */
final class FollowerThread {
  private static final Logger LOG = LoggerFactory.getLogger(FollowerThread.class);
  private static final Duration FIRST_RETRY = Duration.ofMillis(100);

  private final SessionServices services;
  private final SqlEngine engine;
  private final FollowerStore store;
  private final Channel channel;
  private final FollowerProgress progress;
  private final Predicate<SourcePosition> until;
  private final Thread thread;
  private volatile boolean stopping;
  private volatile Runnable interruptAttempt = () -> {};

  FollowerThread(
      SessionServices services,
      SqlEngine engine,
      FollowerStore store,
      Channel channel,
      FollowerProgress progress,
      Predicate<SourcePosition> until) {
    this.services = services;
    this.engine = engine;
    this.store = store;
    this.channel = channel;
    this.progress = progress;
    this.until = until;
    thread =
        Thread.ofPlatform()
            .name("replica-applier")
            .daemon()
            .stackSize(StatementLimits.STACK_BYTES)
            .unstarted(this::run);
  }

  void start() {
    thread.start();
  }

  boolean running() {
    return thread.isAlive();
  }

  /** Asks the thread to stop, and returns whether it has within the limit. */
  boolean stop(Duration limit) {
    stopping = true;
    interruptAttempt.run();
    LockSupport.unpark(thread);
    try {
      return thread.join(limit);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void run() {
    Duration pause = FIRST_RETRY;
    long failures = 0;
    while (!stopping) {
      SourcePosition before = progress.position();
      try {
        attempt();
        return;
      } catch (Failure failure) {
        if (stopping) {
          return;
        }
        boolean fresh = !progress.position().equals(before) || progress.problem() == null;
        failures = fresh ? 1 : failures + 1;
        pause =
            fresh
                ? FIRST_RETRY
                : Collections.min(
                    List.of(
                        pause.multipliedBy(2),
                        Duration.ofSeconds(channel.number(Option.CONNECT_RETRY))));
        boolean retries =
            failure.temporary()
                && (!channel.on(Option.RETRY_COUNT)
                    || failures <= channel.number(Option.RETRY_COUNT));
        report(failure, retries, fresh);
        if (!retries) {
          return;
        }
      }
      LockSupport.parkNanos(pause.toNanos());
    }
  }

  private void report(Failure failure, boolean retries, boolean first) {
    progress.failed(failure);
    if (failure.code() == SqlError.INTERNAL.code()) {
      LOG.error("replication from {} has stopped", channel, failure);
    } else if (!retries) {
      LOG.error("replication from {} has stopped: {}", channel, failure.getMessage());
    } else if (first) {
      LOG.warn("replication from {} will retry: {}", channel, failure.getMessage());
    }
  }

  private void attempt() {
    Session session = newSession();
    EventQueue events = new EventQueue();
    BinlogConnection connection = new BinlogConnection(channel);
    Runnable disconnect =
        () -> {
          events.abandon(SqlError.QUERY_INTERRUPTED.with());
          connection.close();
        };
    services.sessions().add(session, disconnect);
    interruptAttempt = () -> services.sessions().killAsOperator(session.connectionId(), true);
    try {
      if (!stopping) {
        progress.position(store.position());
        connect(connection, session, events);
        Thread.ofPlatform()
            .name("replica-receiver")
            .daemon()
            .start(() -> receive(connection, events));
        new Applier(engine, session, channel, store, progress).run(events, until);
      }
    } catch (RuntimeException e) {
      throw e instanceof Failure failure
          ? failure
          : Failure.ofApplier("Cannot start the applier", "", e);
    } finally {
      disconnect.run();
      progress.disconnected();
      close(session);
    }
  }

  private void close(Session session) {
    try {
      session.close();
    } catch (RuntimeException e) {
      LOG.warn("the applier's transaction is left to recovery: {}", e.toString());
    } finally {
      services.sessions().remove(session);
    }
  }

  private Session newSession() {
    Session session = new Session(services.sessions().newConnectionId(), services, false);
    session.security().logInAsSystem();
    session.security().user("system user@");
    session.writes().replicating(true);
    session.variables().set(Variables.SQL_MODE, SqlModes.of());
    session.variables().set(Variables.EXPLICIT_DEFAULTS_FOR_TIMESTAMP, true);
    session.variables().set(Variables.SQL_GENERATE_INVISIBLE_PRIMARY_KEY, false);
    session.variables().set(Variables.SQL_REQUIRE_PRIMARY_KEY, false);
    session.variables().set(Variables.TRANSACTION_READ_ONLY, false);
    session.variables().set(Variables.TRANSACTION_ISOLATION, Isolation.READ_COMMITTED);
    return session;
  }

  private void connect(BinlogConnection connection, Session session, EventQueue events) {
    try {
      BinlogConnection.Server source = connection.logIn(services.clock());
      progress.loggedIn(source);
      source.requireOtherThan(session);
      source.requireUsable(channel, progress.position());
      connection.requestDump(progress.position(), session, false);
      events.put(connection.next());
      progress.receiving();
    } catch (IOException | RuntimeException e) {
      throw Failure.ofSource(channel, false, e);
    }
  }

  private void receive(BinlogConnection connection, EventQueue events) {
    try {
      boolean wanted = true;
      while (wanted) {
        wanted = events.put(connection.next());
      }
    } catch (IOException | RuntimeException | OutOfMemoryError e) {
      events.end(Failure.ofSource(channel, true, e));
    }
  }
}
