package io.polarj.sql.parse.ast;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.LexerOptions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * A statement's text, with the places of its options and clauses. It has what the syntax tree
 * omits: the options that need a warning, and the spelling that the binary log must correct. The
 * parsers fill it, and it does not change afterwards.
 */
public final class Outline {
  /** Gives the generated parser the outline of its statement. */
  public interface Source {
    Outline outline();

    /** Whether sql_mode has ALLOW_INVALID_DATES. */
    boolean allowsInvalidDates();
  }

  /** Offsets in the text. The end is exclusive. */
  public record Span(int start, int end) {
    public boolean contains(Span other) {
      return start <= other.start && other.end <= end;
    }
  }

  public record Option(SqlOption kind, String value, Span span) {
    public boolean honored() {
      return kind.honors(value);
    }
  }

  public enum Kind {
    /** A column's definition, from its name to its last attribute. */
    COLUMN,
    TYPE,
    SIGN,
    CHARSET,
    COLLATE,
    NULL,
    DEFAULT,
    ON_UPDATE,
    GENERATION,
    /** Of a column or an index. */
    COMMENT,
    CHECK,
    REFERENCES,
    ON_DELETE_ACTION,
    ON_UPDATE_ACTION,
    /** With its parentheses. */
    EXPRESSION,
    /** The SET DEFAULT of ALTER COLUMN. */
    SET_DEFAULT,
    /** The columns of a foreign key's parent or of a search index, which have no direction. */
    UNORDERED_KEY,
    /** The word VECTOR of an index. */
    VECTOR_KEY,
    /** The option DISTANCE of a VECTOR index. */
    VECTOR_METRIC,
    /** ALGORITHM or LOCK. */
    METHOD,
    /** VALUES LESS THAN or VALUES IN. */
    PARTITION_VALUES,
    /** An assignment in a stored program, under the name of its variable. */
    SYSTEM_VARIABLE
  }

  /** {@code name} is the column or partition of COLUMN, SET_DEFAULT and PARTITION_VALUES. */
  public record Clause(Kind kind, String name, Span span) {}

  /**
   * A statement in the body of a stored program, or the ALTER TABLE that ends with a variable's
   * type.
   *
   * @param offset where the program's own text begins in that of the statement
   */
  public record Nested(Statement statement, Outline outline, Span span, int offset) {}

  private final String text;
  private final LexerOptions lexerOptions;
  private final List<Option> options = new ArrayList<>();
  private final List<Clause> clauses = new ArrayList<>();
  private final List<Nested> nested = new ArrayList<>();
  private final List<Statement> trees = new ArrayList<>();

  public Outline(String text, LexerOptions lexerOptions) {
    this.text = text;
    this.lexerOptions = lexerOptions;
  }

  public void add(SqlOption kind, String value, Span span) {
    options.add(new Option(kind, value, span));
  }

  public void add(Kind kind, String name, Span span) {
    clauses.add(new Clause(kind, name, span));
  }

  public void add(Nested statement) {
    nested.add(statement);
  }

  public void addTree(Statement tree) {
    trees.add(tree);
  }

  /** The statements of a stored program, and the queries that evaluate its expressions. */
  public List<Statement> trees() {
    return Collections.unmodifiableList(trees);
  }

  public String text() {
    return text;
  }

  public String text(Span span) {
    return text.substring(span.start, span.end);
  }

  public LexerOptions lexerOptions() {
    return lexerOptions;
  }

  public List<Option> options() {
    return Collections.unmodifiableList(options);
  }

  public List<Clause> clauses(Kind kind) {
    return clauses.stream().filter(clause -> clause.kind == kind).toList();
  }

  /** The places of the clauses of one kind within another clause. */
  public List<Span> spans(Kind kind, Span within) {
    return clauses(kind).stream().map(Clause::span).filter(within::contains).toList();
  }

  public List<Nested> nested() {
    return Collections.unmodifiableList(nested);
  }

  /** Returns a warning for each ignored option. Throws error 1235 for a refused one. */
  public List<StatementHints.Warning> checkOptions() {
    return options.isEmpty()
        ? List.of()
        : options.stream()
            .filter(option -> !option.honored())
            .map(this::warning)
            .distinct()
            .toList();
  }

  private StatementHints.Warning warning(Option ignored) {
    if (ignored.kind == SqlOption.ENCRYPTION) {
      throw SqlError.NOT_SUPPORTED_YET.with("ENCRYPTION; " + ignored.kind.reason());
    }
    String subject =
        ignored.kind == SqlOption.ON_UPDATE_PRECISION
            ? "precision " + ignored.value + " of ON UPDATE"
            : text(ignored.span);
    return new StatementHints.Warning(
        SqlError.OPTION_IGNORED, List.of(subject, ignored.kind.reason()));
  }
}
