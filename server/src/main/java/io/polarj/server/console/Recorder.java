package io.polarj.server.console;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.platform.loop.PeriodicTask;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.topology.TopologyMessage.TopologyView;
import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.PlanView;
import io.polarj.server.admin.HistoryClient;
import io.polarj.server.config.StartException;
import io.polarj.server.console.Event.Kind;
import io.polarj.server.console.Event.Severity;
import io.polarj.server.console.History.Part;
import io.polarj.server.role.Await;
import io.polarj.sql.session.monitor.RecentStatements;
import io.polarj.sql.session.monitor.RecentStatements.Execution;
import java.io.IOException;
import java.nio.file.Path;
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
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills the {@link History}, on one thread of its own. The active PolarCtrl instance samples the
 * cluster, and the others copy its history. Every instance follows the topology, so that the one
 * that takes over can log a failover that began before.
 */
final class Recorder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration CTRL_LIMIT = Duration.ofSeconds(10);
  private static final long MINUTE_MILLIS = 60_000;
  private static final int SLOW_QUERIES_PER_SAMPLE = 10;
  private static final int CHUNKS_PER_SKIPPED_SURVEY = 2000;
  private static final int MAX_SKIPPED_SURVEYS = 5;

  record SlowQuery(String key, long millis, String node, RecentStatements.SlowQuery query) {}

  private record Storage(
      ClusterView cluster,
      List<NodeView> servers,
      List<PlanView> plans,
      List<ServiceStatus> logMembers) {}

  private final Path data;
  private final String host;
  private final PolarCtrlServer ctrl;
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

  private HistoryClient activeInstance;
  private String cursor = "";
  private boolean active;
  private Storage storage;
  private int samplesUntilSurvey;

  Recorder(Path data, String host, PolarCtrlServer ctrl, DatabaseProbe probe, History history) {
    this.data = data;
    this.host = host;
    this.ctrl = ctrl;
    this.probe = probe;
    this.history = history;
  }

  void start() {
    probe.observe(this::observe);
    thread.execute(this::noteRole);
    long millis = INTERVAL.toMillis();
    PeriodicTask.start(thread, this::tick, millis, millis, TimeUnit.MILLISECONDS);
  }

  /** On the probe's loop. */
  private void observe(TopologyView view) {
    for (Event event : topology.observe(view, System.currentTimeMillis())) {
      if (ctrl.active() || event.kind() != Kind.NODE) {
        thread.execute(() -> history.add(Part.EVENTS, event));
      }
    }
  }

  private void noteRole() {
    boolean before = active;
    active = ctrl.active();
    if (active && !before) {
      problems = new Problems();
      samplesUntilSurvey = 0;
      String text = "PolarCtrl on " + host + " is active";
      history.add(
          Part.EVENTS,
          Event.unique(System.currentTimeMillis(), Kind.NODE, Severity.INFO, text, ""));
    }
  }

  private void tick() {
    try {
      noteRole();
      if (active) {
        record();
      } else {
        copy();
      }
    } catch (IOException | StartException e) {
      LOG.debug("the console's history skips a sample", e); // PolarCtrl is changing or stopping.
    } catch (RuntimeException e) {
      LOG.warn("the console's history skips a sample", e);
    }
  }

  private void copy() {
    if (activeInstance == null) {
      activeInstance = new HistoryClient(data);
    }
    JsonNode records = activeInstance.after(cursor);
    history.merge(records);
    cursor = records.path("cursor").asText();
  }

  private void record() throws IOException {
    List<DatabaseProbe.Node> nodes = probe.nodes();
    long now = System.currentTimeMillis();
    add(sampler.take(nodes, now));
    collectStatements(nodes);
    if (samplesUntilSurvey-- <= 0) {
      surveyStorage();
    }
    List<Problems.Problem> found =
        Problems.find(
            nodes.stream().map(DatabaseProbe.Node::row).toList(),
            storage.servers(),
            storage.cluster());
    found.addAll(Problems.ofLogMembers(storage.logMembers()));
    problems.observe(found, now).forEach(event -> history.add(Part.EVENTS, event));
  }

  /** A survey visits every chunk on PolarCtrl's loop, so a large, healthy cluster gets fewer. */
  private void surveyStorage() {
    storage =
        Await.done(
            "PolarCtrl",
            ctrl.ask(operator ->
                new Storage(
                    operator.cluster(),
                    operator.nodes(),
                    operator.plans(true),
                    operator.logMembers())),
            CTRL_LIMIT);
    storage.plans().forEach(this::addRepair);
    ClusterView cluster = storage.cluster();
    boolean changing = cluster.openPlans() > 0 || cluster.healthy() < cluster.chunks();
    samplesUntilSurvey =
        changing ? 0 : Math.min(cluster.chunks() / CHUNKS_PER_SKIPPED_SURVEY, MAX_SKIPPED_SURVEYS);
  }

  private void add(Sample sample) {
    history.add(Part.SAMPLES, sample);
    if (!minute.isEmpty()
        && minute.getFirst().millis() / MINUTE_MILLIS != sample.millis() / MINUTE_MILLIS) {
      long start = minute.getFirst().millis() / MINUTE_MILLIS * MINUTE_MILLIS;
      history.add(Part.MINUTES, Sample.summarize(start + MINUTE_MILLIS / 2, minute));
      minute.clear();
    }
    minute.add(sample);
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

  /** PolarCtrl lists a plan many times, and the keys keep it from being logged again. */
  private void addRepair(PlanView plan) {
    String key = plan.id() + " " + plan.createdMillis();
    String subject = "Chunk %s: %s ".formatted(plan.chunk(), Event.words(plan.kind()));
    String servers =
        (plan.from() == 0 ? "" : " from ChunkServer " + plan.from())
            + (plan.to() == 0 ? "" : " to ChunkServer " + plan.to());
    Severity severity = plan.kind().equals("REPAIR") ? Severity.WARNING : Severity.INFO;
    history.add(
        Part.REPAIRS,
        new Event(
            key, plan.createdMillis(), Kind.REPAIR, severity, subject + "started," + servers, ""));
    if (plan.endedMillis() > 0) {
      String text = subject + Event.words(plan.state());
      history.add(
          Part.REPAIRS,
          new Event(
              key + " end", plan.endedMillis(), Kind.REPAIR, Severity.INFO, text, plan.message()));
    }
  }

  @Override
  public void close() {
    probe.observe(_ -> {});
    thread.shutdownNow();
    thread.close();
    if (activeInstance != null) {
      activeInstance.close();
    }
  }
}
