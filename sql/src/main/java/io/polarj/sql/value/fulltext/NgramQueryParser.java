package io.polarj.sql.value.fulltext;

import io.polarj.engine.codec.Tokenizer;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses the text of AGAINST for an ngram index. Natural-language mode looks for any of the text's
 * n-grams. In boolean mode a word is the phrase of its n-grams, and as in MySQL, misplaced
 * operators are no error. Single-use.
 */
final class NgramQueryParser {
  private final String text;
  private final Tokenizer tokenizer;
  private int at;

  NgramQueryParser(String text, Tokenizer tokenizer) {
    this.text = text;
    this.tokenizer = tokenizer;
  }

  Query parse(boolean booleanMode) {
    if (booleanMode) {
      return group(0);
    }
    return new Query.Group(
        ngrams(text).stream()
            .filter(Tokenizer.Word::indexed)
            .map(word ->
                new Query.Clause(Query.Operator.OPTIONAL, new Query.Term(word.key(), false)))
            .toList());
  }

  private Query group(int depth) {
    QueryParser.requireDepth(depth);
    List<Query.Clause> clauses = new ArrayList<>();
    Query.Operator operator = Query.Operator.OPTIONAL;
    // An operator counts only at the start or after a space.
    for (boolean afterSpace = true; at < text.length(); ) {
      int character = text.codePointAt(at);
      String symbol = Character.toString(character);
      boolean word = !Tokenizer.isSeparator(character);
      at += word ? 0 : symbol.length();
      if (afterSpace && QueryParser.OPERATORS.containsKey(symbol)) {
        operator = QueryParser.OPERATORS.get(symbol);
        continue;
      }
      if (word || character == '(' || character == '"') {
        clauses.add(
            new Query.Clause(
                operator, word ? word() : character == '(' ? group(depth + 1) : quoted()));
      } else if (character == ')' && depth > 0) {
        break;
      }
      operator = Query.Operator.OPTIONAL;
      afterSpace = character == ' ';
    }
    return new Query.Group(clauses);
  }

  private Query word() {
    String word = takeWord();
    boolean wildcard = text.startsWith("*", at);
    return isShort(word)
        ? new Query.Term(tokenizer.word(word).key(), wildcard)
        : phrase(ngrams(word));
  }

  /** A word that is shorter than an n-gram is not in the index, so its phrase matches no row. */
  private Query quoted() {
    List<Tokenizer.Word> words = new ArrayList<>();
    while (at < text.length() && text.charAt(at) != '"') {
      String word = takeWord();
      if (word.isEmpty()) {
        at = text.offsetByCodePoints(at, 1);
      } else {
        words.addAll(isShort(word) ? List.of(tokenizer.word(word)) : ngrams(word));
      }
    }
    at++;
    return phrase(words);
  }

  private static boolean isShort(String word) {
    return word.codePointCount(0, word.length()) < Tokenizer.NGRAM_LENGTH;
  }

  private static Query phrase(List<Tokenizer.Word> words) {
    return new Query.Phrase(words.stream().dropWhile(word -> !word.indexed()).toList(), 0);
  }

  private String takeWord() {
    int start = at;
    while (at < text.length() && !Tokenizer.isSeparator(text.codePointAt(at))) {
      at = text.offsetByCodePoints(at, 1);
    }
    return text.substring(start, at);
  }

  private List<Tokenizer.Word> ngrams(String part) {
    List<Tokenizer.Word> words = new ArrayList<>();
    tokenizer.forEachWord(part, words::add);
    return words;
  }
}
