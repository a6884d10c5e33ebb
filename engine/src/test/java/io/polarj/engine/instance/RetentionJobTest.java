package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.api.DdlRequest;
import io.polarj.engine.api.Flashback;
import io.polarj.engine.api.RecycleBin;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.fault.SmallVolume;
import io.polarj.engine.lsm.cold.ColdSettings;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.Recycled;
import io.polarj.engine.schema.TableStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What bounds the recycle bin and the flashback window. */
@NullMarked
final class RetentionJobTest {
  private static final Duration HOUR = Duration.ofHours(1);

  private final MemoryColdStore cold = new MemoryColdStore();
  private final Instant now = Instant.now();
  private PrimaryEngine engine;
  private RetentionJob job;
  private long rows;

  RetentionJobTest() {
    FaultyFileSystem files = new FaultyFileSystem();
    files.usedBytes(0);
    start(files);
  }

  private void start(FileSystem files) {
    EngineConfig config =
        new EngineConfig(4L << 20, 1 << 20, 4 << 20, 2 << 20, 50, 2)
            .withCold(new ColdSettings(() -> cold, 0));
    engine = StoredDatabase.create(files, config, FormatLevel.NEWEST);
    job = engine.jobs().retention();
    engine.recycleBin().retention(HOUR);
    Fixture.createTable(engine);
  }

  @AfterEach
  void stop() {
    engine.abandon();
  }

  private void createAndDrop(String... names) {
    for (String name : names) {
      engine.createTable(Fixture.table(name));
      engine.dropTable(SCHEMA, name, 1);
    }
  }

  private void insertRows(int count) {
    LongStream ids = LongStream.range(rows, rows + count);
    rows += count;
    Fixture.run(engine, t -> ids.forEach(id -> Fixture.insert(engine, t, id, id, null)));
  }

  private List<String> binAfterRound(Instant time) {
    job.runOnce(time);
    return BinEntry.all(engine.catalog()).stream().map(entry -> entry.origin().table()).toList();
  }

  private void spareOnDisks(long bytes) {
    job.space().capacity(() -> new SpareSpace.Capacity(0, bytes));
  }

  @Test
  void entriesExpireByTheCurrentRetentionOrElseByTheirOwn() {
    engine.dropSchema(SCHEMA, 1);
    engine.recycleBin().retention(HOUR.multipliedBy(3));
    assertThat(binAfterRound(now.plus(HOUR.multipliedBy(2)))).hasSize(2);
    engine.recycleBin().retention(Duration.ZERO);
    assertThat(binAfterRound(now.plusSeconds(3000))).hasSize(2);
    assertThat(binAfterRound(now.plus(HOUR.multipliedBy(2)))).isEmpty();
    assertThat(job.givesWay()).isFalse();
  }

  @Test
  void routineTruncationDisplacesNeitherOtherTablesNorItsLargestEntry() {
    createAndDrop("other");
    insertRows(5000);
    long large = engine.catalog().table(SCHEMA, TABLE).id();
    IntStream.range(0, 25).forEach(_ -> engine.truncateTable(SCHEMA, TABLE, 1));
    assertThat(binAfterRound(now)).hasSize(2 + Deletion.MAX_PER_ORIGIN).startsWith("other");
    assertThat(BinEntry.all(engine.catalog()).get(1).tableIds()).containsExactly(large);
  }

  @Test
  void numberOfFilesIsBounded() {
    List<Deletion> all =
        IntStream.range(0, Deletion.MAX_FILES + 3)
            .mapToObj(i ->
                new Deletion(
                    List.of(new BinEntry("", Recycled.ofSchemaKey(i + " 0 s" + i), null)),
                    Map.of(0L, i == 1 ? 9L : 1L)))
            .toList();
    assertThat(Deletion.surplus(all)).containsExactly(all.get(0), all.get(2));
  }

  @Test
  void fullDisksCostOnlyAsManyEntriesAsNeeded() {
    createAndDrop("a", "b", "c");
    spareOnDisks(-1);
    assertThat(binAfterRound(now)).containsExactly("b", "c");
    await().atMost(Duration.ofMinutes(1)).until(() -> engine.dictionary().dropped().isEmpty());
    assertThat(binAfterRound(now.plusSeconds(1))).as("while the disks trim").hasSize(2);
    assertThat(binAfterRound(now.plusSeconds(60))).containsExactly("c");
    spareOnDisks(0);
    assertThat(binAfterRound(now.plusSeconds(120))).containsExactly("c");
    assertThat(engine.status().counters())
        .containsEntry("Polarj_recycle_evictions", 2L)
        .containsEntry("Polarj_recycle_bin_length", 1L);
  }

  @Test
  void fileThatAReplicaStillNeedsCountsAsReleasedHoweverLongItStays() {
    createAndDrop("a", "b", "c");
    long lsn = engine.redo().durableLsn();
    engine.bounds().purgeHorizon(() -> lsn);
    spareOnDisks(-1);
    for (int minutes = 0; minutes < 5; minutes++) {
      assertThat(binAfterRound(now.plusSeconds(60L * minutes))).containsExactly("b", "c");
    }
  }

  @Test
  void shorteningTheWindowDoesNotCutTheWaitForTheDisks() {
    PendingSpace pending = new PendingSpace();
    SpareSpace.Reading space = new SpareSpace.Reading(0, -100, 0, false);
    pending.fileDropped(1, 70);
    pending.follow(Set.of(), id -> 0, now);
    pending.undoReleased(30, now);
    assertThat(IntStream.of(0, 20, 50).mapToLong(s -> pending.uncovered(space, now.plusSeconds(s))))
        .containsExactly(0L, 30L, 100L);
  }

  @Test
  void lowSpaceCostsTheOldestEntriesAndSparesASmallNewestStatement() {
    createAndDrop("a", "b");
    engine.createTable(Fixture.table("c"));
    spareOnDisks(-1L << 40);
    assertThat(drop("c", TABLE)).isEqualTo(RecycleBin.Outcome.KEPT_AT_LOW_SPACE);
    assertThat(binAfterRound(now)).containsExactly("c", TABLE);
  }

  @Test
  void largeNewestEntryGivesWayOnlyAfterTheOthers() {
    createAndDrop("a");
    growPastTheAllowance();
    assertThat(drop(TABLE)).isEqualTo(RecycleBin.Outcome.KEPT);
    spareOnDisks(-1);
    assertThat(binAfterRound(now)).containsExactly(TABLE);
    spareOnDisks(-1L << 40);
    assertThat(binAfterRound(now)).isEmpty();
  }

  @Test
  void largestTableOfTheNewestStatementGivesWayFirst() {
    growPastTheAllowance();
    List.of("a", "b").forEach(name -> engine.createTable(Fixture.table(name)));
    drop("a", TABLE, "b");
    spareOnDisks(-1);
    assertThat(binAfterRound(now)).containsExactly("a", "b");
    spareOnDisks(-1L << 40);
    assertThat(binAfterRound(now)).containsExactly("a", "b");
  }

  @Test
  void smallTablesOfADroppedSchemaStayWithinTheAllowance() {
    growPastTheAllowance();
    IntStream.range(0, 40).forEach(i -> engine.createTable(Fixture.table("s" + i)));
    engine.dropSchema(SCHEMA, 1);
    spareOnDisks(-1L << 40);
    List<String> kept = binAfterRound(now);
    assertThat(kept).as("neither the large table nor the schema").allMatch(t -> t.startsWith("s"));
    long bytes = engine.recycleBin().bytes(BinEntry.all(engine.catalog()).getFirst());
    assertThat(kept).hasSize((int) ((1 << 20) / bytes));
    assertThat(engine.status().counters())
        .containsEntry("Polarj_recycle_evictions", 42L - kept.size());
  }

  private void growPastTheAllowance() {
    while (engine.tableFiles().stream()
        .noneMatch(file -> file.table().table().equals(TABLE) && file.bytes() > 2 << 20)) {
      insertRows(1000);
    }
  }

  private RecycleBin.Outcome drop(String... names) {
    return engine.runDdl(
        new DdlRequest(List.of(), false, null, null, 1, DdlRequest.ReplicaWait.DEFAULT),
        () -> {
          List.of(names).forEach(name -> engine.dropTable(SCHEMA, name, 1));
          return engine.recycleBin().outcome();
        });
  }

  @Test
  void entryThatIsBeingRestoredIsSkipped() {
    createAndDrop("a", "b", "c");
    spareOnDisks(-1);
    DdlRequest request =
        new DdlRequest(
            List.of(BinEntry.all(engine.catalog()).getFirst().storedName()),
            false,
            null,
            null,
            1,
            DdlRequest.ReplicaWait.DEFAULT);
    engine.runDdl(
        request,
        () ->
            Fixture.later(() -> assertThat(binAfterRound(now)).containsExactly("a", "c")).join()
                == null);
  }

  @Test
  void fullVolumeEmptiesTheBinUnlessItCanGrowAndDropBypassesIt() throws IOException {
    stop();
    try (SmallVolume volume = new SmallVolume(40 << 20)) {
      start(volume.mounted());
      fillAndDrop(volume);
      stop();
    }
  }

  private void fillAndDrop(SmallVolume volume) throws IOException {
    createAndDrop("a");
    List<Long> ids =
        List.of(
            BinEntry.all(engine.catalog()).getFirst().tableIds().getFirst(),
            engine.catalog().table(SCHEMA, TABLE).id());
    volume.fill();
    job.space().capacity(() -> new SpareSpace.Capacity(1L << 30, Long.MAX_VALUE));
    assertThat(binAfterRound(now)).containsExactly("a");

    spareOnDisks(Long.MAX_VALUE);
    assertThatThrownBy(() -> insertRows(100_000)).isInstanceOf(EngineException.NoSpace.class);
    assertThat(drop(TABLE)).isEqualTo(RecycleBin.Outcome.DELETED);
    assertThat(BinEntry.all(engine.catalog())).hasSize(1);
    assertThat(binAfterRound(now)).isEmpty();
    for (long id : ids) {
      await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> !volume.mounted().exists(Tablespaces.path((int) id)));
    }
  }

  @Test
  void largeHistoryGivesWayBeforeASmallBin() {
    createAndDrop("a");
    engine.flashback().configure(new Flashback.Limits(HOUR, 0));
    // Events make the undo large.
    LongStream.range(0, 400).forEach(id -> LoggedRows.commit(engine, id, 6000));
    engine.diagnostics().purgeNow();
    long before = engine.flashback().status().bytes();
    spareOnDisks(-1);
    assertThat(binAfterRound(now)).containsExactly("a");
    assertThat(engine.flashback().status().bytes()).isLessThan(before);
    assertThat(engine.status().counters()).containsEntry("Polarj_flashback_shortenings", 1L);
  }

  @Test
  void coldObjectsStayInUseUntilTheirEntryIsPurged() {
    insertRows(100);
    Fixture.convert(engine, new TableStorage(IndexStructure.LSM, true));
    engine.diagnostics().compactLsmTrees();
    Set<String> objects = engine.diagnostics().coldUse().objects();
    engine.dropTable(SCHEMA, TABLE, 1);
    assertThat(engine.diagnostics().coldUse().objects()).isNotEmpty().isEqualTo(objects);
    assertThat(binAfterRound(now.plus(HOUR.multipliedBy(2)))).isEmpty();
    assertThat(engine.diagnostics().coldUse().objects()).isEmpty();
  }
}
