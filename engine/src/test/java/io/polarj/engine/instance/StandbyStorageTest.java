package io.polarj.engine.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.Flashback;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.buffer.FlushBound;
import io.polarj.engine.mtr.LogicalType;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.PageId;
import io.polarj.engine.recovery.Checkpoint;
import io.polarj.engine.recovery.RedoRetention;
import io.polarj.engine.redo.RedoCursor;
import io.polarj.engine.replay.BaseCopy;
import io.polarj.engine.replay.CopyTarget;
import io.polarj.engine.replay.DurableRedo;
import io.polarj.engine.replay.StandbyRedo;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.engine.storage.LogCluster;
import io.polarj.engine.storage.TestStorage;
import io.polarj.engine.storage.TestStorage.Mode;
import io.polarj.platform.FormatLevel;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The contract of {@code StandbyStorage} in both modes. The test itself ships pages and redo. */
@Tag("slow")
class StandbyStorageTest {
  private static final EngineConfig CONFIG = EngineConfig.small();
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final long BACKLOG_BYTES = 128 << 20;
  private static final int PAGES_PER_COPY = 16;

  private final Random random = new Random(1);
  private TestStorage sourceSite;
  private TestStorage standbySite;
  private PrimaryEngine source;
  private DatabaseStorage storage;
  private StandbyRedo standby;
  private long rows;
  private long epoch;

  @AfterEach
  void close() {
    stopStandby();
    source.abandon();
    standbySite.close();
    sourceSite.close();
  }

  private void start(Mode sourceMode, Mode standbyMode) {
    standbySite = standbyMode.create();
    createSource(sourceMode);
  }

  private void createSource(Mode mode) {
    sourceSite = mode.create();
    source = StoredDatabase.create(sourceSite.writer(), CONFIG, FormatLevel.NEWEST);
    source.redo().hold(() -> 0);
    Fixture.createTable(source);
    rows = 0;
  }

  /** Inserts rows, and updates one of the earlier ones in each transaction. */
  private void write(int transactions) {
    for (int i = 0; i < transactions; i++) {
      Fixture.run(
          source,
          transaction -> {
            for (int row = 0; row < 20; row++, rows++) {
              Fixture.insert(
                  source, transaction, rows, random.nextLong(1000), rows + "u".repeat(300));
            }
            Fixture.setN(source, transaction, random.nextLong(rows), random.nextLong(1000));
          });
    }
  }

  /** Copies the source while it changes, so that the pages are from different times. */
  private void copy(Runnable afterListing) throws IOException {
    source.kernel().flushAndCheckpoint();
    Checkpoint checkpoint = source.redo().checkpoint();
    List<BaseCopy.DataFile> files = BaseCopy.list(sourceSite.volume());
    afterListing.run();
    stopStandby();
    storage = standbySite.writer();
    try (CopyTarget copy = storage.beginCopy()) {
      for (BaseCopy.DataFile file : files) {
        for (int page = 0; page < file.pages(); page += PAGES_PER_COPY) {
          write(1);
          long lsn = source.kernel().flushAndCheckpoint();
          long pageId = PageId.of(file.spaceId(), page);
          int count = (int) Math.min(PAGES_PER_COPY, file.pages() - page);
          copy.write(pageId, source.redo().storage().copyPages(pageId, count, lsn));
        }
      }
      standby = StandbyRedo.afterCopy(storage, copy, checkpoint, ++epoch, BACKLOG_BYTES);
    }
    standby.bounds(FlushBound.NONE, RedoRetention.NONE);
  }

  /** Ships the redo up to the LSN, unless the standby asks for a pause. */
  private boolean shipUpTo(long lsn) throws IOException {
    DatabaseStorage from = source.redo().storage();
    try (RedoCursor cursor =
        from.log(source.redo().checkpoint()).read(standby.received().endLsn())) {
      for (boolean complete = false; !complete; ) {
        if (standby.backlogged()) {
          return false;
        }
        ByteArrayOutputStream groups = new ByteArrayOutputStream();
        complete =
            DurableRedo.read(cursor, lsn, 1 << 20, group -> groups.writeBytes(group.bytes()));
        standby.append(groups.toByteArray());
      }
    }
    return true;
  }

  private void ship() {
    long lsn = source.kernel().redo().newestLsn();
    source.kernel().redo().waitDurable(lsn);
    await().pollInSameThread().pollDelay(Duration.ZERO).atMost(LIMIT).until(() -> shipUpTo(lsn));
  }

  private void stopStandby() {
    if (standby != null) {
      standby.close();
      standby = null;
    }
  }

  private void crashStandby() throws IOException {
    stopStandby();
    standbySite.restart(random);
    storage = standbySite.writer();
    standby = StandbyRedo.open(storage, BACKLOG_BYTES);
    epoch = standby.checkpoint().epoch();
  }

  private void assertSamePages() throws IOException {
    source.close();
    long lsn = source.kernel().redo().newestLsn();
    assertThat(shipUpTo(lsn)).isTrue();
    standby.bounds(FlushBound.NONE, RedoRetention.NONE);
    assertThat(standby.replayAll()).isEqualTo(lsn);
    List<BaseCopy.DataFile> files = BaseCopy.list(sourceSite.volume());
    assertThat(BaseCopy.list(storage.volume()))
        .extracting(BaseCopy.DataFile::spaceId)
        .containsExactlyElementsOf(files.stream().map(BaseCopy.DataFile::spaceId).toList());
    for (BaseCopy.DataFile file : files) {
      long first = PageId.of(file.spaceId(), 0);
      assertThat(storage.copyPages(first, (int) file.pages(), lsn))
          .isEqualTo(source.redo().storage().copyPages(first, (int) file.pages(), lsn));
    }
  }

  private void assertPromotionKeepsAllRows() throws IOException {
    stopStandby();
    try (PrimaryEngine promoted = StoredDatabase.open(standbySite.writer(), CONFIG)) {
      assertThat(promoted.diagnostics().check()).isEmpty();
      Transaction transaction = Fixture.begin(promoted);
      assertThat(Fixture.ids(Fixture.open(promoted, transaction), transaction, 0))
          .hasSize((int) rows);
      transaction.commit();
    }
    // A backup copies only the pages within the size of their file.
    for (BaseCopy.DataFile file : BaseCopy.list(standbySite.volume())) {
      assertThat(
              standbySite.writer().copyPages(PageId.of(file.spaceId(), (int) file.pages()), 1, 0))
          .containsOnly(0);
    }
  }

  @ParameterizedTest
  @CsvSource({"LOG,VOLUME", "VOLUME,LOG"})
  void everyPageIsEqualAfterACopyUnderLoadAndCrashes(Mode sourceMode, Mode standbyMode)
      throws IOException {
    start(sourceMode, standbyMode);
    write(60);
    copy(() -> source.createTable(Fixture.table("created")));
    for (int round = 0; round < 2; round++) {
      write(20);
      ship();
      standby.replayAll();
      crashStandby();
    }
    source.dropTable(Fixture.SCHEMA, "created", 5);
    assertSamePages();
  }

  @ParameterizedTest
  @EnumSource(Mode.class)
  void aNewCopyReplacesALongerHistoryAndUnreplayedRedoSurvivesAPromotion(Mode mode)
      throws IOException {
    start(Mode.VOLUME, mode);
    source.createTable(Fixture.table("old"));
    write(60);
    copy(() -> {});
    ship();
    standby.replayAll();
    source.abandon();
    sourceSite.close();
    createSource(Mode.VOLUME);
    standbySite.restart(random);
    copy(() -> {});
    standby.bounds(() -> 0, () -> 0);
    source.createTable(Fixture.table("new"));
    write(30);
    ship();
    assertPromotionKeepsAllRows();
  }

  @Test
  void pageServersPassTheChangesOfATableThatWasDroppedBeforeItWasCopied() throws IOException {
    start(Mode.VOLUME, Mode.LOG);
    source.createTable(Fixture.table("dropped"));
    long[] changedLsn = {0};
    copy(() -> {
      Fixture.run(
          source,
          transaction ->
              source
                  .openTable(transaction, Fixture.SCHEMA, "dropped")
                  .insert(transaction, Fixture.row(1, 1L, "u")));
      changedLsn[0] = source.bounds().durableCommitLsn();
      source.dropTable(Fixture.SCHEMA, "dropped", 5);
      await().atMost(LIMIT).until(() -> BaseCopy.list(sourceSite.volume()).size() == 3);
    });
    assertThat(shipUpTo(changedLsn[0])).isTrue();
    standby.replayAll();
    await().atMost(LIMIT).until(() -> ((LogCluster) standbySite).storedLsn() == changedLsn[0]);
    assertSamePages();
  }

  @Test
  void aStandbyPausesWhileItsLogNodesAreFull() throws IOException {
    start(Mode.VOLUME, Mode.LOG);
    copy(() -> {});
    LogCluster.Host server = ((LogCluster) standbySite).pageServers().getLast();
    server.stop();
    while (source.kernel().redo().newestLsn() < LogCluster.RING_BYTES * 5 / 4) {
      for (int i = 0; i < 50; i++) {
        Mtr mtr = source.kernel().begin();
        mtr.logical(LogicalType.FOREIGN, new byte[20_000]);
        mtr.commit();
      }
      source.kernel().flushAndCheckpoint();
    }
    assertThat(shipUpTo(source.redo().durableLsn())).isFalse();
    assertThat(standby.error()).contains("log nodes");
    server.start();
    write(5);
    ship();
    assertPromotionKeepsAllRows();
  }

  @Test
  void aCopyLargerThanTheRingWaitsForThePageServersAndCanBeStopped() throws IOException {
    start(Mode.VOLUME, Mode.LOG);
    write(60);
    source.kernel().flushAndCheckpoint();
    BaseCopy.DataFile file =
        BaseCopy.list(sourceSite.volume()).stream()
            .filter(f -> f.spaceId() > 2)
            .findFirst()
            .orElseThrow();
    long first = PageId.of(file.spaceId(), 0);
    byte[] pages = BaseCopy.read(sourceSite.volume(), first, 64);
    CopyTarget copy = standbySite.writer().beginCopy();
    for (long bytes = 0; bytes < LogCluster.RING_BYTES * 5 / 4; bytes += pages.length) {
      copy.write(first, pages);
    }
    copy.close();
    assertThatThrownBy(() -> copy.finish(source.redo().checkpoint().lsn(), 0))
        .hasMessageContaining("the base copy was stopped");
    copy(() -> {});
    assertSamePages();
  }

  @Test
  void thePastCanBeReadOnAStandbyAndAfterItsPromotion() throws IOException {
    start(Mode.VOLUME, Mode.VOLUME);
    source.flashback().configure(new Flashback.Limits(Duration.ofHours(1), 0));
    write(2);
    Instant time = Instant.now();
    Consumer<Engine> check =
        engine ->
            Fixture.run(
                engine,
                t ->
                    assertThat(Fixture.ids(Fixture.open(engine, t).asOf(t, time), t, 1))
                        .hasSize(40));
    copy(() -> {});
    standby.bounds(() -> 0, () -> 0);
    source.diagnostics().purgeNow();
    ship();
    try (ReplicaEngine reader = ReplicaEngine.open(standbySite.reader(), CONFIG)) {
      reader.applyTo(standby.received().endLsn());
      reader.serve();
      check.accept(reader);
    }
    stopStandby();
    try (PrimaryEngine promoted = StoredDatabase.open(standbySite.writer(), CONFIG)) {
      promoted.diagnostics().purgeNow();
      check.accept(promoted);
    }
  }
}
