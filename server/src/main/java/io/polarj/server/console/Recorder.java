package io.polarj.server.console;

import io.polarj.platform.loop.PeriodicTask;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.server.config.StartException;
import io.polarj.server.console.Event.Kind;
import io.polarj.server.console.Event.Severity;
import io.polarj.server.console.History.Part;
import io.polarj.sql.session.monitor.RecentStatements;
import io.polarj.sql.session.monitor.RecentStatements.Execution;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the {@link History} of one awake database, on a thread of its own, so that a silent node
 * delays no other database. Only the active PolarCtrl instance takes samples. Every one follows the
 * topology, so that the one that takes over can log a failover that began before.
 */
final class Recorder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);
  static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final long MINUTE_MILLIS = 60_000;
  private static final int SLOW_QUERIES_PER_SAMPLE = 10;

  record SlowQuery(String key, long millis, String node, RecentStatements.SlowQuery query) {}

  private final BooleanSupplier active;
  private final DatabaseProbe probe;
  private final History history;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("console-recorder").factory());
  private final TopologyEvents topology = new TopologyEvents();
  private final Sampler sampler = new Sampler();
  private final List<Sample> minute = new ArrayList<>();
  private Problems problems = new Problems();

  /** The last collected statement of each run of a node. */
  private Map<String, Long> sequences = Map.of();

  Recorder(BooleanSupplier active, DatabaseProbe probe, History history) {
    this.active = active;
    this.probe = probe;
    this.history = history;
  }

  void start() {
    probe.observe(this::observe);
    long millis = INTERVAL.toMillis();
    PeriodicTask.start(thread, this::tick, millis, millis, TimeUnit.MILLISECONDS);
  }

  /** On the probe's loop. */
  private void observe(TopologyView view) {
    for (Event event : topology.observe(view, System.currentTimeMillis())) {
      if (active.getAsBoolean() || event.kind() != Kind.NODE) {
        thread.execute(() -> history.add(Part.EVENTS, event));
      }
    }
  }

  private void tick() {
    try {
      if (active.getAsBoolean()) {
        record();
      } else {
        problems = new Problems();
      }
    } catch (IOException | StartException e) {
      LOG.debug("the console's history skips a sample", e); // PolarCtrl is changing or stopping.
    } catch (RuntimeException e) {
      LOG.warn("the console's history skips a sample", e);
    }
  }

  private void record() throws IOException {
    List<DatabaseProbe.Node> nodes = probe.nodes();
    long now = System.currentTimeMillis();
    add(sampler.take(nodes, now));
    collectStatements(nodes);
    List<Problems.Problem> found =
        Problems.ofNodes(nodes.stream().map(DatabaseProbe.Node::row).toList());
    problems.observe(found, now).forEach(event -> history.add(Part.EVENTS, event));
  }

  private void add(Sample sample) {
    history.add(Part.SAMPLES, sample);
    if (!minute.isEmpty()
        && minute.getFirst().millis() / MINUTE_MILLIS != sample.millis() / MINUTE_MILLIS) {
      endMinute();
    }
    minute.add(sample);
  }

  private void endMinute() {
    long start = minute.getFirst().millis() / MINUTE_MILLIS * MINUTE_MILLIS;
    history.add(Part.MINUTES, Sample.summarize(start + MINUTE_MILLIS / 2, minute));
    minute.clear();
  }

  private void collectStatements(List<DatabaseProbe.Node> nodes) throws IOException {
    Map<String, Long> next = new HashMap<>();
    for (DatabaseProbe.Node node : nodes) {
      String run = node.row().name() + " " + node.incarnation();
      long last = sequences.getOrDefault(run, 0L);
      Optional<RecentStatements.Batch> batch = probe.recent(node, last);
      batch.ifPresent(statements -> addStatements(node.row().name(), statements));
      next.put(run, batch.map(RecentStatements.Batch::lastSequence).orElse(last));
    }
    sequences = next;
  }

  private void addStatements(String node, RecentStatements.Batch batch) {
    batch.slowQueries().stream()
        .sorted(Comparator.comparingLong(query -> -query.cost().nanos()))
        .limit(SLOW_QUERIES_PER_SAMPLE)
        .forEach(query -> {
          long millis = query.execution().endMillis();
          history.add(
              Part.SLOW, new SlowQuery(key(node, millis, query.sequence()), millis, node, query));
        });
    for (RecentStatements.Ddl ddl : batch.ddl()) {
      Execution run = ddl.execution();
      String text =
          "DDL by %s%s, %s"
              .formatted(
                  run.user(),
                  run.schema() == null ? "" : " in " + run.schema(),
                  Event.seconds(TimeUnit.NANOSECONDS.toMillis(run.nanos())));
      String key = key(node, run.endMillis(), ddl.sequence());
      history.add(
          Part.DDL, new Event(key, run.endMillis(), Kind.DDL, Severity.INFO, text, run.digest()));
    }
  }

  private static String key(String node, long millis, long sequence) {
    return node + " " + millis + " " + sequence;
  }

  @Override
  public void close() {
    probe.observe(_ -> {});
    thread.shutdownNow();
    thread.close();
    if (!minute.isEmpty()) {
      endMinute();
    }
  }
}
