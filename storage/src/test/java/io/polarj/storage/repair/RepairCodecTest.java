package io.polarj.storage.repair;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.protocol.ChunkId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RepairCodecTest {
  /** Release 0.3 refuses trailing bytes, and its reply with one digest has 44. */
  @ParameterizedTest
  @CsvSource({"0, 44", "900, 48"})
  void nextBlockIsSentOnlyIfStated(int next, int bytes) {
    RepairMessage reply =
        new RepairMessage.Compared(new ChunkId(1, 2), 3, 4, 5, 6, new int[] {7}, next);
    MessageWriter out = new MessageWriter();
    int type = RepairCodec.encode(reply, out);
    assertThat(out.length()).isEqualTo(bytes);
    assertThat(RepairCodec.decode(type, new MessageReader(out.toByteArray())))
        .usingRecursiveComparison()
        .isEqualTo(reply);
  }
}
