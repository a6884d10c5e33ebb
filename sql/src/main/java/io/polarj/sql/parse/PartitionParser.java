package io.polarj.sql.parse;

import io.polarj.engine.schema.Partitioning.Kind;
import io.polarj.engine.schema.Partitioning.Listing;
import io.polarj.engine.schema.Partitioning.Method;
import io.polarj.sql.error.PartitionError;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.lex.TokenKind;
import io.polarj.sql.parse.ast.Outline;
import io.polarj.sql.parse.ast.PartitionClause;
import io.polarj.sql.parse.ast.PartitionClause.Definition;
import io.polarj.sql.parse.ast.SqlOption;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/** Parses PARTITION BY and the definitions of partitions. */
final class PartitionParser {
  private final TokenCursor tokens;

  PartitionParser(TokenCursor tokens) {
    this.tokens = tokens;
  }

  PartitionClause clause() {
    tokens.expect("PARTITION");
    Method method = method(true);
    int count = count("PARTITIONS");
    Method submethod = tokens.accept("SUBPARTITION") ? method(false) : null;
    int subcount = submethod == null ? 0 : count("SUBPARTITIONS");
    List<Definition> definitions =
        tokens.peek().isOperator("(") && tokens.peek(1).is("PARTITION") ? definitions() : List.of();
    if (count > 0 && !definitions.isEmpty() && count != definitions.size()) {
      throw SqlError.PARSE.with(
          "Wrong number of partitions defined, mismatch with previous setting");
    }
    definitions.forEach(definition -> requireValues(method, definition));
    return new PartitionClause(method, count, submethod, subcount, definitions);
  }

  /** In this clause, MySQL reports these faults as syntax errors. */
  private static void requireValues(Method method, Definition definition) {
    if (method.kind().hasValues() && definition.kind() == null) {
      throw SqlError.PARSE.with("partition " + definition.name() + " needs VALUES");
    }
    for (List<String> value :
        definition.kind() == method.kind() ? definition.values() : List.<List<String>>of()) {
      if (method.kind() == Kind.LIST && value.contains(PartitionClause.MAXVALUE)) {
        throw SqlError.PARSE.with(PartitionError.MAXVALUE_IN_VALUES_IN.pattern());
      }
      if (value.size() < method.columns().size()) {
        throw SqlError.PARSE.with(PartitionError.PARTITION_COLUMN_LIST.pattern());
      }
    }
  }

  private Method method(boolean allowsValues) {
    tokens.expect("BY");
    boolean linear = tokens.accept("LINEAR");
    Kind kind =
        Arrays.stream(Kind.values())
            .filter(each ->
                (!each.hasValues() || (allowsValues && !linear)) && tokens.accept(each.name()))
            .findFirst()
            .orElseThrow(tokens::syntaxError);
    boolean legacyHash = kind == Kind.KEY && tokens.accept("ALGORITHM") && isLegacyAlgorithm();
    boolean byColumns =
        kind == Kind.KEY
            || (kind.hasValues() && (tokens.accept("COLUMNS") || tokens.accept("FIELDS")));
    tokens.expectSymbol("(");
    String expression = byColumns ? null : expression();
    List<String> columns =
        !byColumns || (kind == Kind.KEY && tokens.peek().isOperator(")"))
            ? List.of()
            : tokens.list(this::name);
    tokens.expectSymbol(")");
    return new Method(kind, linear, expression, columns, legacyHash, Listing.OMITTED);
  }

  private boolean isLegacyAlgorithm() {
    tokens.expectSymbol("=");
    long algorithm = tokens.number();
    if (algorithm != 1 && algorithm != 2) {
      throw tokens.syntaxError();
    }
    return algorithm == 1;
  }

  private int count(String keyword) {
    if (!tokens.accept(keyword)) {
      return 0;
    }
    int count = number();
    if (count == 0) {
      throw PartitionError.NO_PARTS.with(keyword.toLowerCase(Locale.ROOT));
    }
    return count;
  }

  int number() {
    return Math.clamp(tokens.number(), 0, Integer.MAX_VALUE);
  }

  String name() {
    if (!tokens.peek().isName()) {
      throw tokens.syntaxError();
    }
    return tokens.name();
  }

  /** The portable text of an expression, whose syntax is checked. */
  private String expression() {
    int mark = tokens.mark();
    tokens.expressionText();
    return tokens.portableTextFrom(mark);
  }

  List<Definition> definitions() {
    return parenthesized(this::partition);
  }

  private <T> List<T> parenthesized(Supplier<T> element) {
    tokens.expectSymbol("(");
    List<T> elements = tokens.list(element);
    tokens.expectSymbol(")");
    return elements;
  }

  private Definition partition() {
    tokens.expect("PARTITION");
    String name = name();
    int mark = tokens.mark();
    Kind kind = null;
    List<List<String>> values = List.of();
    if (tokens.acceptAll("VALUES", "LESS", "THAN")) {
      kind = Kind.RANGE;
      values =
          List.of(
              tokens.peek().is(PartitionClause.MAXVALUE)
                  ? List.of(value())
                  : parenthesized(this::value));
    } else if (tokens.acceptAll("VALUES", "IN")) {
      kind = Kind.LIST;
      values = parenthesized(() -> startsRow() ? parenthesized(this::value) : List.of(value()));
    }
    if (kind != null) {
      tokens.outline().add(Outline.Kind.PARTITION_VALUES, name, tokens.spanFrom(mark));
    }
    Map<String, String> options = options();
    List<Definition> subpartitions =
        tokens.peek().isOperator("(") ? parenthesized(this::subpartition) : List.of();
    return new Definition(name, kind, values, options, subpartitions);
  }

  /** Tells {@code (1, 2)} from an expression such as {@code (1 + 2) * 3}. */
  private boolean startsRow() {
    int mark = tokens.mark();
    boolean row = false;
    if (tokens.acceptSymbol("(")) {
      tokens.expressionText();
      row = tokens.peek().isOperator(",");
    }
    tokens.rewind(mark);
    return row;
  }

  private String value() {
    return tokens.accept(PartitionClause.MAXVALUE) ? PartitionClause.MAXVALUE : expression();
  }

  private Definition subpartition() {
    tokens.expect("SUBPARTITION");
    return new Definition(tokens.nameOrString(), null, List.of(), options(), List.of());
  }

  Map<String, String> options() {
    Map<String, String> options = new HashMap<>();
    while (tokens.peek().kind() == TokenKind.WORD) {
      int mark = tokens.mark();
      if (tokens.peek(1).is("DIRECTORY")) {
        throw SqlError.NOT_SUPPORTED_YET.with("DATA DIRECTORY and INDEX DIRECTORY");
      }
      if (tokens.peek().is("STORAGE") && tokens.peek(1).is("ENGINE")) {
        tokens.next();
      }
      String option = tokens.peek().upper();
      boolean numeric =
          switch (option) {
            case "MAX_ROWS", "MIN_ROWS", "NODEGROUP", "COLD_STORAGE" -> true;
            case "ENGINE", "COMMENT", "TABLESPACE" -> false;
            default -> throw tokens.syntaxError();
          };
      tokens.next();
      tokens.acceptSymbol("=");
      options.put(option, numeric ? String.valueOf(tokens.number()) : tokens.nameOrString());
      tokens.outline().add(SqlOption.valueOf(option), options.get(option), tokens.spanFrom(mark));
    }
    return options;
  }
}
