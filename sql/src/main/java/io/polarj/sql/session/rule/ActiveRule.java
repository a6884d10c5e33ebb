package io.polarj.sql.session.rule;

import io.polarj.engine.api.LockReport;
import io.polarj.engine.api.QueuePlace;
import io.polarj.engine.error.EngineException;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.rule.StatementRule;
import io.polarj.sql.session.Session;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * One rule on one node, with its running statements and its queue, which is served in order. Only
 * statements that began under a limit count as running. Thread-safe.
 */
@NullMarked
final class ActiveRule {
  private static final String WAIT_STATE = "Waiting for a statement rule";

  private final Runnable followCatalog;
  private final LongAdder hits = new LongAdder();
  private final LongAdder rejected = new LongAdder();
  private final Set<Thread> running = new HashSet<>();
  private final SequencedSet<Place> queue = new LinkedHashSet<>();
  private volatile StatementRule rule;

  /** {@code followCatalog} lets a queue notice a change while no other statement arrives. */
  ActiveRule(StatementRule rule, Runnable followCatalog) {
    this.rule = rule;
    this.followCatalog = followCatalog;
  }

  StatementRule rule() {
    return rule;
  }

  synchronized RuleStatus status() {
    return new RuleStatus(rule, hits.sum(), rejected.sum(), running.size(), queue.size());
  }

  synchronized void change(StatementRule changed) {
    rule = changed;
    serveQueue();
  }

  Admission admit(Session session, Consumer<String> beforeWaiting) {
    hits.increment();
    StatementRule seen = requireAllowed();
    Thread thread = Thread.currentThread();
    if (seen.maxRunning() == 0 || isRunning(thread)) {
      return Admission.withoutTurn(seen.hints()); // A recursive call uses its caller's turn.
    }
    try {
      if (!tryStart(thread)) {
        beforeWaiting.accept(seen.hints());
        await(session);
      }
      return new Admission(requireAllowed().hints(), () -> finish(thread));
    } catch (RuntimeException | Error e) {
      finish(thread);
      throw e;
    }
  }

  private StatementRule requireAllowed() {
    StatementRule seen = rule;
    if (seen.refused()) {
      throw rejection(SqlError.RULE_REFUSES.with(seen.title()));
    }
    return seen;
  }

  private void await(Session session) {
    Place place = new Place(session);
    session.statement().waitState(WAIT_STATE);
    try {
      session.transactions().await(place);
    } catch (EngineException.LockWaitTimeout _) {
      throw rejection(SqlError.RULE_QUEUE_TIMEOUT.with(rule.title()));
    } finally {
      place.leave();
      session.statement().waitState(null);
    }
  }

  private SqlException rejection(SqlException error) {
    rejected.increment();
    return error;
  }

  private synchronized boolean isRunning(Thread thread) {
    return running.contains(thread);
  }

  /** Returns false if the statement must wait, and throws if the queue is full. */
  private synchronized boolean tryStart(Thread thread) {
    if (hasTurn()) {
      return running.add(thread);
    }
    if (queue.size() >= rule.maxQueued()) {
      throw rejection(
          SqlError.RULE_QUEUE_FULL.with(rule.title(), rule.maxRunning(), rule.maxQueued()));
    }
    return false;
  }

  /** A refusal also ends the waits: each statement then checks the rule again. */
  private boolean hasTurn() {
    return rule.maxRunning() == 0 || running.size() < rule.maxRunning() || rule.refused();
  }

  private synchronized void finish(Thread thread) {
    running.remove(thread);
    serveQueue();
  }

  private void serveQueue() {
    while (!queue.isEmpty() && hasTurn()) {
      queue.getFirst().admit();
    }
  }

  private final class Place implements QueuePlace {
    private final Thread thread = Thread.currentThread();
    private final Session session;
    private Runnable onAdmission = () -> {};

    Place(Session session) {
      this.session = session;
    }

    @Override
    public void enter(Runnable listener) {
      synchronized (ActiveRule.this) {
        if (tryStart(thread)) {
          listener.run();
        } else {
          onAdmission = listener;
          queue.add(this);
        }
      }
    }

    @Override
    public boolean leave() {
      synchronized (ActiveRule.this) {
        return queue.remove(this);
      }
    }

    @Override
    public List<Thread> runners() {
      synchronized (ActiveRule.this) {
        return queue.contains(this) ? List.copyOf(running) : List.of();
      }
    }

    @Override
    public void admit() {
      synchronized (ActiveRule.this) {
        if (queue.remove(this)) {
          running.add(thread);
          onAdmission.run();
        }
      }
    }

    @Override
    public boolean poll() {
      followCatalog.run();
      return session.statement().killed()
          || session.statement().abandoned()
          || session.placement().move().endsQueueing();
    }

    @Override
    public LockReport.Lock describe() {
      return LockReport.Lock.metadata(
          Objects.toString(rule.schema(), ""), rule.digest(), "STATEMENT_RULE");
    }
  }
}
