package io.polarj.server.cluster;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.StartException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this host follow one instance's record, and writes the outcome into that record. Each pass
 * has a thread of its own, so an instance that is slow or fails delays no other. One thread at a
 * time may call the methods.
 */
@NullMarked
final class InstanceReconciler {
  private static final Logger LOG = LoggerFactory.getLogger(InstanceReconciler.class);

  private final HostPlan pool;
  private final RoleHosting hosting;
  private final InstanceRecords records;
  private final InstanceDirectory directory;
  private final String host;
  private final RestartBackoff backoff = new RestartBackoff();
  private CompletableFuture<Void> pass = CompletableFuture.completedFuture(null);

  // These belong to the pass while one runs.
  private @Nullable InstanceRecord attempted;
  private @Nullable RunningInstance running;
  private String problem = "";
  private long retryNanos;

  // Guarded by this. A shutdown interrupts a start, but never a stop.
  private @Nullable Thread starter;
  private boolean closing;

  InstanceReconciler(HostPlan pool, RoleHosting hosting, InstanceRecords records, String name) {
    this.pool = pool;
    this.hosting = hosting;
    this.records = records;
    directory = new InstanceDirectory(pool.data(), name);
    host = pool.cluster().hosts().self().name();
  }

  /** Begins a pass if one is due and none runs. The caller repeats this with the newest record. */
  void follow(InstanceRecord record) {
    if (pass.isDone()
        && (!isAttempted(record) || (!problem.isEmpty() && System.nanoTime() - retryNanos >= 0))) {
      attempted = record;
      then(() -> attempt(record));
    }
  }

  private boolean isAttempted(InstanceRecord record) {
    return attempted != null
        && attempted.id() == record.id()
        && attempted.generation() == record.generation()
        && attempted.state() == record.state()
        && attempted.spec().equals(record.spec());
  }

  private void then(Runnable work) {
    pass =
        pass.thenRunAsync(
                work, Thread.ofPlatform().daemon().name("instance-" + directory.name())::start)
            .exceptionally(e -> {
              LOG.error("instance {} failed on this host", directory.name(), e);
              return null;
            });
  }

  private void attempt(InstanceRecord record) {
    problem = "";
    try {
      apply(record);
    } catch (RuntimeException e) {
      failed(e);
    }
    InstanceRecord.Outcome outcome = new InstanceRecord.Outcome(record.generation(), problem);
    try {
      if (record.state().hasDatabase() && !isClosing()) {
        records.update(
            record,
            now -> now.generation() == outcome.generation() ? now.withOutcome(host, outcome) : now);
      }
    } catch (StartException e) {
      failed(e);
    }
  }

  private void failed(RuntimeException e) {
    problem = e instanceof StartException ? String.valueOf(e.getMessage()) : e.toString();
    retryNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(backoff.millisAfter(0));
    LOG.warn("instance {} will be retried: {}", directory.name(), problem);
    LOG.debug("the cause", e);
  }

  private void apply(InstanceRecord record) {
    if (running != null && !running.canFollow(record)) {
      stop();
    }
    if (!record.isLocal() && record.volume() != 0) {
      if (holdsNamesake(record)) {
        directory.delete();
      }
      directory.write(record);
    }
    if (running == null) {
      directory.announce(Optional.empty()); // A crash leaves the address behind.
    }
    if (RunningInstance.isWanted(record, host) && beginStart()) {
      try {
        if (running == null) {
          running = new RunningInstance(pool, hosting, record);
        }
        running.converge(record);
      } finally {
        endStart();
      }
    }
  }

  private boolean holdsNamesake(InstanceRecord record) {
    try {
      return directory.read().filter(copy -> copy.id() != record.id()).isPresent();
    } catch (StartException e) {
      LOG.warn("{}; PolarCtrl's record replaces this copy", e.getMessage());
      return false;
    }
  }

  private synchronized boolean beginStart() {
    starter = closing ? null : Thread.currentThread();
    return !closing;
  }

  private synchronized void endStart() {
    starter = null;
  }

  private synchronized boolean isClosing() {
    return closing;
  }

  private void stop() {
    if (running != null) {
      running.close();
      running = null;
    }
  }

  /**
   * Waits for the pass. Returns the line for {@code polarj up}, if the instance should run here.
   */
  Optional<String> describe() {
    try {
      pass.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted while " + directory.name() + " was starting", e);
    }
    String title =
        (directory.isBranch() ? "branch " : "instance ")
            + InstanceDirectory.shortName(directory.name());
    return Optional.ofNullable(attempted)
        .filter(record -> RunningInstance.isWanted(record, host))
        .map(record ->
            problem.isEmpty()
                ? "jdbc:mysql://%s:%d/"
                    .formatted(pool.settings().sqlHost(), record.spec().primaryPort())
                : "not started: " + problem)
        .map(state -> "%-20s %s".formatted(title, state));
  }

  /** Stops the roles in the background. The caller must not call {@link #follow} afterwards. */
  synchronized CompletableFuture<Void> close(boolean purged) {
    closing = true;
    if (starter != null) {
      starter.interrupt();
    }
    then(this::stop);
    if (purged) {
      then(directory::delete);
    }
    return pass;
  }
}
