package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.delete;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.row;
import static io.polarj.engine.instance.Fixture.run;
import static io.polarj.engine.instance.Fixture.setN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.mtr.Mtr;
import io.polarj.engine.mtr.MtrSource;
import io.polarj.engine.table.TableRegistry;
import io.polarj.engine.trx.UndoSegments;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Another transaction is rolled back just after a statement has read its change, and before the
 * statement checks whether it is still active.
 */
class RollbackRaceTest {

  private PrimaryEngine engine;

  @BeforeEach
  void create() {
    engine = StoredDatabase.create(new FaultyFileSystem(), EngineConfig.small());
    Fixture.createTable(engine);
    run(engine, t -> insert(engine, t, 1, 10L, "u1"));
  }

  @AfterEach
  void abandon() {
    engine.abandon();
  }

  /**
   * Runs an action after the first read-only mini-transaction, and one after the first writable
   * one.
   */
  private record HookedMtrs(
      MtrSource mtrs, AtomicReference<Runnable> afterRead, AtomicReference<Runnable> afterChange)
      implements MtrSource {
    @Override
    public Mtr begin() {
      return hooked(mtrs.begin(), afterChange);
    }

    @Override
    public void awaitSpaceToContinue() {
      mtrs.awaitSpaceToContinue();
    }

    @Override
    public Mtr read() {
      return hooked(mtrs.read(), afterRead);
    }
  }

  /** The fixture's table, with actions that run right after its first read and its first change. */
  private Table table(Runnable afterRead, Runnable afterChange) {
    return new TableRegistry(
            engine.transactions(),
            new HookedMtrs(
                engine.kernel(),
                new AtomicReference<>(afterRead),
                new AtomicReference<>(afterChange)),
            engine.kernel().treeLatches(),
            engine.tables().lsmTrees(),
            id -> null,
            (table, index) -> true,
            false)
        .of(engine.catalogCache().stored(SCHEMA, TABLE));
  }

  private static Mtr hooked(Mtr mtr, AtomicReference<Runnable> next) {
    return (Mtr)
        Proxy.newProxyInstance(
            RollbackRaceTest.class.getClassLoader(),
            new Class<?>[] {Mtr.class},
            (_, method, arguments) -> {
              Object result = method.invoke(mtr, arguments);
              if (method.getName().equals("commit")) {
                next.getAndSet(() -> {}).run();
              }
              return result;
            });
  }

  @Test
  void uniqueKeyOfARowWhoseDeletionIsRolledBackIsTaken() {
    Transaction deleter = begin(engine);
    delete(engine, deleter, 1);
    Table table = table(deleter::rollback, () -> {});
    Transaction inserter = begin(engine);
    assertThatThrownBy(() -> table.insert(inserter, row(2, 20L, "u1")))
        .isInstanceOf(EngineException.DuplicateKey.class);
    inserter.commit();
    assertThat(engine.diagnostics().check()).isEmpty();
  }

  @Test
  void uniqueKeyOfARowWhoseInsertionIsRolledBackIsFree() {
    Table table = table(loserRollback(t -> insert(engine, t, 2, 20L, "u2")), () -> {});
    run(engine, t -> table.insert(t, row(3, 30L, "u2")));
    assertThat(engine.diagnostics().check()).isEmpty();
  }

  @Test
  void primaryKeyOfARowWhoseInsertionIsRolledBackIsFree() {
    Table table = table(() -> {}, loserRollback(t -> insert(engine, t, 2, 20L, "u2")));
    run(engine, t -> table.insert(t, row(2, 30L, "u3")));
    assertThat(engine.diagnostics().check()).isEmpty();
  }

  @Test
  void lockingReadAfterACrashReturnsNoValueThatIsBeingRolledBack() {
    Table table = table(loserRollback(t -> setN(engine, t, 1, 11L)), () -> {});
    Transaction reader = begin(engine);
    Row row = table.get(reader, table.def().primary(), new Object[] {1L}, ReadMode.FOR_UPDATE);
    assertThat(row.getLong(1)).isEqualTo(10);
  }

  /** Makes changes in a transaction and returns an action that rolls it back as a loser. */
  private Runnable loserRollback(Consumer<Transaction> changes) {
    Transaction loser = begin(engine);
    changes.accept(loser);
    List<UndoSegments.Recovered> found = new ArrayList<>();
    UndoSegments.open(engine.transactions().undoLog(), SystemPages.UNDO_DIRECTORY, found);
    return () -> engine.transactions().rollBackLoser(found.get(0).losers().get(0));
  }
}
