package io.polarj.sql.session.variable;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.Engine;
import io.polarj.engine.error.EngineException;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.variable.CacheVariables;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.metadata.variable.LoginVariables;
import io.polarj.sql.metadata.variable.PersistedVariables;
import io.polarj.sql.metadata.variable.RetentionVariables;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

/** The GLOBAL and PERSIST assignments of one statement. If one fails, none takes effect. */
public final class GlobalAssignments {
  private static final long POLL_NANOS = 1_000_000;

  private record Change<T>(SystemVariable<T> variable, T value) {
    VariableValues applyTo(VariableValues values) {
      return variable.assign(values, value);
    }
  }

  private final Session session;
  private final GlobalVariables globals;
  private final List<Change<?>> changes = new ArrayList<>();
  private final List<UnaryOperator<PersistedVariables>> persisted = new ArrayList<>();
  private boolean stopsWriters;

  GlobalAssignments(Session session) {
    this.session = session;
    this.globals = session.services().globals();
  }

  <T> void set(SystemVariable<T> variable, T value) {
    if (variable == Variables.READ_ONLY || variable == Variables.SUPER_READ_ONLY) {
      session.transactions().endIfUnstarted();
      if (session.transactions().open() || session.locks().tablesLocked()) {
        throw SqlError.LOCK_OR_ACTIVE_TRANSACTION.with();
      }
      if (!(Boolean) value && session.writes().readOnlyEndpoint()) {
        throw EngineErrors.readOnly(null, "");
      }
      stopsWriters |= (Boolean) value;
    }
    requireFormat(variable, value);
    changes.add(new Change<>(variable, value));
  }

  <T> void persist(SystemVariable<T> variable, T value, boolean atStartOnly) {
    globals.requireWithinSettings(variable, value);
    requireFormat(variable, value);
    if (variable.isNew(value)) {
      session.services().engine().requireFormat(variable.knownFrom(), "SET PERSIST of " + variable);
    }
    if (CacheVariables.ALL.contains(variable)) {
      session.services().engine().requireFormat(FormatLevel.V0_6, "SET PERSIST of " + variable);
    }
    persisted.add(stored -> stored.with(variable, value, atStartOnly));
  }

  private <T> void requireFormat(SystemVariable<T> variable, T value) {
    if (RetentionVariables.ALL.contains(variable) && !variable.initial().equals(value)) {
      session.services().engine().requireFormat(FormatLevel.V0_4, variable.name());
    }
    if (LoginVariables.ALL.contains(variable) && !variable.initial().equals(value)) {
      session.services().engine().requireFormat(FormatLevel.V0_6, variable.name());
    }
  }

  void apply() {
    if (changes.isEmpty() && persisted.isEmpty()) {
      return;
    }
    VariableValues before = globals.values();
    globals.update(this::changed);
    VariableValues after = globals.values();
    try {
      if (stopsWriters) {
        awaitWriters();
      }
      if (!persisted.isEmpty()) {
        store(session, persisted);
      }
    } catch (RuntimeException e) {
      globals.revert(before, after);
      throw e;
    }
    if (changes.stream().map(Change::variable).anyMatch(RetentionVariables.ALL::contains)) {
      globals.applyRetention(session.services().engine());
    }
  }

  private VariableValues changed(VariableValues values) {
    VariableValues result = values;
    for (Change<?> change : changes) {
      result = change.applyTo(result);
    }
    return result;
  }

  private void awaitWriters() {
    BooleanSupplier writing = session.services().sessions().writersBesides(session);
    long limitNanos = TimeUnit.SECONDS.toNanos(session.variable(Variables.LOCK_WAIT_TIMEOUT));
    long start = System.nanoTime();
    session.statement().waitState("Waiting for global read lock");
    try {
      while (writing.getAsBoolean()) {
        session.checkInterrupted();
        if (System.nanoTime() - start > limitNanos) {
          throw SqlError.LOCK_WAIT_TIMEOUT.with();
        }
        LockSupport.parkNanos(POLL_NANOS);
      }
    } finally {
      session.statement().waitState(null);
    }
  }

  /** RESET PERSIST. A null name stands for all variables. The values in effect do not change. */
  public static void reset(Session session, String name, boolean ifExists) {
    Set<String> stored =
        PersistedVariables.of(session.services().engine().catalog().objects()).entries().keySet();
    Set<String> names =
        name == null
            ? stored
            : Set.of(VariableCatalog.find(name).map(SystemVariable::name).orElse(name));
    if (!stored.containsAll(names)) {
      if (!ifExists) {
        throw SqlError.VAR_DOES_NOT_EXIST.with(name);
      }
      session.warnings().warn(SqlError.VAR_DOES_NOT_EXIST, name);
    } else if (!names.isEmpty()) {
      store(session, List.of(persisted -> persisted.without(names)));
    }
  }

  /** Unlike DDL, it leaves the open transaction alone, and super_read_only does not prevent it. */
  private static void store(Session session, List<UnaryOperator<PersistedVariables>> edits) {
    Engine engine = session.services().engine();
    if (session.writes().readOnlyEndpoint()) {
      throw new EngineException.ReadOnly("SET PERSIST needs the primary");
    }
    session.locks().requireNoReadLock();
    engine.requireFormat(FormatLevel.V0_3, "SET PERSIST");
    int waitSeconds = Math.toIntExact(session.variable(Variables.LOCK_WAIT_TIMEOUT));
    session
        .ddl()
        .run(
            List.of(),
            true,
            () -> {
              engine.ddl().changeObjects(objects -> edited(objects, edits), waitSeconds);
              return 0;
            });
    session.services().globals().follow(engine.catalog());
  }

  private static CatalogObjects edited(
      CatalogObjects objects, List<UnaryOperator<PersistedVariables>> edits) {
    PersistedVariables stored = PersistedVariables.of(objects);
    for (UnaryOperator<PersistedVariables> edit : edits) {
      stored = edit.apply(stored);
    }
    return stored.storeIn(objects);
  }
}
