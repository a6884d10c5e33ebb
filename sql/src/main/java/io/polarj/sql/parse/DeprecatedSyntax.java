package io.polarj.sql.parse;

import io.polarj.sql.error.Deprecation;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.variable.DeprecatedVariables;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SqlModes;
import io.polarj.sql.parse.ast.StatementHints;
import io.polarj.sql.value.type.DeprecatedCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Finds the syntax that MySQL 8.4 warns about when it parses a statement. It reads the tokens of a
 * valid statement, so that one set of rules serves all parsers. Single-use.
 */
@NullMarked
final class DeprecatedSyntax {
  /** The limit of max_error_count. */
  private static final int MAX_WARNINGS = 65_535;

  private static final Pattern CHARSET_VARIABLE =
      Pattern.compile(
          "(?i)(\\w+\\.)?(character_set|collation)_(client|connection|database|results|server)");

  private final String sql;
  private final TokenWindow tokens;
  private final SqlModes modes;
  private final List<StatementHints.Warning> warnings = new ArrayList<>();

  /** The depth of the assignments of the current SET, or -1. */
  private int assignmentDepth = -1;

  private boolean defines;
  private boolean updatesDuplicates;
  private boolean combinesQueries;
  private boolean hasInto;
  private boolean hasFrom;

  private DeprecatedSyntax(String sql, List<Token> tokens, SqlModes modes) {
    this.sql = sql;
    this.tokens = new TokenWindow(tokens);
    this.modes = modes;
  }

  static List<StatementHints.Warning> find(String sql, List<Token> tokens, SqlModes modes) {
    return new DeprecatedSyntax(sql, tokens, modes).find();
  }

  private List<StatementHints.Warning> find() {
    int skipped = 0;
    while (tokens.advance() && warnings.size() < MAX_WARNINGS) {
      if (skipped == 0 && tokens.at(0).kind() == TokenKind.WORD) {
        skipped = DeprecatedTypes.check(tokens, this::warn);
      }
      if (skipped > 0) {
        skipped--;
      } else {
        check(tokens.at(0));
      }
    }
    return List.copyOf(warnings);
  }

  private void warn(Deprecation warning, String... arguments) {
    warnings.add(new StatementHints.Warning(warning, List.of(arguments)));
  }

  private void check(Token token) {
    switch (token.kind()) {
      case WORD -> {
        word(tokens.word(0));
        clause(tokens.word(0));
      }
      case OPERATOR -> operator(token.text());
      case STRING, BYTES -> introducer(token);
      case SYSTEM_VARIABLE -> {
        if (!isAssigned(0)) {
          DeprecatedVariables.checkName(token.text(), this::warn);
        }
      }
      default -> {}
    }
  }

  private void operator(String operator) {
    switch (operator) {
      case "!" -> warn(Deprecation.REPLACED, "!", "NOT");
      case "&&" -> warn(Deprecation.REPLACED, "&&", "AND");
      case "||" -> {
        if (!modes.has(SqlMode.PIPES_AS_CONCAT)) {
          warn(Deprecation.REPLACED, "|| as a synonym for OR", "OR");
        }
      }
      case ":=" -> {
        if (tokens.at(-1).kind() == TokenKind.USER_VARIABLE && !isAssigned(-1)) {
          warn(
              Deprecation.WITH_ADVICE,
              "Setting user variables within expressions",
              "Consider alternatives: 'SET variable=expression, ...', or 'SELECT expression(s) INTO variables(s)'.");
        }
      }
      case "=" -> {
        if (tokens.depth() == assignmentDepth
            && CHARSET_VARIABLE.matcher(tokens.at(-1).text()).lookingAt()) {
          DeprecatedCharsets.checkCharset(name(tokens.at(1)), this::warn);
          DeprecatedCharsets.checkCollation(name(tokens.at(1)), this::warn);
        }
      }
      case ";" -> {
        assignmentDepth = -1;
        defines = false;
        updatesDuplicates = false;
        combinesQueries = false;
        hasInto = false;
        hasFrom = false;
      }
      default -> {}
    }
  }

  /** Whether the variable at this distance is a target of SET. */
  private boolean isAssigned(int distance) {
    return tokens.isAny(distance - 1, "SET")
        || (tokens.at(distance - 1).isOperator(",") && tokens.depth() == assignmentDepth);
  }

  private void introducer(Token literal) {
    if (literal.introducer() == null) {
      return;
    }
    if (sql.charAt(literal.start()) != '_') {
      warn(Deprecation.NATIONAL);
    } else {
      String name = literal.introducer().sqlName();
      boolean isAlias = !sql.regionMatches(true, literal.start() + 1, name, 0, name.length());
      DeprecatedCharsets.checkCharset(isAlias ? "utf8" : name, this::warn);
    }
  }

  private void word(String word) {
    boolean isCall = tokens.at(1).isOperator("(");
    switch (word) {
      case "BINARY" -> {
        if (isBinaryOperator()) {
          warn(Deprecation.REPLACED, "BINARY expr", "CAST");
        }
      }
      case "SQL_NO_CACHE" -> warn(Deprecation.WITHOUT_REPLACEMENT, "'SQL_NO_CACHE'");
      case "SQL_CALC_FOUND_ROWS" ->
          warn(Deprecation.WITH_ADVICE, word, "Consider using two separate queries instead.");
      case "FOUND_ROWS" -> {
        if (isCall) {
          warn(Deprecation.WITH_ADVICE, "FOUND_ROWS()", "Consider using COUNT(*) instead.");
        }
      }
      case "JSON_MERGE" -> {
        if (isCall) {
          warn(Deprecation.REPLACED, word, "JSON_MERGE_PRESERVE/JSON_MERGE_PATCH");
        }
      }
      case "VALUES" -> {
        if (isCall && updatesDuplicates) {
          warn(
              Deprecation.REPLACED,
              "VALUES function",
              "an alias (INSERT INTO ... VALUES (...) AS alias) and replace VALUES(col) in the ON DUPLICATE KEY UPDATE clause with alias.col");
        }
      }
      case "INFORMATION_SCHEMA" -> {
        if (tokens.at(1).isOperator(".") && tokens.at(2).text().equalsIgnoreCase("PROCESSLIST")) {
          processList();
        }
      }
      case "PROCESSLIST" -> {
        if (tokens.isAny(-1, "SHOW", "FULL")) {
          processList();
        }
      }
      case "CHARSET" -> characterSet(-1);
      case "SET" -> {
        if (tokens.isAny(-1, "CHARACTER", "CHAR")) {
          characterSet(-2);
        }
      }
      case "NAMES" -> {
        if (isAssigned(0)) {
          DeprecatedCharsets.checkCharset(name(tokens.at(1)), this::warn);
          defines = true;
        }
      }
      case "USING" -> {
        if (tokens.enclosingCall().equals("CONVERT") || tokens.enclosingCall().equals("CHAR")) {
          DeprecatedCharsets.checkCharset(name(tokens.at(1)), this::warn);
        }
      }
      case "COLLATE" -> {
        if (defines && tokens.depth() <= 1) { // The operator gives no warning.
          DeprecatedCharsets.checkCollation(optionValue(), this::warn);
        }
      }
      default -> {}
    }
  }

  /** Follows the clauses on which the meaning of later tokens depends. */
  private void clause(String word) {
    switch (word) {
      case "SET" ->
          assignmentDepth = tokens.isAny(-1, "CHARACTER") ? assignmentDepth : tokens.depth();
      case "UPDATE" ->
          updatesDuplicates |= tokens.isAny(-1, "KEY") && tokens.isAny(-2, "DUPLICATE");
      case "CREATE", "ALTER", "DECLARE" -> defines = true;
      case "SELECT", "RETURN", "BEGIN" -> defines = false;
      case "UNION", "EXCEPT", "INTERSECT" -> combinesQueries |= tokens.depth() == 0;
      case "INTO" ->
          hasInto |=
              !tokens.isAny(-1, "INSERT", "REPLACE", "IGNORE") && (hasFrom || combinesQueries);
      default -> {}
    }
    if (tokens.depth() > 0) {
      return;
    }
    hasFrom |= word.equals("FROM");
    if (hasInto && (word.equals("FROM") || word.equals("FOR") || word.equals("LOCK"))) {
      warn(Deprecation.INNER_INTO);
      hasInto = false;
    }
  }

  /** The word also names a character set and a collation, and begins BINARY LOGS. */
  private boolean isBinaryOperator() {
    Token next = tokens.at(1);
    boolean operandFollows =
        switch (next.kind()) {
          case END -> false;
          case OPERATOR -> "(-+~!{".contains(next.text());
          default -> !tokens.isAny(1, "LOG", "LOGS");
        };
    int option = tokens.at(-1).isOperator("=") ? -2 : -1;
    return operandFollows && !tokens.isAny(option, "SET", "CHARSET", "COLLATE", "NAMES");
  }

  /** SET CHARACTER SET gives no warning here. {@code before} is the place of its SET. */
  private void characterSet(int before) {
    if (!tokens.isAny(before, "SET")) {
      DeprecatedCharsets.checkCharset(optionValue(), this::warn);
    }
  }

  private String optionValue() {
    return name(tokens.at(tokens.at(1).isOperator("=") ? 2 : 1));
  }

  /** The name of a character set or collation may be a string. */
  static String name(Token token) {
    return token.value() instanceof String text ? text : token.text();
  }

  private void processList() {
    warn(Deprecation.REPLACED, "INFORMATION_SCHEMA.PROCESSLIST", "performance_schema.processlist");
  }
}
