package io.polarj.sql.dispatch;

import io.polarj.sql.exec.PreparedPlan;
import io.polarj.sql.metadata.variable.CharsetVariables;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableValues;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.StateReader;
import io.polarj.sql.session.StateWriter;
import java.util.List;
import java.util.function.Function;

/**
 * A prepared statement that can move to another node. There it is prepared again at its first use,
 * in the database and under the parser settings of its original preparation.
 */
public final class DeferredPlan {
  private static final List<SystemVariable<?>> PARSER_SETTINGS =
      List.of(
          Variables.SQL_MODE,
          CharsetVariables.CHARACTER_SET_CLIENT,
          CharsetVariables.CHARACTER_SET_CONNECTION);

  private final String sql;
  private final String schema;
  private final VariableValues settings;
  private PreparedPlan plan;

  /** A statement that the session has just prepared. */
  public DeferredPlan(PreparedPlan plan, Session session) {
    sql = plan.sql();
    schema = plan.schema();
    settings = session.variables().values();
    this.plan = plan;
  }

  public DeferredPlan(StateReader in) {
    sql = in.text();
    schema = in.text();
    settings = in.variables();
  }

  public StateWriter write(StateWriter out) {
    return out.text(sql).text(schema).variables(settings, PARSER_SETTINGS);
  }

  public PreparedPlan get(Session session, Function<String, PreparedPlan> prepare) {
    if (plan == null) {
      session
          .database()
          .runIn(
              schema,
              () ->
                  session
                      .variables()
                      .withValues(settings, PARSER_SETTINGS, () -> plan = prepare.apply(sql)));
    }
    return plan;
  }
}
