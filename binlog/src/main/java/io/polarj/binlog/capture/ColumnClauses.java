package io.polarj.binlog.capture;

import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.ColumnType;
import io.polarj.engine.schema.TypeKind;
import io.polarj.sql.catalog.text.TypeText;
import io.polarj.sql.lex.Lexer;
import io.polarj.sql.lex.LexerOptions;
import io.polarj.sql.lex.Token;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.Outline.Clause;
import io.polarj.sql.parse.ast.Outline.Kind;
import io.polarj.sql.parse.ast.Outline.Span;
import io.polarj.sql.value.type.MySqlTypes;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rewrites the column definitions that only PolarJ accepts, so that MySQL gets the same columns.
 *
 * @param strict whether sql_mode has kept the defaults from being adjusted
 */
record ColumnClauses(StatementText text, Outline outline, boolean strict) {
  private static final int MAX_FLOAT_BITS = 53;

  /** The defaults of these can depend on the time zone, or be the number of a member. */
  private static final Set<TypeKind> CONVERTED_DEFAULTS =
      Set.of(TypeKind.DATE, TypeKind.DATETIME, TypeKind.TIMESTAMP, TypeKind.ENUM, TypeKind.SET);

  /**
   * {@code columns} are the results of the clauses, with their defaults in the logged time zone.
   */
  void rewrite(List<ColumnDef> columns) {
    Map<String, ColumnDef> byName = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    columns.forEach(column -> byName.put(column.name(), column));
    for (Clause clause : outline.clauses(Kind.COLUMN)) {
      if (byName.containsKey(clause.name())) {
        rewriteDefinition(clause.span(), byName.get(clause.name()), byName.keySet());
      }
    }
    for (Clause clause : outline.clauses(Kind.SET_DEFAULT)) {
      if (byName.containsKey(clause.name())) {
        rewriteNewDefault(
            text.first(clause.span()) + 2, text.last(clause.span()), byName.get(clause.name()));
      }
    }
  }

  private void rewriteDefinition(Span definition, ColumnDef column, Set<String> names) {
    rewriteType(definition, column.type());
    Stream.of(Kind.COLLATE, Kind.DEFAULT, Kind.GENERATION)
        .forEach(kind -> text.keepLast(outline.spans(kind, definition)));
    if (!column.nullable()) {
      outline.spans(Kind.NULL, definition).forEach(text::remove);
    }
    List<Span> defaults = outline.spans(Kind.DEFAULT, definition);
    if (!defaults.isEmpty()) {
      rewriteDefault(text.first(defaults.getLast()) + 1, text.last(defaults.getLast()), column);
    }
    for (Span update : outline.spans(Kind.ON_UPDATE, definition)) {
      int function = text.first(update) + 2;
      if (!isOwnCurrentTime(function, column.type())) {
        text.replace(function, text.last(update), currentTime(column.type().scale()));
      }
    }
    moveGeneration(definition);
    if (column.type().kind() == TypeKind.TIMESTAMP && !column.nullable()) {
      addImplicitAttributes(definition, column);
    }
    moveChecks(definition, column.name(), names);
  }

  /** Spells out what a TIMESTAMP column has got because explicit_defaults_for_timestamp is off. */
  private void addImplicitAttributes(Span definition, ColumnDef column) {
    StringBuilder added = new StringBuilder();
    int first = text.first(definition);
    if (IntStream.range(first, text.last(definition))
        .noneMatch(i ->
            text.depth(i) == text.depth(first)
                && text.at(i).is("NOT")
                && text.at(i + 1).is("NULL"))) {
      added.append(" NOT NULL");
    }
    if (column.defaultSql() != null && outline.spans(Kind.DEFAULT, definition).isEmpty()) {
      added.append(" DEFAULT ").append(column.defaultSql());
    }
    if (column.onUpdateNow() && outline.spans(Kind.ON_UPDATE, definition).isEmpty()) {
      added.append(" ON UPDATE ").append(currentTime(column.type().scale()));
    }
    if (!added.isEmpty()) {
      Kind preceding = column.generated() ? Kind.GENERATION : Kind.TYPE;
      text.insertAfter(text.last(outline.spans(preceding, definition).getLast()), added.toString());
    }
  }

  /** PolarJ takes sizes and attributes for some type names that have none in MySQL. */
  private void rewriteType(Span definition, ColumnType type) {
    Span written = outline.spans(Kind.TYPE, definition).getFirst();
    List<Span> signs = outline.spans(Kind.SIGN, definition);
    List<Span> charsets =
        outline.spans(Kind.CHARSET, definition).stream()
            .filter(span -> !text.at(text.first(span)).is("BINARY"))
            .toList();
    text.keepLast(charsets);
    int name = text.first(written);
    int last = text.last(written);
    long size =
        text.at(last - 2).isOperator("(") && text.at(last - 1).value() instanceof Long given
            ? given
            : -1;
    boolean refused =
        switch (text.at(name).upper()) {
          case "YEAR" -> size >= 0 && size != type.length();
          case "DOUBLE", "REAL", "FLOAT8" -> size >= 0;
          case "FLOAT", "FLOAT4" -> size > MAX_FLOAT_BITS;
          case "BOOL", "BOOLEAN" -> !signs.isEmpty();
          case "NCHAR", "NVARCHAR", "NATIONAL" -> !charsets.isEmpty();
          default -> false;
        };
    if (type.kind() == TypeKind.VECTOR) {
      text.replace(written, "BLOB");
    } else if (refused) {
      text.replace(written, TypeText.full(type));
    }
    if (refused || text.at(name).is("SERIAL")) {
      signs.forEach(text::remove);
    }
  }

  /** The positions are those of the value. In parentheses, MySQL takes any default for any type. */
  private void rewriteDefault(int first, int last, ColumnDef column) {
    if (text.at(first).is("NULL") && !column.nullable()) {
      text.remove(first - 1, last);
    }
    if (column.defaultSql() == null || text.at(first).isOperator("(")) {
      return;
    }
    if (isCurrentTime(first)) {
      if (!isOwnCurrentTime(first, column.type())) {
        text.replace(first, last, "(" + currentTime(precision(first)) + ")");
      }
    } else if (MySqlTypes.isLarge(column.type())) {
      avoidEscapes(first, last);
      text.insertBefore(first, "(");
      text.insertAfter(last, ")");
    } else if (!strict
        || text.isAny(first, "DATE", "TIME", "TIMESTAMP")
        || CONVERTED_DEFAULTS.contains(column.type().kind())) {
      useStoredDefault(first, last, column.defaultSql());
    }
  }

  /** MySQL stores an expression with backslashes, and misreads it under NO_BACKSLASH_ESCAPES. */
  private void avoidEscapes(int first, int last) {
    if (outline.lexerOptions().noBackslashEscapes()
        && first == last
        && text.at(first).value() instanceof String value
        && TypeText.quote(value).length() > value.length() + 2) {
      text.replace(
          first,
          last,
          "CONVERT(0x"
              + HexFormat.of().formatHex(value.getBytes(StandardCharsets.UTF_8))
              + " USING utf8mb4)");
    }
  }

  private void useStoredDefault(int first, int last, String sql) {
    List<Token> stored = Lexer.tokens(sql, LexerOptions.DEFAULT);
    // The client's character set may lack the characters of a literal that was given in bytes.
    if (sql.equals(outline.text().substring(text.at(first).start(), text.at(last).end()))
        || text.at(first).value() instanceof byte[]
        || text.at(first).introducer() != null) {
      return;
    }
    if (!(stored.getFirst().value() instanceof String value)) {
      text.replace(first, last, sql);
    } else if (first < last || !value.equals(StatementText.string(text.at(first)))) {
      text.replace(first, last, text.quote(value));
    }
  }

  /**
   * MySQL's ALTER COLUMN takes no CURRENT_TIMESTAMP, and for a large type no literal even in
   * parentheses.
   */
  private void rewriteNewDefault(int first, int last, ColumnDef column) {
    if (text.at(first).is("NULL")) {
      return;
    }
    if (isCurrentTime(first)) {
      text.replace(first, last, "(" + currentTime(precision(first)) + ")");
    } else if (MySqlTypes.isLarge(column.type())
        && (!text.at(first).isOperator("(") || last == first + 2)) {
      avoidEscapes(first, last);
      text.insertBefore(first, "(COALESCE(");
      text.insertAfter(last, "))");
    } else {
      rewriteDefault(first, last, column);
    }
  }

  private boolean isCurrentTime(int function) {
    return text.isAny(function, "NOW", "CURRENT_TIMESTAMP", "LOCALTIME", "LOCALTIMESTAMP");
  }

  /** Whether MySQL takes the function, as it is written, for a column of that type. */
  private boolean isOwnCurrentTime(int function, ColumnType type) {
    return (type.kind() == TypeKind.DATETIME || type.kind() == TypeKind.TIMESTAMP)
        && precision(function) == type.scale()
        && (!text.at(function).is("NOW") || text.at(function + 1).isOperator("("));
  }

  private long precision(int function) {
    return text.at(function + 1).isOperator("(")
            && text.at(function + 2).value() instanceof Long digits
        ? digits
        : 0;
  }

  private static String currentTime(long precision) {
    return precision == 0 ? "CURRENT_TIMESTAMP" : "CURRENT_TIMESTAMP(" + precision + ")";
  }

  /** In MySQL, only COLLATE may stand between the type and the expression. */
  private void moveGeneration(Span definition) {
    List<Span> generations = outline.spans(Kind.GENERATION, definition);
    if (generations.isEmpty()) {
      return;
    }
    int typeEnd =
        Stream.of(Kind.TYPE, Kind.SIGN, Kind.CHARSET)
            .flatMap(kind -> outline.spans(kind, definition).stream())
            .mapToInt(text::last)
            .max()
            .orElseThrow();
    int expected = typeEnd + (text.at(typeEnd + 1).is("COLLATE") ? 3 : 1);
    if (text.first(generations.getLast()) > expected) {
      text.insertAfter(typeEnd, " " + text.remove(generations.getLast()));
    }
  }

  /**
   * A CHECK that reads other columns must be the table's. All checks of the column move, because
   * their order gives them their names.
   */
  private void moveChecks(Span definition, String name, Set<String> names) {
    List<Span> checks = outline.spans(Kind.CHECK, definition);
    if (checks.stream()
        .flatMapToInt(check -> IntStream.range(text.first(check), text.last(check)))
        .mapToObj(i -> text.at(i).text())
        .noneMatch(word -> names.contains(word) && !word.equalsIgnoreCase(name))) {
      return;
    }
    int end = text.last(definition);
    end += text.at(end + 1).is("FIRST") ? 1 : text.at(end + 1).is("AFTER") ? 2 : 0;
    StringBuilder moved = new StringBuilder();
    for (Span check : checks) {
      moved.append(text.depth(end) == 0 ? ", ADD " : ", ").append(text.remove(check));
    }
    text.insertAfter(end, moved.toString());
  }
}
