package io.polarj.backup.schedule;

import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.RepositoryLock;
import io.polarj.engine.redo.Timelines;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.Clock;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a primary's backups, prunes and verifications when they are due. The target is the only
 * durable record, so a new primary continues where its predecessor stopped. A prune runs alone,
 * while a verification may overlap backups.
 *
 * <p>One thread calls {@link #poll}. {@link #details} is thread-safe and never waits for the
 * target.
 */
@NullMarked
public final class BackupScheduler {
  /** Seconds, or {@code none} if no backup is known. */
  public static final String AGE = "backup_age_seconds";

  public static final String OVERDUE = "backup_overdue";
  public static final String ERROR = "backup_error";
  public static final String VERIFY_ERROR = "backup_verify_error";

  private static final Logger LOG = LoggerFactory.getLogger(BackupScheduler.class);
  private static final long READ_INTERVAL_MILLIS = 60_000;
  private static final long FIRST_RETRY_MILLIS = 1_000;
  private static final long STALL_MILLIS = 10_000;

  /** Twice the time in which the default rate reads a large database. */
  private static final long GRACE_MILLIS = 2 * 3_600_000;

  /** Starts {@code polarj backup} on the target. */
  public interface Launcher {
    CompletableFuture<JobResult> start(List<String> arguments);
  }

  /** The database to back up. */
  public record Source(ScheduleOwner cluster, Timelines history, Supplier<FormatLevel> level) {}

  private record Run(
      List<String> arguments,
      TargetState before,
      long startMillis,
      CompletableFuture<JobResult> result) {}

  private final Policy policy;
  private final Source source;
  private final Repository repository;
  private final Launcher launcher;
  private final Clock clock;
  private final Map<Job, Run> running = new ConcurrentHashMap<>();
  private final Map<Job, Outcome> outcomes = new ConcurrentHashMap<>();
  private volatile TargetState target = TargetState.EMPTY;
  private volatile String targetError = "";
  private volatile boolean awaitsLock;
  private volatile long readNanos;
  private volatile boolean reading;
  private long pauseMillis;

  public BackupScheduler(
      Policy policy, Source source, Repository repository, Launcher launcher, Clock clock) {
    this.policy = policy;
    this.source = source;
    this.repository = repository;
    this.launcher = launcher;
    this.clock = clock;
    readNanos = clock.nanoTime();
  }

  /** Records the jobs that have ended, and starts at most one. Usually makes no request. */
  public void poll() {
    // Collected before the target is read, so that the read includes their effects.
    List<Job> ended =
        running.entrySet().stream()
            .filter(run -> run.getValue().result.isDone())
            .map(Map.Entry::getKey)
            .toList();
    if (millisSinceRead() < pauseMillis && (isBlocked() || (ended.isEmpty() && next().isEmpty()))) {
      return;
    }
    long retryMillis = isBlocked() ? 2 * pauseMillis : FIRST_RETRY_MILLIS;
    readNanos = clock.nanoTime();
    reading = true;
    try {
      advance(ended);
      targetError = "";
    } catch (IOException | RuntimeException | LinkageError e) {
      // A LinkageError means that the native compression library cannot be loaded.
      String reason = Objects.requireNonNullElse(e.getMessage(), e.toString());
      if (targetError.isEmpty() && !Thread.currentThread().isInterrupted()) {
        LOG.error("scheduled backups cannot run: {}", reason);
      }
      targetError = reason;
    } finally {
      reading = false;
    }
    pauseMillis = isBlocked() ? Math.min(retryMillis, READ_INTERVAL_MILLIS) : READ_INTERVAL_MILLIS;
  }

  private long millisSinceRead() {
    return TimeUnit.NANOSECONDS.toMillis(clock.nanoTime() - readNanos);
  }

  private boolean isBlocked() {
    return awaitsLock || !targetError.isEmpty();
  }

  private void advance(List<Job> ended) throws IOException {
    ScheduleOwner.requireLevel(source.level.get());
    boolean exists = repository.exists();
    target =
        exists
            ? TargetState.read(repository, source.history, clock.wallMillis())
            : TargetState.EMPTY;
    if (exists) {
      // Only a backup of this history shows that the target is this database's.
      source.cluster.require(repository, source.history, target.last().isPresent());
    }
    target
        .outcomes()
        .forEach((job, stored) -> {
          if (stored.endMillis() > outcome(job).endMillis()) {
            outcomes.put(job, stored);
          }
        });
    for (Job job : ended) {
      finish(job, Objects.requireNonNull(running.remove(job)));
    }
    Optional<Job> next = next();
    awaitsLock =
        next.isPresent()
            && exists
            && !running.containsKey(Job.CREATE)
            && RepositoryLock.isHeld(repository);
    if (!awaitsLock) {
      next.ifPresent(this::start);
    }
  }

  /** A due prune waits for the running jobs, but a long verification never delays a backup. */
  private Optional<Job> next() {
    if (running.containsKey(Job.PRUNE)) {
      return Optional.empty();
    }
    boolean pruneDue = isDue(Job.PRUNE);
    if (pruneDue && running.isEmpty()) {
      return Optional.of(Job.PRUNE);
    }
    return (pruneDue ? Stream.of(Job.CREATE) : Stream.of(Job.CREATE, Job.VERIFY))
        .filter(job -> !running.containsKey(job) && isDue(job))
        .findFirst();
  }

  private boolean isDue(Job job) {
    long now = clock.wallMillis();
    Outcome last = outcome(job);
    return switch (job) {
      case CREATE -> now >= dueMillis() && last.olderThan(last.backoffMillis(), now);
      case PRUNE ->
          policy.keep().isPresent()
              && target.last().isPresent()
              && (last.failed()
                  || !last.backup().equals(target.lastId())
                  || !last.arguments().equals(arguments(job)))
              && last.olderThan(last.throttledMillis(), now);
      case VERIFY ->
          policy.verifyPeriod().isPresent()
              && target.last().isPresent()
              && (last.olderThan(policy.verifyPeriod().get().toMillis(), now)
                  || (last.failed() && last.olderThan(last.throttledMillis(), now)));
    };
  }

  private long dueMillis() {
    return target
        .last()
        .map(
            backup -> policy.schedule().after(Instant.ofEpochMilli(backup.millis())).toEpochMilli())
        .orElse(0L);
  }

  /** A newer backup supersedes a failed one, and a job that is turned off has no outcome. */
  private Outcome outcome(Job job) {
    Outcome last = outcomes.getOrDefault(job, Outcome.NONE);
    boolean applies =
        switch (job) {
          case CREATE -> last.backup().equals(target.lastId());
          case PRUNE -> policy.keep().isPresent();
          case VERIFY -> policy.verifyPeriod().isPresent();
        };
    return applies ? last : Outcome.NONE;
  }

  private List<String> arguments(Job job) {
    return switch (job) {
      case CREATE -> trustsBlocks() ? List.of(job.command(), "--quick") : List.of(job.command());
      case PRUNE -> List.of(job.command(), policy.keep().orElseThrow().pruneOption());
      case VERIFY -> List.of(job.command());
    };
  }

  /** Otherwise a backup reads the reused blocks back, and replaces damaged ones. */
  private boolean trustsBlocks() {
    return policy.verifyPeriod().isPresent()
        && !outcome(Job.VERIFY).failed()
        && !outcome(Job.PRUNE).failed();
  }

  private void start(Job job) {
    List<String> arguments = arguments(job);
    CompletableFuture<JobResult> result =
        job == Job.PRUNE && !target.pruneKeepsLast()
            ? CompletableFuture.completedFuture(
                new JobResult.Failed(
                    target.manifests().getLast()
                        + " is damaged, dated in the future or from another copy; create a newer backup, or delete that object and run `polarj backup create --init`"))
            : launcher.start(arguments);
    running.put(job, new Run(arguments, target, clock.wallMillis(), result));
  }

  private void finish(Job job, Run run) throws IOException {
    JobResult result = run.result.join();
    if (job == Job.VERIFY
        && result instanceof JobResult.Failed
        && !Set.copyOf(target.manifests()).containsAll(run.before.manifests())) {
      LOG.info("backups were pruned during the scheduled verification, so it will be repeated");
      return;
    }
    if (job == Job.CREATE
        && result instanceof JobResult.Succeeded
        && target.lastId().equals(run.before.lastId())) {
      result =
          new JobResult.Failed(
              "the new backup is missing or dated in the future; check the target and the clocks");
    }
    String backup = run.before.lastId();
    long now = clock.wallMillis();
    Outcome outcome =
        switch (result) {
          case JobResult.Succeeded() -> {
            LOG.info("the scheduled `backup {}` has succeeded", job.command());
            yield new Outcome(run.arguments, backup, run.startMillis, now, 0, "");
          }
          case JobResult.Failed(String reason) -> {
            LOG.error(
                "the scheduled `backup {}` failed and will be retried: {}", job.command(), reason);
            int failures = outcome(job).failures() + 1;
            yield new Outcome(run.arguments, backup, run.startMillis, now, failures, reason);
          }
        };
    outcomes.put(job, outcome);
    if (job != Job.CREATE) {
      repository.writeJson(job.key(), outcome);
    }
  }

  /**
   * When the next backup or verification is due; 0 while a job runs, is due or has failed.
   * Thread-safe.
   */
  public long idleUntilMillis() {
    if (reading
        || !running.isEmpty()
        || next().isPresent()
        || problem().isPresent()
        || outcome(Job.VERIFY).failed()) {
      return 0;
    }
    return Math.min(
        dueMillis(),
        policy
            .verifyPeriod()
            .map(period -> outcome(Job.VERIFY).endMillis() + period.toMillis())
            .orElse(Long.MAX_VALUE));
  }

  /** The figures for {@code polarj status}. */
  public Map<String, String> details() {
    long now = clock.wallMillis();
    long due = dueMillis();
    Map<String, String> details = new TreeMap<>();
    details.put(AGE, target.last().map(backup -> seconds(now - backup.millis())).orElse("none"));
    if (due > now) {
      details.put("backup_next", Instant.ofEpochSecond(due / 1000).toString());
    } else if (now - due > GRACE_MILLIS) {
      details.put(OVERDUE, "true");
    }
    running.forEach((job, run) -> {
      if (!run.result.isDone()) {
        details.merge("backup_running", job.command(), (first, second) -> first + " " + second);
      }
    });
    if (awaitsLock) {
      details.put("backup_waiting", "for another command's lock on the target");
    }
    problem().ifPresent(text -> details.put(ERROR, text));
    Outcome verification = outcome(Job.VERIFY);
    if (verification.failed()) {
      details.put(VERIFY_ERROR, verification.error());
    } else if (!verification.equals(Outcome.NONE)) {
      details.put("backup_verify_age_seconds", seconds(now - verification.endMillis()));
    }
    return details;
  }

  private Optional<String> problem() {
    if (!targetError.isEmpty()) {
      return Optional.of(targetError);
    }
    if (reading && millisSinceRead() >= STALL_MILLIS) {
      return Optional.of("the target has not responded for " + seconds(millisSinceRead()) + " s");
    }
    return Stream.of(Job.CREATE, Job.PRUNE)
        .filter(job -> outcome(job).failed())
        .map(job -> job.command() + " failed: " + outcome(job).error())
        .findFirst();
  }

  private static String seconds(long millis) {
    return String.valueOf(Math.max(0, millis / 1000));
  }
}
