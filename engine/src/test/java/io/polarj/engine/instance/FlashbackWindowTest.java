package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.Flashback;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.buffer.BufferPool;
import io.polarj.engine.buffer.Eviction;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.error.EngineException.HistoryUnavailable;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.fault.SmallVolume;
import io.polarj.engine.history.PrimaryWindow;
import io.polarj.engine.schema.Archiving;
import io.polarj.engine.storage.TestStorage;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.RetainedSlots;
import io.polarj.engine.trx.TransactionTable;
import io.polarj.engine.trx.UndoSegments;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The limits, clocks and costs of the flashback window (T5). */
@NullMarked
@Tag("heavy")
final class FlashbackWindowTest {
  private static final Duration HOUR = Duration.ofHours(1);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final TimedDatabase database = new TimedDatabase(TestStorage.Mode.VOLUME);

  @BeforeEach
  void createTable() {
    database.keep(HOUR, 0);
    Fixture.createTable(database.primary);
    run(database.primary, t -> Fixture.insert(database.primary, t, 1, 0L, "one"));
  }

  @AfterEach
  void close() {
    database.close();
  }

  /** Returns the time just after the commit. */
  private Instant set(long n) {
    run(database.primary, t -> Fixture.setN(database.primary, t, 1, n));
    return database.now();
  }

  private static long read(Table table, Transaction reader) {
    return table
        .get(reader, table.def().primary(), new Object[] {1L}, ReadMode.SNAPSHOT)
        .getLong(1);
  }

  private static long at(Engine engine, Instant time) {
    Transaction reader = Fixture.begin(engine);
    try {
      return read(Fixture.open(engine, reader).asOf(reader, time), reader);
    } finally {
      reader.commit();
    }
  }

  private void assertRefused(Instant time, String cause) {
    assertThatThrownBy(() -> at(database.primary, time))
        .isInstanceOf(HistoryUnavailable.class)
        .hasMessageContaining(cause);
  }

  private void pass(Duration time) {
    database.moveClock(time);
    database.settle();
  }

  private long backlog() {
    return database.primary.purgeStatus().orElseThrow().backlog();
  }

  @Test
  void everyCommitKeepsItsTimeEvenIfNoPointWasStoredBeforeACrash() {
    List<Instant> times = LongStream.range(0, 300).mapToObj(this::set).toList();
    database.failOver(MINUTE);
    set(-1);
    database.settle();
    for (int n = 0; n < times.size(); n++) {
      assertThat(at(n % 2 == 0 ? database.primary : database.replica, times.get(n))).isEqualTo(n);
    }
    assertThat(at(database.primary, times.getLast().plusSeconds(30))).isEqualTo(299);
    assertRefused(database.now().plusSeconds(1), "future");
    assertRefused(Instant.MAX, "future");
    assertRefused(Instant.MIN, "before the flashback window");
  }

  @Test
  void concurrentWritersFindTheirCommitsBetweenTwoReadingsOfTheSystemClock() {
    try (PrimaryEngine engine =
        StoredDatabase.create(new FaultyFileSystem(), TimedDatabase.CONFIG)) {
      engine.flashback().configure(new Flashback.Limits(HOUR, 0));
      Fixture.createTable(engine);
      run(engine, t -> Fixture.insert(engine, t, 1, 0L, "one"));
      Runnable writer =
          () -> {
            for (int i = 0; i < 40; i++) {
              Transaction transaction = Fixture.begin(engine);
              Instant before = Instant.now();
              long n = Fixture.locked(engine, transaction, 1).getLong(1) + 1;
              Fixture.setN(engine, transaction, 1, n);
              transaction.commit();
              assertThat(at(engine, Instant.now())).isGreaterThanOrEqualTo(n);
              assertThat(at(engine, before)).isLessThan(n);
            }
          };
      Stream.generate(() -> Fixture.later(writer))
          .limit(4)
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  @Test
  void aWriterReadsSeveralTimesWithoutItsOwnChanges() {
    Instant first = set(1);
    Instant second = set(2);
    run(
        database.primary,
        t -> {
          Fixture.setN(database.primary, t, 1, 3L);
          Table table = Fixture.open(database.primary, t);
          assertThat(
                  List.of(
                      table.asOf(t, second),
                      table.asOf(t, first),
                      table.asOf(t, database.now()),
                      table))
              .extracting(each -> read(each, t))
              .containsExactly(2L, 1L, 2L, 3L);
        });
  }

  @Test
  void aRunningReadKeepsItsRowsOnThePrimaryAndFailsOnAReplicaThatPurgeIgnores() {
    Instant time = set(1);
    run(database.primary, t -> Fixture.delete(database.primary, t, 1));
    database.settle();
    Transaction local = Fixture.begin(database.primary);
    Transaction remote = Fixture.begin(database.replica);
    Table onPrimary = Fixture.open(database.primary, local).asOf(local, time);
    Table onReplica = Fixture.open(database.replica, remote).asOf(remote, time);
    database.keep(Duration.ZERO, 0);
    database.settle();
    assertRefused(time, "flashback.window");
    assertThat(read(onPrimary.asOf(local, time), local)).isEqualTo(1);
    local.commit();
    database.settle();
    assertThat(backlog()).isZero();
    assertThatThrownBy(() -> Fixture.ids(onReplica, remote, 1))
        .isInstanceOf(EngineException.SnapshotTooOld.class);
    database.keep(HOUR, 0);
    assertRefused(time, "before the flashback window");
  }

  @Test
  void onlyTheTimesThatAClockRepeatsAreRefused() {
    Instant before = set(1);
    pass(MINUTE.multipliedBy(2));
    Instant shownFirst = set(2);
    database.failOver(MINUTE.negated());
    Instant shownAgain = set(3);
    assertRefused(shownAgain, "clock stepped back");
    pass(MINUTE.multipliedBy(2));
    Instant after = set(4);
    database.failOver(Duration.ZERO);
    assertRefused(shownFirst, "clock stepped back");
    String literal = "'\\d{4}-\\d\\d-\\d\\d \\S+\\+00:00'";
    assertThatThrownBy(() -> at(database.primary, shownFirst))
        .hasMessageMatching(".*up to " + literal + " or from " + literal + ".*");
    assertThat(
            Stream.of(before, after.minusSeconds(30), after)
                .map(time -> at(database.primary, time)))
        .containsExactly(1L, 3L, 4L);
  }

  @Test
  void theWindowRecoversFromAClockThatWasFarAhead() {
    Instant before = set(0);
    database.stepClock(Duration.ofDays(365));
    set(1);
    pass(MINUTE);
    database.stepClock(Duration.ofDays(-365));
    Instant time = set(2);
    set(3);
    assertThat(at(database.primary, before)).isZero();
    assertThat(at(database.primary, time)).isEqualTo(2);
    assertRefused(before.plusSeconds(30), "clock skipped it");
    pass(HOUR.plus(MINUTE));
    assertThat(backlog()).isZero();
  }

  @Test
  void purgeFollowsTheWindowThroughTheHistoryOfAnEarlierPrimary() {
    Instant expired = set(1);
    set(2);
    pass(MINUTE.multipliedBy(30));
    Instant kept = database.now();
    set(3);
    database.failOver(HOUR.multipliedBy(5));
    pass(MINUTE.multipliedBy(45));
    assertThat(backlog()).isEqualTo(1);
    database.keep(HOUR.multipliedBy(24), 0);
    database.failOver(Duration.ZERO);
    assertRefused(expired, "before the flashback window");
    assertThat(at(database.primary, kept)).isEqualTo(2);
  }

  @Test
  void theSizeLimitAndShorteningGiveUpTheOldestHistory() {
    Blobs blobs = Blobs.create(database.primary, "blobs");
    Flashback window = database.primary.flashback();
    database.keep(HOUR, 2_000_000);
    Instant oldest = set(1);
    Instant recent = oldest;
    for (int i = 0; i < 40; i++) {
      recent = set(i);
      blobs.putAll(1, 100_000, i);
      database.settle();
    }
    assertRefused(oldest, "before the flashback window");
    assertThat(window.status().bytes()).isBetween(1_800_000L, 2_000_000L);
    assertThat(database.replica.flashback().status()).isEqualTo(window.status());
    assertThat(window.bytesByTable().get(tableId("blobs"))).isBetween(1_800_000L, 2_000_000L);
    assertThat(window.bytesByTable().get(tableId(TABLE))).isBetween(500L, 5_000L);

    assertThat(window.shorten()).isTrue();
    assertThat(window.status().bytes()).isBetween(800_000L, 1_000_000L);
    assertThat(at(database.primary, recent)).isEqualTo(39);
    assertThat(window.shorten()).isTrue();
    assertThat(window.shorten()).isFalse();
  }

  @Test
  void theUndoOfATransactionThatACrashRolledBackIsCounted() {
    Blobs blobs = Blobs.create(database.primary, "blobs");
    blobs.putAll(200, 1000, 1);
    blobs.putAll(blobs.begin(), 200, 1000, 2);
    database.settle();
    database.failOver(MINUTE);
    database.settle();
    assertThat(database.primary.flashback().status().bytes()).isBetween(200_000L, 300_000L);
  }

  private long tableId(String name) {
    return database.primary.catalog().table(SCHEMA, name).id();
  }

  @Test
  void shorteningReturnsTheUndoToAFullVolume() throws IOException {
    try (SmallVolume volume = new SmallVolume(64 << 20)) {
      PrimaryEngine engine = StoredDatabase.create(volume.mounted(), TimedDatabase.CONFIG);
      try {
        engine.flashback().configure(new Flashback.Limits(HOUR, 0));
        Blobs.create(engine, "blobs").fillUndo();
        Blobs.shrinkUndo(engine);
        String undo = Tablespaces.path(Tablespaces.UNDO);
        assertThat(volume.mounted().stat(undo).size()).isGreaterThan(5 << 20);
        volume.fill();
        await()
            .atMost(MINUTE)
            .until(() -> {
              engine.flashback().shorten();
              Blobs.shrinkUndo(engine);
              return volume.mounted().stat(undo).size() <= 2 << 20;
            });
      } finally {
        engine.abandon();
      }
    }
  }

  @Test
  void aDroppedTableDoesNotWaitForTheWindow() {
    Blobs.create(database.primary, "dropped");
    database.primary.dropTable(SCHEMA, "dropped", 5);
    set(1);
    database.settle();
    assertThat(database.primary.dictionary().dropped()).isEmpty();
  }

  @Test
  void anIdleDatabaseAddsNoPointsAndExpiredOnesAreRemoved() {
    for (int i = 0; i < 100; i++) {
      if (i < 20) {
        set(i);
      }
      pass(MINUTE);
    }
    assertThat(database.primary.dictionary().tree().estimate(new byte[] {'H', 1}, new byte[] {'I'}))
        .isEqualTo(1);
  }

  @Test
  void aLongHistoryIsNeitherReadAtStartupNorKeptOnTheHeap() {
    PrimaryEngine primary = database.primary;
    Instant time = set(1);
    for (int i = 1; i <= 60_000; i++) {
      EngineTransaction transaction = (EngineTransaction) Fixture.begin(primary);
      transaction.writeId();
      transaction.rollback();
      if (i % 100 == 0) {
        set(i);
        database.settle();
      }
    }
    assertThat(at(database.replica, time)).isEqualTo(1);
    assertThat(primary.flashback().bytesByTable().get(tableId(TABLE)))
        .isBetween(600 * 40L, 600 * 150L);
    assertThat(RetainedSlots.of(primary.transactions().table()))
        .isLessThan(3 * TransactionTable.WINDOW_STEP);

    primary.bounds().flushBound(FlushBound.NONE);
    primary.kernel().flushAndCheckpoint();
    BufferPool pool = primary.kernel().pool();
    Eviction.evictAll(pool);
    long before = pool.readRequests();
    UndoSegments.open(
        primary.transactions().undoLog(), SystemPages.UNDO_DIRECTORY, new ArrayList<>());
    try (PrimaryWindow reopened =
        new PrimaryWindow(
            primary.kernel(),
            primary.transactions(),
            primary.dictionary(),
            primary.catalogCache(),
            database.components.clock)) {
      reopened.runOnce();
    }
    assertThat(pool.readRequests() - before).isLessThan(12);
  }

  @Test
  void aPartitionIsArchivedOnlyWhenThatKeepsItsHistory() {
    PrimaryEngine primary = database.primary;
    primary.dropTable(SCHEMA, TABLE, 5);
    primary.createTable(
        PartitionDdlTest.partitioned(Fixture.table(TABLE), 0, 0)
            .withExtension(Archiving.class, new Archiving(1)));
    pass(HOUR.plus(MINUTE));
    run(
        primary,
        t ->
            Fixture.open(primary, t)
                .placedBy(_ -> 0, _ -> new byte[0])
                .insert(t, Fixture.row(1, 5L, "one")));
    pass(MINUTE.multipliedBy(30));
    assertThat(primary.jobs().archiver().runOnce()).isFalse();
    Instant time = database.now();
    Blobs.create(primary, "other");
    pass(MINUTE.multipliedBy(45));
    assertThat(primary.jobs().archiver().runOnce()).isTrue();
    assertThat(primary.lsmIndexes()).isNotEmpty();
    assertThat(at(primary, time)).isEqualTo(5);
  }

  @Test
  void theWindowNeedsTheNewestFormatLevel() {
    try (PrimaryEngine old =
        StoredDatabase.create(new FaultyFileSystem(), EngineConfig.small(), FormatLevel.V0_3)) {
      old.flashback().configure(Flashback.Limits.OFF);
      assertThatThrownBy(() -> old.flashback().configure(new Flashback.Limits(HOUR, 0)))
          .isInstanceOf(EngineException.UpgradeRequired.class);
    }
  }
}
