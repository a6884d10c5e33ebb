package io.polarj.engine.instance;

import static io.polarj.engine.instance.Fixture.SCHEMA;
import static io.polarj.engine.instance.Fixture.TABLE;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.api.CatalogEdit;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.fault.FaultyFileSystem;
import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.ForeignKey.Action;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TypeKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

/** Constraints, changes of several tables and AUTO_INCREMENT counters across a power loss. */
class AlterTablesTest {
  private static final EngineConfig CONFIG =
      new EngineConfig(2L << 20, 256 << 10, 4 << 20, 1 << 20, 50, 2);
  private static final CheckConstraint CHECK = new CheckConstraint("c", "(id > 0)", false);
  private static final ForeignKey KEY =
      new ForeignKey(
          "k", List.of("n"), SCHEMA, TABLE, List.of("id"), Action.CASCADE, Action.SET_NULL);

  @Test
  void copiedAndRenamedParentChangesTogetherWithItsChild() throws Exception {
    boolean acknowledged = false;
    for (int write = 1; !acknowledged; write++) {
      FaultyFileSystem files = new FaultyFileSystem();
      PrimaryEngine engine = StoredDatabase.create(files, CONFIG);
      Fixture.createTable(engine);
      engine.createTable(Fixture.table("child").withConstraints(List.of(CHECK, KEY)));
      Fixture.run(engine, transaction -> Fixture.insert(engine, transaction, 1, 1L, "a"));
      files.failAt(files.changes() + write);
      acknowledged = copyAndRename(engine);

      try (PrimaryEngine after =
          StoredDatabase.open(files.afterPowerLoss(new Random(write)), CONFIG)) {
        boolean changed = acknowledged || after.catalog().table(SCHEMA, TABLE) == null;
        String parent = changed ? "moved" : TABLE;
        assertThat(after.catalog().tables(SCHEMA))
            .extracting(TableDef::name)
            .containsExactly("child", parent);
        assertThat(after.catalog().table(SCHEMA, "child").constraints())
            .containsExactly(CHECK, KEY.withParent(SCHEMA, parent));
        Fixture.run(
            after,
            trx ->
                assertThat(Fixture.ids(after.openTable(trx, SCHEMA, parent), trx, 1))
                    .containsExactly(changed ? 2L : 1L));
        assertThat(after.diagnostics().check()).isEmpty();
      }
    }
  }

  private static boolean copyAndRename(PrimaryEngine engine) {
    CatalogEdit edit = new CatalogEdit(engine.catalog());
    edit.redefine(Fixture.table(TABLE), _ -> Fixture.row(2, 2L, "b"));
    edit.rename(new ObjectName(SCHEMA, TABLE), new ObjectName(SCHEMA, "moved"));
    try {
      engine.alterTables(edit.changes(), TableChange.Verifier.NONE, 1);
      return true;
    } catch (EngineException.StorageFailure _) {
      return false;
    } finally {
      engine.abandon();
    }
  }

  @Test
  void crashSkipsNoValuesOfASmallAutoIncrementColumn() throws Exception {
    List<ColumnDef> columns = new ArrayList<>(Fixture.table(TABLE).columns());
    columns.set(
        0, new ColumnDef("id", ColumnType.of(TypeKind.SMALLINT), false, null, true, false, ""));
    FaultyFileSystem files = new FaultyFileSystem();
    PrimaryEngine engine = StoredDatabase.create(files, CONFIG);
    engine.createSchema(SCHEMA);
    TableDef table = engine.createTable(Fixture.table(TABLE).withColumns(columns));
    Fixture.run(
        engine,
        trx ->
            Fixture.insert(
                engine, trx, Fixture.open(engine, trx).reserveAutoIncrement(1), 1L, "a"));
    engine.abandon();
    try (PrimaryEngine after = StoredDatabase.open(files.afterPowerLoss(new Random(1)), CONFIG)) {
      assertThat(after.nextAutoIncrement(table)).contains(2L);
    }
  }
}
