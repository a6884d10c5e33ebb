package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.open;
import static io.polarj.engine.instance.Fixture.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.engine.api.Row;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.buffer.Frame;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageSet;
import io.polarj.engine.page.PageType;
import io.polarj.engine.reclaim.FreeQueue;
import io.polarj.engine.reclaim.PageReclaimer;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.space.DatabaseHeader;
import io.polarj.engine.space.SpaceMap;
import io.polarj.platform.FormatLevel;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The search of all tablespaces, after a primary that started below format level 0.7. */
final class PageReclaimTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(2L << 20, 256 << 10, 4 << 20, 1 << 20, 50, 2);
  private static final int LONG_VALUE = 40_000;

  private final Random random = new Random(1);
  private FaultyFileSystem fileSystem = new FaultyFileSystem();
  private PrimaryEngine engine;
  private int space;

  @BeforeEach
  void createTableWithLongValues() {
    engine = StoredDatabase.create(fileSystem, CONFIG, FormatLevel.V0_6);
    engine.createSchema(SCHEMA);
    TableDef def = Fixture.table(TABLE);
    space = (int) engine.createTable(def.withIndexes(def.indexes().subList(0, 2))).id();
    run(
        engine,
        t -> {
          for (long id = 0; id < 3000; id++) {
            open(engine, t).insert(t, row(id, id % 500 == 0 ? LONG_VALUE : 20));
          }
        });
  }

  @AfterEach
  void stop() {
    engine.abandon();
  }

  private Object[] row(long id, int bytes) {
    byte[] value = new byte[bytes];
    random.nextBytes(value);
    return new Object[] {id, random.nextLong(), value};
  }

  private void rewrite(Transaction transaction, long id) {
    Row current = Fixture.locked(engine, transaction, id);
    open(engine, transaction).update(transaction, current, row(id, LONG_VALUE));
  }

  private void restart() {
    engine.abandon();
    fileSystem = fileSystem.afterPowerLoss(random);
    engine = StoredDatabase.open(fileSystem, CONFIG);
    engine.diagnostics().awaitRollbackOfLosers();
  }

  private long reclaimed() {
    assertThat(engine.diagnostics().unreachablePages()).isEmpty();
    assertThat(engine.diagnostics().check()).isEmpty();
    return engine.status().counters().get("Polarj_reclaimed_pages");
  }

  private void leak(int spaceId, PageType type) {
    Mtr mtr = engine.kernel().begin();
    mtr.allocate(spaceId, type);
    engine.kernel().redo().waitDurable(mtr.commit());
  }

  @Test
  void leaksInEveryTablespaceAreFreedAndLiveUndoIsKept() {
    Transaction loser = Fixture.begin(engine);
    rewrite(loser, 500);
    leak(space, PageType.OVERFLOW);
    leak(space, PageType.FREE);
    leak(Tablespaces.UNDO, PageType.OVERFLOW);
    leak(Tablespaces.DICTIONARY, PageType.BTREE_LEAF);
    restart();
    assertThat(reclaimed()).isEqualTo(4);
  }

  @Test
  void noCrashPointOfIndexDdlOrLongValuesLeavesALeak() {
    IndexDef index = new IndexDef(0, "more", false, false, List.of(new IndexColumn(2, 16)));
    long reclaimed = 0;
    for (int point = 1; point <= 40; point += 3) {
      fileSystem.failAt(fileSystem.changes() + point);
      try {
        while (true) {
          if (engine.catalog().table(SCHEMA, TABLE).indexes().size() == 2) {
            engine.createIndex(SCHEMA, TABLE, index, 2);
          }
          run(engine, t -> rewrite(t, 500L * random.nextInt(6)));
          engine.dropIndex(SCHEMA, TABLE, "more", 2);
        }
      } catch (EngineException.StorageFailure powerLoss) {
        restart();
      }
      reclaimed += reclaimed();
    }
    assertThat(reclaimed).isPositive();
  }

  /** The chain is unreachable when the trace runs, but its owner is about to free it. */
  @Test
  void pagesThatAreDetachedAfterTheStartAreLeftToTheirOwner() {
    Kernel kernel = engine.kernel();
    kernel.spaces().create(1000);
    Mtr mtr = kernel.begin();
    int root = BTree.create(mtr, 1000, 1001);
    mtr.commit();
    byte[] key = {1};
    BTree tree = new BTree(kernel, kernel.treeLatches(), 1000, root, 1001);
    tree.put(key, new byte[LONG_VALUE]);
    PageSet chain = tree.check().overflowPages();
    leak(1000, PageType.OVERFLOW);
    engine.abandon();

    try (Kernel reopened =
        Kernel.open(fileSystem, CONFIG.kernel(), Kernel.Environment.STANDALONE)) {
      PageReclaimer reclaimer = new PageReclaimer(reopened, new FreeQueue(reopened));
      Mtr detach = reopened.begin();
      detach.setType(detach.fix(PageId.of(1000, root), Latch.EXCLUSIVE), PageType.FREE);
      detach.commit();
      reclaimer.start(Map.of(1000, List.of(root)));
      reclaimer.await();
      assertThat(reclaimer.reclaimedPages()).isEqualTo(1);
      assertThat(SpaceMap.read(reopened, 1000).free().stream()).noneMatch(chain::contains);
    }
  }

  @Test
  void anInterruptedSearchResumesAfterAnUpgrade() {
    TableDef def = Fixture.table("later");
    int later = (int) engine.createTable(def.withIndexes(def.indexes().subList(0, 1))).id();
    leak(space, PageType.OVERFLOW);
    engine.raiseFormatLevel(FormatLevel.V0_7);
    leak(later, PageType.OVERFLOW);
    engine.abandon();

    Kernel kernel = Kernel.open(fileSystem, CONFIG.kernel(), Kernel.Environment.STANDALONE);
    PageReclaimer reclaimer = new PageReclaimer(kernel, new FreeQueue(kernel));
    Frame header = kernel.pool().fix(PageId.of(later, 0));
    long stamp = header.latch().writeLock(); // The search cannot begin in that table.
    try {
      reclaimer.start(Map.of(space, List.of(1, 2), later, List.of(1)));
      await().atMost(Duration.ofMinutes(2)).until(() -> DatabaseHeader.TRACE_FROM.read(kernel) > 0);
      kernel.redo().flush();
      fileSystem = fileSystem.afterPowerLoss(random);
    } finally {
      header.latch().unlockWrite(stamp);
      kernel.pool().unfix(header);
      reclaimer.stop();
      kernel.abandon();
    }

    engine = StoredDatabase.open(fileSystem, CONFIG);
    assertThat(engine.maintenance().reclaimer.searches(space)).isFalse();
    assertThat(reclaimed()).isOne();
    engine.kernel().redo().flush();
    restart();
    assertThat(engine.maintenance().reclaimer.searches(later)).isFalse();
  }

  @Test
  void onlyAStartAfterACleanShutdownSkipsThePass() {
    assertThat(reclaimed()).isZero();
    leak(space, PageType.OVERFLOW);
    engine.close();
    engine = StoredDatabase.open(fileSystem, CONFIG);
    assertThat(engine.diagnostics().unreachablePages()).hasSize(1);
    assertThat(DatabaseHeader.NO_LEAKS.read(engine.kernel())).isZero();
    engine.kernel().redo().flush();
    restart();
    assertThat(reclaimed()).isEqualTo(1);
  }
}
