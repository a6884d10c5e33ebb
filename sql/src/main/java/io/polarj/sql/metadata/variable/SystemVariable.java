package io.polarj.sql.metadata.variable;

import io.polarj.platform.FormatLevel;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.account.Privilege;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Predicate;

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
    /** The value permits a shortcut without requiring it, and PolarJ takes none. */
    ADVISORY,
    /** The value tunes something that PolarJ lacks. SET stores it and warns. */
    HARMLESS,
    /** Any value other than the default is refused. */
    DEFAULT_ONLY,
    /** The variable reports a fact and cannot be set. */
    READ_ONLY
  }

  enum Trait {
    IN_PLAN_KEY,
    HINTABLE,
    /** Release 0.4 does not know the name. */
    NEW_IN_0_5,
    NEW_IN_0_7
  }

  static final List<Privilege> ADMINISTRATORS =
      List.of(Privilege.SUPER, Privilege.SYSTEM_VARIABLES_ADMIN, Privilege.SESSION_VARIABLES_ADMIN);

  private final String name;
  private final VariableScope scope;
  private final Support support;
  private final VariableType<T> type;
  private final T initial;
  private final Set<Trait> traits;
  private final List<Privilege> privileges;
  private final Predicate<T> newValues;
  private final BiFunction<VariableValues, T, VariableValues> linked;

  private SystemVariable(
      SystemVariable<T> base,
      Set<Trait> traits,
      List<Privilege> privileges,
      Predicate<T> newValues,
      BiFunction<VariableValues, T, VariableValues> linked) {
    this.name = base.name;
    this.scope = base.scope;
    this.support = base.support;
    this.type = base.type;
    this.initial = base.initial;
    this.traits = traits;
    this.privileges = privileges;
    this.newValues = newValues;
    this.linked = linked;
  }

  SystemVariable(
      String name, VariableScope scope, Support support, VariableType<T> type, T initial) {
    this.name = name;
    this.scope = scope;
    this.support = support;
    this.type = type;
    this.initial = initial;
    this.traits = Set.of();
    this.privileges = List.of();
    this.newValues = _ -> false;
    this.linked = (values, _) -> values;
  }

  static <T> SystemVariable<T> implemented(
      String name, VariableScope scope, VariableType<T> type, T initial) {
    return new SystemVariable<>(name, scope, Support.IMPLEMENTED, type, initial);
  }

  static <T> SystemVariable<T> defaultOnly(
      String name, VariableScope scope, VariableType<T> type, T initial) {
    return new SystemVariable<>(name, scope, Support.DEFAULT_ONLY, type, initial);
  }

  static <T> SystemVariable<T> readOnly(
      String name, VariableScope scope, VariableType<T> type, T initial) {
    return new SystemVariable<>(name, scope, Support.READ_ONLY, type, initial);
  }

  private SystemVariable<T> with(Trait trait) {
    Set<Trait> more = EnumSet.of(trait);
    more.addAll(traits);
    return new SystemVariable<>(this, more, privileges, newValues, linked);
  }

  /** Declares that parsing, binding or planning reads the variable, so it keys cached plans. */
  SystemVariable<T> inPlanKey() {
    return with(Trait.IN_PLAN_KEY);
  }

  /** Declares that the SET_VAR hint may set the variable. */
  SystemVariable<T> hintable() {
    return with(Trait.HINTABLE);
  }

  /** Declares that a session needs SESSION_VARIABLES_ADMIN to change its value. */
  SystemVariable<T> restricted() {
    return restrictedTo(ADMINISTRATORS);
  }

  /** Declares that a session needs one of the privileges to change its value. */
  SystemVariable<T> restrictedTo(List<Privilege> alternatives) {
    return new SystemVariable<>(this, traits, alternatives, newValues, linked);
  }

  /** Declares that release 0.4 does not have the variable. */
  SystemVariable<T> newName() {
    return with(Trait.NEW_IN_0_5);
  }

  /** Declares that release 0.6 does not know the name either. */
  SystemVariable<T> newNameIn07() {
    return newName().with(Trait.NEW_IN_0_7);
  }

  /** Declares that release 0.4 accepts only the default. */
  SystemVariable<T> newValues() {
    return newValues(value -> !Objects.equals(value, initial));
  }

  /** Declares the values that release 0.4 refuses. */
  SystemVariable<T> newValues(Predicate<T> refused) {
    return new SystemVariable<>(this, traits, privileges, refused, linked);
  }

  /** Declares the changes to other variables that accompany an assignment to this one. */
  SystemVariable<T> alsoSets(BiFunction<VariableValues, T, VariableValues> changes) {
    return new SystemVariable<>(this, traits, privileges, newValues, changes);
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
    return traits.contains(Trait.IN_PLAN_KEY);
  }

  public boolean isHintable() {
    return traits.contains(Trait.HINTABLE);
  }

  public boolean isRestricted() {
    return !privileges.isEmpty();
  }

  /** A session needs one of these to change the value of a restricted variable. */
  public List<Privilege> privileges() {
    return privileges;
  }

  /** Whether only the releases from 0.5 on know the name. */
  public boolean isNew() {
    return traits.contains(Trait.NEW_IN_0_5);
  }

  /** The level from which every node knows a {@linkplain #isNew() new} variable or value. */
  public FormatLevel knownFrom() {
    return traits.contains(Trait.NEW_IN_0_7) ? FormatLevel.V0_7 : FormatLevel.V0_5;
  }

  /** Whether only the releases from 0.5 on accept the value. */
  public boolean isNew(T value) {
    return isNew() || newValues.test(value);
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
