package io.polarj.server.console;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Instance;
import io.polarj.server.config.Settings;
import io.polarj.server.role.Networks;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The console's view of one instance, which may be {@code db}. A later instance of the same name
 * gets another object.
 *
 * <p>It has a probe and a recorder only while the instance is awake. They use the nodes' internal
 * ports and open no session, so they neither wake the instance nor keep it awake. Thread-safe.
 */
@NullMarked
final class WatchedInstance implements AutoCloseable {
  /**
   * What all instances share.
   *
   * @param networks those of {@code db}
   * @param commandLine turns the arguments of {@code polarj} into a command that runs them
   * @param active whether this host's PolarCtrl is the active one
   */
  record Pool(
      Path data,
      ClusterIdentity cluster,
      Settings settings,
      Networks networks,
      UnaryOperator<List<String>> commandLine,
      BooleanSupplier active) {}

  private record Watch(DatabaseProbe probe, Recorder recorder) {}

  private final Pool pool;
  private final History history;
  private final Actions actions;
  private volatile Instance instance;
  private volatile @Nullable Watch watch;

  /** Watches nothing until {@link #follow} is called. */
  WatchedInstance(Pool pool, Instance instance, Path historyDirectory) {
    this.pool = pool;
    this.instance = instance;
    history = new History(historyDirectory, System::currentTimeMillis);
    actions = new Actions(pool.commandLine());
  }

  /** Starts or stops watching, as the instance's newest record demands. */
  synchronized void follow(Instance next) {
    Instance before = instance;
    instance = next;
    boolean awake = state(next) == InstanceState.RUNNING;
    if (!awake || !ports(next).equals(ports(before))) {
      stopWatching();
    }
    if (state(next) != state(before) && state(next).hasDatabase() && pool.active().getAsBoolean()) {
      String text = "Instance " + next.name() + " is " + state(next);
      history.add(
          History.Part.EVENTS,
          Event.unique(System.currentTimeMillis(), Event.Kind.NODE, Event.Severity.INFO, text, ""));
    }
    if (awake && watch == null) {
      startWatching();
    }
  }

  /** The nodes of a quiescing instance still run. */
  private static InstanceState state(Instance instance) {
    return instance
        .record()
        .map(InstanceRecord::state)
        .filter(state -> state != InstanceState.QUIESCING)
        .orElse(InstanceState.RUNNING);
  }

  private static Optional<List<Integer>> ports(Instance instance) {
    return instance.record().map(it -> List.of(it.spec().primaryPort(), it.spec().firstPort()));
  }

  private void startWatching() {
    ClusterIdentity cluster = record().map(pool.cluster()::forInstance).orElse(pool.cluster());
    DatabaseProbe probe =
        new DatabaseProbe(
            cluster,
            instance.isDefault() ? pool.networks() : Networks.separate(cluster, pool.settings()));
    Recorder recorder = new Recorder(pool.active(), probe, history);
    recorder.start();
    watch = new Watch(probe, recorder);
  }

  private void stopWatching() {
    Watch ending = watch;
    watch = null;
    if (ending != null) {
      ending.recorder().close();
      ending.probe().close();
    }
  }

  /** Whether the text is its name, or its name and ID as {@code NAME@ID}. */
  boolean isNamed(String text) {
    return instance.isNamed(text);
  }

  /** Empty for {@code db}. */
  Optional<InstanceRecord> record() {
    return instance.record();
  }

  Settings settings() {
    return record().map(pool.settings()::forInstance).orElse(pool.settings());
  }

  History history() {
    return history;
  }

  void unloadUnlessAwake() {
    if (watch == null) {
      history.unload();
    }
  }

  boolean backupFailed() throws IOException {
    return history
        .newest(History.Part.BACKUPS)
        .filter(event -> event.path("severity").asText().equals(Event.Severity.ERROR.name()))
        .isPresent();
  }

  /** Empty unless the instance is awake. */
  Optional<DatabaseProbe> probe() {
    return Optional.ofNullable(watch).map(Watch::probe);
  }

  DatabaseProbe requireAwake() {
    return probe()
        .orElseThrow(() ->
            new RefusedException(
                CtrlStatus.INVALID,
                "instance %1$s is %2$s; run `polarj instance start %1$s` first"
                    .formatted(instance.name(), state(instance))));
  }

  List<DatabaseProbe.Node> nodes() throws IOException {
    Optional<DatabaseProbe> probe = probe();
    return probe.isPresent() ? probe.get().nodes() : List.of();
  }

  List<Actions.Run> runs() {
    return actions.runs();
  }

  /** Starts a command. The function gets the word that names this instance on a command line. */
  synchronized Actions.Run start(String action, Function<String, List<String>> command)
      throws IOException {
    requireAwake();
    List<String> arguments = new ArrayList<>(command.apply(instance.election()));
    arguments.add("--data=" + pool.data());
    return actions.start(action, arguments);
  }

  @Override
  public synchronized void close() {
    actions.close();
    stopWatching();
  }
}
