package io.polarj.sql.session.variable;

import io.polarj.sql.context.Warnings;
import io.polarj.sql.error.Deprecation;
import io.polarj.sql.error.ErrorCode;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.variable.DeprecatedVariables;
import io.polarj.sql.metadata.variable.GlobalVariables;
import io.polarj.sql.metadata.variable.QueryVariables;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.SystemVariable.Support;
import io.polarj.sql.metadata.variable.TrackingVariables;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.temporal.PointInTime;
import java.time.ZoneId;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Validates and parses the values that a client gives to system variables. */
@NullMarked
record AssignedValues(Session session, Consumer<Warnings.Entry> warnings) {
  /** Bounds the text that a session keeps in a system variable. */
  private static final int MAX_TEXT_LENGTH = 16_384;

  <T> T forGlobal(SystemVariable<T> variable, Object given) {
    GlobalVariables globals = session.services().globals();
    return value(variable, given, globals.values(), globals.defaultsFor(variable));
  }

  <T> T forSession(SystemVariable<T> variable, Object given) {
    int length =
        given instanceof String text
            ? text.length()
            : given instanceof byte[] bytes ? bytes.length : 0;
    if (length > MAX_TEXT_LENGTH) {
      throw SqlError.WRONG_VALUE_FOR_VAR.with(
          variable, "a text of more than " + MAX_TEXT_LENGTH + " characters");
    }
    T value = value(variable, given, session.variables().values(), session.variables().defaults());
    if (variable.isRestricted() && !Objects.equals(value, session.variable(variable))) {
      session.privileges().requireGlobal(variable.privileges().toArray(Privilege[]::new));
    }
    return value;
  }

  private <T> T value(
      SystemVariable<T> variable, Object given, VariableValues current, VariableValues defaults) {
    if (VariableAssignments.DEFAULT.equals(given)) {
      DeprecatedVariables.checkAssignment(variable, defaults.get(variable), this::deprecated);
      return defaults.get(variable);
    }
    Object complete =
        variable == QueryVariables.AS_OF_TIMESTAMP
            ? withOffset(given)
            : variable
                .type()
                .resolve(variable.name(), given, current.get(variable), defaults.get(variable));
    T value = variable.parse(complete, () -> clamped(variable, given));
    if (session.security().isConfined()) {
      session.services().globals().requireWithinLimits(variable, value);
    }
    DeprecatedVariables.checkAssignment(variable, value, this::deprecated);
    if (!Objects.equals(value, variable.initial())) {
      checkEffect(variable, value);
    }
    if (variable == TrackingVariables.SYSTEM_VARIABLES) {
      TrackingVariables.names((String) value).stream()
          .filter(name -> !name.equals(TrackingVariables.EVERY_VARIABLE))
          .filter(name -> VariableCatalog.find(name).isEmpty())
          .forEach(name -> warn(SqlError.UNKNOWN_TRACKED_VARIABLE, name));
    }
    return value;
  }

  /**
   * The proxy could move the session to a node of an older release, which would ignore the value.
   */
  private <T> void checkEffect(SystemVariable<T> variable, T value) {
    if (variable.support() == Support.HARMLESS) {
      warn(SqlError.OPTION_IGNORED, variable, "the variable has no effect in PolarJ");
    } else if (variable.support() == Support.IMPLEMENTED && variable.isNew(value)) {
      session
          .services()
          .engine()
          .requireFormat(variable.knownFrom(), variable + " = " + variable.type().show(value));
    }
  }

  private void clamped(SystemVariable<?> variable, Object given) {
    if (session.sqlMode(SqlMode.STRICT_ALL_TABLES)) {
      throw SqlError.WRONG_VALUE_FOR_VAR.with(variable, given);
    }
    warn(SqlError.TRUNCATED_WRONG_VALUE, variable, given);
  }

  private void deprecated(Deprecation warning, String... arguments) {
    warn(warning, (Object[]) arguments);
  }

  private void warn(ErrorCode error, Object... arguments) {
    warnings.accept(Warnings.Entry.warning(error.with(arguments)));
  }

  /** NULL is refused: an unset user variable would otherwise select the present. */
  private String withOffset(Object time) {
    ZoneId zone = session.timeZone();
    return "".equals(time) ? "" : PointInTime.text(PointInTime.of(time, zone), zone);
  }
}
