package io.polarj.sql.exec.ddl;

import io.polarj.engine.schema.Archiving;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.TableStorage;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ast.Statement.AlterAction;
import io.polarj.sql.session.Session;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Turns the table options of a statement into {@link TableStorage} and {@link Archiving}. */
record StorageOptions(Store store, Session session) {
  private static final String ENGINE = "ENGINE";
  private static final String COLD_STORAGE = "COLD_STORAGE";
  private static final String HOT_PARTITIONS = "HOT_PARTITIONS";

  /** Whether the options choose a storage, so that an existing table must be rebuilt. */
  static boolean chooseStorage(Map<String, String> written) {
    return written.containsKey(ENGINE) || written.containsKey(COLD_STORAGE);
  }

  /** The options of a partition that its storage does not replace. */
  static Map<String, String> others(Map<String, String> written) {
    Map<String, String> others = new HashMap<>(written);
    others.keySet().removeAll(List.of(ENGINE, COLD_STORAGE));
    return others;
  }

  /** A new table, whose options are those that the statement wrote. */
  TableDef created(TableDef table) {
    Map<String, String> written = new HashMap<>(table.options());
    String byDefault = session.variable(Variables.DEFAULT_STORAGE_ENGINE);
    if (storesLsm()) {
      written.putIfAbsent(ENGINE, byDefault);
    }
    return withOptions(table, TableStorage.DEFAULT, null, written);
  }

  /** The table of CREATE TABLE ... LIKE. */
  TableDef copied(TableDef table) {
    return storesLsm() ? table : TableStorage.DEFAULT.applyTo(table);
  }

  /** The new definition of an altered table. */
  TableDef altered(TableDef old, TableDef table, Map<String, String> written) {
    return withOptions(table, TableStorage.of(old), Archiving.of(old), written);
  }

  private TableDef withOptions(
      TableDef table, TableStorage before, Archiving archiving, Map<String, String> written) {
    Map<String, String> effective = new HashMap<>(written);
    if (!storesLsm() && IndexStructure.ofEngine(written.get(ENGINE)) == IndexStructure.LSM) {
      session.warnings().warn(SqlError.USING_OTHER_ENGINE, table.name());
      effective.remove(ENGINE);
    }
    Map<String, String> kept = new HashMap<>(table.options());
    kept.keySet().removeAll(List.of(COLD_STORAGE, HOT_PARTITIONS));
    return changed(before, effective)
        .applyTo(table.withOptions(kept))
        .withExtension(
            Archiving.class, written.containsKey(HOT_PARTITIONS) ? archiving(written) : archiving);
  }

  /** Temporary tables, and databases that release 0.2 may still open, have only B+trees. */
  private boolean storesLsm() {
    return store.has(Capability.LSM_INDEXES)
        && session.services().engine().formatLevel().atLeast(FormatLevel.V0_3);
  }

  /** The storage after those of the options that are present. */
  static TableStorage changed(TableStorage before, Map<String, String> written) {
    TableStorage storage =
        written.containsKey(ENGINE)
            ? before.withStructure(IndexStructure.ofEngine(written.get(ENGINE)))
            : before;
    if (!written.containsKey(COLD_STORAGE)) {
      return storage;
    }
    boolean cold = number(written, COLD_STORAGE, 1) == 1;
    if (cold && storage.structure() != IndexStructure.LSM) {
      throw SqlError.ILLEGAL_HA_CREATE_OPTION.with(storage.structure().engineName(), COLD_STORAGE);
    }
    return new TableStorage(storage.structure(), cold);
  }

  private static Archiving archiving(Map<String, String> written) {
    int hot = number(written, HOT_PARTITIONS, PartitionDefinition.MAX_LEAVES);
    return hot == 0 ? null : new Archiving(hot);
  }

  private static int number(Map<String, String> written, String option, int max) {
    String text = written.get(option);
    if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) > max) {
      throw SqlError.WRONG_ARGUMENTS.with("%s, which takes 0 to %d".formatted(option, max));
    }
    return Integer.parseInt(text);
  }

  /** Only RANGE partitions have an order of age. */
  static void requireArchivable(TableDef table) {
    Partitioning partitioning = Partitioning.of(table);
    if (Archiving.of(table) != null
        && (partitioning == null || partitioning.method().kind() != Partitioning.Kind.RANGE)) {
      throw SqlError.WRONG_USAGE.with(HOT_PARTITIONS, "a table that is not partitioned by RANGE");
    }
  }

  /** The storage options of ALTER TABLE apply to all leaves, whatever they had before. */
  static Partitioning ofKeptLeaves(TableDef table, Partitioning kept, List<AlterAction> actions) {
    boolean converts =
        Clauses.of(actions, AlterAction.Options.class).stream()
            .anyMatch(given -> chooseStorage(given.options()));
    return converts
        ? kept.withLeaves(leaf -> TableStorage.of(table).applyTo(table, kept.leaves().get(leaf)))
        : kept;
  }
}
