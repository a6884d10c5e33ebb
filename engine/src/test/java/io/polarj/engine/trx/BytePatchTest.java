package io.polarj.engine.trx;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.engine.error.EngineException;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BytePatchTest {
  private static byte[] randomBytes(Random random, int alphabet) {
    byte[] bytes = new byte[random.nextInt(random.nextBoolean() ? 20 : 2000)];
    for (int i = 0; i < bytes.length; i++) {
      bytes[i] = (byte) random.nextInt(alphabet);
    }
    return bytes;
  }

  @Test
  void aPatchTurnsAnyValueIntoAnyOther() {
    Random random = new Random(1);
    for (int i = 0; i < 5000; i++) {
      int alphabet = 1 + random.nextInt(4);
      byte[] source = randomBytes(random, alphabet);
      byte[] result = randomBytes(random, alphabet);
      result = i % 2 == 0 ? result : Arrays.copyOf(result, source.length);
      assertThat(BytePatch.apply(BytePatch.between(source, result), source)).isEqualTo(result);
    }
  }

  @Test
  void aPatchHoldsNeitherEqualNorShiftedBytes() {
    byte[] patch =
        BytePatch.between(
            "5 unchanged hello end".getBytes(UTF_8), "2 unchanged hi end".getBytes(UTF_8));
    assertThat(patch).containsExactly(18, 4, 0, 1, '2', 12, 1, 'i');
  }

  @Test
  void aPatchThatDoesNotFitItsSourceIsCorruption() {
    assertThatThrownBy(() -> BytePatch.apply(new byte[] {18, 4, 0, 1, '2'}, new byte[3]))
        .isInstanceOf(EngineException.Corruption.class);
  }

  @Test
  void aPatchFindsShiftedBytesBetweenTwoChanges() {
    byte[] patch =
        BytePatch.between(
            "ab, then the rest: 1".getBytes(UTF_8), "a, then the rest: 2".getBytes(UTF_8));
    assertThat(patch).containsExactly(19, 18, 18, 1, '2');
  }

  @Test
  void prefixesOfThePatchAndTheSourceGiveAPrefixOfTheResult() {
    Random random = new Random(1);
    for (int i = 0; i < 5000; i++) {
      int alphabet = 1 + random.nextInt(4);
      byte[] source = randomBytes(random, alphabet);
      byte[] result = randomBytes(random, alphabet);
      result = i % 2 == 0 ? result : Arrays.copyOf(result, source.length);
      byte[] patch = BytePatch.between(source, result);
      int max = random.nextInt(2500);
      assertThat(BytePatch.applyToPrefix(patch, false, source, source.length, max))
          .isEqualTo(Arrays.copyOf(result, Math.min(max, result.length)));

      int patchBytes = Math.min(patch.length, 4 + random.nextInt(patch.length));
      byte[] prefix =
          BytePatch.applyToPrefix(
              Arrays.copyOf(patch, patchBytes),
              patchBytes < patch.length,
              Arrays.copyOf(source, random.nextInt(source.length + 1)),
              source.length,
              max);
      assertThat(prefix).as("round %d", i).isEqualTo(Arrays.copyOf(result, prefix.length));
    }
  }
}
