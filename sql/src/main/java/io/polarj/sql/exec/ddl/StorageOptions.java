package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.Engine;
import io.polarj.engine.api.TableStore;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.Partition;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.ast.Statement;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.session.SessionContext;
import io.polarj.sql.variable.Variables;
import java.util.List;
import java.util.Map;

/** Turns the table options of a statement into the {@link TableStorage} of a definition. */
record StorageOptions(TableStore store, SessionContext session) {
  private static final String ENGINE = "ENGINE";

  /** A new table, whose options are those that the statement wrote. */
  TableDef created(TableDef table) {
    String byDefault = session.variable(Variables.DEFAULT_STORAGE_ENGINE);
    IndexStructure structure =
        storesLsm() ? IndexStructure.ofEngine(byDefault) : IndexStructure.BTREE;
    return withOptions(table, TableStorage.DEFAULT.withStructure(structure), table.options());
  }

  /** The table of CREATE TABLE ... LIKE. */
  TableDef copied(TableDef table) {
    return storesLsm() ? table : TableStorage.DEFAULT.applyTo(table);
  }

  /** The new definition of an altered table. */
  TableDef altered(TableDef old, TableDef table, Map<String, String> written) {
    return withOptions(table, TableStorage.of(old), written);
  }

  /** A leaf of the table with the options of its definition. */
  static Partition ofLeaf(TableDef table, Partition leaf, Map<String, String> written) {
    TableStorage storage = TableStorage.of(table, leaf);
    if (written.containsKey(ENGINE)) {
      storage = storage.withStructure(IndexStructure.ofEngine(written.get(ENGINE)));
    }
    return storage.applyTo(table, leaf);
  }

  /** The storage options of ALTER TABLE apply to all leaves, whatever they had before. */
  static Partitioning ofKeptLeaves(
      TableDef table, Partitioning kept, List<Statement.AlterAction> actions) {
    boolean converts =
        Clauses.of(actions, Statement.AlterAction.Options.class).stream()
            .anyMatch(given -> given.options().containsKey(ENGINE));
    return converts
        ? kept.withLeaves(leaf -> TableStorage.of(table).applyTo(table, kept.leaves().get(leaf)))
        : kept;
  }

  private TableDef withOptions(TableDef table, TableStorage before, Map<String, String> written) {
    TableStorage storage = before;
    if (written.containsKey(ENGINE)) {
      storage = storage.withStructure(structure(written.get(ENGINE), table));
    }
    return storage.applyTo(table);
  }

  private IndexStructure structure(String engine, TableDef table) {
    IndexStructure wanted = IndexStructure.ofEngine(engine);
    if (wanted == IndexStructure.LSM && !storesLsm()) {
      session.warn(SqlError.USING_OTHER_ENGINE, table.name());
      return IndexStructure.BTREE;
    }
    return wanted;
  }

  /** Temporary tables, and databases that release 0.2 may still open, have only B+trees. */
  private boolean storesLsm() {
    return store instanceof Engine engine && engine.formatLevel().atLeast(FormatLevel.V0_3);
  }
}
