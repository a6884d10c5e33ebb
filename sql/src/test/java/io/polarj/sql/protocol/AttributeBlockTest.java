package io.polarj.sql.protocol;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.engine.schema.CharacterSet;
import io.polarj.sql.session.ConnectionAttributes.Attribute;
import io.polarj.sql.value.charset.TextCodec;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
final class AttributeBlockTest {
  private static List<Attribute> decode(String block) {
    return AttributeBlock.decode(block.getBytes(ISO_8859_1), TextCodec.of(CharacterSet.LATIN1))
        .list();
  }

  @Test
  void pairsAreDecodedFromTheClientsCharacterSet() {
    assertThat(decode("\1a\2é!\1a\0" + (char) 40 + "n".repeat(40) + "\1v"))
        .containsExactly(
            new Attribute("a", "é!"), new Attribute("a", ""), new Attribute("n".repeat(32), "v"));
  }

  @Test
  void droppedBytesAreCounted() {
    assertThat(decode("\1a\374\0\4" + "x".repeat(1024) + "\1b\1c"))
        .containsExactly(new Attribute("a", "x".repeat(507)), new Attribute("_truncated", "521"));
    assertThat(decode("\1a\1b\1c\7d"))
        .containsExactly(new Attribute("a", "b"), new Attribute("_truncated", "4"));
  }

  @Test
  void anyBlockGivesBoundedAttributes() {
    Random random = new Random(1);
    for (int round = 0; round < 500; round++) {
      byte[] block = new byte[random.nextInt(4000)];
      int bound = 1 + random.nextInt(256);
      for (int i = 0; i < block.length; i++) {
        block[i] = (byte) random.nextInt(bound);
      }
      List<Attribute> kept =
          AttributeBlock.decode(block, TextCodec.of(CharacterSet.UTF8MB4)).list();
      assertThat(
              kept.stream()
                  .mapToInt(each -> 2 + (each.name() + each.value()).getBytes(UTF_8).length)
                  .sum())
          .as("round %d", round)
          .isLessThanOrEqualTo(512 + 16);
    }
  }
}
