package io.polarj.server.cluster;

import io.polarj.platform.loop.PeriodicTask;
import io.polarj.polarctrl.client.BlockingPolarCtrl;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.InstancesReply;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.StartException;
import io.polarj.server.config.StopProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs this host's part of the further instances. It reads their records when the answer to its
 * heartbeat shows a change, and passes each to its {@link InstanceReconciler}.
 *
 * <p>A missing record deletes nothing. The host offers its copy to PolarCtrl, which imports the
 * branches of release 0.5 and refills a rebuilt store. The copy goes only once PolarCtrl confirms
 * that its volume was deleted.
 */
@NullMarked
final class InstanceSupervisor implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(InstanceSupervisor.class);
  private static final long POLL_MILLIS = 250;

  /** A command may have written a local record just as the format level was raised. */
  private static final long REREAD_NANOS = 30_000_000_000L;

  private final HostPlan pool;
  private final InstanceHost host;
  private final InstanceRecords records;
  private final ScheduledExecutorService thread =
      new ScheduledThreadPoolExecutor(
          1,
          Thread.ofPlatform().daemon().name("instances").factory(),
          new ThreadPoolExecutor.DiscardPolicy());
  private final AtomicBoolean pollRequested = new AtomicBoolean();
  private final Map<String, InstanceReconciler> reconcilers = new TreeMap<>();
  private final Map<String, CompletableFuture<Void>> retiring = new TreeMap<>();
  private Set<String> logged = Set.of();

  /** PolarCtrl's last answer, if it covered all of this host's copies. */
  private @Nullable InstancesReply settled;

  private long readNanos;

  InstanceSupervisor(HostPlan pool, RoleHosting hosting, PolarCtrlClient ctrl) {
    this.pool = pool;
    host = new InstanceHost(pool, hosting);
    records =
        new InstanceRecords(
            pool.data(), pool.cluster(), pool.settings(), new BlockingPolarCtrl(ctrl));
  }

  /** Returns a line per instance. One that cannot start does not fail the host's start. */
  List<String> start(Consumer<String> progress) {
    List<CompletableFuture<Optional<String>>> lines = new ArrayList<>();
    if (!InstanceDirectory.list(pool.data()).isEmpty()) {
      progress.accept("instances");
      await(
          thread.submit(() -> {
            poll();
            reconcilers.values().forEach(reconciler -> lines.add(reconciler.describe()));
          }));
    }
    PeriodicTask.start(thread, this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
    return lines.stream().flatMap(line -> await(line).stream()).toList();
  }

  private static <T> T await(Future<T> step) {
    try {
      return step.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted while the instances were starting", e);
    }
  }

  /** Thread-safe. */
  private void requestPoll() {
    if (!pollRequested.getAndSet(true)) {
      thread.execute(this::poll);
    }
  }

  private void poll() {
    pollRequested.set(false);
    Set<String> warnings = new TreeSet<>();
    retiring.values().removeIf(CompletableFuture::isDone);
    try {
      if (settled != null
          && records.heartbeat() == settled.digest()
          && System.nanoTime() - readNanos < REREAD_NANOS) {
        settled.records().forEach(this::follow);
        return;
      }
      Map<String, InstanceRecord> wanted = wantedRecords(warnings);
      List.copyOf(reconcilers.keySet()).stream()
          .filter(name -> !wanted.containsKey(name))
          .forEach(name -> retire(name, false));
      wanted.values().forEach(this::follow);
    } catch (StartException e) {
      if (!reconcilers.isEmpty() && !thread.isShutdown()) {
        warnings.add("the instances continue unchanged: " + e.getMessage());
      }
      LOG.debug("cannot read the instances", e);
    }
    warnings.stream().filter(warning -> !logged.contains(warning)).forEach(LOG::warn);
    logged = warnings;
  }

  private void follow(InstanceRecord record) {
    if (!retiring.containsKey(record.name())) {
      reconciler(record.name()).follow(record);
    }
  }

  /**
   * Reads the copies first, so that one is ahead of PolarCtrl only if its store has lost changes.
   */
  private Map<String, InstanceRecord> wantedRecords(Set<String> warnings) {
    settled = null;
    readNanos = System.nanoTime();
    Map<String, InstanceRecord> wanted = new TreeMap<>();
    for (InstanceDirectory directory : InstanceDirectory.list(pool.data())) {
      try {
        directory.read().ifPresent(copy -> wanted.put(copy.name(), copy));
      } catch (StartException e) {
        warnings.add(String.valueOf(e.getMessage()));
      }
    }
    List<InstanceRecord> copies = List.copyOf(wanted.values());
    if (copies.stream().allMatch(InstanceRecord::isLocal) && !records.supported().orElse(false)) {
      return wanted;
    }
    records.heartbeat();
    InstancesReply stored = records.read();
    if (copies.stream().noneMatch(copy -> copy.isLocal() || shouldOffer(copy, stored))) {
      settled = stored;
    }
    stored.records().forEach(record -> wanted.put(record.name(), record));
    for (InstanceRecord copy : copies) {
      if (shouldOffer(copy, stored)) {
        try {
          records
              .offer(copy)
              .ifPresentOrElse(
                  adopted -> wanted.put(copy.name(), adopted), () -> retire(copy.name(), true));
        } catch (StartException e) {
          warnings.add(
              "PolarCtrl does not take this host's record of "
                  + copy.name()
                  + ": "
                  + e.getMessage());
        }
      }
    }
    return wanted;
  }

  /** A command may still be creating or deleting a local branch. */
  private static boolean shouldOffer(InstanceRecord copy, InstancesReply stored) {
    return (!copy.isLocal()
            || copy.state() == InstanceState.RUNNING
            || copy.state() == InstanceState.STOPPED)
        && stored
            .named(copy.name())
            .map(it -> it.id() == copy.id() && it.generation() < copy.generation())
            .orElse(true);
  }

  private InstanceReconciler reconciler(String name) {
    return reconcilers.computeIfAbsent(
        name, _ -> new InstanceReconciler(host, records, name, this::requestPoll));
  }

  private void retire(String name, boolean purged) {
    var _ = retiring.computeIfAbsent(name, _ -> reconciler(name).close(purged));
    reconcilers.remove(name);
  }

  /** Each role's stop has its own limit, so the elapsed time may count as progress. */
  @Override
  public void close() {
    thread.shutdownNow();
    thread.close();
    List.copyOf(reconcilers.keySet()).forEach(name -> retire(name, false));
    long startNanos = System.nanoTime();
    try (host;
        StopProgress _ =
            StopProgress.report(
                pool.data().resolve("log"),
                () ->
                    "stopping the instances: "
                        + TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNanos)
                        + " s so far")) {
      retiring.values().forEach(CompletableFuture::join);
    }
  }
}
