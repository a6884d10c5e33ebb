package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PortBlockTest {
  @Test
  void aReservedBlockIsNotChosenAgainAlthoughItsPortsAreFree() throws IOException {
    List<PortBlock> blocks = new ArrayList<>();
    try {
      // Without reservations, 20 random choices among 36 blocks almost always repeat one.
      for (int i = 0; i < 20; i++) {
        blocks.add(PortBlock.reserve());
      }
      assertThat(blocks).extracting(PortBlock::base).doesNotHaveDuplicates();
    } finally {
      blocks.forEach(PortBlock::close);
    }
  }

  @Test
  void aClusterCanListenOnAReservedBlock() throws IOException {
    try (PortBlock block = PortBlock.reserve();
        var _ = new ServerSocket(block.base(), 1, InetAddress.getLoopbackAddress())) {
      assertThat(block.isFree()).isFalse();
    }
  }
}
