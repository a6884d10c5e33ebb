package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.instance.Ledger.Change;
import java.io.IOException;
import java.util.Random;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Power fails during an online build: the table is the old or the new one, with every commit. */
@Tag("slow")
class OnlineDdlCrashTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(2L << 20, 256 << 10, 4 << 20, 1 << 20, 50, 2);
  private static final int PLACES = Integer.getInteger("polarj.seeds", 6);

  @ParameterizedTest
  @EnumSource
  void buildIsAtomicAndLosesNoCommit(Change change) throws IOException {
    long writes = crash(change, Integer.MAX_VALUE);
    for (int place = 0; place <= PLACES; place++) {
      crash(change, 1 + (writes - 1) * place / PLACES);
    }
  }

  /** Returns the number of file changes that the statement made. */
  private static long crash(Change change, long failingWrite) throws IOException {
    FaultyFileSystem files = new FaultyFileSystem();
    PrimaryEngine engine = StoredDatabase.create(files, CONFIG);
    Ledger ledger = new Ledger(engine, true, 400, failingWrite);
    int dataFiles = files.readdir("/data").size();
    long before = files.changes();
    files.failAt(before + failingWrite);
    boolean acknowledged = alter(engine, change, ledger);
    long writes = files.changes() - before;
    engine.abandon();
    String where = "power failure at write " + failingWrite;
    FaultyFileSystem restarted = files.afterPowerLoss(new Random(failingWrite));
    try (PrimaryEngine after = StoredDatabase.open(restarted, CONFIG)) {
      after.diagnostics().awaitRollbackOfLosers();
      assertThat(Ledger.read(after)).as(where).isIn(ledger.committed, ledger.attempted);
      if (after.catalog().table(SCHEMA, TABLE).indexes().size() == 2) {
        assertThat(acknowledged).as(where).isFalse();
        assertThat(restarted.readdir("/data")).as(where).hasSize(dataFiles);
        ObservedDdl.alter(after, change.apply(after), _ -> {});
      }
      assertThat(Ledger.read(after)).as(where).isIn(ledger.committed, ledger.attempted);
      after.diagnostics().purgeNow();
      assertThat(after.diagnostics().check()).as(where).isEmpty();
      assertThat(after.diagnostics().unreachablePages()).as(where).isEmpty();
    }
    return writes;
  }

  private static boolean alter(PrimaryEngine engine, Change change, Ledger ledger) {
    try {
      ObservedDdl.alter(engine, change.apply(engine), _ -> ledger.tryWrites(20));
      return true;
    } catch (EngineException.StorageFailure e) {
      return false;
    } catch (CompletionException e) {
      assertThat(e.getCause())
          .isInstanceOfAny(EngineException.StorageFailure.class, EngineException.NotServing.class);
      return false;
    }
  }
}
