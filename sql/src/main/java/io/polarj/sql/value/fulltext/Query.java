package io.polarj.sql.value.fulltext;

import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.api.KeyRange;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.codec.Tokenizer;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The parsed text of AGAINST. Immutable. */
sealed interface Query {
  /** The terms whose postings decide which rows match. */
  Stream<Term> terms();

  /** A word or, with {@code prefix}, all words that start with it. */
  record Term(EncodedKey word, boolean prefix) implements Query {
    @Override
    public Stream<Term> terms() {
      return Stream.of(this);
    }

    KeyRange range() {
      if (!prefix) {
        return KeyRange.prefix((Object) word.bytes());
      }
      byte[] end = KeyBounds.after(word.bytes());
      return new KeyRange(
          new Object[] {word.bytes()}, true, end == null ? null : new Object[] {end}, false);
    }
  }

  /** Consecutive words or, if {@code distance} is positive, words within a span of that many. */
  record Phrase(List<Tokenizer.Word> words, int distance) implements Query {
    @Override
    public Stream<Term> terms() {
      return words.stream()
          .filter(Tokenizer.Word::indexed)
          .map(word -> new Term(word.key(), false));
    }
  }

  record Group(List<Clause> clauses) implements Query {
    @Override
    public Stream<Term> terms() {
      return clauses.stream().flatMap(clause -> clause.query().terms());
    }
  }

  /** Matches what the original does, and every row that has one of the added words. */
  record Expanded(Query original, Set<Term> added) implements Query {
    @Override
    public Stream<Term> terms() {
      return Stream.concat(original.terms(), added.stream());
    }
  }

  record Clause(Operator operator, Query query) {}

  /** The operators of boolean mode, with what each adds to the relevance of a matching row. */
  enum Operator {
    OPTIONAL(0),
    REQUIRED(0),
    EXCLUDED(0),
    RAISED(1),
    LOWERED(-1),
    NOISE(-1);

    final int adjustment;

    Operator(int adjustment) {
      this.adjustment = adjustment;
    }
  }
}
