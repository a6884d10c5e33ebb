package io.polarj.sql.parse.ast;

import io.polarj.sql.error.ConditionItem;
import io.polarj.sql.metadata.program.VariableTarget;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A statement of the procedural language that a client may also send directly. */
public sealed interface ProgramCommand extends Statement.Command {
  record Call(TableName name, List<Argument> arguments) implements ProgramCommand {
    /** For EXECUTE ... USING: OUT values for {@code ?} go to these user variables. */
    public Call returningTo(List<String> variables) {
      List<Argument> bound = new ArrayList<>();
      for (Argument argument : arguments) {
        bound.add(
            argument.target() instanceof VariableTarget.Caller
                ? new Argument(
                    argument.value(),
                    new VariableTarget.User(variables.get(argument.value().firstParameter())))
                : argument);
      }
      return new Call(name, bound);
    }
  }

  /** SIGNAL or RESIGNAL. A RESIGNAL that keeps the SQLSTATE has null. */
  record Signal(boolean resignal, String sqlState, Map<ConditionItem, Expression> items)
      implements ProgramCommand {}

  /** {@code condition} is the condition's number, or null for NUMBER and ROW_COUNT. */
  record GetDiagnostics(boolean stacked, Expression condition, List<Retrieval> items)
      implements ProgramCommand {}

  /**
   * {@code target} receives an OUT value. It is null unless the argument is a variable or a {@code
   * ?}.
   */
  record Argument(Expression value, VariableTarget target) {}

  record Retrieval(VariableTarget target, String item) {}
}
