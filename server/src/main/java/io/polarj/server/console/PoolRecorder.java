package io.polarj.server.console;

import io.polarj.platform.loop.PeriodicTask;
import io.polarj.polarctrl.protocol.ServiceStatus;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.view.ClusterView;
import io.polarj.polarctrl.view.NodeView;
import io.polarj.polarctrl.view.PlanView;
import io.polarj.server.admin.HistoryClient;
import io.polarj.server.config.StartException;
import io.polarj.server.console.Event.Kind;
import io.polarj.server.console.Event.Severity;
import io.polarj.server.console.History.Part;
import io.polarj.server.role.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The console's one timer for the whole pool. On the active PolarCtrl instance, it follows the list
 * of databases, and logs the storage's events in the history of {@code db}. On the others, it
 * copies all histories.
 */
@NullMarked
final class PoolRecorder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PoolRecorder.class);
  private static final Duration CTRL_LIMIT = Duration.ofSeconds(10);
  private static final int CHUNKS_PER_SKIPPED_SURVEY = 2000;
  private static final int MAX_SKIPPED_SURVEYS = 5;

  private record Storage(
      ClusterView cluster,
      List<NodeView> servers,
      List<PlanView> plans,
      List<ServiceStatus> logMembers) {}

  private final Path data;
  private final String host;
  private final PolarCtrlServer ctrl;
  private final WatchedInstances instances;
  private final History history;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("console-pool").factory());
  private Problems problems = new Problems();
  private List<Problems.Problem> found = List.of();
  private @Nullable HistoryClient source;
  private boolean active;
  private int samplesUntilSurvey;

  PoolRecorder(Path data, String host, PolarCtrlServer ctrl, WatchedInstances instances) {
    this.data = data;
    this.host = host;
    this.ctrl = ctrl;
    this.instances = instances;
    history = instances.db().history();
  }

  void start() {
    thread.execute(this::noteRole);
    long millis = Recorder.INTERVAL.toMillis();
    PeriodicTask.start(thread, this::tick, millis, millis, TimeUnit.MILLISECONDS);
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
      instances.freeUnused();
    } catch (StartException e) {
      LOG.debug("the console's history skips a sample", e); // PolarCtrl is changing or stopping.
    }
  }

  private void copy() {
    if (source == null) {
      source = new HistoryClient(data);
    }
    instances.copy(source::withInstances, source::after);
  }

  private void record() {
    instances.refresh();
    if (samplesUntilSurvey-- <= 0) {
      surveyStorage();
    }
    problems
        .observe(found, System.currentTimeMillis())
        .forEach(event -> history.add(Part.EVENTS, event));
  }

  /** A survey visits every chunk on PolarCtrl's loop, so a large, healthy cluster gets fewer. */
  private void surveyStorage() {
    Storage storage =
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
    found = Problems.ofStorage(storage.servers(), storage.cluster());
    found.addAll(Problems.ofLogMembers(storage.logMembers()));
    ClusterView cluster = storage.cluster();
    boolean changing = cluster.openPlans() > 0 || cluster.healthy() < cluster.chunks();
    samplesUntilSurvey =
        changing ? 0 : Math.min(cluster.chunks() / CHUNKS_PER_SKIPPED_SURVEY, MAX_SKIPPED_SURVEYS);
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
    thread.shutdownNow();
    thread.close();
    if (source != null) {
      source.close();
    }
  }
}
