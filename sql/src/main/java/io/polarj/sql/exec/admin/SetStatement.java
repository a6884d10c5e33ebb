package io.polarj.sql.exec.admin;

import io.polarj.sql.context.UserVariable;
import io.polarj.sql.expr.Values;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.metadata.variable.VariableScope;
import io.polarj.sql.parse.ast.Assignment;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.variable.VariableAssignments;
import io.polarj.sql.value.type.Collations;
import java.math.BigDecimal;
import java.util.List;
import java.util.function.Function;

/** Runs one SET statement: evaluates and validates all assignments, then applies them. */
final class SetStatement {
  private final Session session;
  private final VariableAssignments assignments;
  private final Function<Expression, UserVariable> evaluator;

  SetStatement(Session session, Function<Expression, UserVariable> evaluator) {
    this.session = session;
    this.assignments = new VariableAssignments(session);
    this.evaluator = evaluator;
  }

  void run(List<Assignment> written) {
    try (assignments) {
      written.forEach(this::add);
      assignments.apply();
    }
  }

  private void add(Assignment assignment) {
    switch (assignment) {
      case Assignment.ToUserVariable user ->
          assignments.user(user.name(), evaluator.apply(user.value()));
      case Assignment.ToSystemVariable system ->
          assignments.system(
              VariableCatalog.require(system.name()),
              system.scope(),
              value(system.name(), system.value()));
      case Assignment.Persist persist ->
          assignments.persist(
              VariableCatalog.require(persist.name()),
              value(persist.name(), persist.value()),
              persist.atStartOnly());
      case Assignment.Names names ->
          assignments.connectionCollation(
              Collations.of(clientCharset(names.charset()), names.collation(), null));
      case Assignment.ClientCharset client -> {
        clientCharset(client.charset());
        assignments.connectionCollation(session.variable(CharsetVariables.COLLATION_DATABASE));
      }
    }
  }

  private Object value(String variable, Assignment.Value value) {
    return switch (value) {
      case Assignment.Default _ -> VariableAssignments.DEFAULT;
      case Assignment.Literal literal -> literal.value();
      case Assignment.Word word -> word.text();
      case Assignment.Computed computed -> computed(variable, computed.expression());
    };
  }

  /** Many drivers bind every value as text. A variable that holds no text takes it as a number. */
  private Object computed(String variable, Expression expression) {
    Object value = evaluator.apply(expression).value();
    Object initial = VariableCatalog.require(variable).initial();
    if (expression.parameterCount() > 0
        && value instanceof String text
        && Values.isNumber(text)
        && initial != null
        && !(initial instanceof String)) {
      BigDecimal number = Values.parseDecimal(text);
      return number.scale() == 0 && number.toBigInteger().bitLength() < Long.SIZE
          ? (Object) number.longValue()
          : number;
    }
    return value;
  }

  /** Assigns the character set for statements and results, and returns its name. */
  private String clientCharset(String given) {
    String charset =
        given == null
            ? session
                .services()
                .globals()
                .values()
                .get(CharsetVariables.CHARACTER_SET_CLIENT)
                .sqlName()
            : given;
    assignments.system(CharsetVariables.CHARACTER_SET_CLIENT, VariableScope.SESSION, charset);
    assignments.system(CharsetVariables.CHARACTER_SET_RESULTS, VariableScope.SESSION, charset);
    return charset;
  }
}
