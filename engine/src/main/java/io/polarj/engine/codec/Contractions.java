package io.polarj.engine.codec;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The character sequences that sort as one letter, as Czech ch does, on one level. Immutable. */
final class Contractions {
  static final Contractions NONE = new Contractions(List.of());

  record Contraction(String text, int[] ranks) {}

  /** Decides whether two characters match. */
  interface Matcher {
    boolean same(int left, int right);
  }

  /** The longest contraction comes first in each list. */
  private final Map<Character, List<Contraction>> byFirstCharacter = new HashMap<>();

  private final List<Contraction> all;
  private final BitSet members = new BitSet();

  /** A line has the number of characters, the characters and then the ranks. */
  Contractions(List<int[]> lines) {
    all =
        lines.stream()
            .map(line ->
                new Contraction(
                    new String(line, 1, line[0]),
                    Arrays.copyOfRange(line, 1 + line[0], line.length)))
            .sorted(Comparator.comparingInt(contraction -> -contraction.text.length()))
            .toList();
    for (Contraction contraction : all) {
      byFirstCharacter
          .computeIfAbsent(contraction.text.charAt(0), _ -> new ArrayList<>())
          .add(contraction);
      contraction.text.chars().forEach(members::set);
    }
  }

  /** Whether any contraction contains the character. */
  boolean contains(int codePoint) {
    return members.get(codePoint);
  }

  /** The longest contraction that starts at the offset, or null. */
  Contraction at(String text, int offset) {
    if (members.get(text.charAt(offset))) {
      for (Contraction contraction :
          byFirstCharacter.getOrDefault(text.charAt(offset), List.of())) {
        if (text.startsWith(contraction.text, offset)) {
          return contraction;
        }
      }
    }
    return null;
  }

  /** The number of characters in the longest contraction, or 1. */
  int maxLength() {
    return all.isEmpty() ? 1 : all.getFirst().text.length();
  }

  /**
   * The first offset at which a text that begins with matching characters can have a contraction.
   */
  int firstPossible(String text, Matcher matcher) {
    for (int offset = 0; offset < text.length(); offset = text.offsetByCodePoints(offset, 1)) {
      for (Contraction contraction : all) {
        if (canStart(contraction.text, text, offset, matcher)) {
          return offset;
        }
      }
    }
    return text.length();
  }

  private static boolean canStart(String contraction, String text, int offset, Matcher matcher) {
    for (int i = 0, at = offset; i < contraction.length() && at < text.length(); i++) {
      if (!matcher.same(contraction.charAt(i), text.codePointAt(at))) {
        return false;
      }
      at = text.offsetByCodePoints(at, 1);
    }
    return true;
  }
}
