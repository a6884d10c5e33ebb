package io.polarj.sql.parse;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.Token;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.metadata.program.ProgramVariable;
import io.polarj.sql.metadata.program.VariableTarget;
import io.polarj.sql.metadata.variable.SqlMode;
import io.polarj.sql.metadata.variable.SqlModes;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Statement;
import io.polarj.sql.parse.ast.VariableResolver;
import io.polarj.sql.parse.generated.SqlParserImplConstants;
import io.polarj.sql.parse.generated.SqlParserImplTokenManager;
import io.polarj.sql.value.charset.ConnectionCharsets;
import io.polarj.sql.value.charset.TextCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.calcite.sql.SqlNode;

/**
 * Feeds the generated parser from the MySQL lexer instead of JavaCC's. A word is a keyword only
 * where MySQL treats it as one, and is otherwise an identifier, even if Calcite reserves it.
 * Positions are offsets: column 1 is the statement's first character, and line breaks are ignored.
 * Single-use.
 */
final class MySqlTokenSource extends SqlParserImplTokenManager
    implements VariableResolver, Outline.Source {

  /** Reserved words that the grammar knows. */
  private static final Set<String> KEYWORDS =
      Set.of(
          """
          ALL AND AS ASC BETWEEN BINARY BOTH BY CASE CHARACTER COLLATE CROSS DEC DECIMAL DELAYED DELETE DESC
          DISTINCT DISTINCTROW DIV DOUBLE DUAL ELSE EXCEPT EXISTS FALSE FLOAT FOR FORCE FROM GROUP HAVING
          HIGH_PRIORITY IGNORE IN INDEX INNER INSERT INT INTEGER INTERSECT INTERVAL INTO IS JOIN KEY LEADING LEFT
          LIKE LIMIT LOCK LOW_PRIORITY NATURAL NOT NULL NUMERIC OF ON OR ORDER OUTER PRECISION PRIMARY
          REAL REGEXP REPLACE RIGHT ROW SELECT SEPARATOR SET SQL_CALC_FOUND_ROWS STRAIGHT_JOIN THEN TRAILING
          TRUE UNION UNSIGNED UPDATE USE USING VALUES VARCHAR WHEN WHERE WITH XOR\
          """
              .split("\\s+"));

  /** The table options of {@code SqlOption} that have no token of their own. */
  private static final String[] TABLE_OPTIONS =
      """
      AUTOEXTEND_SIZE AVG_ROW_LENGTH CHECKSUM COMPRESSION CONNECTION DELAY_KEY_WRITE ENCRYPTION ENGINE
      INSERT_METHOD MAX_ROWS MIN_ROWS PACK_KEYS PAGE_CHECKSUM ROW_FORMAT STATS_AUTO_RECALC STATS_PERSISTENT
      STATS_SAMPLE_PAGES TABLESPACE TRANSACTIONAL COLD_STORAGE HOT_PARTITIONS PASSWORD SECONDARY_ENGINE
      SECONDARY_ENGINE_ATTRIBUTE\
      """
          .split("\\s+");

  private static final int NO_DEPTH = Integer.MAX_VALUE;
  private static final Map<String, Integer> KINDS = kinds();

  private final List<Token> tokens;
  private final ConnectionCharsets charsets;
  private final SqlModes modes;
  private final VariableResolver variables;
  private final IntoClause into;
  private final Outline outline;
  private final Runnable step;
  private boolean definition;
  private boolean inserts;
  private int expressionDepth = NO_DEPTH;
  private int index;
  private int depth;
  private int cases;
  private boolean options;
  private boolean locks;
  private boolean likes;
  private boolean duplicates;

  /** {@code tokens} covers the whole text. A trailing semicolon is not passed to the parser. */
  MySqlTokenSource(String sql, List<Token> tokens, ParserOptions parserOptions, Outline outline) {
    super(null);
    this.outline = outline;
    this.step = parserOptions.step();
    this.into = new IntoClause(sql, tokens, parserOptions);
    this.tokens = tokens;
    this.variables = parserOptions.variables();
    this.modes = parserOptions.modes();
    this.charsets = parserOptions.charsets();
    this.definition =
        switch (tokens.get(0).upper()) {
          case "CREATE", "ALTER", "DROP", "RENAME", "EXPLAIN", "DESCRIBE", "DESC" -> true;
          case "TRUNCATE" -> !tokens.get(1).isOperator("("); // The word is also a function name.
          default -> false;
        };
  }

  /** Maps each keyword and operator of the grammar to its token kind. */
  private static Map<String, Integer> kinds() {
    Map<String, Integer> kinds = new HashMap<>();
    String[] images = SqlParserImplConstants.tokenImage;
    for (int i = 0; i < images.length; i++) {
      String image = images[i];
      if (image.length() > 2 && image.startsWith("\"") && image.endsWith("\"")) {
        kinds.putIfAbsent(image.substring(1, image.length() - 1), i);
      }
    }
    kinds.put("!=", SqlParserImplConstants.NE);
    kinds.put("<=>", SqlParserImplConstants.NULL_SAFE_EQ);
    kinds.put("&&", SqlParserImplConstants.AND);
    kinds.put("!", SqlParserImplConstants.BANG);
    kinds.put("~", SqlParserImplConstants.BIT_NOT);
    kinds.put("|", SqlParserImplConstants.BIT_OR_SIGN);
    kinds.put(">>", SqlParserImplConstants.RIGHTSHIFT);
    kinds.put("%", SqlParserImplConstants.MOD);
    kinds.put("->", SqlParserImplConstants.JSON_ARROW);
    kinds.put("->>", SqlParserImplConstants.JSON_UNQUOTE_ARROW);
    kinds.put(":=", SqlParserImplConstants.ASSIGN_SIGN);
    for (String option : TABLE_OPTIONS) {
      kinds.put(option, SqlParserImplConstants.TABLE_OPTION);
    }
    return kinds;
  }

  /** A parser token that carries the lexer's token. The image of a string is its value. */
  private static final class Lexed extends io.polarj.sql.parse.generated.Token {
    private static final long serialVersionUID = 1L;
    private final transient Token token;

    Lexed(int kind, Token token, int end) {
      super(kind, token.value() instanceof String string ? string : token.text());
      this.token = token;
      this.beginLine = 1;
      this.endLine = 1;
      this.beginColumn = token.start() + 1;
      this.endColumn = end;
    }

    @Override
    public Object getValue() {
      return token;
    }
  }

  @Override
  public io.polarj.sql.parse.generated.Token getNextToken() {
    step.run();
    readTargets();
    if (ahead(0).isOperator(";") && ahead(1).kind() == TokenKind.END) {
      index++;
    }
    if (ahead(0).is("ALL")
        && before(2).is("COUNT")
        && before(1).isOperator("(")
        && ahead(1).isOperator("*")) {
      index++;
    }
    Token token = tokens.get(index);
    if (token.is("REAL") && modes.has(SqlMode.REAL_AS_FLOAT) && !before(1).isOperator(".")) {
      token = new Token(TokenKind.WORD, "FLOAT", "FLOAT", null, token.start(), token.end());
    }
    if (token.introducer() != null && token.value() instanceof String text) {
      token = withoutPlaceholders(token, text);
    }
    options &= token.kind() == TokenKind.WORD;
    int kind = kind(token);
    Token last = tokens.get(index);
    index = Math.min(index + 1, tokens.size() - 1);
    return new Lexed(kind, inConnectionCharset(inDefaultMode(token, kind)), last.end());
  }

  /**
   * The grammar casts a literal to its introducer's character set, which keeps only bytes whole.
   */
  private static Token withoutPlaceholders(Token token, String text) {
    TextCodec codec = TextCodec.of(token.introducer());
    return codec.hasPlaceholder(text) ? token.withValue(codec.encode(text)) : token;
  }

  /**
   * A table's definition keeps its expressions as text, which is later read in the default
   * sql_mode. Returns the token that has the same meaning there. {@link #index} is already past it.
   */
  private Token inDefaultMode(Token token, int kind) {
    if (kind == SqlParserImplConstants.BANG && token.is("NOT")) {
      return new Token(TokenKind.OPERATOR, "!", "!", null, token.start(), token.end());
    }
    if (definition
        && modes.has(SqlMode.NO_BACKSLASH_ESCAPES)
        && token.value() instanceof String pattern
        && before(2).is("LIKE")
        && !ahead(0).is("ESCAPE")) {
      return token.withValue(pattern.replace("\\", "\\\\"));
    }
    return token;
  }

  /** Strings in DDL, such as comments and ENUM members, stay as the client sent them. */
  private Token inConnectionCharset(Token token) {
    if (definition || token.introducer() != null || !(token.value() instanceof String text)) {
      return token;
    }
    CharacterSet introducer =
        charsets.connection() == CharacterSet.BINARY ? CharacterSet.BINARY : null;
    return new Token(
        token.kind(),
        token.text(),
        token.upper(),
        charsets.convert(text),
        token.start(),
        token.end(),
        introducer);
  }

  @Override
  public void statementParsed(Statement statement) {
    variables.statementParsed(statement);
  }

  @Override
  public void tableParsed(SqlNode item) {
    variables.tableParsed(item);
  }

  /** The expressions in a table definition refer to its columns, even inside a stored program. */
  @Override
  public ProgramVariable variable(List<String> name) {
    return definition ? null : variables.variable(name);
  }

  @Override
  public Outline outline() {
    return outline;
  }

  @Override
  public boolean allowsInvalidDates() {
    return modes.has(SqlMode.ALLOW_INVALID_DATES);
  }

  private Token ahead(int distance) {
    return tokens.get(Math.min(index + distance, tokens.size() - 1));
  }

  private Token before(int distance) {
    return tokens.get(Math.max(0, index - distance));
  }

  private boolean after(String word) {
    return index > 0 && before(1).is(word);
  }

  private int kind(Token token) {
    return switch (token.kind()) {
      case WORD -> word(token);
      case QUOTED_IDENTIFIER -> SqlParserImplConstants.IDENTIFIER;
      case STRING, BYTES ->
          token.value() instanceof String
              ? SqlParserImplConstants.MYSQL_STRING
              : SqlParserImplConstants.MYSQL_BYTES;

      case INTEGER -> SqlParserImplConstants.UNSIGNED_INTEGER_LITERAL;
      case DECIMAL -> SqlParserImplConstants.DECIMAL_NUMERIC_LITERAL;
      case DOUBLE -> SqlParserImplConstants.APPROX_NUMERIC_LITERAL;
      case PARAMETER -> SqlParserImplConstants.HOOK;
      case USER_VARIABLE -> SqlParserImplConstants.USER_VARIABLE;
      case SYSTEM_VARIABLE -> SqlParserImplConstants.SYSTEM_VARIABLE;
      case OPERATOR -> operator(token.text());
      case END -> SqlParserImplConstants.EOF;
    };
  }

  private int operator(String text) {
    if (text.equals("(")) {
      depth++;
      if (definition && opensExpression()) {
        expressionDepth = Math.min(expressionDepth, depth);
      }
    } else if (text.equals(")")) {
      depth--;
      expressionDepth = depth < expressionDepth ? NO_DEPTH : expressionDepth;
    } else if (text.equals("||")) {
      return modes.has(SqlMode.PIPES_AS_CONCAT)
          ? SqlParserImplConstants.CONCAT
          : SqlParserImplConstants.OR;
    }
    return KINDS.getOrDefault(text, SqlParserImplConstants.RESERVED);
  }

  /** In DDL: a default, a CHECK, a generated column or a functional key part. */
  private boolean opensExpression() {
    if (!after("AS") && !before(1).isOperator("(") && !before(1).isOperator(",")) {
      return after("DEFAULT") || after("CHECK");
    }
    int first = 1;
    while (ahead(first).isOperator("(")) {
      first++;
    }
    return Stream.of("SELECT", "WITH", "VALUES").noneMatch(ahead(first)::is);
  }

  private static RuntimeException unsupported(String what) {
    return SqlError.NOT_SUPPORTED_YET.with(what);
  }

  private int word(Token token) {
    if (index > 0 && before(1).isOperator(".")) {
      return SqlParserImplConstants.IDENTIFIER;
    }
    String word = token.upper();
    refuse(word);
    if (definition && depth < expressionDepth) {
      definition = !beginsRowStatement(word);
      if (definition) {
        return ddlKeyword(token);
      }
    }
    boolean call = ahead(1).isOperator("(");
    options = word.equals("SELECT") || (options && isSelectOption(word));
    int special = call ? function(word) : withoutCall(word);
    if (special >= 0) {
      return call
              && !token.isReserved()
              && ColumnLists.followsTable(i -> i < 0 ? before(-i) : ahead(i))
          ? SqlParserImplConstants.IDENTIFIER
          : special;
    }
    if (KEYWORDS.contains(word)) {
      return keyword(word);
    }
    int contextual = contextual(word, call);
    if (contextual >= 0) {
      return contextual;
    }
    return token.isReserved() && !call
        ? SqlParserImplConstants.RESERVED
        : SqlParserImplConstants.IDENTIFIER;
  }

  private boolean beginsRowStatement(String word) {
    return switch (word) {
      case "SELECT", "VALUES", "INSERT", "REPLACE" -> true;
      case "WITH" -> !ahead(1).is("PARSER") || ahead(2).is("AS") || ahead(2).isOperator("(");
      case "UPDATE", "DELETE" -> !after("ON");
      case "TABLE" -> inExplainOptions();
      default -> false;
    };
  }

  /**
   * In DDL, every word of the grammar is a keyword. The grammar also accepts non-reserved keywords
   * where it expects an identifier.
   */
  private int ddlKeyword(Token token) {
    if (token.is("VECTOR") && !ahead(1).is("INDEX") && !ahead(1).is("KEY")) {
      return SqlParserImplConstants.IDENTIFIER;
    }
    int literal = ahead(1).kind() == TokenKind.STRING ? withoutCall(token.upper()) : -1;
    return literal >= 0
        ? literal
        : KINDS.getOrDefault(
            token.upper(),
            token.isReserved()
                ? SqlParserImplConstants.RESERVED
                : SqlParserImplConstants.IDENTIFIER);
  }

  static boolean isSelectOption(String word) {
    return switch (word) {
      case "ALL",
          "DISTINCT",
          "DISTINCTROW",
          "HIGH_PRIORITY",
          "STRAIGHT_JOIN",
          "SQL_SMALL_RESULT",
          "SQL_BIG_RESULT",
          "SQL_BUFFER_RESULT",
          "SQL_NO_CACHE",
          "SQL_CACHE",
          "SQL_CALC_FOUND_ROWS" ->
          true;
      default -> false;
    };
  }

  /** Rejects MySQL features that PolarJ does not support. */
  private void refuse(String word) {
    if (definition && index == 1 && isOtherObject(word)) {
      throw unsupported(before(1).upper() + " " + objectKind(word));
    }
  }

  /** The kind of object in a statement that starts with clauses such as OR REPLACE or DEFINER. */
  private String objectKind(String word) {
    if (!Set.of("OR", "ALGORITHM", "DEFINER", "SQL").contains(word)) {
      return word;
    }
    return tokens.stream()
        .filter(token ->
            Stream.of("VIEW", "TRIGGER", "PROCEDURE", "FUNCTION", "EVENT").anyMatch(token::is))
        .map(Token::upper)
        .findFirst()
        .orElse(word + " " + ahead(1).upper() + " " + ahead(2).upper());
  }

  /** Whether the word names an object type other than a database, table or index. */
  private boolean isOtherObject(String word) {
    return switch (word) {
      case "ALGORITHM",
          "DEFINER",
          "EVENT",
          "FUNCTION",
          "OR",
          "PROCEDURE",
          "ROLE",
          "SERVER",
          "SQL",
          "TABLESPACE",
          "TRIGGER",
          "USER",
          "VIEW" ->
          !after("TRUNCATE");
      default -> false;
    };
  }

  /** Whether this INTO belongs to INSERT or REPLACE. */
  private boolean intoTable() {
    return after("INSERT")
        || after("REPLACE")
        || after("IGNORE")
        || after("LOW_PRIORITY")
        || after("HIGH_PRIORITY")
        || after("DELAYED");
  }

  /** Consumes the INTO clause, which may appear at several positions in a SELECT. */
  private void readTargets() {
    while (tokens.get(index).is("INTO")
        && depth <= leadingParentheses()
        && !intoTable()
        && !inExplainOptions()) {
      index = into.read(index, this);
    }
  }

  private boolean inExplainOptions() {
    return definition && Stream.of("EXPLAIN", "DESCRIBE", "DESC").anyMatch(tokens.getFirst()::is);
  }

  private long leadingParentheses() {
    return tokens.stream().takeWhile(token -> token.isOperator("(")).count();
  }

  /** The targets of the INTO clause. The list is complete once parsing has finished. */
  List<VariableTarget> targets() {
    return into.targets();
  }

  /** The token kind of a word that precedes a parenthesis, or -1. */
  private int function(String word) {
    return switch (word) {
      case "CAST",
          "CONVERT",
          "EXTRACT",
          "TRIM",
          "POSITION",
          "TIMESTAMPDIFF",
          "TIMESTAMPADD",
          "GROUP_CONCAT" ->
          KINDS.get(word);
      case "PARTITION" -> SqlParserImplConstants.PARTITION;
      case "INTERVAL" -> hasSeveralArguments() ? SqlParserImplConstants.IDENTIFIER : -1;
      case "SUBSTRING", "SUBSTR", "MID" -> SqlParserImplConstants.SUBSTRING_FUNCTION;
      case "CHAR" -> SqlParserImplConstants.CHAR_FUNCTION;
      case "JSON_TABLE" -> SqlParserImplConstants.JSON_TABLE_FUNCTION;
      case "JSON_VALUE" -> SqlParserImplConstants.JSON_VALUE_FUNCTION;
      case "DEFAULT" -> SqlParserImplConstants.DEFAULT_FUNCTION;
      case "VALUES" ->
          duplicates ? SqlParserImplConstants.VALUES_FUNCTION : SqlParserImplConstants.VALUES;
      case "VALUE" -> inserts && depth == 0 ? SqlParserImplConstants.VALUE : -1;
      case "LEFT", "RIGHT", "REPLACE", "INSERT" -> SqlParserImplConstants.IDENTIFIER;
      case "MOD" ->
          operandBefore() ? SqlParserImplConstants.MOD : SqlParserImplConstants.IDENTIFIER;
      default -> -1;
    };
  }

  /** Tells the function INTERVAL(n, limit, ...) from the operand INTERVAL (n) DAY. */
  private boolean hasSeveralArguments() {
    int open = 1;
    for (int i = 2; open > 0 && ahead(i).kind() != TokenKind.END; i++) {
      if (open == 1 && ahead(i).isOperator(",")) {
        return true;
      }
      open += ahead(i).isOperator("(") ? 1 : ahead(i).isOperator(")") ? -1 : 0;
    }
    return false;
  }

  private int withoutCall(String word) {
    if (before(2).is("GET_FORMAT")
        && before(1).isOperator("(")
        && Set.of("DATE", "TIME", "DATETIME", "TIMESTAMP").contains(word)) {
      return SqlParserImplConstants.MYSQL_STRING;
    }
    return switch (word) {
      case "CURRENT_DATE",
          "CURRENT_TIME",
          "CURRENT_TIMESTAMP",
          "LOCALTIME",
          "LOCALTIMESTAMP",
          "UTC_DATE",
          "UTC_TIME",
          "UTC_TIMESTAMP",
          "CURRENT_USER" ->
          SqlParserImplConstants.NILADIC_FUNCTION;
      case "CHAR" -> SqlParserImplConstants.CHAR;
      case "DEFAULT" -> SqlParserImplConstants.DEFAULT_;
      case "MOD" -> SqlParserImplConstants.MOD;
      case "DATE", "TIME", "TIMESTAMP" ->
          ahead(1).kind() == TokenKind.STRING ? SqlParserImplConstants.MYSQL_TEMPORAL : -1;
      default -> -1;
    };
  }

  /** The token kind of a keyword whose meaning depends on adjacent tokens. */
  private int keyword(String word) {
    switch (word) {
      case "CASE" -> {
        cases++;
        depth++;
      }
      case "NOT" -> {
        if (ahead(1).is("REGEXP") || ahead(1).is("RLIKE")) {
          index++;
          return SqlParserImplConstants.NOT_REGEXP;
        }
        boolean infix =
            after("IS") || ahead(1).is("IN") || ahead(1).is("LIKE") || ahead(1).is("BETWEEN");
        if (!infix && modes.has(SqlMode.HIGH_NOT_PRECEDENCE)) {
          return SqlParserImplConstants.BANG;
        }
      }
      case "ON" -> {
        if (ahead(1).is("DUPLICATE") && ahead(2).is("KEY") && ahead(3).is("UPDATE")) {
          index += 3;
          duplicates = true;
          return SqlParserImplConstants.ON_DUPLICATE_KEY_UPDATE;
        }
      }
      case "INSERT", "REPLACE" -> inserts = true;
      case "LIKE" -> likes = true;
      case "FOR" -> locks |= ahead(1).is("UPDATE") || ahead(1).is("SHARE");
      default -> {}
    }
    return KINDS.get(word);
  }

  /** The token kind of a word that is a keyword only in some contexts, or -1. */
  private int contextual(String word, boolean call) {
    return switch (word) {
      case "MATCH" -> SqlParserImplConstants.MATCH;
      case "RLIKE" -> SqlParserImplConstants.REGEXP;
      case "SQL_SMALL_RESULT", "SQL_BIG_RESULT", "SQL_BUFFER_RESULT", "SQL_NO_CACHE", "SQL_CACHE" ->
          options ? SqlParserImplConstants.SELECT_OPTION : -1;
      case "ANY", "SOME" -> call && afterComparison() ? KINDS.get(word) : -1;
      case "UNKNOWN" -> after("IS") || (after("NOT") && before(2).is("IS")) ? KINDS.get(word) : -1;
      case "ESCAPE" -> likes && operandBefore() && operandFollows() ? KINDS.get(word) : -1;
      case "END" -> {
        if (cases == 0 || !operandBefore()) {
          yield -1;
        }
        cases--;
        depth--;
        yield KINDS.get(word);
      }
      case "OFFSET" -> before(2).is("LIMIT") ? KINDS.get(word) : -1;
      case "SHARE" -> after("FOR") || (after("IN") && before(2).is("LOCK")) ? KINDS.get(word) : -1;
      case "MODE" -> after("SHARE") ? KINDS.get(word) : -1;
      case "SKIP" -> locks && ahead(1).is("LOCKED") ? SqlParserImplConstants.SKIP_ : -1;
      case "LOCKED" -> locks && after("SKIP") ? KINDS.get(word) : -1;
      case "NOWAIT" -> locks ? KINDS.get(word) : -1;
      case "SOUNDS" -> ahead(1).is("LIKE") && operandBefore() ? KINDS.get(word) : -1;
      case "LATERAL", "RECURSIVE", "TABLE" -> KINDS.get(word);
      case "MEMBER" -> ahead(1).is("OF") ? KINDS.get(word) : -1;
      case "ROLLUP" -> after("WITH") ? KINDS.get(word) : -1;
      case "QUICK" -> after("DELETE") || after("LOW_PRIORITY") ? KINDS.get(word) : -1;
      default -> -1;
    };
  }

  /** Whether an operand begins at the next token, so that the current word cannot be an alias. */
  private boolean operandFollows() {
    Token next = ahead(1);
    return switch (next.kind()) {
      case END -> false;
      case OPERATOR -> next.isOperator("(");
      case WORD ->
          switch (next.upper()) {
            case "NULL", "TRUE", "FALSE", "BINARY", "CASE" -> true;
            case "CHAR", "CONVERT", "IF", "LEFT", "REPEAT", "REPLACE", "RIGHT" ->
                ahead(2).isOperator("(");
            default -> !next.isReserved();
          };
      default -> true;
    };
  }

  private boolean afterComparison() {
    return before(1).kind() == TokenKind.OPERATOR
        && switch (before(1).text()) {
          case "=", "<>", "!=", "<", "<=", ">", ">=" -> true;
          default -> false;
        };
  }

  /** Whether the previous token ends an operand, so that an operator or a clause must follow. */
  private boolean operandBefore() {
    if (index == 0) {
      return false;
    }
    Token token = before(1);
    return switch (token.kind()) {
      case OPERATOR -> token.text().equals(")") || token.text().equals("}");
      case WORD ->
          !token.isReserved()
              || switch (token.upper()) {
                case "NULL", "TRUE", "FALSE", "DEFAULT" -> true;
                default ->
                    token.upper().startsWith("CURRENT_")
                        || token.upper().startsWith("UTC_")
                        || token.upper().startsWith("LOCALTIME");
              };
      default -> true;
    };
  }
}
