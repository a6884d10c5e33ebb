package io.polarj.sql.parse;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.HintComment;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.variable.SystemVariable;
import io.polarj.sql.metadata.variable.VariableCatalog;
import io.polarj.sql.parse.ast.AccessHint;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.StatementHints;
import io.polarj.sql.parse.ast.TableHints;
import io.polarj.sql.parse.ast.TableReference;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlKind;
import org.apache.calcite.sql.SqlNode;

/**
 * Applies the optimizer hints and STRAIGHT_JOINs of a parsed statement to its table references. A
 * hint that can have no effect becomes a warning, never an error. Single-use.
 */
final class HintResolver {
  private static final Set<String> HINTED_KEYWORDS =
      Set.of("SELECT", "UPDATE", "DELETE", "INSERT", "REPLACE");
  private static final Set<String> UNSUPPORTED =
      Set.of(
          "BKA",
          "NO_BKA",
          "MRR",
          "NO_MRR",
          "NO_ICP",
          "MERGE",
          "NO_MERGE",
          "DERIVED_CONDITION_PUSHDOWN",
          "NO_DERIVED_CONDITION_PUSHDOWN",
          "RESOURCE_GROUP");
  private static final Map<String, TableHints.Strategy> STRATEGIES =
      Map.of(
          "FIRSTMATCH", TableHints.Strategy.PROBE,
          "INTOEXISTS", TableHints.Strategy.PROBE,
          "MATERIALIZATION", TableHints.Strategy.MATERIALIZE,
          "LOOSESCAN", TableHints.Strategy.DRIVE,
          "DUPSWEEDOUT", TableHints.Strategy.DRIVE);
  private static final int NEAR_LENGTH = 80;

  /** Of several hints for the same subject, the first one counts. */
  private record Subject(QueryBlock block, String alias, String aspect) {}

  private record Table(QueryBlock block, String alias) {
    List<TableHints> hints() {
      return block.hints(alias);
    }
  }

  private final String sql;
  private final LexerOptions options;
  private final SqlNode root;
  private final List<QueryBlock> blocks;
  private final Set<Subject> decided = new HashSet<>();
  private final List<StatementHints.Warning> warnings = new ArrayList<>();
  private final List<StatementHints.IndexNames> indexHints = new ArrayList<>();
  private final List<StatementHints.Setting> settings = new ArrayList<>();
  private long maxExecutionMillis;
  private boolean rewrites = true;

  private HintResolver(
      String sql, LexerOptions options, SqlNode root, UnaryOperator<TableReference> edited) {
    this.sql = sql;
    this.options = options;
    this.root = root;
    this.blocks = QueryBlock.allIn(root, edited);
  }

  /**
   * Returns the statement with its hints, which for a query or DML include the warnings about
   * ignored options and the {@code earlier} ones. {@code tokens} are those it was parsed from.
   */
  static Statement apply(
      Statement statement,
      Outline outline,
      List<Token> tokens,
      List<StatementHints.Warning> earlier) {
    String sql = outline.text();
    List<StatementHints.Warning> ignored = new ArrayList<>(earlier);
    if (!(statement instanceof Statement.Ddl)) {
      ignored.addAll(outline.checkOptions());
    }
    if (ignored.isEmpty()
        && !sql.contains("/*+")
        && tokens.stream().noneMatch(token -> token.is("STRAIGHT_JOIN"))) {
      return statement;
    }
    Function<SqlNode, StatementHints> hints =
        root ->
            new HintResolver(sql, outline.lexerOptions(), root, table -> table)
                .resolve(tokens, ignored);
    return switch (statement) {
      case Statement.Query query ->
          new Statement.Query(query.node(), query.targets(), hints.apply(query.node()));
      case Statement.Dml dml -> new Statement.Dml(dml.node(), hints.apply(dml.node()));
      case Statement.Explain explain ->
          new Statement.Explain(
              apply(explain.statement(), outline, tokens, earlier),
              explain.format(),
              explain.analyze(),
              explain.variable(),
              explain.schema());
      case Statement.CreateTable create when create.rows() != null ->
          create.withRows(
              new Statement.Rows(
                  create.rows().query(), create.rows().mode(), hints.apply(create.rows().query())));
      default -> statement;
    };
  }

  private StatementHints resolve(List<Token> tokens, List<StatementHints.Warning> ignored) {
    warnings.addAll(ignored);
    Map<HintComment, QueryBlock> comments = new LinkedHashMap<>();
    Set<Integer> straightJoins = new HashSet<>();
    for (int i = 0; i < tokens.size(); i++) {
      Token token = tokens.get(i);
      if (token.is("STRAIGHT_JOIN")) {
        straightJoins.add(token.start());
      } else if (token.kind() == TokenKind.WORD && HINTED_KEYWORDS.contains(token.upper())) {
        QueryBlock block = blockOf(token);
        HintComment comment = HintComment.after(sql, token.end());
        if (comment != null) {
          comments.put(comment, block);
        }
        if (block != null && hasStraightJoinOption(tokens, i)) {
          block.joinInWrittenOrder();
        }
      }
    }
    blocks.forEach(block -> block.applyStraightJoins(straightJoins::contains));
    // A hint may name a block whose QB_NAME comes later in the text.
    comments.forEach(
        (comment, block) -> Hint.readAll(sql, comment, options, hint -> nameBlock(hint, block)));
    comments.forEach(this::applyComment);
    return result();
  }

  /** Resolves a comment that is not part of the statement, as if it were in its outermost block. */
  static StatementHints resolveComment(
      String comment, SqlNode root, UnaryOperator<TableReference> edited) {
    HintResolver resolver = new HintResolver(comment, LexerOptions.DEFAULT, root, edited);
    resolver.applyComment(
        new HintComment(0, comment.length()), QueryBlock.top(root, resolver.blocks));
    return resolver.result();
  }

  private StatementHints result() {
    return new StatementHints(
        warnings, indexHints, settings, maxExecutionMillis, rewrites, Map.of());
  }

  /**
   * The hints of INSERT belong to its query, and the offset of a block may be that of a parenthesis
   * before its keyword. Returns null if there is no block.
   */
  private QueryBlock blockOf(Token keyword) {
    Stream<QueryBlock> candidates =
        keyword.is("INSERT") || keyword.is("REPLACE")
            ? blocks.stream()
            : blocks.reversed().stream().filter(block -> block.offset() <= keyword.start());
    return candidates.findFirst().orElse(null);
  }

  private static boolean hasStraightJoinOption(List<Token> tokens, int keyword) {
    return tokens.subList(keyword + 1, tokens.size()).stream()
        .takeWhile(t -> t.kind() == TokenKind.WORD && MySqlTokenSource.isSelectOption(t.upper()))
        .anyMatch(token -> token.is("STRAIGHT_JOIN"));
  }

  private boolean nameBlock(Hint hint, QueryBlock block) {
    if (hint.name().equals("QB_NAME")
        && hint.arguments().size() == 1
        && block != null
        && decide(hint, new Subject(block, null, "name"))) {
      block.rename(hint.arguments().getFirst().name());
    }
    return true;
  }

  private void applyComment(HintComment comment, QueryBlock block) {
    int error = Hint.readAll(sql, comment, options, hint -> applyHint(hint, block));
    if (error >= 0) {
      String near = sql.substring(error, Math.min(sql.length(), error + NEAR_LENGTH));
      long line = 1 + sql.chars().limit(error).filter(c -> c == '\n').count();
      warn(SqlError.HINT_SYNTAX, near, Long.toString(line));
    }
  }

  /** Returns false if the hint is unknown or malformed. */
  private boolean applyHint(Hint hint, QueryBlock home) {
    if (hint.name().equals("SET_VAR")) {
      Optional<SetVarHint> parsed = SetVarHint.of(hint);
      parsed.ifPresent(this::setVariable);
      return parsed.isPresent();
    }
    if (hint.name().equals("NO_REWRITES") && hint.tokens().isEmpty()) {
      rewrites = false;
      return true;
    }
    if (UNSUPPORTED.contains(hint.name()) || home == null) {
      warn(SqlError.NOT_SUPPORTED_YET, "the optimizer hint " + hint.text());
      return true;
    }
    QueryBlock block = block(hint.block(), home, hint);
    if (block == null) {
      return true;
    }
    return switch (hint.name()) {
      case "QB_NAME" -> hint.arguments().size() == 1;
      case "MAX_EXECUTION_TIME" -> limitTime(hint, block);
      case "JOIN_FIXED_ORDER", "JOIN_ORDER", "JOIN_PREFIX", "JOIN_SUFFIX" -> order(hint, block);
      case "BNL" -> method(hint, block, null);
      case "HASH_JOIN" -> method(hint, block, TableHints.JoinMethod.HASH);
      case "NO_BNL", "NO_HASH_JOIN" -> method(hint, block, TableHints.JoinMethod.NESTED_LOOP);
      case "SEMIJOIN", "NO_SEMIJOIN", "SUBQUERY" -> strategy(hint, block);
      default -> access(hint, block);
    };
  }

  /** The value holds for the whole statement, whichever block has the hint. */
  private void setVariable(SetVarHint hint) {
    SystemVariable<?> variable = VariableCatalog.find(hint.name()).orElse(null);
    if (variable == null) {
      warn(SqlError.HINT_UNRESOLVED_NAME, "'" + hint.name() + "'", "SET_VAR");
    } else if (!variable.isHintable()) {
      warn(SqlError.NOT_HINT_UPDATABLE_VARIABLE, "'" + hint.name() + "'");
    } else if (decided.add(new Subject(null, null, "SET_VAR " + variable))) {
      settings.add(new StatementHints.Setting(variable, hint.value(), false));
    } else {
      warn(SqlError.HINT_CONFLICT, "SET_VAR(" + variable + "=" + hint.value() + ") ");
    }
  }

  private QueryBlock block(String name, QueryBlock unnamed, Hint hint) {
    if (name == null) {
      return unnamed;
    }
    for (int i = 0; i < blocks.size(); i++) {
      if (name.equalsIgnoreCase(blocks.get(i).name()) || name.equals("select#" + (i + 1))) {
        return blocks.get(i);
      }
    }
    warn(SqlError.HINT_UNKNOWN_BLOCK, "`" + name + "`", hint.name());
    return null;
  }

  /** The tables that exist. The others get a warning. */
  private List<Table> tables(List<Hint.Argument> names, QueryBlock unnamed, Hint hint) {
    List<Table> tables = new ArrayList<>();
    for (Hint.Argument name : names) {
      QueryBlock block = block(name.block(), unnamed, hint);
      if (block != null && block.aliases().contains(name.name())) {
        tables.add(new Table(block, name.name()));
      } else if (block != null) {
        warn(SqlError.HINT_UNRESOLVED_NAME, text(new Table(block, name.name())), hint.name());
      }
    }
    return tables;
  }

  private static List<Table> allTables(QueryBlock block) {
    return block.aliases().stream().map(alias -> new Table(block, alias)).toList();
  }

  private static String text(Table table) {
    return "`" + table.alias() + "`@`" + table.block().name() + "`";
  }

  private boolean limitTime(Hint hint, QueryBlock block) {
    if (hint.arguments().size() != 1 || !hint.arguments().getFirst().name().matches("\\d{1,10}")) {
      return false;
    }
    if (!block.equals(QueryBlock.top(root, blocks)) || root.isA(SqlKind.DML)) {
      warn(SqlError.HINT_MAX_EXECUTION_TIME);
    } else if (decide(hint, new Subject(block, null, "time"))) {
      maxExecutionMillis = Long.parseLong(hint.arguments().getFirst().name());
    }
    return true;
  }

  private boolean order(Hint hint, QueryBlock block) {
    if (hint.name().equals("JOIN_FIXED_ORDER")) {
      if (decide(hint, new Subject(block, null, "JOIN_PREFIX"))) {
        block.joinInWrittenOrder();
      }
      return true;
    }
    List<Table> named = tables(hint.arguments(), block, hint);
    if (named.size() == hint.arguments().size()
        && (hint.name().equals("JOIN_ORDER")
            || decide(hint, new Subject(block, null, hint.name())))) {
      List<List<TableHints>> items = new ArrayList<>(named.stream().map(Table::hints).toList());
      List<TableHints> others =
          allTables(block).stream()
              .filter(table -> !named.contains(table))
              .flatMap(table -> table.hints().stream())
              .toList();
      if (!hint.name().equals("JOIN_ORDER")) {
        items.add(hint.name().equals("JOIN_PREFIX") ? items.size() : 0, others);
      }
      QueryBlock.joinInOrder(items);
    }
    return true;
  }

  /** BNL only permits a hash join, as the planner does without it. */
  private boolean method(Hint hint, QueryBlock block, TableHints.JoinMethod method) {
    boolean all = hint.arguments().isEmpty();
    for (Table table : all ? allTables(block) : tables(hint.arguments(), block, hint)) {
      if (decide(hint, new Subject(table.block(), table.alias(), "method"))) {
        table.hints().forEach(hints -> hints.joinMethod(method));
      }
    }
    return true;
  }

  private boolean strategy(Hint hint, QueryBlock block) {
    Set<TableHints.Strategy> listed = EnumSet.noneOf(TableHints.Strategy.class);
    for (Hint.Argument argument : hint.arguments()) {
      TableHints.Strategy strategy = STRATEGIES.get(argument.name().toUpperCase(Locale.ROOT));
      if (strategy == null) {
        return false;
      }
      listed.add(strategy);
    }
    Set<TableHints.Strategy> allowed = EnumSet.allOf(TableHints.Strategy.class);
    if (hint.name().equals("NO_SEMIJOIN")) {
      allowed.removeAll(listed.isEmpty() ? Set.of(TableHints.Strategy.DRIVE) : listed);
    } else if (!listed.isEmpty()) {
      allowed.retainAll(listed);
    }
    if (decide(hint, new Subject(block, null, "strategy"))) {
      allTables(block).forEach(table -> table.hints().forEach(hints -> hints.strategies(allowed)));
    }
    return true;
  }

  private boolean access(Hint hint, QueryBlock block) {
    boolean enabled = !hint.name().startsWith("NO_");
    AccessHint.Kind access =
        Stream.of(AccessHint.Kind.values())
            .filter(kind -> hint.name().equals((enabled ? "" : "NO_") + kind))
            .filter(kind -> !enabled || kind != AccessHint.Kind.RANGE_OPTIMIZATION)
            .findAny()
            .orElse(null);
    if (access == null || hint.arguments().isEmpty()) {
      return false;
    }
    List<String> indexes = hint.arguments().stream().skip(1).map(Hint.Argument::name).toList();
    AccessHint parsed = new AccessHint(access, enabled, indexes);
    for (Table table : tables(hint.arguments().subList(0, 1), block, hint)) {
      TableReference reference = table.block().namedTable(table.alias());
      if (reference == null) {
        warn(SqlError.HINT_UNRESOLVED_NAME, text(table), hint.name());
      } else if (decide(hint, new Subject(table.block(), table.alias(), access.name()))) {
        reference.modifiers(reference.modifiers().plus(parsed));
        indexHints.add(new StatementHints.IndexNames(reference, text(table), parsed));
      }
    }
    return true;
  }

  private boolean decide(Hint hint, Subject subject) {
    boolean first = decided.add(subject);
    if (!first) {
      warn(SqlError.HINT_CONFLICT, hint.text());
    }
    return first;
  }

  private void warn(SqlError error, String... arguments) {
    warnings.add(new StatementHints.Warning(error, List.of(arguments)));
  }
}
