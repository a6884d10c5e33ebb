package io.polarj.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.backup.archive.Inventory;
import io.polarj.backup.archive.RedoArchive;
import io.polarj.backup.cold.StoreAccess;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.backup.repository.RepositoryLock;
import io.polarj.backup.restore.RestorePlan;
import io.polarj.backup.restore.RestorePoint;
import io.polarj.backup.store.ObjectStore;
import io.polarj.backup.store.S3Settings;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.Clock;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores and prunes after steps of the clock, against a model that knows the true time (T6). */
@NullMarked
@Tag("slow")
final class ClockStepTest {
  private static final long MINUTE = 60_000;
  private static final long DAY = 1440 * MINUTE;
  private static final long KEPT = 3 * DAY;
  private static final long[] STEPS = {5 * MINUTE, 90 * MINUTE, DAY, 30 * DAY, 400 * DAY};
  private static final StoreAccess ACCESS =
      new StoreAccess(
          Optional.empty(), location -> ObjectStore.open(location, S3Settings.NONE, Duration.ZERO));
  private static final Pattern CANDIDATE = Pattern.compile("\n  --until (\\d+)");

  /** A commit, and a time a minute later. */
  private record Commit(long lsn, long runMillis, long shownMillis) {}

  /** The clock showed these times, from that much running on. */
  private record Span(long runMillis, long firstMillis, long lastMillis) {}

  private static final class SteppingClock implements Clock {
    final AtomicLong runMillis = new AtomicLong();
    final AtomicLong offsetMillis = new AtomicLong(System.currentTimeMillis() + 10_000 * DAY);

    @Override
    public long nanoTime() {
      return runMillis.get() * 1_000_000;
    }

    @Override
    public long wallMillis() {
      return runMillis.get() + offsetMillis.get();
    }
  }

  private final SteppingClock clock = new SteppingClock();
  private final List<Commit> commits = new ArrayList<>();
  private final List<Span> spans = new ArrayList<>();
  private final List<Long> backupRunMillis = new ArrayList<>();
  private final Path directory;
  private final Repository target;
  private long clockErrorMillis;

  // Both are created by start, which every test with a database calls first.
  @SuppressWarnings("NullAway.Init")
  private LocalDatabase database;

  @SuppressWarnings("NullAway.Init")
  private RedoArchive archive;

  ClockStepTest(@TempDir Path directory) {
    this.directory = directory;
    target = new Repository(ACCESS.opener().apply(directory.resolve("target").toString()));
  }

  @AfterEach
  void close() throws IOException {
    database.close();
  }

  static LongStream seeds() {
    long first = Long.getLong("polarj.seed", 0);
    return LongStream.range(first, first + Long.getLong("polarj.seeds", 3));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void noStepShortensARestoreOrARetention(long seed) throws IOException {
    Random random = new Random(seed);
    start(FormatLevel.NEWEST);
    for (int round = 0; round < 24; round++) {
      pass(random.nextLong(random.nextBoolean() ? 30 * MINUTE : DAY));
      commit();
      switch (random.nextInt(8)) {
        case 0, 1, 2 -> step(nextStep(random));
        case 3 -> crash(nextStep(random));
        case 4 -> crash(random.nextLong(5 * DAY)); // Downtime.
        default -> backUp();
      }
      pass(MINUTE);
      Retention.ofAge(1, Duration.ofMillis(KEPT)).prune(target, ACCESS, false, false);
      verifyPrune();
      assertThat(plan(new RestorePoint.Latest()).stopLsn()).isEqualTo(archive.archivedLsn());
      assertThat(new Inventory(target).leaves().getLast().endMillis())
          .isEqualTo(clock.wallMillis());
      verify(commits.get(commits.size() - 1 - random.nextInt(Math.min(6, commits.size()))));
    }
    for (Commit commit : commits) {
      verify(commit);
    }
  }

  @Test
  void aBriefStepForwardLeavesLaterTimesRestorable() throws IOException {
    Commit last = stepForwardAndBack(FormatLevel.NEWEST);
    RestorePlan plan = plan(new RestorePoint.Time(last.shownMillis));
    assertEndsAt(last, plan.stopLsn());
    assertThat(plan.notes()).hasSize(2).allMatch(note -> note.contains("clock stepped"));
    assertThatThrownBy(() -> plan(new RestorePoint.Time(clock.wallMillis() + DAY)))
        .hasMessageContaining("after the end");
    assertThatThrownBy(
            () -> plan(new RestorePoint.Time(commits.getFirst().shownMillis + 2 * MINUTE)))
        .hasMessageContaining("skipped");
  }

  @Test
  void withoutARecordOfTheClockTheCommitTimesShowTheCandidates() throws IOException {
    Commit last = stepForwardAndBack(FormatLevel.V0_5);
    assertThatThrownBy(() -> plan(new RestorePoint.Time(last.shownMillis)))
        .hasMessageContaining("ambiguous")
        .satisfies(error ->
            assertThat(candidates(error)).containsExactly(commits.getFirst().lsn, last.lsn));
    assertThat(new Inventory(target).archives()).allMatch(head -> head.clock() == null);
  }

  @Test
  void withoutARecordOfTheClockAStepCountsAsOneUsualInterval() throws IOException {
    start(FormatLevel.V0_5);
    for (int day = 1; day <= 5; day++) {
      pass(DAY);
      step(day == 5 ? 30 * DAY : 0);
      backUp();
    }
    Retention retention = Retention.ofAge(1, Duration.ofMillis(KEPT));
    assertThat(retention.prune(target, ACCESS, false, false).backups()).hasSize(2);
  }

  @Test
  void theBackupAfterAStepBackIsTheNewest() throws IOException {
    start(FormatLevel.NEWEST);
    step(-30 * DAY);
    commit();
    Manifest newest = backUp();
    Retention.ofCount(1).prune(target, ACCESS, false, false);
    assertThat(new Inventory(target).backups()).containsExactly(newest);
    assertThat(newest.millis()).isEqualTo(clock.wallMillis());
  }

  @Test
  void aLockFromAnotherClockIsRemovedOnlyIfItIsNotRenewed() throws IOException {
    start(FormatLevel.NEWEST);
    String key = "locks/" + UUID.randomUUID();
    target.writeJson(key, lockAt(DAY));
    AtomicLong renewals = new AtomicLong(DAY);
    ObjectStore store = target.store();
    Repository renewing =
        new Repository(
            new ObjectStore() {
              @Override
              public Optional<byte[]> get(String name) throws IOException {
                target.writeJson(key, lockAt(renewals.incrementAndGet()));
                return store.get(name);
              }

              @Override
              public void put(String name, byte[] content) throws IOException {
                store.put(name, content);
              }

              @Override
              public void forEachKey(String prefix, Consumer<String> visitor) throws IOException {
                store.forEachKey(prefix, visitor);
              }

              @Override
              public void delete(String name) throws IOException {
                store.delete(name);
              }

              @Override
              public String location() {
                return store.location();
              }
            });
    assertThatThrownBy(() -> RepositoryLock.acquire(renewing, "prune", Duration.ZERO))
        .hasMessageContaining("in use by a backup");
    RepositoryLock.acquire(target, "prune", Duration.ZERO).close();
    assertThat(target.store().list("locks/")).isEmpty();
  }

  private static Map<String, Object> lockAt(long millis) {
    return Map.of("operation", "backup", "host", "other", "pid", 1, "millis", millis);
  }

  private Commit stepForwardAndBack(FormatLevel level) throws IOException {
    start(level);
    commit();
    step(30 * DAY);
    commit();
    step(-30 * DAY);
    Commit last = commit();
    commit();
    return last;
  }

  private void start(FormatLevel level) throws IOException {
    database = new LocalDatabase(directory.resolve("source"), level, clock);
    crash(0);
    backUp();
  }

  /** Every other step corrects the clock. */
  private long nextStep(Random random) {
    long step =
        clockErrorMillis != 0 && random.nextBoolean()
            ? -clockErrorMillis
            : STEPS[random.nextInt(STEPS.length)] * (random.nextBoolean() ? 1 : -1);
    clockErrorMillis += step;
    return step;
  }

  private void step(long millis) throws IOException {
    clock.offsetMillis.addAndGet(millis);
    spans.add(new Span(clock.runMillis.get(), clock.wallMillis(), clock.wallMillis()));
  }

  private void crash(long stepMillis) throws IOException {
    database.engine().abandon();
    step(stepMillis);
    database.crash();
    archive = database.archive(target, 1L << 40);
    pass(0);
  }

  private Manifest backUp() throws IOException {
    pass(0);
    Manifest backup = database.backUp(target);
    backupRunMillis.add(clock.runMillis.get());
    archive = database.archive(target, 1L << 40);
    pass(0);
    return backup;
  }

  private void pass(long millis) throws IOException {
    clock.runMillis.addAndGet(millis);
    Span open = spans.removeLast();
    spans.add(new Span(open.runMillis, open.firstMillis, clock.wallMillis()));
    database.engine().jobs().retention().runOnce();
    archive.catchUp();
  }

  private Commit commit() throws IOException {
    pass(MINUTE);
    long lsn = database.insert(commits.size(), 1);
    pass(MINUTE);
    commits.add(new Commit(lsn, clock.runMillis.get(), clock.wallMillis() - MINUTE / 2));
    return commits.getLast();
  }

  /** The base of the retained period is kept, and no backup before it. */
  private void verifyPrune() throws IOException {
    long start = clock.runMillis.get() - KEPT;
    long needed = backupRunMillis.stream().filter(time -> time > start).count() + 1;
    long allowed = backupRunMillis.stream().filter(time -> time > start - 2 * MINUTE).count() + 1;
    assertThat((long) Manifest.keys(target).size())
        .isBetween(Math.min(needed, backupRunMillis.size()), allowed);
  }

  /** A restore ends at the commit, or is refused with that point among the candidates. */
  private void verify(Commit commit) throws IOException {
    if (commit.runMillis < clock.runMillis.get() - KEPT + MINUTE) {
      return;
    }
    RestorePoint time = new RestorePoint.Time(commit.shownMillis);
    List<Span> showing =
        spans.stream()
            .filter(span ->
                span.firstMillis <= commit.shownMillis && commit.shownMillis <= span.lastMillis)
            .toList();
    try {
      assertEndsAt(commit, plan(time).stopLsn());
      // Another occurrence must have been pruned, or have the same state.
      for (Span span : showing) {
        long runMillis = span.runMillis + commit.shownMillis - span.firstMillis;
        if (runMillis > clock.runMillis.get() - KEPT) {
          assertThat(commits.stream().filter(each -> each.runMillis - MINUTE <= runMillis).toList())
              .endsWith(commit);
        }
      }
    } catch (IOException e) {
      assertThat(showing).as("%s", e).hasSizeGreaterThan(1);
      assertThat(e).hasMessageContaining("ambiguous");
      assertThat(candidates(e))
          .anySatisfy(lsn -> assertEndsAt(commit, plan(new RestorePoint.Lsn(lsn)).stopLsn()));
    }
  }

  private void assertEndsAt(Commit commit, long lsn) {
    assertThat(commits.stream().filter(each -> each.lsn <= lsn).toList()).endsWith(commit);
  }

  private static List<Long> candidates(Throwable refusal) {
    return CANDIDATE
        .matcher(String.valueOf(refusal.getMessage()))
        .results()
        .map(match -> Long.valueOf(match.group(1)))
        .toList();
  }

  private RestorePlan plan(RestorePoint point) throws IOException {
    return RestorePlan.of(new Inventory(target), point, Optional.empty(), Optional.empty());
  }
}
