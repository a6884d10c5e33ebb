package io.polarj.sql.value.fulltext;

import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.codec.Tokenizer;
import io.polarj.sql.value.fulltext.MyisamQuery.Clause;
import io.polarj.sql.value.fulltext.MyisamQuery.Group;
import io.polarj.sql.value.fulltext.MyisamQuery.Word;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * MyISAM's boolean search of one row, which needs no index. Its relevance depends only on the
 * query's operators and on the words that are present. Single-use.
 */
@NullMarked
public final class MyisamSearch {
  /** Beside required clauses, optional ones count for a third. */
  private static final float OPTIONAL_DIVISOR = 3;

  /** The weight of the words that make a clause match, and of those beyond them. */
  private record Score(float needed, float extra) {}

  private final List<EncodedKey> sequence = new ArrayList<>();
  private final NavigableSet<EncodedKey> searchable = new TreeSet<>();
  private final Runnable checkInterrupted;

  private MyisamSearch(Runnable checkInterrupted) {
    this.checkInterrupted = checkInterrupted;
  }

  public static double relevance(
      String query, List<String> texts, Tokenizer tokenizer, Runnable checkInterrupted) {
    MyisamSearch row = new MyisamSearch(checkInterrupted);
    for (String text : texts) {
      MyisamWords.forEach(
          text,
          word -> {
            EncodedKey key = tokenizer.word(word).key();
            row.sequence.add(key);
            if (MyisamWords.isSearchable(word)) {
              row.searchable.add(key);
            }
            if (row.sequence.size() % 4096 == 0) {
              checkInterrupted.run();
            }
          });
    }
    Score score = row.score(MyisamQuery.parse(query, tokenizer));
    return score == null ? 0 : Math.max(0, score.needed() + score.extra());
  }

  /** Returns null if the row does not match. */
  private @Nullable Score score(MyisamQuery query) {
    return switch (query) {
      case Word word -> contains(word) ? new Score(1, 0) : null;
      case Group group -> {
        Score score = scoreClauses(group.clauses());
        yield score == null || group.phrase().isEmpty() || containsPhrase(group.phrase())
            ? score
            : null;
      }
    };
  }

  private boolean contains(Word word) {
    EncodedKey next = searchable.ceiling(word.key());
    return next != null && (word.prefix() ? next.startsWith(word.key()) : next.equals(word.key()));
  }

  private boolean containsPhrase(List<EncodedKey> phrase) {
    checkInterrupted.run();
    return Collections.indexOfSubList(sequence, phrase) >= 0;
  }

  private @Nullable Score scoreClauses(List<Clause> clauses) {
    long required = clauses.stream().filter(clause -> clause.presence() > 0).count();
    boolean matched = required > 0;
    float needed = 0;
    float extra = 0;
    for (Clause clause : clauses) {
      Score score = score(clause.query());
      if (score == null ? clause.presence() > 0 : clause.presence() < 0) {
        return null;
      }
      if (score == null) {
        continue;
      }
      float weight = score.needed() * clause.weight();
      float surplus = score.extra() * clause.weight();
      if (clause.presence() > 0) {
        needed += weight / required;
      } else if (!matched) {
        needed = weight;
        matched = true;
      } else {
        surplus += weight;
      }
      extra += required > 0 ? surplus / OPTIONAL_DIVISOR : surplus;
    }
    return matched ? new Score(needed, extra) : null;
  }
}
