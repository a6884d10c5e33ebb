package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.ids;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.n;
import static io.polarj.engine.instance.Fixture.row;
import static io.polarj.engine.instance.Fixture.run;
import static io.polarj.engine.instance.Fixture.setN;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.table.EngineTable;
import io.polarj.engine.table.IndexTree;
import io.polarj.engine.table.TableData;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.UndoRecord;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** In redo format 1, the undo record of an update holds all previous columns. */
class FullImageUndoTest {
  private static final int HEADER = 17;

  private final FaultyFileSystem volume = new FaultyFileSystem();
  private PrimaryEngine engine = StoredDatabase.create(volume, EngineConfig.small());

  @BeforeEach
  void create() {
    Fixture.createTable(engine);
    run(engine, t -> insert(engine, t, 1, 10L, "u"));
  }

  @AfterEach
  void purgeLeavesOneEntry() {
    engine.diagnostics().purgeNow();
    run(
        engine,
        t -> assertThat(table(t).secondaries().getFirst().tree().check().records()).isOne());
    assertThat(engine.diagnostics().check()).isEmpty();
    engine.close();
  }

  private TableData table(Transaction transaction) {
    return ((EngineTable) Fixture.open(engine, transaction)).data();
  }

  private static ByteBuffer numbers(byte[] bytes) {
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
  }

  /** Changes n from 10 to 20 and stores what that format stored. */
  private void updateWithFullImage(Transaction transaction) {
    TableData table = table(transaction);
    IndexTree byN = table.secondaries().getFirst();
    byte[] key = table.clustered().codec().prefix(1L);
    byte[] oldEntry = byN.codec().encode(row(1, 10L, "u"), 0);
    byte[] newEntry = byN.codec().encode(row(1, 20L, "u"), 0);
    byte[] old = table.clustered().tree().get(key);
    EngineTransaction own = (EngineTransaction) transaction;
    long id = own.writeId();
    long pointer =
        own.undo()
            .write(
                new UndoRecord(
                    UndoRecord.Kind.UPDATE,
                    id,
                    table.id(),
                    key,
                    numbers(old).getLong(0),
                    numbers(old).getLong(8),
                    0,
                    true,
                    List.of(new UndoRecord.IndexEntry(byN.def().id(), newEntry)),
                    List.of(),
                    Arrays.copyOfRange(old, HEADER, old.length)));
    byte[] version = table.rows().encode(row(1, 20L, "u"), HEADER);
    table.clustered().tree().put(key, numbers(version).putLong(id).putLong(pointer).array());
    byN.tree().put(oldEntry, numbers(new byte[9]).putLong(id).put((byte) 1).array());
    byN.tree().put(newEntry, numbers(new byte[9]).putLong(id).array());
  }

  @Test
  void aSnapshotReadsThroughPatchesAndFullImages() {
    Transaction reader = begin(engine);
    reader.openSnapshot();
    run(engine, this::updateWithFullImage);
    run(engine, t -> setN(engine, t, 1, 30L));
    assertThat(n(engine, reader, 1)).isEqualTo(10);
    assertThat(ids(engine, reader, 1, KeyRange.prefix(10L))).containsExactly(1L);
    reader.commit();
  }

  @Test
  void anUnfinishedUpdateIsRolledBackAtTheNextStart() {
    updateWithFullImage(begin(engine));
    engine.close();
    engine = StoredDatabase.open(volume, EngineConfig.small());
    engine.diagnostics().awaitRollbackOfLosers();
    run(engine, t -> assertThat(ids(engine, t, 1, KeyRange.prefix(10L))).containsExactly(1L));
  }
}
