package io.polarj.sql.parse;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.HintComment;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.metadata.variable.QueryVariables;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.metadata.variable.Variables;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.StatementHints;
import io.polarj.sql.parse.ast.TableModifiers;
import io.polarj.sql.parse.ast.TableReference;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Adds the hints of a statement rule to a parsed statement. If they concern any table, they replace
 * the statement's own hints on tables, which could contradict them.
 */
@NullMarked
public final class RuleHints {
  public static final int MAX_LENGTH = 1 << 16;

  /**
   * A rule acts in the sessions of other accounts, so it may set nothing that changes what a
   * statement returns, stores or is allowed to do.
   */
  private static final List<SystemVariable<?>> VARIABLES =
      List.of(
          Variables.MAX_EXECUTION_TIME,
          Variables.LOCK_WAIT_TIMEOUT,
          QueryVariables.BATCH_EXECUTION,
          QueryVariables.PARALLEL_DEGREE,
          QueryVariables.WORK_MEMORY);

  private RuleHints() {}

  /** The statement must be a query, a DML statement or their EXPLAIN. It remains unchanged. */
  public static Statement add(Statement statement, String hints) {
    IdentityHashMap<TableReference, TableReference> copies = new IdentityHashMap<>();
    StatementHints rule = resolve(statement, hints, copies);
    IdentityHashMap<TableReference, TableModifiers> tables = new IdentityHashMap<>();
    if (copies.values().stream().anyMatch(copy -> copy.modifiers().hinted())) {
      copies.forEach((written, copy) -> tables.put(written, copy.modifiers()));
    }
    return merged(statement, rule, tables);
  }

  /**
   * Adds only the hints that do not choose a plan, and a warning. A pinned nested loop without its
   * index would be far worse than the planner's choice.
   */
  public static Statement addWithoutPlan(Statement statement, String hints, String missingIndex) {
    StatementHints rule = resolve(statement, hints, new IdentityHashMap<>());
    StatementHints rest =
        new StatementHints(
            List.of(new StatementHints.Warning(SqlError.RULE_HINTS_IGNORED, List.of(missingIndex))),
            List.of(),
            rule.settings().stream()
                .filter(setting -> setting.variable() != QueryVariables.BATCH_EXECUTION)
                .toList(),
            rule.maxExecutionMillis(),
            rule.rewrites(),
            Map.of());
    return merged(statement, rest, new IdentityHashMap<>());
  }

  /**
   * Returns the hints as a rule stores them, or throws if one of them would have no effect.
   *
   * @param sample a statement with the rule's digest, or null to leave the names unchecked
   */
  public static String checked(String given, @Nullable Statement sample) {
    String hints = given.strip().replaceFirst("(?s)^/\\*\\+(.*)\\*/$", "$1").strip();
    if (hints.length() > MAX_LENGTH) {
      throw SqlError.RULE_INVALID.with("its hints exceed " + MAX_LENGTH + " characters");
    }
    if (hints.isEmpty()) {
      return hints;
    }
    String comment = comment(hints);
    Hint.readAll(
        comment, new HintComment(0, comment.length()), LexerOptions.DEFAULT, RuleHints::check);
    Statement statement = sample == null ? MySqlParser.parse("SELECT 1") : sample;
    for (StatementHints.Warning warning :
        resolve(statement, hints, new IdentityHashMap<>()).warnings()) {
      boolean ofName =
          warning.error() == SqlError.HINT_UNRESOLVED_NAME
              || warning.error() == SqlError.HINT_UNKNOWN_BLOCK;
      if (sample != null || !ofName) {
        throw SqlError.RULE_INVALID.with(warning.message());
      }
    }
    return hints;
  }

  private static boolean check(Hint hint) {
    if (hint.name().equals("QB_NAME")) {
      throw SqlError.RULE_INVALID.with("it cannot name a query block; write @`select#2`");
    }
    if (hint.name().equals("SET_VAR")) {
      SetVarHint.of(hint).ifPresent(RuleHints::check);
    }
    return true;
  }

  private static void check(SetVarHint hint) {
    SystemVariable<?> variable =
        VariableCatalog.find(hint.name())
            .filter(VARIABLES::contains)
            .orElseThrow(() -> SqlError.RULE_INVALID.with("SET_VAR can set only " + VARIABLES));
    variable.parse(
        hint.value(),
        () -> {
          throw SqlError.WRONG_VALUE_FOR_VAR.with(variable, hint.value());
        });
  }

  private static String comment(String hints) {
    return "/*+" + hints + "*/";
  }

  private static StatementHints resolve(
      Statement statement, String hints, IdentityHashMap<TableReference, TableReference> copies) {
    return HintResolver.resolveComment(
        comment(hints),
        root(statement),
        written -> copies.computeIfAbsent(written, RuleHints::unhintedCopy));
  }

  private static TableReference unhintedCopy(TableReference written) {
    TableReference copy = SqlNode.clone(written);
    copy.modifiers(written.modifiers().unhinted());
    return copy;
  }

  static SqlNode root(Statement statement) {
    return switch (statement) {
      case Statement.Query query -> query.node();
      case Statement.Dml dml -> dml.node();
      case Statement.Explain explain -> root(explain.statement());
      default -> throw SqlError.RULE_INVALID.with("only a query or DML statement has a plan");
    };
  }

  private static Statement merged(
      Statement statement,
      StatementHints rule,
      IdentityHashMap<TableReference, TableModifiers> tables) {
    StatementHints own = StatementHints.of(statement);
    return with(
        statement,
        new StatementHints(
            Stream.concat(own.warnings().stream(), rule.warnings().stream()).toList(),
            tables.isEmpty() ? own.indexHints() : rule.indexHints(),
            Stream.concat(own.settings().stream(), rule.settings().stream().map(RuleHints::scoped))
                .toList(),
            rule.maxExecutionMillis() > 0 ? rule.maxExecutionMillis() : own.maxExecutionMillis(),
            own.rewrites() && rule.rewrites(),
            tables));
  }

  /** Every pinned plan has this setting, which must not reach the functions that it calls. */
  private static StatementHints.Setting scoped(StatementHints.Setting setting) {
    return new StatementHints.Setting(
        setting.variable(), setting.value(), setting.variable() == QueryVariables.BATCH_EXECUTION);
  }

  private static Statement with(Statement statement, StatementHints hints) {
    return switch (statement) {
      case Statement.Query query -> new Statement.Query(query.node(), query.targets(), hints);
      case Statement.Dml dml -> new Statement.Dml(dml.node(), hints);
      case Statement.Explain explain ->
          new Statement.Explain(
              with(explain.statement(), hints),
              explain.format(),
              explain.analyze(),
              explain.variable(),
              explain.schema());
      default -> statement;
    };
  }
}
