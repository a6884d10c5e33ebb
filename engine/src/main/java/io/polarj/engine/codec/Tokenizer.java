package io.polarj.engine.codec;

import io.polarj.engine.api.EncodedKey;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.ColumnDef;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.schema.WordRules;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Splits text into the words or n-grams of a FULLTEXT index, with InnoDB's default lengths and
 * stopwords. These rules are part of the on-disk format: an entry is removed by tokenizing its row
 * again. Thread-safe.
 */
public final class Tokenizer {
  public static final int MIN_WORD_LENGTH = 3;
  public static final int MAX_WORD_LENGTH = 84;
  public static final int NGRAM_LENGTH = 2;
  private static final int MAX_KEY_BYTES = 1024;

  /** Shorter stopwords are already excluded by their length. */
  private static final String STOPWORDS =
      "about are com for from how that the this und was what when where who will with www";

  /** An n-gram is left out if it is or contains one of these. */
  private static final String SHORT_STOPWORDS = "a i an as at be by de en in is it la of on or to";

  /** The stopwords of both parsers. */
  public static final List<String> ALL_STOPWORDS =
      List.of((SHORT_STOPWORDS + " " + STOPWORDS).split(" "));

  private static final int ASCII = 128;

  /**
   * Spaces, punctuation and symbols. The JDK's character classes would change with its Unicode
   * version.
   */
  private static final BitSet SEPARATORS =
      codePoints(
          """
          0-2F 3A-40 5B-5E 60 7B-A9 AB-B4 B6-B9 BB-BF D7 F7 37E 387 55A-55F 589-58A 5BE 5C0 5C3
          5F3-5F4 60C 61B 61F 66A-66D 6D4 964-965 E3F F04-F14 104A-104F 1361-1368 1680 17D4-17D6
          2000-2BFF 2E00-2E7F 3000-3004 3008-3020 30FB FE00-FE1F FE30-FE6F FEFF-FF0F FF1A-FF20
          FF3B-FF40 FF5B-FF65 FFE0-FFFF 1F000-1FAFF
          """);

  private record Kind(Collation collation, WordRules rules) {}

  private static final Map<Kind, Tokenizer> BY_KIND = new ConcurrentHashMap<>();

  /**
   * Words that are equal under the collation have equal keys. A prefix of a word has a prefix of
   * its key.
   */
  public record Word(EncodedKey key, boolean indexed) {}

  private final CollationTable weights;
  private final boolean foldsCase;
  private final Set<EncodedKey> stopwords;

  private final boolean ngram;

  private Tokenizer(Kind kind) {
    Collation collation = kind.collation;
    ngram = kind.rules.ngram();
    weights = CollationTable.of(collation);
    // As in InnoDB, only binary collations keep the case of words.
    foldsCase = collation.sqlName().contains("_cs") && collation.isCaseSensitive();
    stopwords =
        !kind.rules.stopwords()
            ? Set.of()
            : Arrays.stream((ngram ? SHORT_STOPWORDS : STOPWORDS).split(" "))
                .map(this::key)
                .collect(Collectors.toSet());
  }

  /** The tokenizer of a FULLTEXT index, whose columns all have the same collation. */
  public static Tokenizer of(TableDef table, IndexDef index) {
    ColumnDef first = table.columns().get(index.columns().getFirst().column());
    return BY_KIND.computeIfAbsent(
        new Kind(first.type().collation().current(), index.options().words()), Tokenizer::new);
  }

  /** The tokenizer that an index of that collation has by default. */
  public static Tokenizer of(Collation collation) {
    return BY_KIND.computeIfAbsent(
        new Kind(collation.current(), WordRules.DEFAULT), Tokenizer::new);
  }

  private static BitSet codePoints(String ranges) {
    BitSet set = new BitSet();
    for (String range : ranges.strip().split("\\s+", -1)) {
      String[] ends = range.split("-", -1);
      set.set(HexFormat.fromHexDigits(ends[0]), HexFormat.fromHexDigits(ends[ends.length - 1]) + 1);
    }
    return set;
  }

  public boolean ngram() {
    return ngram;
  }

  public static boolean isSeparator(int codePoint) {
    return SEPARATORS.get(codePoint);
  }

  /** Visits all words in order, including those that are not indexed. */
  public void forEachWord(String text, Consumer<Word> visitor) {
    if (ngram) {
      forEachPair(text, visitor);
    } else {
      forEachSeparated(text, visitor);
    }
  }

  /** As in MySQL, only ASCII characters separate n-grams. */
  private void forEachPair(String text, Consumer<Word> visitor) {
    int previous = -1;
    boolean afterStopword = false;
    for (int at = 0; at < text.length(); ) {
      int character = text.codePointAt(at);
      int end = at + Character.charCount(character);
      boolean separates = character < ASCII && isSeparator(character);
      boolean stopword = !separates && !word(text.substring(at, end)).indexed();
      if (!separates && previous >= 0) {
        EncodedKey key = key(text.substring(previous, end));
        visitor.accept(new Word(key, !afterStopword && !stopword && !stopwords.contains(key)));
      }
      previous = separates ? -1 : at;
      afterStopword = stopword;
      at = end;
    }
  }

  private void forEachSeparated(String text, Consumer<Word> visitor) {
    for (int at = 0; at < text.length(); ) {
      int start = at;
      int length = 0;
      for (; at < text.length() && !SEPARATORS.get(text.codePointAt(at)); length++) {
        at += Character.charCount(text.codePointAt(at));
      }
      if (length == 0) {
        at += Character.charCount(text.codePointAt(at));
        continue;
      }
      EncodedKey key = key(text.substring(start, at));
      boolean fits =
          length >= MIN_WORD_LENGTH
              && length <= MAX_WORD_LENGTH
              && key.bytes().length <= MAX_KEY_BYTES;
      visitor.accept(new Word(key, fits && !stopwords.contains(key)));
    }
  }

  /** Counts the indexed words of some texts. A text may be null. */
  public Map<EncodedKey, Integer> frequencies(List<String> texts) {
    Map<EncodedKey, Integer> counts = new HashMap<>();
    for (String text : texts) {
      forEachWord(
          Objects.requireNonNullElse(text, ""),
          word -> {
            if (word.indexed()) {
              counts.merge(word.key(), 1, Integer::sum);
            }
          });
    }
    return counts;
  }

  /** A word of any length. */
  public Word word(String text) {
    EncodedKey key = key(text);
    return new Word(key, !stopwords.contains(key));
  }

  private EncodedKey key(String word) {
    ByteSink sink = new ByteSink(word.length());
    weights.writeWordKey(sink, foldsCase ? lowerCase(word) : word);
    return new EncodedKey(sink.toArray());
  }

  private String lowerCase(String word) {
    int[] lower = word.codePoints().map(weights::toLowerCase).toArray();
    return new String(lower, 0, lower.length);
  }
}
