package io.polarj.engine.codec;

import static io.polarj.engine.schema.Collation.BINARY;
import static io.polarj.engine.schema.Collation.UTF8MB4_0900_AI_CI;
import static io.polarj.engine.schema.Collation.UTF8MB4_BIN;
import static io.polarj.engine.schema.Collation.UTF8MB4_GENERAL_CI;
import static java.util.function.Predicate.not;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.engine.schema.Collation;
import java.util.Arrays;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("heavy")
@Tag("nightly")
class CollationOrderTest {
  private static void equal(Collation collation, String a, String b) {
    assertThat(CollationOrder.equal(collation, a, b)).as("%s: %s = %s", collation, a, b).isTrue();
    assertThat(CollationOrder.sortKey(collation, a))
        .isEqualTo(CollationOrder.sortKey(collation, b));
  }

  private static void ascending(Collation collation, String... values) {
    for (int i = 1; i < values.length; i++) {
      assertThat(CollationOrder.compare(collation, values[i - 1], values[i]))
          .as("%s: %s < %s", collation, values[i - 1], values[i])
          .isNegative();
    }
  }

  @Test
  void defaultCollationIgnoresCaseAndAccentsButNotTrailingSpaces() {
    equal(UTF8MB4_0900_AI_CI, "Résumé", "RESUME");
    equal(UTF8MB4_0900_AI_CI, "Straße", "STRASSE");
    equal(UTF8MB4_0900_AI_CI, "e\u0301", "É");
    equal(UTF8MB4_0900_AI_CI, "ΣΊΣΥΦΟΣ", "σίσυφος");
    equal(UTF8MB4_0900_AI_CI, "カナ", "かな");
    equal(UTF8MB4_0900_AI_CI, "ÆSIR", "aesir");
    ascending(UTF8MB4_0900_AI_CI, "a", "a ", "ab", "b");
    ascending(UTF8MB4_0900_AI_CI, "", " ", "_", "-", "a-b", "a0", "a9", "äa", "ab", "z", "Ж", "日");
    ascending(UTF8MB4_0900_AI_CI, "$", "€", "1", "a");
  }

  @Test
  void paddedCollationsIgnoreTrailingSpaces() {
    for (Collation collation : new Collation[] {UTF8MB4_GENERAL_CI, UTF8MB4_BIN}) {
      equal(collation, "a", "a   ");
      equal(collation, "", " ");
      ascending(collation, "a\t", "a", "a!");
      ascending(collation, "a \t", "a", "a  !", "a !");
    }
    equal(UTF8MB4_GENERAL_CI, "Ä", "a");
    equal(UTF8MB4_GENERAL_CI, "ß", "S");
    ascending(UTF8MB4_BIN, "A", "a", "ä", "日", "😀");
    ascending(BINARY, "a", "a ");
  }

  @Test
  void comparisonsAgreeWithSortKeysAndAreTransitive() {
    for (Collation collation : Collation.values()) {
      for (long seed = 0; seed < (collation.isNew() ? 300 : 3_000); seed++) {
        Random random = new Random(seed);
        String a = CodecSamples.text(random);
        String b = CodecSamples.text(random);
        int expected =
            Arrays.compareUnsigned(
                CollationOrder.sortKey(collation, a), CollationOrder.sortKey(collation, b));
        assertThat(Integer.signum(CollationOrder.compare(collation, a, b)))
            .as("%s seed %d: '%s' '%s'", collation, seed, a, b)
            .isEqualTo(Integer.signum(expected));
        assertThat(Integer.signum(CollationOrder.compare(collation, b, a)))
            .isEqualTo(-Integer.signum(expected));
        if (expected == 0) {
          equal(collation, a, b);
        }
      }
    }
  }

  @Test
  void keyVersion1KeepsItsOwnEqualities() {
    equal(Collation.UTF8MB4_0900_AI_CI_V1, "мой", "мои");
    ascending(UTF8MB4_0900_AI_CI, "мои", "мой");
    ascending(Collation.UTF8MB4_0900_AI_CI_V1, "d", "ð");
    equal(UTF8MB4_0900_AI_CI, "d", "ð");
  }

  /** Stored indexes depend on these bytes. A newly added collation gets a checksum of its own. */
  @Test
  void sortKeysArePinned() {
    int[] codePoints =
        IntStream.iterate(0, c -> c <= Character.MAX_CODE_POINT, c -> c + (c < 0x20000 ? 1 : 997))
            .toArray();
    String text = new String(codePoints, 0, codePoints.length);
    Predicate<Collation> dec8 = collation -> collation.characterSet() == CharacterSet.DEC8;
    assertThat(checksum(text, not(Collation::isNew).and(not(dec8)))).isEqualTo(4246111542L);
    assertThat(checksum(text, dec8)).isEqualTo(66181922L);
  }

  @Test
  void sortKeysOfLanguagesArePinned() {
    int[] codePoints =
        IntStream.iterate(0, c -> c <= Character.MAX_CODE_POINT, c -> c + (c < 0x3100 ? 1 : 97))
            .toArray();
    String text = new String(codePoints, 0, codePoints.length) + "ch aa ddzs dž ll カー";
    assertThat(checksum(text, Collation::isNew)).isEqualTo(160594694L);
  }

  private static long checksum(String text, Predicate<Collation> collations) {
    CRC32 checksum = new CRC32();
    Collation.DECLARABLE.stream()
        .filter(collations)
        .forEach(collation -> checksum.update(CollationOrder.sortKey(collation, text)));
    return checksum.getValue();
  }

  @Test
  void contractionsSortAsOneLetter() {
    ascending(Collation.UTF8MB4_CZECH_CI, "c", "ci", "cz", "č", "hz", "ch", "cha", "i");
    ascending(Collation.UTF8MB4_DA_0900_AI_CI, "ab", "z", "æ", "ø", "aa");
    assertThat(CollationOrder.stablePrefix(Collation.UTF8MB4_CZECH_CI, "acab")).isEqualTo("acab");
    assertThat(CollationOrder.stablePrefix(Collation.UTF8MB4_CZECH_CI, "acaÇ")).isEqualTo("aca");
  }

  @Test
  void keysTakeOneBytePerAsciiCharacterAndThreePerIdeograph() {
    assertThat(CollationOrder.sortKey(UTF8MB4_0900_AI_CI, "Az 09-")).hasSize(6);
    assertThat(CollationOrder.sortKey(UTF8MB4_0900_AI_CI, "数据").length).isLessThanOrEqualTo(6);
  }
}
