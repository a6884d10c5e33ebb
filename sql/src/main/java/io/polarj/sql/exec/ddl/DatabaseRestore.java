package io.polarj.sql.exec.ddl;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.api.Engine;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.RecycleBin;
import io.polarj.engine.schema.Collation;
import io.polarj.sql.bind.validate.ViewExpansion;
import io.polarj.sql.catalog.system.StoredViews;
import io.polarj.sql.catalog.text.NameQuoting;
import io.polarj.sql.catalog.text.ProgramText;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.Identifiers;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.account.Resource;
import io.polarj.sql.metadata.event.Event;
import io.polarj.sql.metadata.program.Routine;
import io.polarj.sql.metadata.program.RoutineKind;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.NamedZone;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.metadata.view.ViewDefinition;
import io.polarj.sql.parse.ast.TableReference;
import io.polarj.sql.parse.ast.Trees;
import io.polarj.sql.session.Definers;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.Collations;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Restores a database from the recycle bin, one table or object at a time. Its entry is removed
 * last, so an interrupted restore can be repeated. Single-use.
 */
@NullMarked
final class DatabaseRestore {
  private final RestoreSteps steps;
  private final Session session;
  private final Engine engine;
  private final StoredViews views;
  private final BinEntry entry;
  private final String schema;
  private final RecycleBin.SchemaContents contents;

  DatabaseRestore(RestoreSteps steps, StoredViews views, BinEntry entry) {
    this.steps = steps;
    this.views = views;
    this.entry = entry;
    session = steps.session();
    engine = steps.engine();
    schema = entry.origin().schema();
    contents = engine.ddl().recycleBin().contents(entry);
  }

  void run(List<BinEntry> tables, Defaults defaults) {
    Map<ObjectName, TableRestore> restores = new LinkedHashMap<>();
    for (BinEntry table : tables) {
      ObjectName name = new ObjectName(schema, table.origin().table());
      restores.put(name, new TableRestore(steps, defaults, table, name));
    }
    List<ObjectKey> objects = new ArrayList<>(contents.objects().definitions().keySet());
    new EntryPrivileges(session, entry).require(Privilege.CREATE, Privilege.DROP);
    objects.forEach(this::authorize);
    restores.values().forEach(TableRestore::authorize);

    steps.locking(entry, List.of(ObjectName.ofSchema(schema)), this::createSchema);
    restores.values().forEach(table -> table.run(restores.keySet()));
    steps.locking(
        entry,
        List.of(),
        () -> {
          restoreAll(objects);
          engine.ddl().recycleBin().purge(List.of(entry), steps.waitSeconds());
        });
  }

  /** The rules of the statement that creates the object. */
  private void authorize(ObjectKey key) {
    EntryPrivileges original = new EntryPrivileges(session, entry);
    Definers definers = new Definers(session);
    switch (key.kind()) {
      case VIEW -> {
        original.require(Privilege.CREATE_VIEW);
        definers.requireAssignable(view(key).definer());
        requireReadableTables(view(key));
      }
      case EVENT -> {
        original.require(Privilege.EVENT);
        definers.requireAssignable(event(key).context().definer());
      }
      default -> {
        original.require(Privilege.CREATE_ROUTINE);
        definers.requireAssignable(routine(key).context().definer());
      }
    }
  }

  /** The tables may not exist yet. A stored query leaves only its common tables unqualified. */
  private void requireReadableTables(ViewDefinition view) {
    if (session.privileges().unrestricted()) {
      return;
    }
    for (TableReference table : Trees.tables(ViewExpansion.parse(view))) {
      if (!table.isSimple()
          && !session
              .privileges()
              .allows(Privilege.SELECT, Resource.table(table.names.get(0), table.names.get(1)))) {
        throw new SqlException(
            SqlError.TABLEACCESS_DENIED,
            "Restoring view '%s' needs SELECT on all tables that it reads".formatted(view.name()));
      }
    }
  }

  private ViewDefinition view(ObjectKey key) {
    return ViewDefinition.TYPE.find(contents.objects(), schema, key.name());
  }

  private Event event(ObjectKey key) {
    return Event.find(contents.objects(), schema, key.name());
  }

  private Routine routine(ObjectKey key) {
    return RoutineKind.valueOf(key.kind().name()).find(contents.objects(), schema, key.name());
  }

  private void createSchema() {
    if (!engine.catalog().schemaExists(schema)) {
      Collation collation = contents.collation();
      String sql =
          "CREATE DATABASE %s CHARACTER SET %s COLLATE %s"
              .formatted(
                  Identifiers.quote(schema),
                  collation.characterSet().sqlName(),
                  Identifiers.quote(collation.sqlName()));
      steps.run(
          schema,
          sql,
          steps.lenient(),
          () -> engine.ddl().createSchema(schema, collation, steps.waitSeconds()));
    }
  }

  /** MySQL creates a view only after everything that it uses. Events come last, since they run. */
  private void restoreAll(List<ObjectKey> objects) {
    objects.removeIf(this::isTaken);
    for (int before = -1; before != objects.size(); ) {
      before = objects.size();
      objects.removeIf(key -> key.kind() != ObjectKey.Kind.EVENT && restoreIfValid(key));
    }
    for (ObjectKey key : objects) {
      if (!restoreIfValid(key)) {
        steps.warn(
            "View '%s' refers to something that is missing, so no binary log has it"
                .formatted(key.name()));
        store(key);
      }
    }
  }

  private boolean isTaken(ObjectKey key) {
    String existing = engine.catalog().objects().definition(key);
    boolean taken =
        existing != null
            || (key.kind() == ObjectKey.Kind.VIEW
                && engine.catalog().table(schema, key.name()) != null);
    if (taken && !contents.objects().definition(key).equals(existing)) {
      steps.warn("%s '%s' was not restored: its name is in use".formatted(key.kind(), key.name()));
    }
    return taken;
  }

  private boolean restoreIfValid(ObjectKey key) {
    Runnable store = () -> store(key);
    switch (key.kind()) {
      case VIEW -> {
        ViewDefinition view = view(key);
        if (views.tryBind(view, session).isEmpty()) {
          return false;
        }
        VariableValues settings =
            steps
                .lenient()
                .with(CharsetVariables.COLLATION_CONNECTION, Collations.byName(view.collation()));
        steps.run(schema, StoredViews.createStatement(view, schema), settings, store);
      }
      case EVENT -> {
        Event event = event(key);
        VariableValues settings =
            steps
                .settingsOf(event.context())
                .with(Variables.TIME_ZONE, NamedZone.of(event.schedule().timeZone()));
        steps.run(schema, ProgramText.of(event, NameQuoting.BACKTICKS), settings, store);
      }
      default -> {
        Routine routine = routine(key);
        steps.run(schema, ProgramText.of(routine), steps.settingsOf(routine.context()), store);
      }
    }
    return true;
  }

  private void store(ObjectKey key) {
    engine
        .ddl()
        .changeObjects(
            objects ->
                objects.definition(key) == null
                    ? objects.with(key, contents.objects().definition(key))
                    : objects,
            steps.waitSeconds());
  }
}
