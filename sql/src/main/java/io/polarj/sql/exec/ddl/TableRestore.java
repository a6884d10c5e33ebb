package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.api.CatalogEdit;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Reference;
import io.polarj.engine.api.RowEvents;
import io.polarj.engine.schema.Constraint;
import io.polarj.engine.schema.ForeignKey;
import io.polarj.engine.schema.IndexStructure;
import io.polarj.engine.schema.KeyVersions;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.Recycled;
import io.polarj.engine.schema.TableDef;
import io.polarj.sql.catalog.text.ProgramText;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.program.TableTriggers;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.Store;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Restores a table or its partitions from the recycle bin. A whole table whose name is free is
 * renamed, unless the session is logged. Otherwise, what the target lacks is created empty, and
 * then gets the entry's files. An interrupted restore can thus be repeated. Single-use.
 */
@NullMarked
final class TableRestore {
  private final RestoreSteps steps;
  private final Session session;
  private final Engine engine;
  private final ConstraintRules rules;
  private final BinEntry entry;
  private final TableDef recycled;
  private final ObjectName origin;
  private final ObjectName target;

  TableRestore(RestoreSteps steps, Defaults defaults, BinEntry entry, ObjectName target) {
    this.steps = steps;
    this.entry = entry;
    this.target = target;
    session = steps.session();
    engine = steps.engine();
    rules = new ConstraintRules(engine.catalog(), Store.ENGINE, session, defaults);
    recycled = Objects.requireNonNull(entry.table()).withExtension(Recycled.class, null);
    origin = new ObjectName(entry.origin().schema(), entry.origin().table());
  }

  /** The rules of RENAME TABLE. Another name could have other readers, so it needs SELECT too. */
  void authorize() {
    require(origin, Privilege.ALTER, Privilege.DROP);
    require(target, Privilege.CREATE, Privilege.INSERT);
    if (!target.equals(origin)) {
      require(origin, Privilege.SELECT);
      if (exists()) {
        require(target, Privilege.ALTER, Privilege.DROP);
      }
    }
    if (restoresTriggers() && !TableTriggers.of(recycled).all().isEmpty()) {
      require(origin, Privilege.TRIGGER);
      require(target, Privilege.TRIGGER);
    }
  }

  private void require(ObjectName table, Privilege... all) {
    for (Privilege privilege : all) {
      session.privileges().require(privilege, Resource.table(table.schema(), table.table()));
    }
  }

  private boolean exists() {
    return current() != null;
  }

  private TableDef current() {
    return engine.catalog().table(target.schema(), target.table());
  }

  /** A table that only lost rows still has the triggers that it should have. */
  private boolean restoresTriggers() {
    return !exists() || wasDropped();
  }

  private boolean wasDropped() {
    Recycled.Cause cause = entry.origin().cause();
    return cause == Recycled.Cause.DROP_TABLE || cause == Recycled.Cause.DROP_DATABASE;
  }

  /** The rows of the tables in {@code together} are from the same moment as the entry's. */
  void run(Set<ObjectName> together) {
    authorize();
    steps.locking(
        entry,
        List.of(target),
        () -> {
          authorize(); // The target may have been created or dropped during the wait.
          restore();
          for (Reference reference : Reference.declaredBy(Stream.of(current()))) {
            if (!reference.parent().equals(target) && !together.contains(reference.parent())) {
              steps.warn(
                  "The restored rows were not checked against foreign key '%s'; look for rows that '%s' has lost since"
                      .formatted(reference.key().name(), reference.parent()));
            }
          }
        });
  }

  private void restore() {
    if (!engine.catalog().schemaExists(target.schema())) {
      throw SqlError.BAD_DB.with(target.schema());
    }
    boolean logged = session.binlog().logsChanges();
    if (logged) {
      requireSpaceForEvents();
    }
    engine.blockWriters(List.of(target), steps.waitSeconds());
    List<Trigger> triggers = restoresTriggers() ? missingTriggers() : List.of();
    if (!exists()) {
      TableDef definition = definition();
      if (!logged && entry.partitions().isEmpty()) {
        engine
            .recycleBin()
            .restore(entry, new TableTriggers(triggers).attachTo(definition), steps.waitSeconds());
        return;
      }
      create(definition);
    } else if (wasDropped()) {
      warnOfMissingForeignKeys();
    }
    Map<Long, Long> replacements = prepareRefill();
    triggers.forEach(this::add);
    engine
        .recycleBin()
        .refill(entry, target, replacements, logged ? this::logRows : null, steps.waitSeconds());
  }

  /** Events are written to undo and to the log. A shortage of space would purge the entry. */
  private void requireSpaceForEvents() {
    long compression = IndexStructure.of(recycled) == IndexStructure.LSM ? 4 : 1;
    if (engine.recycleBin().spareBytes() < 2 * compression * engine.recycleBin().bytes(entry)) {
      throw new SqlException(
          SqlError.RECORD_FILE_FULL,
          "There is not enough space to write the rows of '%s' to the binary log. Add space, or restore after SET sql_log_bin = 0 and reload the log's consumers"
              .formatted(origin));
    }
  }

  /** Under the new name, without triggers, and without foreign keys that have become invalid. */
  private TableDef definition() {
    TableDef renamed =
        TableTriggers.NONE
            .attachTo(recycled)
            .withName(target.schema(), target.table())
            .withConstraints(recycled.constraints().stream().map(this::renamed).toList());
    List<ObjectName> related = new ArrayList<>(engine.catalog().relatedTables(target));
    related.addAll(NewConstraints.parents(renamed.constraints(), target.schema()));
    engine.blockWriters(related, steps.waitSeconds());
    List<Constraint> valid = new ArrayList<>(renamed.checks());
    rules.validate(renamed.withConstraints(valid), List.of());
    for (ForeignKey key : renamed.foreignKeys()) {
      try {
        rules.validate(renamed.withConstraints(List.of(key)), List.of());
        valid.add(key);
      } catch (SqlException e) {
        steps.warn("Foreign key '%s' was not restored: %s".formatted(key.name(), e.getMessage()));
      }
    }
    return renamed.withConstraints(valid);
  }

  private Constraint renamed(Constraint constraint) {
    Constraint named = CatalogEdit.renamed(constraint, origin.table(), target.table());
    return named instanceof ForeignKey key && new Reference(recycled, key).parent().equals(origin)
        ? key.withParent(target.schema(), target.table())
        : named;
  }

  /** A table that has been created again keeps its own foreign keys. */
  private void warnOfMissingForeignKeys() {
    for (ForeignKey key : recycled.foreignKeys()) {
      if (current().foreignKeys().stream().noneMatch(own -> own.columns().equals(key.columns()))) {
        steps.warn(
            "Foreign key '%s' was not restored: '%s' exists without it. Add it with ALTER TABLE"
                .formatted(key.name(), target));
      }
    }
  }

  private List<Trigger> missingTriggers() {
    List<Trigger> missing = new ArrayList<>();
    for (Trigger trigger : TableTriggers.of(recycled).all()) {
      engine.blockDdl(
          List.of(TableTriggers.lockName(target.schema(), trigger.name())), steps.waitSeconds());
      TableDef owner = TableTriggers.owner(engine.catalog(), target.schema(), trigger.name());
      if (!target.schema().equals(origin.schema())) {
        steps.warn(
            "Trigger '%s' was not restored: it cannot move to another database"
                .formatted(trigger.name()));
      } else if (owner == null) {
        missing.add(trigger);
      } else if (!ObjectName.of(owner).equals(target)
          || !TableTriggers.of(owner).all().contains(trigger)) {
        steps.warn("Trigger '%s' was not restored: its name is in use".formatted(trigger.name()));
      }
    }
    return missing;
  }

  private void create(TableDef definition) {
    Map<String, String> options = new HashMap<>(definition.options());
    engine
        .nextAutoIncrement(recycled)
        .ifPresent(next -> options.put("AUTO_INCREMENT", Long.toUnsignedString(next)));
    TableDef table = definition.withOptions(options);
    steps.under(
        steps.lenient(),
        () ->
            session
                .binlog()
                .capture()
                .createTable(
                    () -> new ReplicaEffects(engine.catalog(), session).ofCreation(table),
                    () -> engine.createTable(table, steps.waitSeconds())));
  }

  private void add(Trigger trigger) {
    TableDef table = current();
    List<Trigger> all = new ArrayList<>(TableTriggers.of(table).all());
    all.add(trigger);
    steps.redefine(
        new TableTriggers(all).attachTo(table),
        ProgramText.of(trigger, table),
        steps.settingsOf(trigger.context()));
  }

  private Map<Long, Long> prepareRefill() {
    TableDef table = current();
    if (!shape(table).equals(shape(recycled))) {
      throw RestoreSteps.conflict(table, "has another definition");
    }
    if (Partitioning.of(table) != null) {
      return new PartitionRestore(steps, Partitioning.of(recycled), table).prepare();
    }
    if (steps.rows(table.id(), 0).findAny().isPresent()) {
      throw RestoreSteps.conflict(table, "has rows");
    }
    return Map.of(table.id(), recycled.id());
  }

  private static List<Object> shape(TableDef table) {
    return List.of(
        ExchangeRun.shape(KeyVersions.upgradeAll(table).withExtension(Partitioning.class, null)),
        ExchangeRun.checks(table),
        Partitioning.of(table) == null);
  }

  private void logRows(RowEvents events) {
    Consumer<Object[]> insert = session.binlog().capture().insertions(current(), events);
    entry.tableIds().forEach(id -> steps.rows(id, 0).forEach(insert));
  }
}
