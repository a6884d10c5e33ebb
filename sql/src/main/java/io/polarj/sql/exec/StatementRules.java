package io.polarj.sql.exec;

import io.polarj.engine.api.Engine;
import io.polarj.platform.FormatLevel;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.exec.statement.HintEffects;
import io.polarj.sql.exec.statement.PlanHints;
import io.polarj.sql.exec.statement.StatementPlan;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.StatementKind;
import io.polarj.sql.metadata.rule.StatementRule;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.StatementHints;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.monitor.DigestTable;
import io.polarj.sql.session.monitor.StatementDigest;
import io.polarj.sql.session.rule.Admission;
import io.polarj.sql.session.rule.NodeRules;
import io.polarj.sql.session.rule.RuleStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Connects a node's statement rules with its statements, its plans and its catalog. Thread-safe.
 */
@NullMarked
public final class StatementRules {
  private final Engine engine;
  private final NodeRules active;
  private final PlanProvider plans;

  StatementRules(Engine engine, NodeRules active, PlanProvider plans) {
    this.engine = engine;
    this.active = active;
    this.plans = plans;
  }

  static StatementDigest digest(Session session, String sql, LexerOptions lexer) {
    DigestTable table = session.services().sessions().statistics().digests();
    return session.statistics().digest(table, session.currentSchema(), sql, lexer);
  }

  Admission admit(Session session, PreparedStatementPlan statement) {
    return statement.written() == null
        ? Admission.NO_RULE
        : active.admit(
            session,
            () -> statement.digest(session),
            hints -> TimeLimit.beforeWaiting(session, statement.statement(), hints));
  }

  /** See {@link NodeRules#admit}. */
  public Admission admitCall(Session session, Outline call) {
    return active.admit(session, () -> digest(session, call.text(), call.lexerOptions()), _ -> {});
  }

  /** The rule of the statement after EXPLAIN, or null. Adds a note that describes the rule. */
  @Nullable StatementRule explained(Session session, Outline explain) {
    LexerOptions lexer = explain.lexerOptions();
    StatementRule rule =
        active.find(
            session,
            () -> digest(session, StatementKind.plannedPart(explain.text(), lexer), lexer));
    if (rule != null) {
      session.warnings().note(SqlError.RULE_APPLIES, rule.title(), rule.effects());
    }
    return rule;
  }

  public List<RuleStatus> list() {
    return active.list();
  }

  /** The hints of the plan that this node has cached for a digest. A null schema matches any. */
  public Optional<PlanHints.Result> hintsOfCachedPlan(@Nullable String schema, String digest) {
    // The cache also keeps the plans of earlier rules, which no longer run.
    List<String> inForce =
        list().stream()
            .map(RuleStatus::rule)
            .filter(rule -> rule.digest().equals(digest))
            .map(StatementRule::hints)
            .toList();
    return plans
        .newestCached(subject ->
            (subject.hints().isEmpty() || inForce.contains(subject.hints()))
                && subject.matches(schema, digest))
        .map(cached -> PlanHints.of(cached.plan(), cached.subject().statement()));
  }

  /**
   * Plans a statement in the session, without its rule, and returns the hints of that plan. Throws
   * if one of the statement's own hints has no effect, because the plan is then not the intended
   * one.
   */
  public PlanHints.Result hintsOfNewPlan(Session session, Statement statement) {
    StatementPlan plan = plans.create(session, statement, Parameters.NONE);
    List<StatementHints.Warning> ignored = plans.hintEffects(session, statement).warnings();
    if (!ignored.isEmpty()) {
      throw SqlError.RULE_INVALID.with(ignored.getFirst().message());
    }
    return PlanHints.of(plan, statement);
  }

  /** See {@link HintEffects#missingIndex}. */
  public Optional<String> missingIndex(Session session, Statement statement) {
    return plans.missingIndex(session, statement);
  }

  /**
   * Changes a rule durably, and returns once it is in force on every serving node. Returns false if
   * there was no such rule and there is none now.
   *
   * @param byOperator false for the administrator of a team's instance
   */
  public boolean change(
      RuleTarget target, UnaryOperator<StatementRule> edit, boolean byOperator, int waitSeconds) {
    engine.requireFormat(FormatLevel.V0_7, "A statement rule");
    boolean[] exists = new boolean[1];
    engine
        .ddl()
        .changeObjects(
            objects -> {
              StatementRule before =
                  StatementRule.empty(target.schema(), target.digest()).orStoredIn(objects);
              if (before.byOperator() && !byOperator) {
                throw SqlError.RULE_INVALID.with("the cluster's operator has set it; ask them");
              }
              StatementRule after = edit.apply(before).changedBy(byOperator, target.text());
              exists[0] = before.hasEffect() || after.hasEffect();
              return after.storeIn(objects);
            },
            waitSeconds);
    return exists[0];
  }
}
