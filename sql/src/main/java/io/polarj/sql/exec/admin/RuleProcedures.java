package io.polarj.sql.exec.admin;

import io.polarj.sql.error.EngineErrors;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.exec.RuleTarget;
import io.polarj.sql.exec.SqlEngine;
import io.polarj.sql.exec.statement.PlanHints;
import io.polarj.sql.metadata.account.Privilege;
import io.polarj.sql.metadata.rule.StatementRule;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.MySqlParser;
import io.polarj.sql.parse.RuleHints;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.TableName;
import io.polarj.sql.session.Session;
import io.polarj.sql.session.rule.RuleStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The procedures of {@code dbms_rule}, which change statement rules. Like SET PERSIST, they leave
 * the open transaction alone, work under super_read_only, and are not in the binary log.
 */
@NullMarked
public record RuleProcedures(SqlEngine engine, Session session) {
  /** The first two arguments of each are a database and a statement or its digest. */
  public enum Procedure {
    PIN_PLAN(2, 2),
    SET_HINTS(3, 3),
    LIMIT_CONCURRENCY(3, 4),
    REFUSE(2, 2),
    ALLOW(2, 2),
    DROP_RULE(2, 2);

    private final int minArguments;
    private final int maxArguments;

    Procedure(int minArguments, int maxArguments) {
      this.minArguments = minArguments;
      this.maxArguments = maxArguments;
    }

    /** No stored procedure can take the place of these. */
    public static Optional<Procedure> named(TableName name) {
      return "dbms_rule".equalsIgnoreCase(name.schema())
          ? Stream.of(values()).filter(each -> each.name().equalsIgnoreCase(name.name())).findAny()
          : Optional.empty();
    }

    @Override
    public String toString() {
      return "dbms_rule." + name().toLowerCase(Locale.ROOT);
    }
  }

  public void call(Procedure procedure, List<@Nullable String> arguments) {
    if (arguments.size() < procedure.minArguments || arguments.size() > procedure.maxArguments) {
      throw SqlError.SP_WRONG_NO_OF_ARGS.with(
          "PROCEDURE", procedure, procedure.minArguments, arguments.size());
    }
    if (session.writes().readOnlyEndpoint()) {
      throw EngineErrors.readOnly(null, engine.server().primaryAddress());
    }
    session.locks().requireNoReadLock();
    RuleTarget target = target(arguments.get(0), Objects.toString(arguments.get(1), ""));
    session
        .audit()
        .callsBuiltIn(List.of(Objects.toString(target.schema(), "*") + "." + target.digest()));
    boolean byOperator = !session.security().isConfined();
    if (procedure != Procedure.ALLOW && procedure != Procedure.DROP_RULE) {
      target.requireMatchable(session.services());
      target.requireSyntax(session.interruptibleParsing());
      if (!byOperator) {
        CatalogLimit.requireRoom(session);
      }
    }
    UnaryOperator<StatementRule> edit = edit(procedure, target, arguments);
    int waitSeconds = Math.toIntExact(session.variable(Variables.LOCK_WAIT_TIMEOUT));
    session
        .ddl()
        .run(
            List.of(),
            true,
            () -> {
              if (!engine.rules().change(target, edit, byOperator, waitSeconds)) {
                throw missing(target);
              }
              return 0;
            });
    warnIfShadowed(target);
  }

  private Stream<StatementRule> rules() {
    return engine.rules().list().stream().map(RuleStatus::rule);
  }

  private List<StatementRule> rulesWithDigestOf(RuleTarget target) {
    return rules().filter(rule -> rule.digest().equals(target.digest())).toList();
  }

  private SqlException missing(RuleTarget target) {
    return SqlError.RULE_INVALID.with(
        rulesWithDigestOf(target).stream()
            .findFirst()
            .map(other ->
                "only rule %s exists; give its database, or NULL for all".formatted(other.title()))
            .orElse("it does not exist; see information_schema.POLARJ_STATEMENT_RULES"));
  }

  private void warnIfShadowed(RuleTarget target) {
    List<StatementRule> rules = rulesWithDigestOf(target);
    for (StatementRule general : rules) {
      for (StatementRule own : rules) {
        if (general.schema() == null
            && own.schema() != null
            && (target.schema() == null || target.schema().equals(own.schema()))
            && (own.byOperator() || !general.byOperator())) {
          session
              .warnings()
              .warn(SqlError.RULE_SHADOWS, own.title(), general.title(), general.effects());
        }
      }
    }
  }

  private RuleTarget target(@Nullable String schema, String statement) {
    SqlEngine.countPlanning(session, statement);
    return RuleTarget.of(
        schema,
        rules()
            .filter(rule -> rule.shortDigest().equalsIgnoreCase(statement))
            .map(StatementRule::digest)
            .findAny()
            .orElse(statement),
        session.variables().parserOptions().lexer(),
        session.services().sessions().statistics().digests());
  }

  private UnaryOperator<StatementRule> edit(
      Procedure procedure, RuleTarget target, List<@Nullable String> arguments) {
    return switch (procedure) {
      case PIN_PLAN -> hints(RuleHints.checked(pinnedHints(target), null));
      case SET_HINTS -> hints(givenHints(target, Objects.toString(arguments.get(2), "")));
      case LIMIT_CONCURRENCY -> rule -> rule.withLimit(number(arguments, 2), number(arguments, 3));
      case REFUSE -> rule -> rule.withRefusal(true);
      case ALLOW -> rule -> rule.withRefusal(false);
      case DROP_RULE -> rule -> StatementRule.empty(rule.schema(), rule.digest());
    };
  }

  private static UnaryOperator<StatementRule> hints(String hints) {
    return rule -> rule.withHints(hints);
  }

  /** An index may be missing only for now, so that is a warning, if the account sees all tables. */
  private String givenHints(RuleTarget target, String given) {
    String hints = target.checkedHints(given);
    if (!hints.isEmpty() && session.security().privileges().allowsGlobal(Privilege.SELECT)) {
      target
          .parsed()
          .map(parsed -> RuleHints.add(parsed.statement(), hints))
          .flatMap(hinted ->
              inDatabase(target.schema(), () -> engine.rules().missingIndex(session, hinted)))
          .ifPresent(index -> session.warnings().warn(SqlError.RULE_HINTS_IGNORED, index));
    }
    return hints;
  }

  private static @Nullable Long number(List<@Nullable String> arguments, int position) {
    String text = position < arguments.size() ? arguments.get(position) : null;
    if (text != null && !text.matches("-?\\d{1,18}")) {
      throw SqlError.RULE_INVALID.with("a limit must be an integer or NULL");
    }
    return text == null ? null : Long.valueOf(text);
  }

  private String pinnedHints(RuleTarget target) {
    String sample = target.sample();
    Optional<PlanHints.Result> executed =
        engine.rules().hintsOfCachedPlan(target.schema(), target.digest());
    PlanHints.Result pinned =
        sample != null
            ? planned(target.schema(), sample)
            : executed.orElseThrow(() ->
                SqlError.RULE_INVALID.with(
                    "the primary has no cached plan for this digest; give the statement with typical values"));
    if (pinned.hints().isEmpty()) {
      throw SqlError.RULE_INVALID.with("the statement reads no table, so it has no plan to pin");
    }
    String refusal = pinned.refusalAfter(executed.stream().toList());
    if (refusal != null) {
      throw SqlError.RULE_INVALID.with(refusal);
    }
    pinned.unpinned().forEach(part -> session.warnings().warn(SqlError.RULE_PINS_PART, part));
    if (pinned.endsRestarts() && executed.isEmpty()) {
      session.warnings().warn(SqlError.RULE_PINS_UNTRIED_PLAN);
    }
    return pinned.hints();
  }

  private PlanHints.Result planned(@Nullable String schema, String sample) {
    MySqlParser.Parsed parsed = MySqlParser.parse(sample, session.interruptibleParsing());
    if (parsed.parameterCount() > 0
        || !(parsed.statement() instanceof Statement.Query
            || parsed.statement() instanceof Statement.Dml)) {
      throw SqlError.RULE_INVALID.with(
          "a plan needs a query or DML statement with typical values in place of ?");
    }
    return inDatabase(schema, () -> engine.rules().hintsOfNewPlan(session, parsed.statement()));
  }

  private <T> T inDatabase(@Nullable String schema, Supplier<T> step) {
    List<T> result = new ArrayList<>();
    session
        .database()
        .runIn(schema == null ? session.currentSchema() : schema, () -> result.add(step.get()));
    return result.getFirst();
  }
}
