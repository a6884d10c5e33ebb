package io.polarj.sql.session;

import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableScope;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ParserOptions;
import io.polarj.sql.value.charset.ConnectionCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A session's system variables and user variables. Used by the connection's thread only. */
public final class SessionVariables {
  private final GlobalVariables globals;
  private final long connectionId;
  private final Consumer<StateKey> changes;
  private final Map<String, UserVariable> userVariables = new HashMap<>();
  private VariableValues values;

  SessionVariables(GlobalVariables globals, long connectionId, Consumer<StateKey> changes) {
    this.globals = globals;
    this.connectionId = connectionId;
    this.changes = changes;
    reset();
  }

  void reset() {
    userVariables.keySet().forEach(name -> changes.accept(StateKey.Kind.USER_VARIABLE.key(name)));
    userVariables.clear();
    values = defaults();
  }

  /** The values with which a session starts, and which {@code SET name = DEFAULT} restores. */
  public VariableValues defaults() {
    return globals.values().with(Variables.PSEUDO_THREAD_ID, connectionId);
  }

  public VariableValues values() {
    return values;
  }

  /** The value in effect: the session's, or the current global value of a global-only variable. */
  public <T> T get(SystemVariable<T> variable) {
    return (variable.scope() == VariableScope.GLOBAL ? globals.values() : values).get(variable);
  }

  /** Assigns a valid value. Values from clients go through {@code VariableAssignments}. */
  public <T> void set(SystemVariable<T> variable, T value) {
    values = variable.assign(values, value);
  }

  public void restore(VariableValues restored) {
    values = restored;
  }

  /** Runs the work while the given variables have their values from {@code source}. */
  public void withValues(VariableValues source, List<SystemVariable<?>> variables, Runnable work) {
    VariableValues own = values;
    variables.forEach(variable -> copy(source, variable));
    try {
      work.run();
    } finally {
      values = own;
    }
  }

  private <T> void copy(VariableValues source, SystemVariable<T> variable) {
    values = values.with(variable, source.get(variable));
  }

  /** Returns the value of SET insert_id and clears it. Zero if there is none. */
  public long takeInsertId() {
    long id = get(Variables.INSERT_ID);
    if (id != 0) {
      set(Variables.INSERT_ID, 0L);
    }
    return id;
  }

  public UserVariable user(String name) {
    return userVariables.getOrDefault(name.toLowerCase(Locale.ROOT), UserVariable.UNSET);
  }

  public void user(String name, UserVariable value) {
    restoreUser(name, value);
    changes.accept(StateKey.Kind.USER_VARIABLE.key(name.toLowerCase(Locale.ROOT)));
  }

  /** Sets a value from transferred session state, which the proxy already has. */
  public void restoreUser(String name, UserVariable value) {
    userVariables.put(name.toLowerCase(Locale.ROOT), value);
  }

  /** Runs the work as if every session variable had its built-in default. */
  public <T> T withBuiltInDefaults(Supplier<T> work) {
    VariableValues own = values;
    values = VariableValues.DEFAULTS;
    try {
      return work.get();
    } finally {
      values = own;
    }
  }

  public ParserOptions parserOptions() {
    return new ParserOptions(
        get(Variables.SQL_MODE),
        new ConnectionCharsets(
            get(CharsetVariables.CHARACTER_SET_CLIENT),
            get(CharsetVariables.CHARACTER_SET_CONNECTION)));
  }
}
