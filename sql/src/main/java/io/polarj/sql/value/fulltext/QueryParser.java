package io.polarj.sql.value.fulltext;

import io.polarj.engine.codec.Tokenizer;
import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import io.polarj.sql.value.fulltext.Query.Clause;
import io.polarj.sql.value.fulltext.Query.Operator;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Parses the text of AGAINST. Natural-language mode has only words and quoted phrases. Single-use.
 */
final class QueryParser {
  private static final int MAX_DEPTH = 32;
  private static final int MAX_LENGTH = 1 << 20;
  private static final Pattern NATURAL_TOKEN = Pattern.compile("\"[^\"]*+\"|[^\"]++");
  private static final Pattern BOOLEAN_TOKEN =
      Pattern.compile("\"[^\"]*+\"|[-+<>~*()@]|[^-+<>~*()@\"%\\s]++");
  static final Map<String, Operator> OPERATORS =
      Map.of(
          "+",
          Operator.REQUIRED,
          "-",
          Operator.EXCLUDED,
          ">",
          Operator.RAISED,
          "<",
          Operator.LOWERED,
          "~",
          Operator.NOISE);
  private static final String END = "";

  private final Tokenizer tokenizer;
  private final Matcher tokens;
  private String next;

  private QueryParser(Tokenizer tokenizer, Matcher tokens) {
    this.tokenizer = tokenizer;
    this.tokens = tokens;
    take();
  }

  static Query parse(String text, boolean booleanMode, Tokenizer tokenizer) {
    requireLength(text);
    if (tokenizer.ngram()) {
      return new NgramQueryParser(text, tokenizer).parse(booleanMode);
    }
    return booleanMode
        ? new QueryParser(tokenizer, BOOLEAN_TOKEN.matcher(text)).group(0)
        : new QueryParser(tokenizer, NATURAL_TOKEN.matcher(text)).natural();
  }

  static void requireLength(String text) {
    if (text.length() > MAX_LENGTH) {
      throw SqlError.WRONG_ARGUMENTS.with("AGAINST: more than " + MAX_LENGTH + " characters");
    }
  }

  static void requireDepth(int depth) {
    if (depth > MAX_DEPTH) {
      throw SqlError.WRONG_ARGUMENTS.with("AGAINST: more than " + MAX_DEPTH + " nested groups");
    }
  }

  private Query natural() {
    List<Clause> clauses = new ArrayList<>();
    while (!next.equals(END)) {
      List<Query> queries =
          next.startsWith("\"") ? List.of(phrase(take(), 0)) : terms(take(), false);
      queries.forEach(query -> clauses.add(new Clause(Operator.OPTIONAL, query)));
    }
    return new Query.Group(clauses);
  }

  private Query group(int depth) {
    requireDepth(depth);
    List<Clause> clauses = new ArrayList<>();
    while (!accept(depth == 0 ? END : ")")) {
      Operator operator = OPERATORS.containsKey(next) ? OPERATORS.get(take()) : Operator.OPTIONAL;
      operand(depth).forEach(query -> clauses.add(new Clause(operator, query)));
    }
    return new Query.Group(clauses);
  }

  /** A token such as {@code salt,pepper} has several terms, and its operator applies to each. */
  private List<Query> operand(int depth) {
    if (accept("(")) {
      return List.of(group(depth + 1));
    }
    if (next.startsWith("\"")) {
      return List.of(phrase(take(), accept("@") ? distance() : 0));
    }
    // As in InnoDB, a leading wildcard has no effect.
    while (next.equals("*")) {
      take();
    }
    if (next.equals(END) || "-+<>~()@\"".indexOf(next.charAt(0)) >= 0) {
      throw unexpected();
    }
    return terms(take(), accept("*"));
  }

  private int distance() {
    if (!next.matches("[0-9]{1,9}")) {
      throw unexpected();
    }
    return Integer.parseInt(take());
  }

  private List<Query> terms(String text, boolean wildcard) {
    List<Tokenizer.Word> words = words(text);
    List<Query> terms = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      boolean prefix = wildcard && i == words.size() - 1;
      if (prefix || words.get(i).indexed() || words.size() == 1) {
        terms.add(new Query.Term(words.get(i).key(), prefix));
      }
    }
    return terms;
  }

  private Query phrase(String text, int distance) {
    return new Query.Phrase(
        words(text).stream().dropWhile(word -> !word.indexed()).toList(), distance);
  }

  private List<Tokenizer.Word> words(String text) {
    List<Tokenizer.Word> words = new ArrayList<>();
    tokenizer.forEachWord(text, words::add);
    return words;
  }

  private boolean accept(String token) {
    boolean found = next.equals(token);
    if (found) {
      take();
    }
    return found;
  }

  private String take() {
    String taken = next;
    next = tokens.find() ? tokens.group() : END;
    return taken;
  }

  private SqlException unexpected() {
    return SqlError.PARSE.with(
        "unexpected " + (next.equals(END) ? "end" : "'" + next + "'") + " in the full-text query");
  }
}
