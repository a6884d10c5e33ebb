package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.ids;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.run;
import static io.polarj.engine.instance.Fixture.setN;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.TableStorage;
import java.math.BigInteger;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Power fails at every write of a flush, a compaction and a conversion. */
@Tag("heavy")
class LsmCrashTest {
  /** Memtables of 128 KiB and extents of 64 KiB. */
  private static final EngineConfig CONFIG =
      new EngineConfig(2L << 20, 256 << 10, 4 << 20, 1 << 20, 50, 2);

  private static final long ROWS = Boolean.getBoolean("polarj.campaign") ? 2400 : 240;

  enum Work {
    FLUSH(IndexStructure.LSM),
    COMPACTION(IndexStructure.LSM),
    CONVERSION_TO_LSM(IndexStructure.BTREE),
    CONVERSION_TO_BTREE(IndexStructure.LSM);

    final IndexStructure before;

    Work(IndexStructure before) {
      this.before = before;
    }

    IndexStructure after() {
      return this == CONVERSION_TO_BTREE ? IndexStructure.BTREE : IndexStructure.LSM;
    }

    void run(PrimaryEngine engine) {
      switch (this) {
        case FLUSH -> engine.diagnostics().flushMemtables();
        case COMPACTION -> engine.diagnostics().compactLsmTrees();
        case CONVERSION_TO_LSM, CONVERSION_TO_BTREE ->
            Fixture.convert(engine, TableStorage.DEFAULT.withStructure(after()));
      }
      engine.kernel().flushAndCheckpoint();
    }
  }

  @ParameterizedTest
  @EnumSource
  void noCommitIsLostAndNoPageLeaks(Work work) {
    FaultyFileSystem prepared = prepare(work.before);
    int failingWrite = 1;
    while (!crash(prepared.afterPowerLoss(new Random(0)), work, failingWrite)) {
      failingWrite++;
    }
    assertThat(failingWrite).as("the writes of the work").isGreaterThan(4);
  }

  /** Every third row is deleted and every other one updated, so that levels hide records. */
  private static FaultyFileSystem prepare(IndexStructure structure) {
    FaultyFileSystem files = new FaultyFileSystem();
    try (PrimaryEngine engine = StoredDatabase.create(files, CONFIG)) {
      Fixture.createTable(engine, structure);
      Random random = new Random(1);
      run(
          engine,
          t ->
              LongStream.range(0, ROWS)
                  .forEach(
                      id -> insert(engine, t, id, id, new BigInteger(1200, random).toString(36))));
      engine.diagnostics().compactLsmTrees();
      run(
          engine,
          t -> LongStream.range(0, ROWS / 3).forEach(i -> Fixture.delete(engine, t, 3 * i)));
      engine.diagnostics().purgeNow();
      run(engine, t -> LongStream.range(0, ROWS / 3).forEach(i -> setN(engine, t, 3 * i + 1, -i)));
    }
    return files;
  }

  /** Returns whether the work ended before the power failed. */
  private static boolean crash(FaultyFileSystem files, Work work, int failingWrite) {
    PrimaryEngine engine = StoredDatabase.open(files, CONFIG);
    List<List<Long>> expected = indexes(engine);
    if (work.before == work.after()) {
      // A loser, whose changes reach the extents.
      Transaction loser = Fixture.begin(engine);
      setN(engine, loser, 2, 77L);
      Fixture.delete(engine, loser, 5);
      insert(engine, loser, 6, 6L, "loser");
    }
    files.failAt(files.changes() + failingWrite);
    boolean ended;
    try {
      work.run(engine);
      ended = engine.redo().healthy();
    } catch (EngineException.StorageFailure | EngineException.NotServing e) {
      ended = false;
    }
    engine.abandon();

    String where = "power failure at write " + failingWrite;
    try (PrimaryEngine after =
        StoredDatabase.open(files.afterPowerLoss(new Random(failingWrite)), CONFIG)) {
      assertThat(indexes(after)).as(where).isEqualTo(expected);
      assertThat(IndexStructure.of(after.catalog().table(Fixture.SCHEMA, Fixture.TABLE)))
          .as(where)
          .isIn(ended ? work.after() : work.before, work.after());
      after.diagnostics().awaitRollbackOfLosers();
      after.diagnostics().purgeNow();
      after.diagnostics().compactLsmTrees();
      assertThat(indexes(after)).as(where).isEqualTo(expected);
      assertThat(after.diagnostics().check()).as(where).isEmpty();
      assertThat(after.diagnostics().unreachablePages()).as(where).isEmpty();
    }
    return ended;
  }

  private static List<List<Long>> indexes(PrimaryEngine engine) {
    Transaction reader = Fixture.begin(engine);
    List<List<Long>> ids =
        IntStream.range(0, 3)
            .mapToObj(index -> Fixture.ids(engine, reader, index, KeyRange.ALL))
            .toList();
    reader.commit();
    return ids;
  }
}
