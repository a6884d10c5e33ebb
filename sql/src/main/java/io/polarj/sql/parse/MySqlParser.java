package io.polarj.sql.parse;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.lex.DigestedStatement;
import io.polarj.sql.lex.StatementSplitter;
import io.polarj.sql.parse.ast.Expression;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Statement;
import java.util.regex.Pattern;
import org.apache.calcite.sql.SqlCall;
import org.apache.calcite.sql.SqlLiteral;
import org.apache.calcite.sql.SqlNode;

/**
 * Parses SQL with the parser generated from Calcite's grammar and PolarJ's MySQL productions.
 * Throws {@code SqlError.PARSE} with MySQL's message. Stateless.
 */
public final class MySqlParser {
  /** The operators and functions whose result MySQL considers a condition. */
  private static final Pattern PREDICATE =
      Pattern.compile(
          """
          (?ix) [<>]=? | = | <=?> | AND | X?OR | NOT | (NOT|IS|BETWEEN|MEMBER)\\ .* | IN | LIKE | REGEXP(_LIKE)?
          | ISNULL | STRCMP | IS_(IPV.*|UUID) | JSON_((SCHEMA_)?VALID|CONTAINS(_PATH)?|OVERLAPS)
          | MBR.* | ST_(IS.*|CONTAINS|CROSSES|DISJOINT|EQUALS|INTERSECTS|OVERLAPS|TOUCHES|WITHIN)
          """);

  private MySqlParser() {}

  /** A statement, its number of {@code ?} placeholders, and its text. */
  public record Parsed(Statement statement, int parameterCount, Outline outline) {
    public void requireNoParameters() {
      if (parameterCount > 0) {
        throw SqlError.PARSE.with("? is allowed only in a prepared statement");
      }
    }
  }

  /** Parses any single statement. */
  public static Statement parse(String sql) {
    return parse(sql, ParserOptions.DEFAULT).statement();
  }

  public static Parsed parse(String sql, ParserOptions options) {
    Parsed command = CommandParser.parse(sql, options);
    if (command != null) {
      return command;
    }
    GeneratedParser parser = new GeneratedParser(sql, options);
    return new Parsed(parser.statement(), parser.parameters(), parser.outline());
  }

  /** Parses the digest of a client's query or DML. Syntax errors quote the original text. */
  public static Parsed parse(DigestedStatement digest, String original, ParserOptions options) {
    try {
      return parseForClient(digest.text(), options);
    } catch (SqlException e) {
      parseForClient(original, options);
      throw e;
    }
  }

  private static Parsed parseForClient(String sql, ParserOptions options) {
    GeneratedParser parser = new GeneratedParser(sql, options);
    return new Parsed(parser.clientStatement(options), parser.parameters(), parser.outline());
  }

  /** Parses an expression together with the query that evaluates it. */
  public static Expression parseValue(String text, ParserOptions options) {
    String sql = "SELECT (" + text + ") AS v LIMIT 1"; // LIMIT overrides sql_select_limit
    return new Expression(
        text,
        options.planKey(sql),
        (Statement.Query) new GeneratedParser(sql, options).statement());
  }

  /** Parses a scalar expression, such as a column's default. */
  public static SqlNode parseExpression(String sql, ParserOptions options) {
    return new GeneratedParser(sql, options).expression();
  }

  public static SqlNode parseExpression(String sql) {
    return parseExpression(sql, ParserOptions.DEFAULT);
  }

  /**
   * The next statement of a script, in which the body of a stored program may contain semicolons.
   */
  public static String nextStatement(StatementSplitter script, ParserOptions options) {
    return script.next(options.lexer(), rest -> ProgramDdlParser.length(rest, options));
  }

  /** Whether MySQL takes an expression for a boolean, which it requires of a CHECK. */
  public static boolean isPredicate(String expression) {
    return switch (parseExpression(expression)) {
      case SqlCall call -> PREDICATE.matcher(call.getOperator().getName()).matches();
      case SqlLiteral literal -> literal.getValue() instanceof Boolean;
      default -> false;
    };
  }
}
