package io.polarj.storage.protocol;

import static io.polarj.storage.protocol.StorageLimits.SECTOR_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SectorPatchTest {
  @Test
  void patchTurnsTheOldContentIntoTheNew() {
    for (int seed = 0; seed < 100; seed++) {
      Random random = new Random(seed);
      int sectors = seed == 0 ? 256 : 2 + random.nextInt(20);
      byte[] stored = new byte[sectors * SECTOR_BYTES];
      random.nextBytes(stored);
      byte[] wanted = stored.clone();
      BitSet unchanged = new BitSet();
      unchanged.set(0, sectors);
      for (int sector : random.ints(sectors - 1, 0, sectors).toArray()) {
        unchanged.clear(sector);
        int kept = random.nextBoolean() ? 0 : random.nextInt(SECTOR_BYTES);
        Arrays.fill(
            wanted,
            sector * SECTOR_BYTES + kept,
            (sector + 1) * SECTOR_BYTES,
            (byte) random.nextInt(2));
      }

      SectorPatch patch =
          SectorPatch.decode(SectorPatch.encode(ByteBuffer.wrap(wanted), unchanged));
      patch.runs(0).forEach(run -> ByteBuffer.wrap(stored).put((int) run.offset(), run.bytes()));

      assertThat(patch.length()).isEqualTo(wanted.length);
      assertThat(Arrays.mismatch(stored, wanted)).as("seed %d", seed).isEqualTo(-1);
    }
  }

  @Test
  void encodingIsThatOfTheFormat() {
    ByteBuffer write = ByteBuffer.allocate(2 * SECTOR_BYTES).put(SECTOR_BYTES, (byte) 7);
    assertThat(HexFormat.of().formatHex(SectorPatch.encode(write, BitSet.valueOf(new byte[] {1}))))
        .isEqualTo("0200" + "01" + "8941f998" + "0700000000000000");
  }

  @Test
  void writeThatChangesAllOrNothingHasNoPatch() {
    ByteBuffer write = ByteBuffer.allocate(SECTOR_BYTES).put(SECTOR_BYTES - 1, (byte) 1);
    assertThat(SectorPatch.encode(write, new BitSet())).isNull();
    assertThat(SectorPatch.encode(write, BitSet.valueOf(new byte[] {1}))).isNull();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "empty, 00, 0",
    "no sector, 0000, 2",
    "negative count, ffff, 100",
    "over 1 MiB, 0101, 1050000",
    "no bitmap, 0100, 2",
    "bit beyond the range, 020004, 7",
    "nothing changed, 010001, 7",
    "truncated checksum, 020001, 6",
    "missing sector, 020000, 4098",
    "excess data, 020001, 4104"
  })
  void malformedPatchIsRefused(String fault, String start, int size) {
    byte[] bytes = Arrays.copyOf(HexFormat.of().parseHex(start), size);
    assertThatIllegalArgumentException().as(fault).isThrownBy(() -> SectorPatch.decode(bytes));
  }
}
