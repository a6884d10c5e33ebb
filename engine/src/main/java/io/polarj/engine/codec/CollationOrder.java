package io.polarj.engine.codec;

import io.polarj.engine.schema.Collation;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Compares strings under a collation. The sort key defines the order: two strings are equal when
 * their sort keys are, and otherwise ordered as their sort keys are (unsigned bytes). Index keys
 * contain the same bytes, so an index cannot disagree with a comparison in SQL. Thread-safe.
 */
public final class CollationOrder {
  private CollationOrder() {}

  /** Negative, zero or positive as in {@code Comparator}. */
  public static int compare(Collation collation, String left, String right) {
    if (collation != Collation.BINARY && !collation.isOutdated()) {
      int order = CollationTable.of(collation).compareAscii(left, right);
      if (order != WeightLevel.UNDECIDED) {
        return order;
      }
    }
    return Arrays.compareUnsigned(sortKey(collation, left), sortKey(collation, right));
  }

  /**
   * The weights of the first {@code length} characters, at most seven, in one byte each. A string
   * with a smaller head sorts first. Returns -1 unless they are ASCII characters with one weight.
   */
  public static long asciiHead(Collation collation, String value, int length) {
    return collation == Collation.BINARY || collation.isOutdated() || value.length() < length
        ? -1
        : CollationTable.of(collation).asciiHead(value, length);
  }

  public static boolean equal(Collation collation, String left, String right) {
    return left.equals(right) || compare(collation, left, right) == 0;
  }

  /** Bytes whose unsigned lexicographic order is the order of the strings. */
  public static byte[] sortKey(Collation collation, String value) {
    ByteSink sink = new ByteSink(value.length() + 4);
    writeSortKey(sink, collation, value);
    return sink.toArray();
  }

  /**
   * Bytes that begin the sort key of every string whose first characters match those of {@code
   * text} one by one. The collation must not be BINARY, and the text must be a {@link
   * #stablePrefix}.
   */
  public static byte[] prefixKey(Collation collation, String text) {
    ByteSink sink = new ByteSink(text.length() + 4);
    switch (collation) {
      case UTF8MB4_0900_AI_CI_V1 -> Version1Keys.writeUcaPrefix(sink, text);
      case UTF8MB4_BIN, UTF8MB4_GENERAL_CI_V1 -> writeSortKey(sink, collation, text);
      default -> CollationTable.of(collation).writeFirstLevel(sink, text, collation.padSpace());
    }
    // A padded key ends with a space and a marker, and the marker depends on what follows.
    int padding = !collation.padSpace() ? 0 : text.endsWith(" ") ? 1 : 2;
    return Arrays.copyOf(sink.toArray(), sink.length() - padding);
  }

  /**
   * The beginning of a text that sorts character by character, even if other text follows or
   * matching characters replace its own. In Czech, that of {@code abc} is {@code ab}, because
   * {@code ch} is one letter.
   */
  public static String stablePrefix(Collation collation, String text) {
    if (!collation.isNew()) {
      return text;
    }
    CollationTable table = CollationTable.of(collation);
    return text.substring(0, table.contractions().firstPossible(text, table::sameWeights));
  }

  /** The largest number of characters that sort as one letter. */
  public static int maxContraction(Collation collation) {
    return collation.isNew() ? CollationTable.of(collation).contractions().maxLength() : 1;
  }

  /** An upper limit for the number of letters that a character sorts as: 2 if ß equals ss. */
  public static int letterCount(Collation collation, int codePoint) {
    if (collation.isBin() || collation == Collation.UTF8MB4_GENERAL_CI_V1) {
      return 1;
    }
    return Math.max(
        1,
        collation.isOutdated()
            ? Version1Keys.letterCount(codePoint)
            : CollationTable.of(collation).letterCount(codePoint));
  }

  /** Whether two single characters match, as LIKE compares them. */
  public static boolean sameCharacter(Collation collation, int left, int right) {
    if (left == right || collation.isBin()) {
      return left == right;
    }
    return collation.isOutdated()
        ? equal(collation, Character.toString(left), Character.toString(right))
        : CollationTable.of(collation).sameWeights(left, right);
  }

  /**
   * Appends the sort key. That of BINARY may hold any bytes. Other keys are either {@link
   * #selfTerminating} or contain no zero byte.
   */
  static void writeSortKey(ByteSink sink, Collation collation, String value) {
    switch (collation) {
      case BINARY -> sink.putAll(value.getBytes(StandardCharsets.UTF_8));
      case UTF8MB4_BIN -> CodePointKeys.writePadded(sink, value);
      case UTF8MB4_GENERAL_CI_V1 ->
          CodePointKeys.writePadded(sink, Version1Keys.generalFold(value));
      case UTF8MB4_0900_AI_CI_V1 -> Version1Keys.writeUca(sink, value);
      default -> CollationTable.of(collation).writeKey(sink, value, collation.padSpace());
    }
  }

  /** Whether the sort key ends at its first byte pair {@code 0x20 0x02}. */
  static boolean selfTerminating(Collation collation) {
    return collation == Collation.UTF8MB4_BIN || collation == Collation.UTF8MB4_GENERAL_CI_V1;
  }
}
