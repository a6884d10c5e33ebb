package io.polarj.engine.instance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.buffer.Eviction;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.logservice.LogExport;
import io.polarj.engine.logservice.LogStorage;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.storage.LogCluster;
import io.polarj.engine.storage.LogCluster.Host;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The engine on page servers whose disks are full or damaged. */
@Tag("heavy")
class PageServerFaultTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(16L << 20, 2 << 20, 64 << 20, 4 << 20, 50, 2);
  private static final String UNDO = "/pages/" + Tablespaces.UNDO;
  private static final String TABLE = "/pages/" + Tablespaces.FIRST_TABLE;
  private static final int PAGE = PageLayout.PAGE_BYTES;

  private final LogCluster cluster = new LogCluster();
  private final List<Host> servers = cluster.pageServers();
  private final Host first = servers.getFirst();
  private final PrimaryEngine engine =
      StoredDatabase.create(cluster.writer(), CONFIG, FormatLevel.NEWEST);
  private final Blobs table = Blobs.create(engine, "t");

  @AfterEach
  void close() {
    engine.abandon();
    cluster.close();
  }

  private static void awaitThat(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(20)).atMost(Duration.ofMinutes(1)).until(condition);
  }

  private void awaitStored() {
    long lsn = engine.kernel().redo().newestLsn();
    awaitThat(() -> cluster.storedLsn() >= lsn);
  }

  /** Also replaces the doublewrite file, from which a start would restore the table's pages. */
  private void storeRows() {
    table.putAll(100, 1000, 1);
    engine.diagnostics().purgeNow();
    awaitStored();
    engine.createSchema("other");
    awaitStored();
  }

  private byte[] content(Host server, String path) throws IOException {
    if (!cluster.disk(server).exists(path)) {
      return new byte[0];
    }
    try (PolarFile file = cluster.disk(server).open(path, Set.of(OpenMode.READ))) {
      byte[] bytes = new byte[(int) file.size()];
      file.read(0, MemorySegment.ofArray(bytes));
      return bytes;
    }
  }

  private void changePage(int pageNo, Consumer<MemorySegment> change) throws IOException {
    MemorySegment page = MemorySegment.ofArray(new byte[PAGE]);
    try (PolarFile file = cluster.disk(first).open(TABLE, Set.of(OpenMode.WRITE))) {
      file.read((long) pageNo * PAGE, page);
      change.accept(page);
      file.write((long) pageNo * PAGE, page);
      file.sync();
    }
  }

  private List<String> compareCopies() throws IOException {
    return ((LogStorage) cluster.reader()).compareCopies();
  }

  @Test
  void serversWithFullDisksServeReadsEvenAfterARestartAndThenResume() throws IOException {
    storeRows();
    servers.forEach(server -> cluster.disk(server).full(true));
    table.putAll(200, 1000, 2);
    first.stop();
    cluster.disk(first).full(true);
    first.start();
    awaitThat(() -> servers.stream().allMatch(server -> cluster.status(server).outOfSpace()));
    Eviction.evictAll(engine.kernel().pool());
    assertThat(table.contents()).hasSize(200);
    assertThat(compareCopies()).isEmpty();

    servers.forEach(server -> cluster.disk(server).full(false));
    awaitStored();
    assertThat(servers).noneMatch(server -> cluster.status(server).outOfSpace());
    assertThat(compareCopies()).isEmpty();
  }

  @Test
  void fullServersStopNewWorkAndFreeADroppedTableEvenAcrossARestart() throws IOException {
    storeRows();
    Blobs kept = Blobs.create(engine, "kept");
    Blobs filler = Blobs.create(engine, "filler");
    servers.forEach(server -> cluster.disk(server).full(true));
    table.putAll(10, 1000, 2);
    AtomicInteger version = new AtomicInteger();
    awaitThat(() -> {
      try {
        filler.putAll(100, 1000, version.incrementAndGet());
        return false;
      } catch (EngineException.NoSpace e) {
        assertThat(e).hasMessageContaining("page servers: their disks are full");
        return true;
      }
    });
    TableDef unanalyzed = engine.catalog().table(Fixture.SCHEMA, "kept");
    engine.jobs().statisticsRefresher().refresh(true, 0);
    assertThat(engine.statistics().of(unanalyzed)).isNull();

    engine.dropTable(Fixture.SCHEMA, "t", 5);
    for (Host server : servers) {
      awaitThat(() -> !cluster.disk(server).exists(TABLE));
    }
    for (Host server : servers) {
      server.stop();
      cluster.disk(server).full(false);
      server.start();
    }

    awaitThat(() -> !engine.kernel().throttle().refusesNewWork());
    kept.putAll(200, 1000, 0);
    engine.jobs().statisticsRefresher().refresh(true, 0);
    assertThat(engine.statistics().of(unanalyzed)).isNotNull();
    awaitStored();
    Eviction.evictAll(engine.kernel().pool());
    assertThat(kept.contents()).hasSize(200);
    assertThat(compareCopies()).isEmpty();
  }

  @Test
  void theScrubRestoresAZeroedPageATruncatedFileAndALostFile() throws IOException {
    storeRows();
    Callable<Boolean> repaired =
        () -> Arrays.equals(content(first, TABLE), content(servers.getLast(), TABLE));
    assertThat(content(first, TABLE)).hasSizeGreaterThan(5 * PAGE);
    changePage(2, page -> page.fill((byte) 0));
    awaitThat(repaired);

    try (PolarFile file = cluster.disk(first).open(TABLE, Set.of(OpenMode.WRITE))) {
      file.truncate(3 * PAGE + 100);
    }
    awaitThat(repaired);

    first.stop();
    cluster.disk(first).unlink(TABLE);
    first.start();
    awaitThat(repaired);
  }

  @Test
  void theUndoFileShrinksAndACopyThatBeganEarlierStillRecovers() throws IOException {
    table.fillUndo();
    engine.kernel().flushAndCheckpoint();
    awaitStored();
    assertThat(content(first, UNDO)).hasSizeGreaterThan(5 << 20);
    FaultyFileSystem clone = cluster.volume().afterPowerLoss(new Random(1));
    table.putAll(1, 1000, 2); // Changes the last undo page without initializing it.

    Blobs.shrinkUndo(engine);
    awaitStored();
    first.stop();
    first.start();
    for (Host server : servers) {
      awaitThat(() -> content(server, UNDO).length <= 2 << 20);
    }
    LogExport.fillClone(cluster.on(clone));
    try (PrimaryEngine copy = StoredDatabase.open(clone, CONFIG)) {
      assertThat(copy.diagnostics().check()).isEmpty();
      assertThat(table.on(copy).contents()).isEqualTo(table.contents());
    }

    table.fillUndo();
    awaitStored();
    Eviction.evictAll(engine.kernel().pool());
    assertThat(engine.diagnostics().check()).isEmpty();
    assertThat(compareCopies()).isEmpty();
  }

  @Test
  void theComparisonIgnoresConcurrentChangesAndFindsAValidPageThatDiffers() throws IOException {
    storeRows();
    CompletableFuture<Void> load =
        Fixture.later(() -> {
          for (int i = 0; i < 15; i++) {
            Blobs.create(engine, "busy").putAll(100, 1000, i);
            engine.dropTable(Fixture.SCHEMA, "busy", 5);
          }
        });
    do {
      assertThat(compareCopies()).isEmpty();
    } while (!load.isDone());
    load.join();

    changePage(
        2,
        page -> {
          PageBytes.setLsn(page, PageBytes.lsn(page) - 1);
          PageBytes.seal(page);
        });
    assertThat(compareCopies())
        .singleElement()
        .asString()
        .contains("page 2 of /data/t16.pjt", first.member().address() + " has LSN");
  }
}
