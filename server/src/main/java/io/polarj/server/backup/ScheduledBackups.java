package io.polarj.server.backup;

import io.polarj.backup.repository.Repository;
import io.polarj.backup.schedule.BackupScheduler;
import io.polarj.backup.schedule.JobResult;
import io.polarj.backup.schedule.Policy;
import io.polarj.backup.schedule.ScheduleOwner;
import io.polarj.engine.storage.RedoFeed;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.loop.PeriodicTask;
import io.polarj.server.config.BackupKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * Runs a {@link BackupScheduler} for one term of a primary. Each job is a process of low priority,
 * so it cannot exhaust the primary's heap or delay a failover. Thread-safe.
 */
@NullMarked
public final class ScheduledBackups implements AutoCloseable {
  private static final long POLL_MILLIS = 250;

  /** A last resort, since every request has a deadline. Listing a huge target prints nothing. */
  private static final Duration SILENCE_LIMIT = Duration.ofHours(6);

  private final Clock clock = SystemClock.INSTANCE;
  private final Path data;
  private final Repository repository;
  private final UnaryOperator<List<String>> commandLine;
  private final BackupScheduler scheduler;
  private final List<JobProcess> jobs = new ArrayList<>();
  private final List<CompletableFuture<?>> stopping = new ArrayList<>();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("backup-schedule").factory());

  private ScheduledBackups(
      Path data,
      Settings settings,
      BackupScheduler.Source source,
      UnaryOperator<List<String>> commandLine) {
    this.data = data;
    this.commandLine = commandLine;
    repository =
        new Repository(BackupTargets.open(BackupTargets.defaultTarget(settings), settings));
    Policy policy =
        new Policy(
            settings.get(BackupKeys.BACKUP_SCHEDULE).orElseThrow(),
            settings.get(BackupKeys.BACKUP_KEEP),
            settings.get(BackupKeys.BACKUP_VERIFY_PERIOD));
    scheduler = new BackupScheduler(policy, source, repository, this::launch, clock);
  }

  /** Empty without a schedule. */
  public static Optional<ScheduledBackups> of(
      Path data,
      ClusterIdentity cluster,
      Settings settings,
      RedoFeed redo,
      UnaryOperator<List<String>> commandLine) {
    if (settings.get(BackupKeys.BACKUP_SCHEDULE).isEmpty()) {
      return Optional.empty();
    }
    BackupScheduler.Source source =
        new BackupScheduler.Source(
            ScheduleOwner.of(cluster.instanceId()), redo.timelines(), redo::formatLevel);
    return Optional.of(new ScheduledBackups(data, settings, source, commandLine));
  }

  public void start() {
    PeriodicTask.start(thread, this::poll, 0, POLL_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void poll() {
    synchronized (this) {
      jobs.removeIf(job -> job.result().isDone());
      jobs.forEach(job -> job.stopIfSilentFor(SILENCE_LIMIT));
    }
    scheduler.poll();
  }

  private synchronized CompletableFuture<JobResult> launch(List<String> job) {
    if (thread.isShutdown()) {
      return CompletableFuture.completedFuture(new JobResult.Failed("the primary has stopped"));
    }
    List<String> arguments = new ArrayList<>(List.of("backup"));
    arguments.addAll(job);
    arguments.addAll(List.of("--to=" + repository.location(), "--data=" + data));
    try {
      jobs.add(new JobProcess(commandLine.apply(arguments), clock));
      return jobs.getLast().result();
    } catch (IOException e) {
      return CompletableFuture.completedFuture(
          new JobResult.Failed("cannot start the command: " + e.getMessage()));
    }
  }

  public long idleUntilMillis() {
    return scheduler.idleUntilMillis();
  }

  public Map<String, String> details() {
    return scheduler.details();
  }

  /** Ends the schedule and signals its jobs, without waiting. The next primary repeats them. */
  public synchronized void stop() {
    if (!thread.isShutdown()) {
      thread.shutdownNow();
      jobs.forEach(job -> stopping.add(job.stop()));
      repository.store().close();
    }
  }

  /** Returns at most two seconds after {@link #stop}. */
  @Override
  public synchronized void close() {
    stop();
    stopping.forEach(CompletableFuture::join);
  }
}
