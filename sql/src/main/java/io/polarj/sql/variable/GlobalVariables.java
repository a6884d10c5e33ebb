package io.polarj.sql.variable;

import java.util.function.UnaryOperator;

/** A node's global variable values. SET GLOBAL lasts until the node stops. Thread-safe. */
public final class GlobalVariables {
  private volatile VariableValues values = VariableValues.DEFAULTS;

  /** Sets a value from the node's configuration, even if the variable is read-only for clients. */
  public void define(String name, Object value) {
    define(VariableCatalog.require(name), value);
  }

  private <T> void define(SystemVariable<T> variable, Object given) {
    T value =
        variable.parse(
            given,
            () -> {
              throw new IllegalArgumentException(given + " is out of range for " + variable);
            });
    update(current -> variable.assign(current, value));
  }

  public VariableValues values() {
    return values;
  }

  public synchronized void update(UnaryOperator<VariableValues> change) {
    values = change.apply(values);
  }
}
