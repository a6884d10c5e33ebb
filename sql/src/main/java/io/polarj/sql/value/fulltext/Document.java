package io.polarj.sql.value.fulltext;

import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.codec.Tokenizer;
import io.polarj.sql.value.fulltext.Query.Term;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A row that a query is evaluated on. Its text is read only to verify a phrase. Not thread-safe.
 */
final class Document {
  /** The terms that count toward the relevance, and the sum of their operators' adjustments. */
  private record Match(Set<Term> terms, int adjustment) {}

  private final Tokenizer tokenizer;
  private final ToIntFunction<Term> frequencies;

  /** Includes every whole word of the query that the row has. */
  private final Supplier<Stream<Term>> present;

  private final Supplier<List<String>> texts;

  /** The words of all columns, with a null after each column. */
  private List<EncodedKey> words;

  Document(
      Tokenizer tokenizer,
      ToIntFunction<Term> frequencies,
      Supplier<Stream<Term>> present,
      Supplier<List<String>> texts) {
    this.present = present;
    this.tokenizer = tokenizer;
    this.frequencies = frequencies;
    this.texts = texts;
  }

  static Document of(Tokenizer tokenizer, List<String> texts) {
    Map<EncodedKey, Integer> counts = tokenizer.frequencies(texts);
    return new Document(
        tokenizer,
        term -> frequency(term, counts),
        () -> counts.keySet().stream().map(word -> new Term(word, false)),
        () -> texts);
  }

  private static int frequency(Term term, Map<EncodedKey, Integer> counts) {
    return term.prefix()
        ? counts.keySet().stream()
            .filter(word -> word.startsWith(term.word()))
            .mapToInt(counts::get)
            .sum()
        : counts.getOrDefault(term.word(), 0);
  }

  /** InnoDB's ranking, in single precision. It is 0 only if the row does not match. */
  float relevance(Query query, ToDoubleFunction<Term> weights) {
    Match match = match(query);
    if (match == null) {
      return 0;
    }
    float relevance = match.adjustment();
    for (Term term : match.terms()) {
      relevance += (float) (frequencies.applyAsInt(term) * weights.applyAsDouble(term));
    }
    return relevance == 0 ? Float.MIN_NORMAL : relevance;
  }

  /** Returns null if the row does not match. */
  private Match match(Query query) {
    return switch (query) {
      case Term term -> contains(term) ? new Match(Set.of(term), 0) : null;
      case Query.Phrase phrase -> matchPhrase(phrase);
      case Query.Group group -> matchGroup(group);
      case Query.Expanded expanded -> matchExpanded(expanded);
    };
  }

  private boolean contains(Term term) {
    return frequencies.applyAsInt(term) > 0;
  }

  private Match matchGroup(Query.Group group) {
    Set<Term> terms = new LinkedHashSet<>();
    int adjustment = 0;
    boolean optionalMatched = false;
    for (Query.Clause clause : group.clauses()) {
      Query.Operator operator = clause.operator();
      Match match = match(clause.query());
      if (operator == (match == null ? Query.Operator.REQUIRED : Query.Operator.EXCLUDED)) {
        return null;
      }
      // As in InnoDB, ~ affects only the rows that an earlier optional clause has matched.
      if (match != null && (operator != Query.Operator.NOISE || optionalMatched)) {
        terms.addAll(match.terms());
        adjustment =
            Math.clamp((long) adjustment + match.adjustment() + operator.adjustment, -1, 1);
        optionalMatched |= operator != Query.Operator.REQUIRED;
      }
    }
    return terms.isEmpty() ? null : new Match(terms, adjustment);
  }

  /** Goes through the row's words, because the added ones can be a table's whole vocabulary. */
  private Match matchExpanded(Query.Expanded query) {
    Match original = match(query.original());
    Set<Term> terms = new LinkedHashSet<>(original == null ? Set.of() : original.terms());
    present
        .get()
        .filter(query.added()::contains)
        .sorted(Comparator.comparing(Term::word))
        .forEachOrdered(terms::add);
    return terms.isEmpty() ? null : new Match(terms, 0);
  }

  private Match matchPhrase(Query.Phrase phrase) {
    if (phrase.words().isEmpty() || !phrase.terms().allMatch(this::contains)) {
      return null;
    }
    boolean found =
        phrase.distance() > 0
            ? hasNearby(phrase)
            : Collections.indexOfSubList(
                    words(), phrase.words().stream().map(Tokenizer.Word::key).toList())
                >= 0;
    return found ? new Match(new LinkedHashSet<>(phrase.terms().toList()), 0) : null;
  }

  /** Unlike consecutive words, nearby words may be in different columns. */
  private boolean hasNearby(Query.Phrase phrase) {
    Set<EncodedKey> wanted = phrase.terms().map(Term::word).collect(Collectors.toSet());
    LinkedHashMap<EncodedKey, Integer> lastPositions = new LinkedHashMap<>();
    int position = 0;
    for (EncodedKey word : words()) {
      if (word == null) {
        continue;
      }
      position++;
      if (wanted.contains(word)) {
        lastPositions.putLast(word, position);
        if (lastPositions.size() == wanted.size()
            && position - lastPositions.firstEntry().getValue() < phrase.distance()) {
          return true;
        }
      }
    }
    return false;
  }

  private List<EncodedKey> words() {
    if (words == null) {
      words = new ArrayList<>();
      for (String text : texts.get()) {
        tokenizer.forEachWord(Objects.requireNonNullElse(text, ""), word -> words.add(word.key()));
        words.add(null);
      }
    }
    return words;
  }
}
