package io.polarj.sql.value.gtid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Arrays;
import java.util.BitSet;
import java.util.Random;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class GtidSetTest {
  private static final String A = "3e11fa47-71ca-11e1-9e33-c80aa9429562";
  private static final String B = "fe11fa47-71ca-11e1-9e33-c80aa9429562";
  private static final GtidSet.Source SOURCE = new GtidSet.Source(UUID.fromString(A));

  @Test
  void operationsAgreeWithBitSets() {
    for (int seed = 0; seed < 500; seed++) {
      Random random = new Random(seed);
      BitSet left = BitSet.valueOf(new long[] {random.nextLong() << 1});
      long half = random.nextLong();
      BitSet right = BitSet.valueOf(new long[] {(half | random.nextLong()) << 1});
      BitSet union = (BitSet) left.clone();
      union.or(right);
      BitSet difference = (BitSet) left.clone();
      difference.andNot(right);
      assertThat(of(left).plus(of(right))).as("seed %d", seed).isEqualTo(of(union));
      assertThat(of(left).minus(of(right))).as("seed %d", seed).isEqualTo(of(difference));
      GtidSet set = of(left);
      for (int number = 1; number < 66; number++) {
        assertThat(set.contains(SOURCE, number)).as("seed %d", seed).isEqualTo(left.get(number));
      }
    }
  }

  @Test
  void theBinaryFormKeepsTagsAndRefusesEveryTruncation() {
    for (String text : new String[] {"", A + ":1-5:9,\n" + B + ":3", A + ":1:blue:4-7"}) {
      byte[] encoded = GtidSet.parse(text).encode();
      assertThat(GtidSet.decode(encoded)).hasToString(text);
      for (int length = 0; length < encoded.length; length++) {
        byte[] truncated = Arrays.copyOf(encoded, length);
        assertThatThrownBy(() -> GtidSet.decode(truncated))
            .hasMessage("Malformed GTID set encoding.");
      }
    }
  }

  private static GtidSet of(BitSet numbers) {
    StringBuilder text = new StringBuilder(A);
    numbers.stream().forEach(number -> text.append(':').append(number));
    return GtidSet.parse(text.toString());
  }
}
