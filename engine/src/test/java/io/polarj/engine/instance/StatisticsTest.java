package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.delete;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.open;
import static io.polarj.engine.instance.Fixture.run;
import static io.polarj.engine.instance.Fixture.setN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.TableStatistics;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.TableDef;
import io.polarj.pfs.local.LocalFileSystem;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StatisticsTest {
  private static final long MINUTE_MILLIS = 60_000;

  @TempDir Path directory;
  private PrimaryEngine primary;

  @BeforeEach
  void create() throws Exception {
    primary = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    Fixture.createTable(primary);
  }

  @AfterEach
  void close() {
    primary.bounds().flushBound(() -> Long.MAX_VALUE);
    primary.close();
  }

  private void load(long from, long to, long distinct, int width) {
    run(
        primary,
        t -> {
          for (long id = from; id < to; id++) {
            insert(primary, t, id, id % distinct, id + "x".repeat(width));
          }
        });
  }

  private TableDef table() {
    return primary.catalog().table(SCHEMA, TABLE);
  }

  private TableStatistics stored(Engine engine) {
    return engine.statistics().of(table());
  }

  private TableStatistics analyze() {
    run(primary, t -> assertThat(primary.statistics().analyze(open(primary, t))).isTrue());
    return stored(primary);
  }

  private long distinctKeys(TableStatistics statistics, int index) {
    return statistics.distinctKeys(table().indexes().get(index), 1).orElseThrow();
  }

  private void refresh(long millisAfterSample) {
    long sampled = stored(primary) == null ? 0 : stored(primary).sampledMillis();
    primary.jobs().statisticsRefresher().refresh(true, sampled + millisAfterSample);
  }

  @Test
  void smallTableIsCountedExactlyWithoutItsDeletedRows() {
    load(0, 3000, 7, 20);
    primary.bounds().purgeHorizon(() -> 0);
    run(primary, t -> delete(primary, t, 5));
    TableStatistics statistics = analyze();
    assertThat(statistics.rows()).isEqualTo(2999);
    assertThat(statistics.distinctValues()).containsExactly(2999L, 7L, 2999L);
    assertThat(distinctKeys(statistics, 0)).isEqualTo(2999);
    assertThat(distinctKeys(statistics, 1)).isEqualTo(7);
    run(
        primary,
        t ->
            assertThat(primary.statistics().sample(open(primary, t)))
                .hasSizeBetween(500, 513)
                .allMatch(row -> row.getLong(1) == row.getLong(0) % 7));
  }

  private long estimate(ToLongFunction<Table> estimate) {
    long[] rows = new long[1];
    run(primary, t -> rows[0] = estimate.applyAsLong(open(primary, t)));
    return rows[0];
  }

  @Test
  void deletingMoreRowsThanARestartEstimatedLeavesAUsableCount() throws Exception {
    long rows = 4000;
    // The short rows fill so few leaves that the estimate's dives miss them.
    load(0, 2500, 7, 0);
    load(2500, rows, 7, 600);
    assertThat(estimate(table -> table.rangeEstimate(table().primary(), KeyRange.ALL)))
        .isLessThan(2500);
    assertThat(analyze().rows()).isNotEqualTo(rows);
    assertThat(estimate(Table::rowCountEstimate)).as("an exact count is kept").isEqualTo(rows);
    primary.close();
    primary = StoredDatabase.open(new LocalFileSystem(directory, false), EngineConfig.small());
    run(primary, t -> LongStream.range(0, 2500).forEach(id -> delete(primary, t, id)));
    assertThat(estimate(Table::rowCountEstimate)).isGreaterThan(500);
    primary.diagnostics().purgeNow();
    analyze();
    assertThat(estimate(Table::rowCountEstimate)).isCloseTo(rows - 2500, withinPercentage(10));
  }

  @Test
  void largeTableIsEstimatedFromFewPages() {
    load(0, 20_000, 1000, 300);
    primary.diagnostics().purgeNow(); // Background purge would add its own page requests.
    long before = primary.status().counters().get("Innodb_buffer_pool_read_requests");
    TableStatistics statistics = analyze();
    long pageReads = primary.status().counters().get("Innodb_buffer_pool_read_requests") - before;
    assertThat(pageReads).isLessThan(1000);
    assertThat(statistics.rows()).isCloseTo(20_000L, withinPercentage(10));
    assertThat(distinctKeys(statistics, 1)).isCloseTo(1000L, withinPercentage(10));
    assertThat(distinctKeys(statistics, 2)).isEqualTo(statistics.rows());
    assertThat(statistics.distinctValues().get(0)).isCloseTo(20_000L, withinPercentage(10));
    assertThat(statistics.distinctValues().get(1)).isBetween(500L, 2000L);
    assertThat(statistics.indexes().get(table().primary().id()).bytes())
        .isBetween(20_000L * 300, 20_000L * 800);
  }

  @Test
  void rowsInOverflowPagesCountButAreNotSampled() {
    primary.dropIndex(SCHEMA, TABLE, "by_u", 1);
    load(0, 10, 2, 50_000);
    TableStatistics statistics = analyze();
    assertThat(statistics.rows()).isEqualTo(10);
    assertThat(statistics.indexes().get(table().primary().id()).bytes()).isGreaterThan(500_000);
    assertThat(statistics.distinctValues(table(), 1)).isEmpty();
    assertThat(distinctKeys(statistics, 1)).isEqualTo(2);
  }

  @Test
  void statisticsSurviveACrash() throws Exception {
    load(0, 100, 7, 0);
    TableStatistics statistics = analyze();
    primary.abandon();
    primary = StoredDatabase.open(new LocalFileSystem(directory, false), EngineConfig.small());
    assertThat(stored(primary)).isEqualTo(statistics);
    run(primary, t -> assertThat(primary.statistics().sample(open(primary, t))).hasSize(100));
  }

  @Test
  void replicaFollowsWhileReadersAndWritersStayOpen() throws Exception {
    load(0, 100, 7, 0);
    TableStatistics first = analyze();
    primary.redo().hold(() -> 0);
    try (ReplicaEngine replica =
        ReplicaEngine.open(new LocalFileSystem(directory, true), EngineConfig.small())) {
      primary.bounds().flushBound(replica::appliedLsn);
      primary.kernel().checkpointer().take();
      primary.kernel().redo().flush();
      replica.applyTo(primary.redo().durableLsn());
      replica.serve();
      assertThat(stored(replica)).isEqualTo(first);

      load(100, 150, 7, 0);
      Transaction writer = begin(primary);
      setN(primary, writer, 1, 2L);
      Transaction reader = begin(replica);
      assertThat(replica.statistics().analyze(open(replica, reader))).isFalse();
      long catalogVersion = replica.catalog().version();
      TableStatistics second = analyze();
      replica.applyTo(primary.redo().durableLsn());
      assertThat(second.rows()).isEqualTo(150);
      assertThat(stored(replica)).isEqualTo(second);
      assertThat(replica.statistics().sample(open(replica, reader))).hasSize(150);
      assertThat(replica.catalog().version()).isEqualTo(catalogVersion);
      reader.commit();
      writer.commit();
    }
  }

  @Test
  void refreshFollowsGrowthAtOnceAndOtherChangesAfterAMinute() {
    load(0, 1000, 7, 0);
    refresh(0);
    TableStatistics first = stored(primary);
    assertThat(first.rows()).isEqualTo(1000);

    load(1000, 1100, 7, 0);
    refresh(MINUTE_MILLIS);
    assertThat(stored(primary)).isSameAs(first);
    run(primary, t -> setN(primary, t, 1, 99L));
    refresh(MINUTE_MILLIS - 1);
    assertThat(stored(primary)).isSameAs(first);
    refresh(MINUTE_MILLIS);
    assertThat(distinctKeys(stored(primary), 1)).isEqualTo(8);

    load(1100, 2000, 7, 0);
    refresh(0);
    TableStatistics last = stored(primary);
    assertThat(last.rows()).isEqualTo(2000);
    refresh(MINUTE_MILLIS);
    assertThat(stored(primary)).isSameAs(last);
  }

  @Test
  void ddlDiscardsColumnStatisticsUntilTheNextRefresh() {
    load(0, 100, 7, 0);
    analyze();
    primary.dropIndex(SCHEMA, TABLE, "by_u", 1);
    assertThat(stored(primary).distinctValues(table(), 1)).isEmpty();
    assertThat(distinctKeys(stored(primary), 1)).isEqualTo(7);
    run(primary, t -> assertThat(primary.statistics().sample(open(primary, t))).isEmpty());
    refresh(0);
    assertThat(stored(primary).distinctValues(table(), 1)).hasValue(7);
  }

  @Test
  void refreshSkipsALockedTable() {
    Transaction holder = begin(primary);
    primary.lockTable(holder, SCHEMA, TABLE, true);
    refresh(0);
    assertThat(stored(primary)).isNull();
    holder.commit();
    refresh(0);
    assertThat(stored(primary)).isNotNull();
  }

  @Test
  void tableOptionOverridesTheDefault() {
    TableDef on =
        primary.createTable(Fixture.table("on").withOptions(Map.of("STATS_AUTO_RECALC", "1")));
    TableDef off =
        primary.createTable(Fixture.table("off").withOptions(Map.of("STATS_AUTO_RECALC", "0")));
    primary.jobs().statisticsRefresher().refresh(false, 0);
    assertThat(primary.statistics().of(on)).isNotNull();
    assertThat(stored(primary)).isNull();
    refresh(0);
    assertThat(stored(primary)).isNotNull();
    assertThat(primary.statistics().of(off)).isNull();
  }

  @Test
  void refreshRemovesTheStatisticsOfADroppedTable() throws Exception {
    analyze();
    TableDef dropped = table();
    primary.dropTable(SCHEMA, TABLE, 1);
    primary.jobs().statisticsRefresher().refresh(false, 0);
    primary.close();
    primary = StoredDatabase.open(new LocalFileSystem(directory, false), EngineConfig.small());
    assertThat(primary.statistics().of(dropped)).isNull();
  }
}
