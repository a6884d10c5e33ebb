package io.polarj.sql.exec;

import io.polarj.sql.bind.Binder;
import io.polarj.sql.exec.statement.StatementPlan;
import io.polarj.sql.session.Session;
import io.polarj.sql.value.type.ParameterContext;
import java.util.List;

/**
 * Supplies the plans for one execution of a prepared statement, and the parameter values that suit
 * each. DDL can change the context of a parameter until the statement has locked its tables.
 */
final class PreparedExecution implements PlanRunner.PlanSource {
  private final PlanProvider plans;
  private final Session session;
  private final PreparedStatementPlan statement;
  private final Object[] given;
  private final Object[] values;
  private final String ruleHints;

  PreparedExecution(
      PlanProvider plans,
      Session session,
      PreparedStatementPlan statement,
      Object[] given,
      String ruleHints) {
    this.ruleHints = ruleHints;
    this.plans = plans;
    this.session = session;
    this.statement = statement;
    this.given = given;
    this.values =
        Binder.binds(statement.statement()) && needContexts(given)
            ? new Object[given.length]
            : given;
  }

  /** The array that holds the values for the most recent plan. */
  Object[] values() {
    return values;
  }

  /** The values in the contexts that their placeholders have now. */
  Parameters parameters() {
    return values == given
        ? Parameters.of(given)
        : Parameters.inContext(given, plans.contexts(session, statement));
  }

  @Override
  public StatementPlan plan(boolean fresh, String sizeClasses) {
    if (values == given) {
      return plan(Parameters.of(given), fresh, sizeClasses);
    }
    List<ParameterContext> contexts;
    StatementPlan plan;
    do {
      contexts = plans.contexts(session, statement);
      Parameters parameters = Parameters.inContext(given, contexts);
      System.arraycopy(parameters.values(), 0, values, 0, values.length);
      plan = plan(parameters, fresh, sizeClasses);
    } while (!contexts.equals(plans.contexts(session, statement)));
    return plan;
  }

  private StatementPlan plan(Parameters parameters, boolean fresh, String sizeClasses) {
    if (!statement.planned()) {
      return plans.create(session, statement.statement(), parameters, ruleHints);
    }
    boolean first = sizeClasses.isEmpty();
    StatementPlan plan =
        first && !fresh
            ? statement.current(session.planKey(), parameters.types(), ruleHints)
            : null;
    if (plan == null) {
      plan =
          plans.cached(
              session,
              statement.cacheText(),
              statement.subject(session, ruleHints),
              statement::statement,
              parameters,
              fresh,
              sizeClasses);
      if (first) {
        statement.current(plan, session.planKey(), parameters.types(), ruleHints);
      }
    }
    return plan;
  }

  private static boolean needContexts(Object[] values) {
    for (Object value : values) {
      if (Parameters.dependsOnContext(value)) {
        return true;
      }
    }
    return false;
  }
}
