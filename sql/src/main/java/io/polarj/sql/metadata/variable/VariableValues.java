package io.polarj.sql.metadata.variable;

import com.google.common.collect.Sets;
import java.util.IdentityHashMap;
import java.util.Objects;
import java.util.stream.Collectors;

/** An immutable snapshot of the values of all system variables. A read is one identity lookup. */
public final class VariableValues {
  public static final VariableValues DEFAULTS = new VariableValues(new IdentityHashMap<>());

  /** Stands for a value that was set to null. */
  private static final Object NULL = new Object();

  private final IdentityHashMap<SystemVariable<?>, Object> changed;

  private VariableValues(IdentityHashMap<SystemVariable<?>, Object> changed) {
    this.changed = changed;
  }

  @SuppressWarnings("unchecked") // with() stores only a T under a SystemVariable<T>
  public <T> T get(SystemVariable<T> variable) {
    Object value = changed.get(variable);
    return value == null ? variable.initial() : value == NULL ? null : (T) value;
  }

  /** Returns a copy with one value replaced, without validation. */
  public <T> VariableValues with(SystemVariable<T> variable, T value) {
    IdentityHashMap<SystemVariable<?>, Object> copy = new IdentityHashMap<>(changed);
    if (Objects.equals(value, variable.initial())) {
      copy.remove(variable);
    } else {
      copy.put(variable, value == null ? NULL : value);
    }
    return new VariableValues(copy);
  }

  /** Returns a copy without the changes that led from one snapshot to another. */
  public VariableValues reverting(VariableValues before, VariableValues after) {
    VariableValues reverted = this;
    for (SystemVariable<?> variable : Sets.union(before.changed.keySet(), after.changed.keySet())) {
      if (!Objects.equals(before.get(variable), after.get(variable))) {
        reverted = reverted.withValueOf(before, variable);
      }
    }
    return reverted;
  }

  public <T> VariableValues withValueOf(VariableValues source, SystemVariable<T> variable) {
    return with(variable, source.get(variable));
  }

  /** The value of {@code @@name}. */
  public <T> Object toSql(SystemVariable<T> variable) {
    return variable.type().toSql(get(variable));
  }

  /** The value as SHOW VARIABLES prints it. */
  public <T> String show(SystemVariable<T> variable) {
    return variable.type().show(get(variable));
  }

  /** A string that is equal for two snapshots if they can share cached plans. */
  public String planKey() {
    return changed.keySet().stream()
        .filter(SystemVariable::affectsPlans)
        .map(variable -> variable.name() + "=" + show(variable))
        .sorted()
        .collect(Collectors.joining(";"));
  }
}
