package io.polarj.sql.session.variable;

import io.polarj.sql.context.Warnings;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ast.StatementHints;
import io.polarj.sql.session.Session;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * The values of a statement's SET_VAR hints, which are in effect until this is closed. Planning and
 * execution each apply them. A plan can still be cached under the session's own key, because the
 * hints are part of its text.
 */
@NullMarked
public final class HintedVariables implements AutoCloseable {
  private static final HintedVariables NONE = new HintedVariables(List.of(), () -> {});

  private final List<Warnings.Entry> warnings;
  private final Runnable undo;

  private HintedVariables(List<Warnings.Entry> warnings, Runnable undo) {
    this.warnings = warnings;
    this.undo = undo;
  }

  /** As in MySQL, a value that SET would refuse is skipped with a warning. */
  public static HintedVariables apply(Session session, List<StatementHints.Setting> settings) {
    if (settings.isEmpty()) {
      return NONE;
    }
    List<Warnings.Entry> warnings = new ArrayList<>();
    AssignedValues parser = new AssignedValues(session, warnings::add);
    VariableValues before = session.variables().values();
    VariableValues values = before;
    for (StatementHints.Setting setting : settings) {
      try {
        values = assigned(values, setting.variable(), setting.value(), parser);
      } catch (SqlException e) {
        warnings.add(Warnings.Entry.warning(e));
      }
    }
    VariableValues after = values;
    session.variables().restore(after);
    Runnable restoreTime =
        after.get(Variables.TIMESTAMP).compareTo(before.get(Variables.TIMESTAMP)) == 0
            ? () -> {}
            : session.statement().overrideTime(after.get(Variables.TIMESTAMP));
    return new HintedVariables(
        warnings,
        () -> {
          restoreTime.run();
          // A function or trigger may have set other variables meanwhile.
          session.variables().restore(session.variables().values().reverting(before, after));
        });
  }

  private static <T> VariableValues assigned(
      VariableValues values, SystemVariable<T> variable, Object given, AssignedValues parser) {
    return variable.assign(values, parser.forSession(variable, given));
  }

  /** Reports the values that were adjusted, skipped or without effect. */
  public void warn(Session session) {
    if (this != NONE) {
      warnings.forEach(session.warnings()::add);
    }
  }

  @Override
  public void close() {
    undo.run();
  }
}
