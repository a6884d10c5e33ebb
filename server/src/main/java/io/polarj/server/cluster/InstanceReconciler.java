package io.polarj.server.cluster;

import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.StartException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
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

  private final InstanceHost shared;
  private final Runnable requestPoll;
  private final InstanceRecords records;
  private final InstanceDirectory directory;
  private final String host;
  private final RestartBackoff backoff = new RestartBackoff();
  private CompletableFuture<Void> pass = CompletableFuture.completedFuture(null);

  // These belong to the pass while one runs.
  private @Nullable InstanceRecord attempted;
  private @Nullable RunningInstance running;
  private String problem = "";
  private long retryNanos = System.nanoTime();

  // Guarded by this. A shutdown interrupts a start, but never a stop.
  private @Nullable Thread starter;
  private boolean closing;

  /** {@code requestPoll} asks for an early call of {@link #follow}, and must not block. */
  InstanceReconciler(
      InstanceHost shared, InstanceRecords records, String name, Runnable requestPoll) {
    this.shared = shared;
    this.requestPoll = requestPoll;
    this.records = records;
    directory = new InstanceDirectory(shared.pool().data(), name);
    host = shared.name();
  }

  /** Begins a pass if one is due and none runs. The caller repeats this with the newest record. */
  void follow(InstanceRecord record) {
    if (!pass.isDone()) {
      return;
    }
    if (!isAttempted(record) || (!problem.isEmpty() && System.nanoTime() - retryNanos >= 0)) {
      attempted = record;
      then(() -> attempt(record));
    } else if (record.state().holdsClients()
        && hasClients()
        && record.woken() != record
        && System.nanoTime() - retryNanos >= 0) {
      then(() -> wake(record));
    } else {
      return;
    }
    var _ = pass.thenRun(requestPoll);
  }

  private boolean hasClients() {
    return running != null && running.hasClients();
  }

  private void wake(InstanceRecord record) {
    try {
      records.update(record, InstanceRecord::woken);
    } catch (RuntimeException e) {
      failed(e);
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

    try {
      if (record.state().hasDatabase() && !isClosing()) {
        records.update(
            record,
            now ->
                now.generation() == record.generation()
                    ? now.answered(host, problem, hasClients())
                    : now);
      }
    } catch (StartException e) {
      failed(e);
    }
  }

  private void failed(RuntimeException e) {
    long healthyMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - retryNanos);
    problem = e instanceof StartException ? String.valueOf(e.getMessage()) : e.toString();
    retryNanos =
        System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(backoff.millisAfter(healthyMillis));
    LOG.warn("instance {} will be retried: {}", directory.name(), problem);
    LOG.debug("the cause", e);
  }

  private void apply(InstanceRecord record) {
    if (running != null && !running.canFollow(record)) {
      stop();
    }
    if (running != null) {
      running.restrict(record.state());
    }
    if (!record.isLocal() && record.volume() != 0) {
      if (holdsNamesake(record)) {
        directory.delete();
      }
      directory.write(record);
    }
    if (RunningInstance.isWanted(record, host) && beginStart()) {
      try {
        if (running == null) {
          running = new RunningInstance(shared, record, requestPoll);
        }
        running.converge(record);
      } finally {
        endStart();
      }
    }
    shared.prepareSpare(record);
  }

  private boolean holdsNamesake(InstanceRecord record) {
    return directory.readUnlessDamaged().filter(copy -> copy.id() != record.id()).isPresent();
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

  /** The line for {@code polarj up} after the current pass, if the instance should run here. */
  CompletableFuture<Optional<String>> describe() {
    CompletableFuture<Optional<String>> line = pass.thenApply(_ -> line());
    pass = line.thenRun(() -> {});
    return line;
  }

  private Optional<String> line() {
    String title =
        (directory.isBranch() ? "branch " : "instance ")
            + InstanceDirectory.shortName(directory.name());
    return Optional.ofNullable(attempted)
        .filter(record -> RunningInstance.isWanted(record, host))
        .map(record ->
            problem.isEmpty()
                ? "jdbc:mysql://%s:%d/"
                    .formatted(shared.pool().settings().sqlHost(), record.spec().primaryPort())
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
    then(() -> shared.forget(directory.name()));
    if (purged) {
      then(directory::delete);
    }
    return pass;
  }
}
