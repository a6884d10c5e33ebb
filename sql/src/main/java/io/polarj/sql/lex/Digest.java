package io.polarj.sql.lex;

import io.polarj.engine.schema.CharacterSet;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.BitSet;

/**
 * Replaces the literals of a statement with parameters. Literals that affect names or the plan's
 * shape are kept: in select lists, GROUP BY, HAVING, ORDER BY, LIMIT and types, and after DATE,
 * TIME, TIMESTAMP, COLLATE and the JSON arrow operators. White space and comments collapse to one
 * space, but optimizer hints are kept. Single-use.
 */
public final class Digest {
  private static final Object[] NONE = new Object[0];

  /** A longer literal becomes a parameter in any clause, so that the parser does not copy it. */
  private static final int MAX_INLINE_LITERAL = 1 << 16;

  private final String sql;
  private final Lexer lexer;
  private final StringBuilder text;
  private Object[] parameters = new Object[8];
  private int count;
  private boolean[] literal = new boolean[16];

  /** By nesting depth, whether it holds a query. FROM inside a function does not start a clause. */
  private boolean[] query = new boolean[16];

  /** The depths of calls such as ROUND, whose second argument decides the type of the result. */
  private final BitSet typedByArgument = new BitSet();

  private int depth;
  private int lastEnd;
  private boolean signAllowed = true;
  private int signAt = -1;
  private boolean typeWord;
  private boolean literalNext;
  private boolean afterAsOrComma;

  /** In AS OF TIMESTAMP, the keyword precedes an expression and does not begin a literal. */
  private boolean afterOf;

  private Digest(String sql, LexerOptions options) {
    this.sql = sql;
    this.lexer = new Lexer(sql, options);
    this.text = new StringBuilder(Math.min(sql.length(), MAX_INLINE_LITERAL));
  }

  /** Digests a single statement. Statements other than queries and DML are returned unchanged. */
  public static DigestedStatement of(String sql, LexerOptions options) {
    return of(sql, options, () -> {});
  }

  /** {@code step} runs for each token, and may throw. */
  public static DigestedStatement of(String sql, LexerOptions options, Runnable step) {
    return new Digest(sql, options).run(step);
  }

  private DigestedStatement run(Runnable step) {
    try {
      lexer.advance();
      StatementKind kind = StatementKind.of(lexer, sql);
      if (!kind.planned()) {
        return new DigestedStatement(kind, sql, NONE);
      }
      for (int tokens = 1; lexer.kind() != TokenKind.END; tokens++) {
        step.run();
        StatementLimits.checkSize(tokens);
        if (!take()) {
          return new DigestedStatement(kind, sql, NONE);
        }
        lexer.advance();
      }
      return new DigestedStatement(kind, text.toString(), Arrays.copyOf(parameters, count));
    } catch (UnterminatedException e) {
      return new DigestedStatement(StatementKind.OTHER, sql, NONE);
    }
  }

  private boolean take() {
    if (lexer.start() > lastEnd && !text.isEmpty()) {
      text.append(' ');
      HintComment hints = lexer.start() > lastEnd + 1 ? HintComment.after(sql, lastEnd) : null;
      if (hints != null) {
        text.append(sql, hints.start(), hints.end()).append(' ');
      }
    }
    lastEnd = lexer.end();
    switch (lexer.kind()) {
      case WORD -> {
        if (lexer.isWord("OUTFILE") || lexer.isWord("DUMPFILE")) {
          return false; // The file's name and format cannot be parameters.
        }
        word();
      }
      case OPERATOR -> operator();
      case STRING, INTEGER, DECIMAL, DOUBLE, BYTES -> literal();
      case PARAMETER -> {
        return false;
      }
      default -> {
        copy();
        signAt = -1;
        signAllowed = false;
        typeWord = false;
        literalNext = false;
        afterAsOrComma = false;
      }
    }
    return true;
  }

  private void copy() {
    text.append(sql, lexer.start(), lexer.end());
  }

  private void literal() {
    // A parameter cannot carry a character set of its own.
    literalNext |= lexer.introducer() != null && lexer.introducer() != CharacterSet.BINARY;
    if (literalNext
        || isShortBytes()
        || (literal[depth] && lexer.end() - lexer.start() <= MAX_INLINE_LITERAL)) {
      copy();
    } else {
      Object value = lexer.expressionValue();
      if (signAt >= 0 && value instanceof Long number) {
        value = -number;
        text.setLength(signAt);
      } else if (signAt >= 0 && value instanceof BigDecimal number) {
        value = negated(number);
        text.setLength(signAt);
      } else if (signAt >= 0 && value instanceof Double number) {
        value = -number;
        text.setLength(signAt);
      }
      text.append('?');
      if (count == parameters.length) {
        parameters = Arrays.copyOf(parameters, count * 2);
      }
      parameters[count++] = value;
    }
    signAt = -1;
    signAllowed = false;
    typeWord = false;
    literalNext = false;
    afterAsOrComma = false;
  }

  /** A hexadecimal or bit literal that can be a number. As a parameter it would only be bytes. */
  private boolean isShortBytes() {
    return lexer.kind() == TokenKind.BYTES
        && lexer.end() - lexer.start() <= Long.SIZE + 3
        && lexer.value() instanceof byte[] bytes
        && bytes.length <= Long.BYTES;
  }

  private static Object negated(BigDecimal number) {
    BigDecimal negative = number.negate();
    return negative.scale() == 0 && negative.toBigInteger().bitLength() < 64
        ? (Object) negative.longValue()
        : negative;
  }

  private void operator() {
    String operator = lexer.operator();
    signAt = operator.equals("-") && signAllowed && !literal[depth] ? text.length() : -1;
    copy();
    if (operator.equals("(")) {
      if (++depth == literal.length) {
        literal = Arrays.copyOf(literal, depth * 2);
        query = Arrays.copyOf(query, depth * 2);
      }
      query[depth] = false;
      literal[depth] = literal[depth - 1] || typeWord;
    } else if (operator.equals(")")) {
      typedByArgument.clear(depth);
      depth = Math.max(0, depth - 1);
    } else if (operator.equals(",")) {
      literal[depth] |= typedByArgument.get(depth);
    }
    signAllowed = !operator.equals(")") && !operator.equals("}");
    afterAsOrComma = operator.equals(",");
    typeWord = false;
    literalNext = operator.startsWith("->") || operator.equals("{");
  }

  private void word() {
    boolean odbcEscape =
        literalNext && (lexer.isWord("D") || lexer.isWord("T") || lexer.isWord("TS"));
    literal[depth] |= literalNext && lexer.isWord("ZONE");
    copy();
    signAt = -1;
    literalNext = false;
    boolean type = typeWord();
    typeWord = type;
    typedByArgument.set(
        depth + 1,
        lexer.isWord("ROUND")
            || lexer.isWord("TRUNCATE")
            || lexer.isWord("STR_TO_DATE")
            || lexer.isWord("JSON_TABLE")
            || lexer.isWord("JSON_VALUE"));
    boolean followsAs = afterAsOrComma;
    afterAsOrComma = lexer.isWord("AS");
    boolean qualifiedName = lexer.start() > 0 && sql.charAt(lexer.start() - 1) == '.';
    signAllowed = !qualifiedName && clause();
    literalNext |= odbcEscape;
    afterOf = followsAs && lexer.isWord("OF");
    // A subquery in the select list names its column with its text.
    literal[depth] |= depth > 0 && literal[depth - 1];
  }

  /** Sets the mode for a clause, and returns whether a sign may follow the keyword. */
  private boolean clause() {
    switch (sql.charAt(lexer.start()) | 0x20) {
      case 's' -> {
        if (lexer.isWord("SELECT")) {
          literal[depth] = true;
          query[depth] = true;
          return true;
        }
        if (lexer.isWord("SET")) {
          literal[depth] = false;
        }
      }
      case 'f' -> {
        if (lexer.isWord("FROM") && (depth == 0 || query[depth])) {
          literal[depth] = false;
        }
      }
      case 'w' -> {
        if (lexer.isWord("WHERE")) {
          literal[depth] = false;
          return true;
        }
        literal[depth] |= lexer.isWord("WINDOW");
        return lexer.isWord("WHEN");
      }
      case 'v' -> {
        if (lexer.isWord("VALUES")) {
          literal[depth] = false;
        }
      }
      case 'g' -> literal[depth] |= lexer.isWord("GROUP");
      case 'h' -> literal[depth] |= lexer.isWord("HAVING");
      case 'l' -> {
        literal[depth] |= lexer.isWord("LIMIT");
        return lexer.isWord("LIKE");
      }
      case 'o' -> {
        literal[depth] |= lexer.isWord("ORDER") || lexer.isWord("OFFSET");
        if (lexer.isWord("ON")) {
          literal[depth] = false;
        }
        return lexer.isWord("OR") || lexer.isWord("ON");
      }
      case 'a' -> {
        return lexer.isWord("AND");
      }
      case 'b' -> {
        return lexer.isWord("BETWEEN");
      }
      case 't' -> {
        literalNext = (lexer.isWord("TIMESTAMP") && !afterOf) || lexer.isWord("TIME");
        return lexer.isWord("THEN");
      }
      case 'c' -> literalNext = lexer.isWord("COLLATE");
      case 'd' -> literalNext = lexer.isWord("DATE");
      case 'e' -> {
        return lexer.isWord("ELSE");
      }
      case 'n' -> {
        return lexer.isWord("NOT");
      }
      case 'i' -> {
        return lexer.isWord("INTERVAL");
      }
      default -> {}
    }
    return false;
  }

  /** Whether the word is a type name, whose parentheses hold lengths instead of values. */
  private boolean typeWord() {
    boolean typePlace = afterAsOrComma;
    return switch (sql.charAt(lexer.start()) | 0x20) {
      case 'd' ->
          typePlace && (lexer.isWord("DECIMAL") || lexer.isWord("DEC") || lexer.isWord("DATETIME"));
      case 'b' -> typePlace && lexer.isWord("BINARY");
      case 'c' ->
          (typePlace && lexer.isWord("CHAR"))
              || lexer.isWord("CURRENT_TIMESTAMP")
              || lexer.isWord("CURTIME")
              || lexer.isWord("CURRENT_TIME");
      case 'f' -> typePlace && lexer.isWord("FLOAT");
      case 'n' ->
          lexer.isWord("NOW") || (typePlace && (lexer.isWord("NCHAR") || lexer.isWord("NUMERIC")));
      case 't' -> typePlace && lexer.isWord("TIME");
      case 's' -> lexer.isWord("SYSDATE");
      case 'l' -> lexer.isWord("LOCALTIME") || lexer.isWord("LOCALTIMESTAMP");
      case 'u' -> lexer.isWord("UTC_TIMESTAMP") || lexer.isWord("UTC_TIME");
      case 'v' -> typePlace && lexer.isWord("VARCHAR");
      default -> false;
    };
  }
}
