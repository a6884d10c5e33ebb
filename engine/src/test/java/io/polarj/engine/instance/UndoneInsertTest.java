package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static io.polarj.engine.instance.Fixture.begin;
import static io.polarj.engine.instance.Fixture.delete;
import static io.polarj.engine.instance.Fixture.ids;
import static io.polarj.engine.instance.Fixture.insert;
import static io.polarj.engine.instance.Fixture.n;
import static io.polarj.engine.instance.Fixture.run;
import static io.polarj.engine.instance.Fixture.setN;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.api.Savepoint;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.table.TableData;
import io.polarj.pfs.local.LocalFileSystem;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The records that a rollback removes, while an old snapshot keeps purge from removing any. */
class UndoneInsertTest {
  @TempDir Path directory;
  private PrimaryEngine engine;
  private Transaction oldReader;

  IndexStructure structure() {
    return IndexStructure.BTREE;
  }

  @BeforeEach
  void create() throws Exception {
    engine = StoredDatabase.create(new LocalFileSystem(directory, false), EngineConfig.small());
    Fixture.createTable(engine, structure());
    run(engine, t -> insert(engine, t, 0, 0L, "kept"));
    oldReader = begin(engine);
    assertThat(n(engine, oldReader, 0)).isZero();
  }

  @AfterEach
  void checkConsistency() {
    for (int index = 0; index < 3; index++) {
      assertThat(ids(engine, oldReader, index, KeyRange.ALL)).containsExactly(0L);
    }
    oldReader.commit();
    engine.diagnostics().purgeNow();
    assertThat(engine.diagnostics().check()).isEmpty();
    assertThat(records()).containsOnly(records().getFirst());
    engine.close();
  }

  @Test
  void rollbackRemovesNewRowsFromAllIndexes() {
    Transaction t = begin(engine);
    for (long id = 1; id <= 2000; id++) {
      insert(engine, t, id, -id, "u" + id);
    }
    t.rollback();
    assertThat(records()).containsOnly(1L);
  }

  @Test
  void purgeFindsTheEntriesOfLaterVersionsOfARemovedRow() {
    Transaction t = begin(engine);
    insert(engine, t, 1, 1L, "first");
    setN(engine, t, 1, 2L);
    delete(engine, t, 1);
    insert(engine, t, 1, 3L, "second");
    t.rollback();
    assertThat(records().getFirst()).isOne();
  }

  @Test
  void rollbackKeepsADeletedRowThatASnapshotSees() {
    run(engine, t -> delete(engine, t, 0));
    Transaction t = begin(engine);
    insert(engine, t, 0, 0L, "kept");
    t.rollback();
    assertThat(records()).containsOnly(1L);
  }

  @Test
  void partialRollbackKeepsTheKeyOnlyWhereGapsAreLocked() {
    Transaction readCommitted = undoneInsert(IsolationLevel.READ_COMMITTED);
    assertThat(records()).containsOnly(1L);
    Transaction repeatableRead = undoneInsert(IsolationLevel.REPEATABLE_READ);
    assertThat(records()).containsOnly(2L);
    readCommitted.rollback();
    assertThat(records()).containsOnly(2L);
    repeatableRead.rollback();
    assertThat(records()).containsOnly(1L);
  }

  private Transaction undoneInsert(IsolationLevel isolation) {
    Transaction t = engine.begin(isolation, false);
    Savepoint before = t.savepoint();
    insert(engine, t, 1, 1L, "undone");
    t.rollbackTo(before);
    return t;
  }

  /** For each index, its records including the delete-marked ones. */
  private List<Long> records() {
    TableData table = engine.tables().of(engine.catalogCache().stored(SCHEMA, TABLE)).data();
    return Stream.concat(Stream.of(table.clustered()), table.secondaries().stream())
        .map(index -> index.tree().check().records())
        .toList();
  }
}
