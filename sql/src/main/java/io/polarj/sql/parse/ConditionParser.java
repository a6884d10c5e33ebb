package io.polarj.sql.parse;

import io.polarj.sql.error.ConditionItem;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.program.VariableTarget;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.Instruction.Condition;
import io.polarj.sql.parse.ast.ProgramCommand;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Parses conditions, SIGNAL, RESIGNAL and GET DIAGNOSTICS. */
final class ConditionParser {
  private ConditionParser() {}

  /** An error code or a SQLSTATE. */
  static Condition value(TokenCursor tokens) {
    if (!tokens.accept("SQLSTATE")) {
      long code = tokens.number();
      if (code == 0) {
        throw SqlError.WRONG_TEMPORAL_VALUE.with("CONDITION", "0");
      }
      return new Condition(Condition.Kind.ERROR_CODE, Long.toString(code));
    }
    tokens.accept("VALUE");
    String state = tokens.nameOrString();
    if (!state.matches("(?!00)[0-9A-Z]{5}")) {
      throw SqlError.SP_BAD_SQLSTATE.with(state);
    }
    return new Condition(Condition.Kind.SQLSTATE, state);
  }

  /** One element of HANDLER FOR. */
  static Condition handled(TokenCursor tokens) {
    for (Condition.Kind kind :
        List.of(Condition.Kind.SQLEXCEPTION, Condition.Kind.SQLWARNING, Condition.Kind.NOT_FOUND)) {
      if (tokens.acceptAll(kind.name().split("_"))) {
        return new Condition(kind, "");
      }
    }
    return valueOrName(tokens);
  }

  private static Condition valueOrName(TokenCursor tokens) {
    if (!tokens.peek().isName()) {
      return value(tokens);
    }
    if (tokens.options().variables() instanceof ProgramScope scope) {
      return scope.condition(tokens.name());
    }
    throw SqlError.SP_COND_MISMATCH.with(tokens.name());
  }

  static ProgramCommand signal(TokenCursor tokens, boolean resignal) {
    Condition condition =
        resignal && (tokens.atEnd() || tokens.peek().is("SET")) ? null : valueOrName(tokens);
    if (condition != null && condition.kind() != Condition.Kind.SQLSTATE) {
      throw SqlError.SIGNAL_BAD_CONDITION_TYPE.with();
    }
    Map<ConditionItem, Expression> items = new EnumMap<>(ConditionItem.class);
    for (boolean more = tokens.accept("SET"); more; more = tokens.acceptSymbol(",")) {
      if (tokens.peek().is("RETURNED_SQLSTATE")) {
        throw tokens.syntaxError();
      }
      ConditionItem item = item(tokens);
      tokens.expectSymbol("=");
      if (items.put(item, ProgramExpressions.stored(tokens)) != null) {
        throw SqlError.DUP_SIGNAL_SET.with(item);
      }
    }
    return new ProgramCommand.Signal(resignal, condition == null ? null : condition.value(), items);
  }

  private static ConditionItem item(TokenCursor tokens) {
    for (ConditionItem item : ConditionItem.values()) {
      if (tokens.accept(item.name())) {
        return item;
      }
    }
    throw tokens.syntaxError();
  }

  static ProgramCommand getDiagnostics(TokenCursor tokens) {
    boolean stacked = !tokens.accept("CURRENT") && tokens.accept("STACKED");
    tokens.expect("DIAGNOSTICS");
    Expression number =
        tokens.accept("CONDITION")
            ? ProgramExpressions.tested(
                ProgramExpressions.text(tokens, () -> tokens.peek(1).isOperator("=")), tokens)
            : null;
    return new ProgramCommand.GetDiagnostics(
        stacked, number, tokens.list(() -> retrieval(tokens, number != null)));
  }

  private static ProgramCommand.Retrieval retrieval(TokenCursor tokens, boolean ofCondition) {
    VariableTarget target =
        tokens.peek().kind() == TokenKind.USER_VARIABLE
            ? new VariableTarget.User(tokens.next().text())
            : tokens.options().variables().requireVariable(tokens.name());
    tokens.expectSymbol("=");
    if (ofCondition) {
      return new ProgramCommand.Retrieval(target, item(tokens).name());
    }
    if (!tokens.peek().is("NUMBER") && !tokens.peek().is("ROW_COUNT")) {
      throw tokens.syntaxError();
    }
    return new ProgramCommand.Retrieval(target, tokens.next().upper());
  }
}
