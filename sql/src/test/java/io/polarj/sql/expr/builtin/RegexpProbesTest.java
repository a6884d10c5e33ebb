package io.polarj.sql.expr.builtin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@NullMarked
class RegexpProbesTest {
  private static final List<String> PIECES =
      List.of(
          """
          a b a b . ^ $ \\b \\z \\1 \\) \\Q|\\E \\p{L} [a|] [^)] []a] [a[b]] ( ( (?: (?= (?! (?<= \
          (?> (?i) ) ) ) | | * + ? *? ++ {2} {0,2}\
          """
              .split(" "));

  @Test
  void probesChangeNoMatch() {
    long seed = Long.getLong("polarj.seed", 1);
    Random random = new Random(seed);
    for (int compared = 0; compared < 20_000; ) {
      String source = sequence(random, PIECES, 1 + random.nextInt(8));
      if (isValid(source)) {
        String text = sequence(random, List.of("a", "b", "A", " ", "|", ")"), random.nextInt(7));
        assertThat(matches(RegexpProbes.insertInto(source), text))
            .as("seed %d: %s on '%s'", seed, source, text)
            .isEqualTo(matches(source, text));
        compared++;
      }
    }
  }

  static Stream<String> endlessPatterns() {
    return Stream.of(
        "((((^){999}){999}){999}){999}",
        "^{2000000000}",
        "x{0}{2000000000}",
        "()\\1{2000000000}",
        "a" + "(||x)".repeat(60) + "^",
        "(?x)a" + "( | )".repeat(60) + "^",
        "\\A?".repeat(60) + "\\z");
  }

  @ParameterizedTest
  @MethodSource("endlessPatterns")
  void aLoopThatReadsNoCharacterCanBeKilled(String source) {
    CharSequence killed =
        new RegexpFunctions.BoundedText(
            "a",
            () -> {
              throw new CancellationException();
            });
    Pattern pattern = Pattern.compile(RegexpProbes.insertInto(source));
    assertThatThrownBy(() -> pattern.matcher(killed).useTransparentBounds(true).find())
        .isInstanceOf(CancellationException.class);
  }

  private static String sequence(Random random, List<String> pieces, int length) {
    return random
        .ints(length, 0, pieces.size())
        .mapToObj(pieces::get)
        .collect(Collectors.joining());
  }

  private static boolean isValid(String source) {
    try {
      return Pattern.compile(source) != null;
    } catch (PatternSyntaxException _) {
      return false;
    }
  }

  private static List<String> matches(String source, String text) {
    return Pattern.compile(source)
        .matcher(text)
        .results()
        .map(match -> match.start() + "-" + match.end())
        .toList();
  }
}
