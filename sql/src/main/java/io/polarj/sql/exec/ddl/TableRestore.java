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
import io.polarj.sql.catalog.text.NameQuoting;
import io.polarj.sql.catalog.text.ProgramText;
import io.polarj.sql.context.Store;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.program.TableTriggers;
import io.polarj.sql.metadata.program.Trigger;
import io.polarj.sql.session.Definers;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.binlog.MysqlNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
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

  /** The rules for reading and renaming the original, and for creating what comes back with it. */
  void authorize() {
    EntryPrivileges original = new EntryPrivileges(session, entry);
    original.require(Privilege.ALTER, Privilege.DROP, Privilege.SELECT);
    require(target, Privilege.CREATE, Privilege.INSERT);
    if (exists()) {
      require(target, Privilege.ALTER, Privilege.DROP);
    } else {
      NewConstraints.parents(renamedConstraints(), target.schema())
          .forEach(parent -> require(parent, Privilege.REFERENCES));
    }
    List<Trigger> triggers = TableTriggers.of(recycled).all();
    if (restoresTriggers() && !triggers.isEmpty()) {
      original.require(Privilege.TRIGGER);
      require(target, Privilege.TRIGGER);
      if (target.schema().equals(origin.schema())) {
        triggers.forEach(
            trigger -> new Definers(session).requireAssignable(trigger.context().definer()));
      }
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
          warnOfPossibleOrphans(together);
        });
  }

  /** A key holds if it bound the entry's rows, and its parent's rows are from the same moment. */
  private void warnOfPossibleOrphans(Set<ObjectName> together) {
    for (Reference reference : Reference.declaredBy(Stream.of(current()))) {
      boolean sameMoment =
          reference.parent().equals(target) || together.contains(reference.parent());
      if (!sameMoment || !boundRecycledRows(reference.key())) {
        steps.warn(
            "The restored rows were not checked against foreign key '%s'; look for rows without a parent in '%s'"
                .formatted(reference.key().name(), reference.parent()));
      }
    }
    for (Reference reference : engine.catalog().referencesTo(target)) {
      ObjectName child = ObjectName.of(reference.child());
      if (!child.equals(target) && !together.contains(child)) {
        steps.warn(
            "The rows of '%s' were not checked against foreign key '%s'; look for rows without a parent in '%s'"
                .formatted(child, reference.key().name(), target));
      }
    }
  }

  private boolean boundRecycledRows(ForeignKey key) {
    return renamedConstraints().stream()
        .anyMatch(constraint ->
            constraint instanceof ForeignKey old
                && old.columns().equals(key.columns())
                && old.parentSchema().equals(key.parentSchema())
                && old.parentTable().equals(key.parentTable())
                && old.parentColumns().equals(key.parentColumns()));
  }

  private void restore() {
    if (!engine.catalog().schemaExists(target.schema())) {
      throw SqlError.BAD_DB.with(target.schema());
    }
    boolean logged = session.binlog().logsChanges();
    if (logged) {
      requireSpaceForEvents();
    }
    engine.ddl().blockWriters(List.of(target), steps.waitSeconds());
    List<Trigger> triggers = restoresTriggers() ? missingTriggers() : List.of();
    if (!exists()) {
      TableDef definition = definition();
      if (!logged && entry.partitions().isEmpty()) {
        engine
            .ddl()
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
        .ddl()
        .recycleBin()
        .refill(entry, target, replacements, logged ? this::logRows : null, steps.waitSeconds());
  }

  /** Events are written to undo and to the log. A shortage of space would purge the entry. */
  private void requireSpaceForEvents() {
    long compression = IndexStructure.of(recycled) == IndexStructure.LSM ? 4 : 1;
    if (engine.ddl().recycleBin().spareBytes()
        < 2 * compression * engine.ddl().recycleBin().bytes(entry)) {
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
            .withConstraints(renamedConstraints());
    List<ObjectName> related = new ArrayList<>(engine.catalog().relatedTables(target));
    related.addAll(NewConstraints.parents(renamed.constraints(), target.schema()));
    engine.ddl().blockWriters(related, steps.waitSeconds());
    List<Constraint> valid = checksWithFreeNames(renamed);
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

  /** MySQL allows the name of a CHECK once per database, so its replicas would stop at a second. */
  private List<Constraint> checksWithFreeNames(TableDef table) {
    List<Constraint> checks = new ArrayList<>(table.checks());
    for (int i = 0; i < checks.size(); i++) {
      Constraint check = checks.get(i);
      if (!isFree(check.name())) {
        String name =
            IntStream.iterate(1, number -> number + 1)
                .mapToObj(number -> generatedName(check, number))
                .filter(this::isFree)
                .filter(
                    free -> checks.stream().map(Constraint::name).noneMatch(free::equalsIgnoreCase))
                .findFirst()
                .orElseThrow();
        checks.set(i, check.withName(name));
        steps.warn(
            "CHECK '%s' was restored as '%s': its name is in use or too long"
                .formatted(check.name(), name));
      }
    }
    return checks;
  }

  private boolean isFree(String checkName) {
    return MysqlNames.isValid(checkName)
        && !MysqlLimits.hasCheckElsewhere(engine.catalog(), target, checkName);
  }

  /** The table's name is shortened if the result would be too long. */
  private String generatedName(Constraint check, int number) {
    String table = target.table();
    while (!MysqlNames.isValid(check.generatedNamePrefix(table) + number)) {
      table = table.substring(0, table.length() - 1);
    }
    return check.generatedNamePrefix(table) + number;
  }

  private List<Constraint> renamedConstraints() {
    return recycled.constraints().stream().map(this::renamed).toList();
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
      engine
          .ddl()
          .blockDdl(
              List.of(TableTriggers.lockName(target.schema(), trigger.name())),
              steps.waitSeconds());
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
                    () -> engine.ddl().createTable(table, steps.waitSeconds())));
  }

  private void add(Trigger trigger) {
    TableDef table = current();
    List<Trigger> all = new ArrayList<>(TableTriggers.of(table).all());
    all.add(trigger);
    steps.redefine(
        new TableTriggers(all).attachTo(table),
        ProgramText.of(trigger, table, NameQuoting.BACKTICKS),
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
