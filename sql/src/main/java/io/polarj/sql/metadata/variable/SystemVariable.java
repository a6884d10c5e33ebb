package io.polarj.sql.metadata.variable;

import io.polarj.sql.error.SqlError;
import java.util.Objects;
import java.util.function.BiFunction;

/**
 * The declaration of a system variable. Immutable; compared by identity.
 *
 * @param <T> the parsed form in which the server reads the value
 */
public final class SystemVariable<T> {
  /** What SET does. A variable that would change a result in MySQL is never {@link #HARMLESS}. */
  public enum Support {
    /** The server reads the value and acts on it. */
    IMPLEMENTED,
    /** The value is only stored. It tunes something that PolarJ lacks and changes no result. */
    HARMLESS,
    /** Any value other than the default is refused. */
    DEFAULT_ONLY,
    /** The variable reports a fact and cannot be set. */
    READ_ONLY
  }

  private final String name;
  private final VariableScope scope;
  private final Support support;
  private final VariableType<T> type;
  private final T initial;
  private final boolean affectsPlans;
  private final BiFunction<VariableValues, T, VariableValues> linked;

  private SystemVariable(
      String name,
      VariableScope scope,
      Support support,
      VariableType<T> type,
      T initial,
      boolean affectsPlans,
      BiFunction<VariableValues, T, VariableValues> linked) {
    this.name = name;
    this.scope = scope;
    this.support = support;
    this.type = type;
    this.initial = initial;
    this.affectsPlans = affectsPlans;
    this.linked = linked;
  }

  private SystemVariable(
      String name, VariableScope scope, Support support, VariableType<T> type, T initial) {
    this(name, scope, support, type, initial, false, (values, value) -> values);
  }

  static <T> SystemVariable<T> implemented(
      String name, VariableScope scope, VariableType<T> type, T initial) {
    return new SystemVariable<>(name, scope, Support.IMPLEMENTED, type, initial);
  }

  static <T> SystemVariable<T> harmless(
      String name, VariableScope scope, VariableType<T> type, T initial) {
    return new SystemVariable<>(name, scope, Support.HARMLESS, type, initial);
  }

  static <T> SystemVariable<T> defaultOnly(
      String name, VariableScope scope, VariableType<T> type, T initial) {
    return new SystemVariable<>(name, scope, Support.DEFAULT_ONLY, type, initial);
  }

  static <T> SystemVariable<T> readOnly(
      String name, VariableScope scope, VariableType<T> type, T initial) {
    return new SystemVariable<>(name, scope, Support.READ_ONLY, type, initial);
  }

  /** Declares that parsing, binding or planning reads the variable, so it keys cached plans. */
  SystemVariable<T> inPlanKey() {
    return new SystemVariable<>(name, scope, support, type, initial, true, linked);
  }

  /** Declares the changes to other variables that accompany an assignment to this one. */
  SystemVariable<T> alsoSets(BiFunction<VariableValues, T, VariableValues> changes) {
    return new SystemVariable<>(name, scope, support, type, initial, affectsPlans, changes);
  }

  public String name() {
    return name;
  }

  public VariableScope scope() {
    return scope;
  }

  public Support support() {
    return support;
  }

  public VariableType<T> type() {
    return type;
  }

  public T initial() {
    return initial;
  }

  boolean affectsPlans() {
    return affectsPlans;
  }

  /**
   * Validates a value given by SET. {@code onClamp} runs if the value had to be moved into range.
   */
  public T parse(Object given, Runnable onClamp) {
    T value = type.parse(name, given, onClamp);
    if (support == Support.DEFAULT_ONLY && !Objects.equals(value, initial)) {
      throw SqlError.NOT_SUPPORTED_YET.with(
          name + " other than " + (type.show(initial).isEmpty() ? "empty" : type.show(initial)));
    }
    return value;
  }

  /** Returns the values after assigning this variable and the variables linked to it. */
  public VariableValues assign(VariableValues values, T value) {
    return linked.apply(values.with(this, value), value);
  }

  @Override
  public String toString() {
    return name;
  }
}
