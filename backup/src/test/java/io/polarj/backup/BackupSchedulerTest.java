package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.backup.archive.Inventory;
import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.RepositoryLock;
import io.polarj.backup.schedule.BackupScheduler;
import io.polarj.backup.schedule.JobResult;
import io.polarj.backup.schedule.Policy;
import io.polarj.backup.schedule.Schedule;
import io.polarj.backup.schedule.ScheduleOwner;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A schedule in virtual time. Its jobs work on a real engine and target when the test runs them.
 */
@NullMarked
@Tag("slow")
class BackupSchedulerTest {
  private static final long MINUTE = 60_000;
  private static final long HOUR = 60 * MINUTE;
  private static final long WEEK = 168 * HOUR;
  private static final String CREATE = "create --quick";
  private static final String PRUNE = "prune --keep=1";
  private static final String VERIFY = "verify";
  private static final Policy POLICY =
      new Policy(
          new Schedule.Every(Duration.ofHours(6)),
          Optional.of(new Policy.Keep(1, false)),
          Optional.of(Duration.ofDays(7)));

  private final Map<String, CompletableFuture<JobResult>> started = new TreeMap<>();
  private final ManualClock clock = new ManualClock(System.currentTimeMillis() + HOUR);
  private FormatLevel level = FormatLevel.NEWEST;
  private Mounts mounts;
  private Repository target;
  @AutoClose private LocalCluster cluster;
  private BackupScheduler scheduler;

  @BeforeEach
  void create(@TempDir(factory = Mounts.InMemory.class) Path root) throws IOException {
    mounts = new Mounts(root);
    target = mounts.repository(mounts.targets.getFirst());
    cluster = LocalCluster.create(mounts, level, Optional.empty());
    cluster.clock = clock::wallMillis;
    scheduler = schedulerOfCluster(1);
  }

  @Test
  void aNewPrimaryContinuesTheScheduleAndMakesUpForMissedRunsOnce() throws IOException {
    assertThat(scheduler.details())
        .containsEntry("backup_age_seconds", "none")
        .containsKey("backup_overdue");
    assertThat(runAfter(0)).containsExactly(CREATE, PRUNE, VERIFY);

    cluster.restart(Optional.empty());
    scheduler = schedulerOfCluster(1);
    assertThat(runAfter(6 * HOUR - 1)).isEmpty();
    assertThat(scheduler.details())
        .containsEntry("backup_age_seconds", "21599")
        .containsOnlyKeys("backup_age_seconds", "backup_next", "backup_verify_age_seconds");
    assertThat(scheduler.idleUntilMillis()).isEqualTo(clock.wallMillis() + 1);
    assertThat(runAfter(1)).containsExactly(CREATE, PRUNE);

    clock.advance(3 * WEEK);
    assertThat(scheduler.idleUntilMillis()).isZero();
    assertThat(scheduler.details()).containsKey("backup_overdue");
    assertThat(runAfter(0)).containsExactly(CREATE, PRUNE, VERIFY);
    assertThat(Manifest.keys(target)).hasSize(1);
  }

  @Test
  void failuresBackOffUntilAnyBackupSucceeds() throws IOException {
    assertThat(pollAfter(0)).containsExactly(CREATE);
    for (long seconds : new long[] {10, 20, 40, 80, 160, 320, 640, 1280, 2560, 3600, 3600}) {
      end(CREATE, new JobResult.Failed("no space"));
      assertThat(pollAfter(seconds * 1000 - 1)).isEmpty();
      assertThat(scheduler.details()).containsEntry("backup_error", "create failed: no space");
      assertThat(pollAfter(1)).containsExactly(CREATE);
    }
    end(CREATE, new JobResult.Failed("no space"));
    cluster.backUp(target.location(), false);
    assertThat(runAfter(MINUTE)).containsExactly(PRUNE, VERIFY);
    assertThat(scheduler.details()).doesNotContainKey("backup_error");
  }

  @Test
  void damageKeepsTheGoodBackupAndIsReportedUntilItIsRepaired() throws IOException {
    runAfter(0);
    List<String> goodBlocks = target.store().list(Repository.BLOCKS);
    cluster.engine().createSchema("later");
    clock.advance(WEEK);
    Manifest damaged = cluster.backUp(target.location(), false);
    String block = Repository.blockKey(Contents.read(target, damaged).redo().getLast());
    assertThat(goodBlocks).doesNotContain(block);
    target.store().put(block, new byte[100]);

    assertThat(runAfter(0)).containsExactly(PRUNE, VERIFY);
    assertThat(Manifest.keys(target)).hasSize(2);
    scheduler = schedulerOfCluster(1);
    assertThat(runAfter(0)).isEmpty();
    assertThat(scheduler.details().get("backup_verify_error")).contains(block);
    assertThat(scheduler.details().get("backup_error")).contains("nothing was pruned");

    assertThat(runAfter(6 * HOUR)).contains("create");
    runAfter(HOUR);
    assertThat(scheduler.details()).doesNotContainKeys("backup_error", "backup_verify_error");
    assertThat(Manifest.keys(target)).hasSize(1);
  }

  @Test
  void aCopyWithTheSameSettingsDoesNothingUntilItTakesOver() throws IOException {
    runAfter(0);
    BackupScheduler source = scheduler;
    scheduler = schedulerOfCluster(2);
    assertThat(runAfter(WEEK)).isEmpty();
    assertThat(scheduler.details().get("backup_error")).contains("--take-over");

    ScheduleOwner.of(2).takeOver(target, cluster.backUp(target.location(), false));
    assertThat(runAfter(MINUTE)).containsExactly(PRUNE, VERIFY);
    scheduler = source;
    assertThat(runAfter(WEEK)).isEmpty();
  }

  @Test
  void aBackupOfAnotherHistoryNeitherCountsNorDisplacesTheLastOwnOne() throws IOException {
    Manifest own = cluster.backUp(target.location(), false);
    clock.advance(MINUTE);
    LocalCluster copy = cluster.createBranch();
    copy.clock = clock::wallMillis;
    copy.engine().createSchema("diverged");
    copy.backUp(target.location(), false);

    assertThat(runAfter(0)).as("it is unclear whose target this is").isEmpty();
    ScheduleOwner.of(1).takeOver(target, own);
    assertThat(runAfter(59 * MINUTE)).containsExactly(VERIFY);
    assertThat(scheduler.details()).containsEntry("backup_age_seconds", "3600");
    assertThat(runAfter(5 * HOUR)).contains("create");
  }

  @Test
  void aManualCommandDelaysJobsWithoutFailingThem() throws IOException {
    runAfter(0);
    try (RepositoryLock _ = RepositoryLock.acquire(target, "prune")) {
      assertThat(pollAfter(WEEK)).isEmpty();
      assertThat(scheduler.details())
          .containsKey("backup_waiting")
          .doesNotContainKey("backup_error");
    }
    assertThat(pollAfter(MINUTE)).containsExactly(CREATE, VERIFY);
    end(CREATE, run(CREATE));
    assertThat(run(PRUNE)).isEqualTo(JobResult.SUCCEEDED);
    end(VERIFY, new JobResult.Failed("a pruned block is missing"));
    assertThat(scheduler.details()).doesNotContainKey("backup_verify_error");
    assertThat(runAfter(0)).containsExactly(PRUNE, VERIFY);
  }

  @Test
  void longJobsDoNotCrowdBackupsOut() {
    runAfter(0);
    assertThat(pollAfter(WEEK)).containsExactly(CREATE, VERIFY);
    end(CREATE, run(CREATE));
    assertThat(pollAfter(6 * HOUR)).containsExactly(CREATE, VERIFY);
    end(VERIFY, JobResult.SUCCEEDED);
    end(CREATE, run(CREATE));
    assertThat(pollAfter(HOUR)).containsExactly(PRUNE);
    end(PRUNE, JobResult.SUCCEEDED);
    assertThat(runAfter(5 * HOUR)).containsExactly(CREATE);
    assertThat(runAfter(4 * HOUR)).containsExactly(PRUNE);
  }

  @Test
  void aHungTargetIsReportedDuringTheRequest() {
    runAfter(0);
    List<Map<String, String>> reports = new ArrayList<>();
    mounts.fault =
        () -> {
          clock.advance(MINUTE);
          reports.add(scheduler.details());
          throw new IOException("timed out");
        };
    assertThat(runAfter(6 * HOUR)).isEmpty();
    assertThat(reports.getFirst())
        .containsEntry("backup_error", "the target has not responded for 60 s")
        .containsEntry("backup_age_seconds", "21660");
    mounts.endFault();
    assertThat(runAfter(MINUTE)).containsExactly(CREATE, PRUNE);
  }

  @Test
  void aWrongClockNeitherStallsTheScheduleNorMakesItLoop() {
    cluster.clock = () -> clock.wallMillis() + WEEK;
    assertThat(runAfter(0)).containsExactly(CREATE);
    assertThat(scheduler.details().get("backup_error")).contains("clocks");
    cluster.clock = clock::wallMillis;
    assertThat(runAfter(MINUTE)).containsOnlyOnce(CREATE, PRUNE);
    assertThat(scheduler.details()).doesNotContainKey("backup_error");
  }

  @Test
  void theScheduleWaitsForTheFormatLevel() {
    level = FormatLevel.V0_3;
    assertThat(pollAfter(0)).isEmpty();
    assertThat(scheduler.details().get("backup_error")).contains("upgrade finalize");
    level = FormatLevel.V0_4;
    assertThat(pollAfter(MINUTE)).containsExactly(CREATE);
  }

  private BackupScheduler schedulerOfCluster(long id) {
    return new BackupScheduler(
        POLICY,
        new BackupScheduler.Source(
            ScheduleOwner.of(id), cluster.engine().redo().timelines(), () -> level),
        target,
        arguments -> {
          CompletableFuture<JobResult> result = new CompletableFuture<>();
          assertThat(started.put(String.join(" ", arguments), result)).isNull();
          return result;
        },
        clock);
  }

  /** Returns the jobs that are then running. */
  private Set<String> pollAfter(long millis) {
    clock.advance(millis);
    scheduler.poll();
    scheduler.poll();
    return started.keySet();
  }

  /** Runs jobs until none is due, and returns them. */
  private List<String> runAfter(long millis) {
    clock.advance(millis);
    List<String> jobs = new ArrayList<>();
    for (int poll = 0; poll < 8; poll++) {
      scheduler.poll();
      jobs.addAll(started.keySet());
      started.forEach((job, result) -> result.complete(run(job)));
      started.clear();
    }
    return jobs;
  }

  private void end(String job, JobResult result) {
    Objects.requireNonNull(started.remove(job)).complete(result);
    scheduler.poll();
  }

  private JobResult run(String job) {
    try {
      switch (job) {
        case VERIFY -> {
          List<String> findings = Verification.run(new Inventory(target), mounts.access(), _ -> {});
          if (!findings.isEmpty()) {
            return new JobResult.Failed(String.join("; ", findings));
          }
        }
        case PRUNE ->
            new Retention(1, clock.wallMillis()).prune(target, mounts.access(), false, true);
        default ->
            cluster.backUp(
                target.location(),
                new BackupWriter.Options(0, !job.equals(CREATE), false, false, false));
      }
      return JobResult.SUCCEEDED;
    } catch (IOException e) {
      return new JobResult.Failed(e.toString());
    }
  }
}
