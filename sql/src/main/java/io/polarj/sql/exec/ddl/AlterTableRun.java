package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.CatalogEdit;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Reference;
import io.polarj.engine.api.TableChange;
import io.polarj.engine.api.TableChange.Contents;
import io.polarj.engine.api.TableStore;
import io.polarj.engine.schema.CheckConstraint;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.TableOptions;
import io.polarj.sql.catalog.text.ForeignKeyText;
import io.polarj.sql.context.Store;
import io.polarj.sql.context.Store.Capability;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.ddl.AlterPlan.Work;
import io.polarj.sql.exec.write.KeyColumns;
import io.polarj.sql.metadata.program.TableTriggers;
import io.polarj.sql.parse.ast.AlterMethod;
import io.polarj.sql.parse.ast.Statement.AlterAction;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.binlog.ChangeCapture;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Executes one ALTER TABLE as a single atomic change, in the way that its {@link AlterPlan}
 * chooses. Used once, by one thread.
 */
final class AlterTableRun {
  private final Store store;
  private final TableStore definitions;
  private final Session session;
  private final Defaults defaults;
  private final TableDef old;
  private final ObjectName oldName;
  private final ObjectName newName;
  private final CatalogEdit edit;
  private final ConstraintRules rules;
  private long affectedRows;

  AlterTableRun(Session session, Defaults defaults, TableDef old, ObjectName newName) {
    this.store = Store.of(old);
    this.definitions = session.tables().in(store);
    this.session = session;
    this.defaults = defaults;
    this.old = old;
    this.newName = newName;
    oldName = ObjectName.of(old);
    edit = new CatalogEdit(definitions.catalog());
    rules = new ConstraintRules(edit, store, session, defaults);
  }

  /** Returns the affected rows: all rows where MySQL needs ALGORITHM=COPY, and otherwise 0. */
  long run(List<AlterAction> actions, AlterMethod method, int waitSeconds) {
    PartitionAlteration.requireColumnsKept(old, actions, session);
    ConstraintAlteration constraints = new ConstraintAlteration(old, actions, edit, rules);
    List<AlterAction> clauses = new ArrayList<>(actions);
    clauses.addAll(constraints.droppedIndexes());
    TableAlteration alteration =
        new TableAlteration(old, TableOptions.collation(old, edit), clauses, session, defaults);
    ColumnMapping columns = alteration.result(new StorageOptions(store, session));
    new PrimaryKeyPolicy(session).checkAltered(old, columns.after(), actions);
    List<ObjectName> affected = affectedTables(constraints, columns);
    definitions.blockDdl(affected, waitSeconds);
    List<Constraint> verified = constraints.apply(columns).stream().filter(this::applies).toList();
    PartitionAlteration partitions =
        PartitionAlteration.of(edit.table(old.schema(), old.name()), columns, actions, session);
    rules.validatePartitioning(partitions.definition());
    StorageOptions.requireArchivable(partitions.definition());
    AlterPlan plan =
        new AlterPlan(
            work(alteration, columns, verified, partitions),
            method,
            old.schema() + "/" + old.name());
    redefine(columns, partitions, plan, counter(alteration, columns));
    session
        .binlog()
        .capture()
        .describe(
            new ChangeCapture.TableChange(() ->
                new ReplicaEffects(definitions.catalog(), session)
                    .ofAlteration(columns, partitions.definition(), actions, plan)));
    if (plan.blocksWriters()) {
      definitions.blockWriters(affected, waitSeconds);
    }
    definitions.alterTables(
        edit.changes(),
        tables -> {
          // Writers of the related tables must not straddle a change of their foreign keys.
          definitions.blockWriters(affected, waitSeconds);
          if (!verified.isEmpty()) {
            verify(verified, tables);
          } else if (plan.reportsRows()) {
            affectedRows = tables.apply(newName).rowCountEstimate();
          }
        },
        waitSeconds);
    DuplicateIndexes.afterDefining(partitions.definition(), session);
    SpatialIndexWarnings.afterDefining(partitions.definition(), session);
    return affectedRows;
  }

  private List<ObjectName> affectedTables(ConstraintAlteration constraints, ColumnMapping columns) {
    List<ObjectName> affected = new ArrayList<>(constraints.affectedParents());
    if (!newName.equals(oldName) || columns.renamesColumns()) {
      affected.addAll(edit.relatedTables(oldName));
      affected.addAll(edit.relatedTables(newName));
    }
    affected.add(oldName);
    return affected;
  }

  /** Whether the existing rows must satisfy an added constraint. */
  private boolean applies(Constraint constraint) {
    return constraint instanceof CheckConstraint check ? check.enforced() : rules.checksEnabled();
  }

  private EnumSet<Work> work(
      TableAlteration alteration,
      ColumnMapping columns,
      List<Constraint> verified,
      PartitionAlteration partitions) {
    EnumSet<Work> work = EnumSet.noneOf(Work.class);
    for (Work kind : Work.values()) {
      boolean needed =
          switch (kind) {
            case TEMPORARY_TABLE -> !store.has(Capability.IN_PLACE_DDL);
            case CHANGE_TYPE -> columns.changesTypes();
            case REPARTITION -> partitions.movesRows();
            case DROP_PRIMARY_KEY -> old.hasPrimaryKey() && !columns.after().hasPrimaryKey();
            case ADD_AUTO_INCREMENT -> columns.addsAutoIncrement();
            case EVALUATE_DEFAULT -> columns.addsExpressionDefault();
            case VERIFY_FOREIGN_KEY -> verified.stream().anyMatch(ForeignKey.class::isInstance);
            case VERIFY_CHECK -> verified.stream().anyMatch(CheckConstraint.class::isInstance);
            case COMPUTE_VALUES ->
                columns.computesStoredColumn()
                    || columns.numbersRowsByCopy()
                    || (columns.forbidsNull() && !session.strictMode());
            case REBUILD ->
                !store.has(Capability.IN_PLACE_DDL)
                    || alteration.rebuildRequested()
                    || !columns.keepsRows()
                    || columns.addsForbiddenZeroDate(session);
            case CHANGE_INDEXES -> columns.addsOrDropsIndexes();
            case RESET_ROW_VERSIONS ->
                columns.addsOrDropsColumns() && !definitions.hasFreeRowVersion(old);
          };
      if (needed) {
        work.add(kind);
      }
    }
    return work;
  }

  /** The counter that the statement sets or inherits, or 0. */
  private long counter(TableAlteration alteration, ColumnMapping columns) {
    if (alteration.setsCounter()) {
      return TableDefinition.firstAutoIncrement(columns.after().options());
    }
    return columns.inheritsCounter() && store.has(Capability.DURABILITY)
        ? session.services().engine().nextAutoIncrement(old).orElse(0L)
        : 0;
  }

  private void redefine(
      ColumnMapping columns, PartitionAlteration partitions, AlterPlan plan, long counter) {
    TableDef definition = partitions.definition();
    if (plan.rebuilds()) {
      edit.redefine(
          definition,
          new RowConversion(columns, definition, plan.reportsRows(), counter, session, defaults));
    } else {
      edit.redefineInPlace(
          definition, new TableChange.Columns(columns.sources(), addedValues(columns)));
    }
    edit.repartition(oldName, partitions.change(session));
    if (!newName.equals(oldName)) {
      TableTriggers.requireMovable(old, newName.schema());
      edit.rename(oldName, newName);
      rules.validate(edit.table(newName.schema(), newName.table()), List.of());
    }
  }

  /** The values that the existing rows have in the added columns, by ordinal. */
  private Map<Integer, Object> addedValues(ColumnMapping columns) {
    Map<Integer, Object> values = new HashMap<>();
    for (int i = 0; i < columns.sources().size(); i++) {
      if (columns.sources().get(i) < 0) {
        values.put(i, defaults.values(columns.after().columns().get(i), session).get());
      }
    }
    return values;
  }

  /** Checks the existing rows against the added constraints, in one pass. */
  private void verify(List<Constraint> added, Function<ObjectName, Contents> tables) {
    TableDef table = edit.table(newName.schema(), newName.table());
    List<Consumer<Object[]>> checks = new ArrayList<>();
    for (Constraint constraint : added) {
      if (constraint instanceof ForeignKey key) {
        Reference reference = new Reference(table, key);
        checks.add(
            parentCheck(
                reference, tables.apply(key.references(old) ? newName : reference.parent())));
      } else {
        checks.add(defaults.checks(table.withConstraints(List.of(constraint)), session));
      }
    }
    tables
        .apply(newName)
        .forEachRow(row -> {
          session.checkInterrupted();
          affectedRows++;
          checks.forEach(check -> check.accept(row));
        });
  }

  private Consumer<Object[]> parentCheck(Reference reference, Contents parent) {
    KeyColumns inChild = new KeyColumns(reference.child(), reference.key().columns());
    KeyColumns inParent = new KeyColumns(parent.def(), reference.key().parentColumns());
    return row -> {
      Object[] key = inChild.of(column -> row[column]);
      if (key != null && !(inParent.canMatch(key) && parent.contains(inParent.index(), key))) {
        throw SqlError.NO_REFERENCED_ROW.with(ForeignKeyText.describe(reference, session));
      }
    };
  }
}
