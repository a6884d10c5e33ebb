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
 * Another transaction is rolled back just after a statement has copied what it wrote, and before
 * the statement asks whether it still runs.
 */
class RollbackRaceTest {
  private static final Runnable NOTHING = () -> {};

  private PrimaryEngine engine;

  @BeforeEach
  void create() {
    engine = PrimaryEngine.create(new FaultyFileSystem(), EngineConfig.small());
    Fixture.createTable(engine);
    run(engine, t -> insert(engine, t, 1, 10L, "u1"));
  }

  @AfterEach
  void abandon() {
    engine.abandon();
  }

  /**
   * Mini-transactions of which the first that reads, and the first that may change, are followed.
   */
  private record Followed(
      MtrSource mtrs, AtomicReference<Runnable> afterRead, AtomicReference<Runnable> afterChange)
      implements MtrSource {
    @Override
    public Mtr begin() {
      return followed(mtrs.begin(), afterChange);
    }

    @Override
    public Mtr read() {
      return followed(mtrs.read(), afterRead);
    }
  }

  /** The fixture's table with something that happens right after it is first read or changed. */
  private Table table(Runnable afterRead, Runnable afterChange) {
    return new TableRegistry(
            engine.transactions(),
            new Followed(
                engine.kernel(),
                new AtomicReference<>(afterRead),
                new AtomicReference<>(afterChange)),
            engine.kernel().treeLatches(),
            id -> null,
            (table, index) -> true,
            false)
        .of(engine.catalogCache().view().table(SCHEMA, TABLE));
  }

  private static Mtr followed(Mtr mtr, AtomicReference<Runnable> next) {
    return (Mtr)
        Proxy.newProxyInstance(
            RollbackRaceTest.class.getClassLoader(),
            new Class<?>[] {Mtr.class},
            (_, method, arguments) -> {
              Object result = method.invoke(mtr, arguments);
              if (method.getName().equals("commit")) {
                next.getAndSet(NOTHING).run();
              }
              return result;
            });
  }

  @Test
  void uniqueKeyOfARowWhoseDeletionIsRolledBackIsTaken() {
    Transaction deleter = begin(engine);
    delete(engine, deleter, 1);
    Table table = table(deleter::rollback, NOTHING);
    Transaction inserter = begin(engine);
    assertThatThrownBy(() -> table.insert(inserter, row(2, 20L, "u1")))
        .isInstanceOf(EngineException.DuplicateKey.class);
    inserter.commit();
    assertThat(engine.check()).isEmpty();
  }

  @Test
  void uniqueKeyOfARowWhoseInsertionIsRolledBackIsFree() {
    Table table = table(leftByACrash(t -> insert(engine, t, 2, 20L, "u2")), NOTHING);
    run(engine, t -> table.insert(t, row(3, 30L, "u2")));
    assertThat(engine.check()).isEmpty();
  }

  @Test
  void primaryKeyOfARowWhoseInsertionIsRolledBackIsFree() {
    Table table = table(NOTHING, leftByACrash(t -> insert(engine, t, 2, 20L, "u2")));
    run(engine, t -> table.insert(t, row(2, 30L, "u3")));
    assertThat(engine.check()).isEmpty();
  }

  @Test
  void lockingReadAfterACrashReturnsNoValueThatIsBeingRolledBack() {
    Table table = table(leftByACrash(t -> setN(engine, t, 1, 11L)), NOTHING);
    Transaction reader = begin(engine);
    Row row = table.get(reader, table.def().primary(), new Object[] {1L}, ReadMode.FOR_UPDATE);
    assertThat(row.getLong(1)).isEqualTo(10);
  }

  /** Makes changes in a transaction and returns its rollback by crash recovery. */
  private Runnable leftByACrash(Consumer<Transaction> changes) {
    Transaction loser = begin(engine);
    changes.accept(loser);
    List<UndoSegments.Recovered> found = new ArrayList<>();
    UndoSegments.open(engine.transactions().undoLog(), SystemPages.UNDO_DIRECTORY, found);
    return () -> engine.transactions().rollBackLoser(found.get(0).losers().get(0));
  }
}
