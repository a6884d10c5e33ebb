package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.open;
import static io.polarj.engine.instance.Fixture.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.Transaction;
import io.polarj.engine.buffer.Tablespaces;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.mtr.Latch;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.PageRef;
import io.polarj.engine.page.PageId;
import io.polarj.engine.page.PageLayout;
import io.polarj.engine.page.PageType;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.engine.schema.TypeKind;
import io.polarj.engine.space.TraceList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** From format level 0.7, the work in progress at a crash determines what the cleanup reads. */
@NullMarked
final class RecordedLeaksTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(2L << 20, 256 << 10, 4 << 20, 1 << 20, 50, 2);
  private static final IndexDef INDEX =
      new IndexDef(0, "more", false, false, List.of(new IndexColumn(2, 700)));

  /** More pages than one mini-transaction writes or frees. */
  private static final int LONG_VALUE = 300_000;

  private final Random random = new Random(1);
  private FaultyFileSystem files = new FaultyFileSystem();
  private PrimaryEngine engine = StoredDatabase.create(files, CONFIG);
  private int space;

  @AfterEach
  void stop() {
    engine.abandon();
  }

  private void createTable(IndexStructure structure) {
    engine.createSchema(SCHEMA);
    TableDef def = Fixture.table(TABLE);
    List<ColumnDef> columns = new ArrayList<>(def.columns());
    columns.set(
        2,
        ColumnDef.of(
            "u",
            new ColumnType(TypeKind.VARBINARY, false, LONG_VALUE, 0, Collation.BINARY, List.of()),
            true));
    def = new TableDef(0, 0, SCHEMA, TABLE, columns, def.indexes().subList(0, 1), def.options());
    space =
        (int) engine.createTable(TableStorage.DEFAULT.withStructure(structure).applyTo(def)).id();
  }

  private Object[] row(long id, int bytes) {
    byte[] value = new byte[bytes];
    random.nextBytes(value);
    return new Object[] {id, id, value};
  }

  private void insert(long firstId, int rows, int bytes) {
    run(
        engine,
        t ->
            LongStream.range(firstId, firstId + rows)
                .forEach(id -> open(engine, t).insert(t, row(id, bytes))));
  }

  private void update(Transaction transaction, Object[] row) {
    open(engine, transaction)
        .update(transaction, Fixture.locked(engine, transaction, (long) row[0]), row);
  }

  @ParameterizedTest
  @EnumSource
  void noCrashBetweenTheStepsOfAWriteLeavesALeak(IndexStructure structure) {
    createTable(structure);
    crashAtEveryStep(() -> {
      insert(0, 1, LONG_VALUE);
      insert(1, 6, 3500);
      Object[] row = row(0, 40_000);
      run(engine, t -> update(t, row));
      run(engine, t -> update(t, new Object[] {0L, -1L, row[2]})); // Replaces the first page.
      Transaction undone = Fixture.begin(engine);
      update(undone, row(0, 10));
      undone.rollback();
      run(engine, t -> LongStream.range(0, 7).forEach(id -> Fixture.delete(engine, t, id)));
      engine.diagnostics().purgeNow();
    });
  }

  @ParameterizedTest
  @EnumSource
  void noCrashBetweenTheStepsOfDdlOrACompactionLeavesALeak(IndexStructure structure) {
    createTable(structure);
    insert(0, 30, 800);
    insert(30, 2, 20_000);
    crashAtEveryStep(() -> {
      engine.diagnostics().compactLsmTrees();
      engine.createIndex(SCHEMA, TABLE, INDEX, 2);
      engine.dropIndex(SCHEMA, TABLE, "more", 2);
      Fixture.convert(engine, TableStorage.DEFAULT);
    });
    engine.diagnostics().purgeNow();
    restart();
    assertThat(engine.maintenance().reclaimer.searches(space)).isFalse();
  }

  /** Recovers a copy of the volume whenever the work latches a page after new redo. */
  private void crashAtEveryStep(Runnable work) {
    Thread worker = Thread.currentThread();
    List<String> findings = new ArrayList<>();
    long[] crashedLsn = {0};
    long[] reclaimed = {0};
    engine
        .kernel()
        .hooks()
        .beforeChange(_ -> {
          long lsn = engine.kernel().redo().newestLsn();
          if (Thread.currentThread() == worker && lsn > crashedLsn[0]) {
            crashedLsn[0] = lsn;
            engine.kernel().redo().flush();
            PrimaryEngine copy = StoredDatabase.open(files.afterPowerLoss(random), CONFIG);
            try {
              findingsOf(copy).forEach(finding -> findings.add("LSN " + lsn + ": " + finding));
              reclaimed[0] += counter(copy, "Polarj_reclaimed_pages");
            } finally {
              copy.abandon();
            }
          }
        });
    work.run();
    engine.kernel().hooks().beforeChange(null);
    assertThat(findings).isEmpty();
    assertThat(findingsOf(engine)).isEmpty();
    assertThat(reclaimed[0]).isPositive();
  }

  private static List<String> findingsOf(PrimaryEngine recovered) {
    recovered.diagnostics().awaitRollbackOfLosers();
    List<String> findings = new ArrayList<>();
    recovered
        .diagnostics()
        .unreachablePages()
        .forEach((file, pages) -> findings.add(file + " leaks " + pages));
    findings.addAll(recovered.diagnostics().check());
    return findings;
  }

  private static long counter(PrimaryEngine source, String name) {
    return Objects.requireNonNull(source.status().counters().get(name));
  }

  private void restart() {
    engine.kernel().redo().flush();
    engine.abandon();
    files = files.afterPowerLoss(random);
    engine = StoredDatabase.open(files, CONFIG);
  }

  /** Leaves what a crash leaves before a record refers to its chain. */
  private void detachChain() {
    try (Mtr mtr = engine.kernel().begin()) {
      PageRef page = mtr.allocate(space, PageType.OVERFLOW);
      mtr.putInt(page, PageLayout.NEXT, PageLayout.NO_PAGE);
      mtr.detachChain(page.pageId());
      mtr.commit();
    }
  }

  private void leak() {
    try (Mtr mtr = engine.kernel().begin()) {
      mtr.allocate(space, PageType.BTREE_LEAF);
      mtr.commit();
    }
  }

  @Test
  void theNextAllocationFreesALeakWithoutReadingTheTable() {
    createTable(IndexStructure.BTREE);
    int rows = 0;
    for (int size : new int[] {4, 40}) {
      insert(rows, size - rows, LONG_VALUE);
      rows = size;
      detachChain();
      engine.diagnostics().purgeNow();
      engine.close();
      engine = StoredDatabase.open(files, CONFIG);
      restart();
      insert(-size, 1, 20_000);
      engine.maintenance().reclaimer.await();
      engine.maintenance().freeQueue.drain();
      assertThat(engine.maintenance().reclaimer.searches(space)).isFalse();
      assertThat(counter(engine, "Polarj_reclaimed_pages")).isOne();
      assertThat(
              counter(engine, "Innodb_buffer_pool_reads")
                  + counter(engine, "Innodb_buffer_pool_read_ahead"))
          .as("%d rows", size)
          .isLessThan(20);
      assertThat(findingsOf(engine)).isEmpty();
    }
  }

  @Test
  void aSearchLeavesTheDetachedPagesToTheFreeQueue() {
    createTable(IndexStructure.BTREE);
    engine.kernel().spaces().traceList().hold(space);
    leak();
    detachChain();
    restart();
    assertThat(engine.maintenance().reclaimer.searches(Tablespaces.UNDO)).isFalse();
    assertThat(findingsOf(engine)).isEmpty();
    assertThat(counter(engine, "Polarj_reclaimed_pages")).isEqualTo(2);
    restart();
    assertThat(engine.maintenance().reclaimer.searches(space)).isFalse();
  }

  @Test
  void aFullTraceListMakesTheNextStartSearchEverywhere() {
    createTable(IndexStructure.BTREE);
    TraceList list = engine.kernel().spaces().traceList();
    IntStream.range(1000, 2100).forEach(list::hold);
    list.hold(space);
    leak();
    restart();
    assertThat(findingsOf(engine)).isEmpty();
    restart();
    assertThat(engine.maintenance().reclaimer.searches(space)).isFalse();
    assertThat(engine.maintenance().reclaimer.searches(1000)).isFalse();
  }

  @Test
  void aFullListOfDetachedPagesMakesTheNextStartSearchItsTablespace() {
    createTable(IndexStructure.BTREE);
    IntStream.range(0, 3010).forEach(_ -> detachChain());
    restart();
    assertThat(findingsOf(engine)).isEmpty();
    assertThat(counter(engine, "Polarj_reclaimed_pages")).isEqualTo(3010);
  }

  @Test
  void aDamagedHeaderFailsTheFreeingOfAPageAndNotTheEngine() {
    createTable(IndexStructure.BTREE);
    try (Mtr mtr = engine.kernel().begin()) {
      mtr.setType(mtr.fix(PageId.of(space, 0), Latch.EXCLUSIVE), PageType.UNDO);
      mtr.commit();
    }
    try (Mtr mtr = engine.kernel().begin()) {
      mtr.free(mtr.fix(PageId.of(space, 1), Latch.EXCLUSIVE));
      assertThatThrownBy(mtr::commit).isInstanceOf(EngineException.Corruption.class);
    }
    assertThat(engine.redo().healthy()).isTrue();
  }

  @Test
  void aDetachedPageThatIsInUseIsReportedAsDamage() {
    createTable(IndexStructure.BTREE);
    try (Mtr mtr = engine.kernel().begin()) {
      mtr.detach(PageId.of(space, 1));
      mtr.commit();
    }
    assertThat(engine.diagnostics().check()).singleElement().asString().contains("detached");
  }
}
