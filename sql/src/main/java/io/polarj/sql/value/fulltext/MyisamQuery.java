package io.polarj.sql.value.fulltext;

import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.codec.Tokenizer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The text of AGAINST as MyISAM's boolean mode reads it. Unlike InnoDB's, it has no errors. */
@NullMarked
sealed interface MyisamQuery {
  record Word(EncodedKey key, boolean prefix) implements MyisamQuery {}

  /** {@code phrase} is empty, or has the words between a pair of quotes, with their stopwords. */
  record Group(List<Clause> clauses, List<EncodedKey> phrase) implements MyisamQuery {}

  /** {@code presence} is 1 for a required clause, -1 for an excluded one, and otherwise 0. */
  record Clause(MyisamQuery query, int presence, float weight) {}

  static MyisamQuery parse(String text, Tokenizer tokenizer) {
    QueryParser.requireLength(text);
    return new Parser(text, tokenizer).group(0);
  }

  /** Single-use. */
  final class Parser {
    private static final double WEIGHT_STEP = 1.5;
    private static final int MAX_STEPS = 5;
    private static final float NOISE_FACTOR = -0.5f;

    private final String text;
    private final Tokenizer tokenizer;
    private int position;

    /** Operators count only after a space. */
    private boolean afterSpace = true;

    private Parser(String text, Tokenizer tokenizer) {
      this.text = text;
      this.tokenizer = tokenizer;
    }

    private Group group(int depth) {
      QueryParser.requireDepth(depth);
      List<Clause> clauses = new ArrayList<>();
      while (position < text.length()) {
        int start = position;
        while (afterSpace && position < text.length() && "+-<>~".indexOf(peek()) >= 0) {
          position++;
        }
        String operators = text.substring(start, position);
        int end = MyisamWords.end(text, position);
        if (end > position) {
          String word = text.substring(position, end);
          position = end;
          afterSpace = false;
          boolean prefix = accept('*');
          if (prefix || MyisamWords.isSearchable(word)) {
            clauses.add(clause(operators, new Word(tokenizer.word(word).key(), prefix)));
          }
        } else if (accept('(')) {
          clauses.add(clause(operators, group(depth + 1)));
        } else if (accept('"')) {
          clauses.add(clause(operators, phrase()));
        } else if (accept(')')) {
          if (depth > 0) {
            break;
          }
        } else if (position < text.length()) {
          afterSpace = peek() == ' ';
          position += Character.charCount(peek());
        }
      }
      return new Group(clauses, List.of());
    }

    private Group phrase() {
      int quote = text.indexOf('"', position);
      int end = quote < 0 ? text.length() : quote;
      List<Clause> clauses = new ArrayList<>();
      List<EncodedKey> keys = new ArrayList<>();
      MyisamWords.forEach(
          text.substring(position, end),
          word -> {
            keys.add(tokenizer.word(word).key());
            if (MyisamWords.isSearchable(word)) {
              clauses.add(clause("+", new Word(keys.getLast(), false)));
            }
          });
      position = end + 1;
      afterSpace = false;
      return new Group(clauses, keys);
    }

    private static Clause clause(String operators, MyisamQuery query) {
      int presence = Integer.signum(operators.lastIndexOf('+') - operators.lastIndexOf('-'));
      int steps = Math.clamp(count(operators, '>') - count(operators, '<'), -MAX_STEPS, MAX_STEPS);
      float sign = count(operators, '~') % 2 == 0 ? 1 : NOISE_FACTOR;
      return new Clause(query, presence, sign * (float) Math.pow(WEIGHT_STEP, steps));
    }

    private static long count(String operators, char operator) {
      return operators.chars().filter(each -> each == operator).count();
    }

    private int peek() {
      return text.codePointAt(position);
    }

    private boolean accept(char expected) {
      boolean found = position < text.length() && peek() == expected;
      position += found ? 1 : 0;
      return found;
    }
  }
}
