package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.INTEGER;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.instance.Ledger.Change;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.Clock;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A long build continues after it has lost its primary, and does not hold purge back (D5). */
@NullMarked
@Tag("slow")
class ResumedBuildTest {
  /** The pool is so small that the table needs several stages. */
  private static final EngineConfig CONFIG =
      new EngineConfig(1L << 20, 4 << 20, 4 << 20, 16 << 20, 50, 2);

  private static final int ROWS = 45_000;
  private static final String READING = "reading rows";
  private static final String MERGING = "building indexes";
  private static final Pattern PERCENT = Pattern.compile("\\d+");

  private final Random random = new Random(Long.getLong("polarj.seed", 1));
  private final AtomicLong skippedNanos = new AtomicLong();
  private FaultyFileSystem files = new FaultyFileSystem();
  private PrimaryEngine engine = StoredDatabase.create(files, CONFIG);

  @AfterEach
  void stop() {
    engine.abandon();
  }

  @ParameterizedTest
  @CsvSource({"ADD_INDEXES, true", "REBUILD, true", "REBUILD, false"})
  void buildEndsAlthoughNoAttemptIsLongEnough(Change change, boolean primaryKey) {
    Ledger ledger = new Ledger(engine, primaryKey, ROWS, random.nextLong());

    assertThat(attemptsUntilAltered(change, ledger)).isGreaterThan(3);
    ledger.tryWrites(100);
    assertThat(Ledger.read(engine)).isEqualTo(ledger.committed);
    assertNothingIsLeft();
  }

  @ParameterizedTest
  @CsvSource({"0, 5, true", "0, 3, false", "4, 7, true", "40, 0, true"})
  void moveOfRowsEndsAlthoughNoAttemptIsLongEnough(int before, int after, boolean primaryKey) {
    Ledger ledger = new Ledger(engine, primaryKey, ROWS, random.nextLong());
    if (before > 0) {
      alter(it -> Ledger.repartitioned(plainCopy(it), before), _ -> {});
    }

    assertThat(
            attemptsUntilAltered(
                it -> Ledger.repartitioned(Change.REBUILD.apply(it), after), ledger))
        .isGreaterThan(3);
    ledger.tryWrites(100);
    assertThat(Ledger.read(engine)).isEqualTo(ledger.committed);
    assertNothingIsLeft();
  }

  @Test
  void resumedMoveSkipsAndCountsTheRowsOfTheFirstAttempt() {
    Ledger ledger = new Ledger(engine, true, ROWS, 1);
    alter(it -> Ledger.repartitioned(plainCopy(it), 2), _ -> {});
    Function<Engine, TableChange> reorganize =
        it -> Ledger.repartitioned(new TableChange(Ledger.NAME, def(it), null), 3);
    attempt(reorganize, ledger, state -> state.contains(MERGING));
    ledger.tryWrites(100);
    List<String> states = new ArrayList<>();
    long[] rows = {0};

    ObservedDdl.alter(
        engine,
        reorganize.apply(engine),
        tables -> rows[0] = tables.apply(Ledger.NAME).rowCountEstimate(),
        states::add);

    assertThat(states).noneMatch(state -> state.contains(READING));
    assertThat(rows[0]).isEqualTo(ledger.committed.size());
    assertThat(Ledger.read(engine)).isEqualTo(ledger.committed);
    assertNothingIsLeft();
  }

  @Test
  void expiredMoveReleasesItsLeaves() {
    Ledger ledger = new Ledger(engine, true, ROWS, 1);
    attempt(it -> Ledger.repartitioned(plainCopy(it), 5), ledger, state -> state.contains(MERGING));
    purge();
    assertThat(tableFiles()).isGreaterThan(5);

    skippedNanos.addAndGet(BuildCheckpoints.WAIT_LIMIT.toNanos());

    assertNothingIsLeft();
  }

  @ParameterizedTest
  @CsvSource({"ADD_INDEXES, 0", "REBUILD, 0", "REBUILD, 3"})
  void failedBuildReleasesItsStages(Change change, int leaves) {
    Ledger ledger = new Ledger(engine, true, ROWS, 1);
    RuntimeException killed = new EngineException.Interrupted();

    assertThatThrownBy(() ->
            alter(
                it ->
                    leaves == 0 ? change.apply(it) : Ledger.repartitioned(change.apply(it), leaves),
                state -> {
                  if (state.contains(MERGING) && percent(state) > 40) {
                    throw killed;
                  }
                }))
        .hasRootCause(killed);

    assertThat(Ledger.read(engine)).isEqualTo(ledger.committed);
    assertNothingIsLeft();
  }

  @Test
  void stagedMoveKeepsTheLongestKeysAndLongValues() {
    List<ColumnDef> columns =
        List.of(
            ColumnDef.of("id", ColumnType.of(TypeKind.BIGINT), false),
            ColumnDef.of("k", ColumnType.varchar(4000).withCollation(Collation.DEFAULT), false),
            ColumnDef.of("l", ColumnType.varchar(4000).withCollation(Collation.DEFAULT), false),
            ColumnDef.of("v", ColumnType.of(TypeKind.BLOB), false));
    List<IndexDef> indexes =
        List.of(
            new IndexDef(0, "PRIMARY", true, true, List.of(new IndexColumn(2, 0))),
            new IndexDef(0, "k", false, false, List.of(new IndexColumn(1, 0))));
    engine.createSchema(SCHEMA);
    engine.createTable(new TableDef(0, 0, SCHEMA, TABLE, columns, indexes, Map.of()));
    List<Object[]> rows = new ArrayList<>();
    for (long id = 0; id < 200; id++) {
      byte[] value = new byte[random.nextInt(150_000)];
      random.nextBytes(value);
      rows.add(new Object[] {id, "k".repeat(2000), "l".repeat(700 + (int) id), value});
    }
    Fixture.run(
        engine,
        writer ->
            rows.forEach(
                row -> engine.openTableToWrite(writer, SCHEMA, TABLE).insert(writer, row)));
    List<String> states = new ArrayList<>();
    List<Object[]> moved = new ArrayList<>();

    ObservedDdl.alter(
        engine,
        Ledger.repartitioned(plainCopy(engine), 3),
        tables -> tables.apply(Ledger.NAME).forEachRow(moved::add),
        states::add);

    assertThat(states).anyMatch(state -> state.contains("sorting"));
    moved.sort(Comparator.comparing(row -> (Long) row[0]));
    assertThat(moved).containsExactlyElementsOf(rows);
    assertNothingIsLeft();
  }

  private static TableDef def(Engine engine) {
    return engine.catalog().table(SCHEMA, TABLE);
  }

  private static TableChange plainCopy(Engine engine) {
    return new TableChange(Ledger.NAME, def(engine), TableChange.SAME_ROWS);
  }

  private int attemptsUntilAltered(Function<Engine, TableChange> change, Ledger ledger) {
    int attempts = 0;
    do {
      assertThat(++attempts).isLessThan(100);
      ledger.tryWrites(20);
      AtomicInteger phasesLeft = new AtomicInteger(random.nextInt(1, 14));
      AtomicReference<String> phase = new AtomicReference<>("");
      attempt(
          change,
          ledger,
          state -> {
            String name = PERCENT.matcher(state).replaceAll("");
            return !name.equals(phase.getAndSet(name)) && phasesLeft.decrementAndGet() == 0;
          });
    } while (!isAltered());
    return attempts;
  }

  @ParameterizedTest
  @EnumSource(names = {"ADD_INDEXES", "REBUILD"})
  void secondAttemptSkipsTheRowsOfTheFirst(Change change) {
    Ledger ledger = new Ledger(engine, true, ROWS, 1);
    attempt(change, ledger, state -> state.contains(READING) && percent(state) == 99);

    assertThat(percents(change, READING)).allMatch(percent -> percent > 50);
    assertThat(Ledger.read(engine)).isEqualTo(ledger.committed);
    assertNothingIsLeft();
  }

  @Test
  void progressContinuesWithinAnIndex() {
    Ledger ledger = new Ledger(engine, true, ROWS, 1);
    attempt(Change.ADD_INDEXES, ledger, state -> state.contains(MERGING) && percent(state) > 27);

    assertThat(percents(Change.ADD_INDEXES, MERGING).getFirst()).isGreaterThan(10);
  }

  @Test
  void progressContinuesWithinTheRowsOfAMove() {
    Ledger ledger = new Ledger(engine, true, ROWS, 1);
    Function<Engine, TableChange> move = it -> Ledger.repartitioned(plainCopy(it), 3);
    attempt(move, ledger, state -> state.contains(MERGING) && percent(state) > 30);
    List<String> states = new ArrayList<>();

    alter(move, states::add);

    assertThat(states.stream().filter(it -> it.contains(MERGING)).map(it -> percent(it)))
        .first(INTEGER)
        .isGreaterThan(15);
  }

  @Test
  void buildRestartsBelowLevel07() {
    engine.abandon();
    files = new FaultyFileSystem();
    engine = StoredDatabase.create(files, CONFIG, FormatLevel.V0_6);
    attempt(Change.REBUILD, new Ledger(engine, true, ROWS, 1), state -> state.contains(MERGING));

    assertNothingIsLeft();
    assertThat(percents(Change.REBUILD, READING)).anyMatch(percent -> percent > 0 && percent < 10);
  }

  @Test
  void purgeAdvancesDuringTheScanAndTheMerge() {
    Ledger ledger = new Ledger(engine, true, ROWS, 1);
    AtomicLong purged = new AtomicLong(purge());
    List<String> advancedAt = new ArrayList<>();
    alter(
        Change.ADD_INDEXES,
        state -> {
          ledger.tryWrites(2);
          long now = purge();
          if (percent(state) > 0 && purged.getAndSet(now) < now) {
            advancedAt.add(state);
          }
        });

    assertThat(advancedAt).anyMatch(state -> state.contains(READING) && percent(state) > 50);
    assertThat(advancedAt).anyMatch(state -> state.contains(MERGING));
  }

  @ParameterizedTest
  @EnumSource(names = {"ADD_INDEXES", "REBUILD"})
  void duplicateThatIsCommittedBetweenAttemptsFailsTheBuild(Change change) {
    Ledger ledger = new Ledger(engine, true, ROWS, 1);
    attempt(change, ledger, state -> state.contains(MERGING));
    ledger.write(3L, 5_000_000L, ROWS - 3L, 5_000_000L);

    assertThatThrownBy(() -> alter(change, _ -> {}))
        .isInstanceOf(EngineException.DuplicateKey.class)
        .hasMessageContaining("5000000");
    assertThat(isAltered()).isFalse();
    assertNothingIsLeft();
  }

  @ParameterizedTest
  @EnumSource(names = {"ADD_INDEXES", "REBUILD"})
  void checkpointWaitsForALimitedTime(Change change) {
    Ledger ledger = new Ledger(engine, true, ROWS, 1);
    attempt(change, ledger, state -> state.contains(MERGING));
    ledger.tryWrites(20);
    long held = purge();
    assertThat(tableFiles()).isGreaterThan(1);

    skippedNanos.addAndGet(BuildCheckpoints.WAIT_LIMIT.toNanos());

    assertNothingIsLeft();
    assertThat(purge()).isGreaterThan(held);
  }

  @ParameterizedTest
  @CsvSource({"ADD_INDEXES, REBUILD", "REBUILD, ADD_INDEXES"})
  void anotherChangeDiscardsTheCheckpoint(Change first, Change second) {
    Ledger ledger = new Ledger(engine, true, ROWS, 1);
    attempt(first, ledger, state -> state.contains(MERGING));

    assertThat(percents(second, READING)).anyMatch(percent -> percent > 0 && percent < 10);
    assertThat(Ledger.read(engine)).isEqualTo(ledger.committed);
    assertNothingIsLeft();
  }

  @ParameterizedTest
  @EnumSource(names = {"ADD_INDEXES", "REBUILD"})
  void droppedTableLeavesNoCheckpoint(Change change) {
    attempt(change, new Ledger(engine, true, ROWS, 1), state -> state.contains(MERGING));

    engine.dropTable(SCHEMA, TABLE, 60);
    engine.createTable(Fixture.table(TABLE));

    assertNothingIsLeft();
  }

  /** Runs the change beside a writer. The power fails soon after the first matching report. */
  private void attempt(
      Function<Engine, TableChange> change, Ledger ledger, Predicate<String> failsAt) {
    boolean[] failing = {false};
    try {
      alter(
          change,
          state -> {
            if (!failing[0] && failsAt.test(state)) {
              failing[0] = true;
              files.failAt(files.changes() + random.nextInt(1, 20));
            }
            if (random.nextInt(5) == 0 || percent(state) == 0) {
              ledger.tryWrites(10);
            }
          });
    } catch (EngineException | CompletionException e) {
      assertThat(e instanceof CompletionException ? e.getCause() : e)
          .isInstanceOfAny(EngineException.StorageFailure.class, EngineException.NotServing.class);
    }
    engine.abandon();
    files = files.afterPowerLoss(random);
    engine =
        new PrimaryEngine(
            PrimaryComponents.open(
                DatabaseStorage.onVolume(files),
                CONFIG,
                /* held= */ false,
                ReplicaMemory.none(),
                new SkippingClock(skippedNanos)));
    engine.diagnostics().awaitRollbackOfLosers();
    ledger.continueOn(engine);
  }

  private void alter(Function<Engine, TableChange> change, Consumer<String> observer) {
    ObservedDdl.alter(engine, change.apply(engine), observer);
  }

  /** Completes the change, and returns the progress that it has reported in that phase. */
  private List<Integer> percents(Change change, String phase) {
    List<String> states = new ArrayList<>();
    alter(change, states::add);
    return states.stream().filter(it -> it.contains(phase)).map(it -> percent(it)).toList();
  }

  private static int percent(String state) {
    return Integer.parseInt(
        PERCENT.matcher(state).results().map(MatchResult::group).findFirst().orElse("0"));
  }

  private boolean isAltered() {
    return engine.catalog().table(SCHEMA, TABLE).indexes().size() > 2;
  }

  private long purge() {
    engine.diagnostics().purgeNow();
    return engine.diagnostics().purgedLsn();
  }

  private long tableFiles() {
    return files.readdir("/data").stream().filter(file -> file.name().matches(".*\\d.*")).count();
  }

  private void assertNothingIsLeft() {
    purge();
    purge();
    assertThat(engine.diagnostics().check()).isEmpty();
    assertThat(engine.diagnostics().unreachablePages()).isEmpty();
    assertThat(tableFiles())
        .as(files.readdir("/data").toString())
        .isEqualTo(1 + Partitioning.tableIds(def(engine)).size());
  }

  private record SkippingClock(AtomicLong skippedNanos) implements Clock {
    @Override
    public long nanoTime() {
      return System.nanoTime() + skippedNanos.get();
    }

    @Override
    public long wallMillis() {
      return System.currentTimeMillis();
    }
  }
}
