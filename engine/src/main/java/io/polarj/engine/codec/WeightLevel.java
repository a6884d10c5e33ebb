package io.polarj.engine.codec;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.stream.IntStream;

/**
 * One level of a collation: base letters, accents or case. It maps each character to the ranks of
 * its weights among all weights of the level. Thread-safe.
 */
final class WeightLevel {
  /** The result of {@link #compareAscii} when the sort keys must be compared. */
  static final int UNDECIDED = Integer.MIN_VALUE;

  private static final int ASCII = 128;
  private static final int BYTE_VALUES = 256;

  private final CodePointMap ranks;
  private final CodePointMap weights;
  private final Contractions contractions;
  private final int rankCount;
  private final RankCode code;

  /** The key byte of each ASCII character that has one weight in any context, else 0. */
  private final int[] asciiBytes = new int[ASCII];

  /** {@code weightRuns} maps each rank to the length and value of MySQL's weight. */
  WeightLevel(List<int[]> rankRuns, List<int[]> weightRuns) {
    this(new CodePointMap(rankRuns), weightRuns, Contractions.NONE);
  }

  private WeightLevel(CodePointMap ranks, List<int[]> weightRuns, Contractions contractions) {
    this.ranks = ranks;
    this.contractions = contractions;
    weights = new CodePointMap(weightRuns);
    rankCount = weightRuns.stream().mapToInt(run -> run[1]).sum();
    int[] simple = IntStream.range(0, ASCII).filter(c -> ranksOf(c).length == 1).toArray();
    BitSet asciiRanks = new BitSet();
    for (int character : simple) {
      asciiRanks.set(ranksOf(character)[0]);
    }
    code = new RankCode(rankCount + BYTE_VALUES, asciiRanks);
    for (int character : simple) {
      asciiBytes[character] =
          contractions.contains(character) ? 0 : code.leadByte(ranksOf(character)[0]);
    }
  }

  /**
   * A level of a language's collation, whose ranks are MySQL's 16-bit weights themselves.
   *
   * @param base supplies the weights of all other characters; null if they have none
   */
  static WeightLevel tailored(WeightLevel base, List<int[]> weightRuns, Contractions contractions) {
    return new WeightLevel(
        new CodePointMap(
            weightRuns, codePoint -> base == null ? new int[0] : base.shortWeights(codePoint)),
        List.of(new int[] {0, 1 << Short.SIZE, 1, Short.BYTES, 0}),
        contractions);
  }

  private int[] shortWeights(int codePoint) {
    if (!contains(codePoint)) {
      return null;
    }
    ByteSink sink = new ByteSink(8);
    writeWeights(sink, Character.toString(codePoint));
    return ByteBuffer.wrap(sink.toArray()).asCharBuffer().chars().toArray();
  }

  Contractions contractions() {
    return contractions;
  }

  boolean contains(int codePoint) {
    return ranks.find(codePoint) != null;
  }

  /** A character outside the character set equals only itself and sorts after all others. */
  int[] ranksOf(int codePoint) {
    int[] found = ranks.find(codePoint);
    return found != null
        ? found
        : new int[] {
          rankCount + (codePoint >> 16),
          rankCount + ((codePoint >> 8) & 0xff),
          rankCount + (codePoint & 0xff)
        };
  }

  /** Compares without allocation if the strings first differ in ASCII characters. */
  int compareAscii(String left, String right) {
    int common = Math.min(left.length(), right.length());
    for (int i = 0; i < common; i++) {
      char a = left.charAt(i);
      char b = right.charAt(i);
      if (a == b) {
        continue;
      }
      if ((a | b) >= ASCII || asciiBytes[a] == 0 || asciiBytes[b] == 0) {
        return UNDECIDED;
      }
      if (asciiBytes[a] != asciiBytes[b]) {
        return asciiBytes[a] - asciiBytes[b];
      }
    }
    return left.length() == right.length() ? 0 : UNDECIDED;
  }

  /** See {@link CollationOrder#asciiHead}. */
  long asciiHead(String value, int length) {
    long head = 0;
    for (int i = 0; i < length; i++) {
      char character = value.charAt(i);
      if (character >= ASCII || asciiBytes[character] == 0) {
        return -1;
      }
      head = (head << Byte.SIZE) | asciiBytes[character];
    }
    return head;
  }

  boolean sameWeights(int left, int right) {
    return ((left | right) < ASCII && asciiBytes[left] != 0 && asciiBytes[right] != 0)
        ? asciiBytes[left] == asciiBytes[right]
        : Arrays.equals(ranksOf(left), ranksOf(right));
  }

  /** Under PAD SPACE, spaces and the end carry the markers of {@link CodePointKeys}. */
  void writeKey(ByteSink sink, String value, boolean padSpace) {
    int space = padSpace ? asciiBytes[' '] : 0;
    int pendingSpaces = 0;
    for (int i = sink.putTranslated(value, asciiBytes, space); i < value.length(); ) {
      int codePoint = value.codePointAt(i);
      if (codePoint < ASCII && asciiBytes[codePoint] > space && pendingSpaces == 0) {
        sink.put(asciiBytes[codePoint]);
        i++;
        continue;
      }
      Contractions.Contraction contraction = contractions.at(value, i);
      i += contraction == null ? Character.charCount(codePoint) : contraction.text().length();
      for (int rank : contraction == null ? ranksOf(codePoint) : contraction.ranks()) {
        int lead = code.leadByte(rank);
        if (lead == space) {
          pendingSpaces++;
          continue;
        }
        for (; pendingSpaces > 0; pendingSpaces--) {
          sink.put(space);
          sink.put(lead < space ? CodePointKeys.PAD_BELOW : CodePointKeys.PAD_ABOVE);
        }
        sink.put(lead);
        code.writeTrail(sink, lead, rank);
      }
    }
    if (padSpace) {
      sink.put(space);
      sink.put(CodePointKeys.PAD_END);
    }
  }

  /** Writes the weights as MySQL's WEIGHT_STRING returns them. */
  void writeWeights(ByteSink sink, String value) {
    for (int i = 0; i < value.length(); ) {
      int codePoint = value.codePointAt(i);
      Contractions.Contraction contraction = contractions.at(value, i);
      i += contraction == null ? Character.charCount(codePoint) : contraction.text().length();
      for (int rank :
          contraction == null
              ? ranksOf(contains(codePoint) ? codePoint : '?')
              : contraction.ranks()) {
        int[] weight = weights.find(rank);
        sink.putBigEndian(weight[1], weight[0]);
      }
    }
  }
}
