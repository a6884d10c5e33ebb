package io.polarj.server.cluster;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;

/**
 * Finds a block of free ports for a test cluster. The internal ports start at the base plus 100.
 */
public final class TestPorts {
  private static final int[] OFFSETS = {
    0, 1, 2, 3, 4, 99, 100, 101, 102, 103, 180, 181, 182, 183, 184, 50, 51, 150, 151, 152, 153, 230,
    231
  };
  private static final int FIRST_PORT = 21_000;
  private static final int BLOCK_SIZE = 300;
  private static final int BLOCKS = 36;

  private TestPorts() {}

  public static int freeBase() throws IOException {
    // Concurrent test JVMs begin at different blocks, so they do not race for the same one.
    long firstBlock = ProcessHandle.current().pid();
    for (int i = 0; i < BLOCKS; i++) {
      int base = FIRST_PORT + (int) ((firstBlock + i) % BLOCKS) * BLOCK_SIZE;
      if (free(base)) {
        return base;
      }
    }
    throw new IOException("no free block of ports");
  }

  private static boolean free(int base) {
    for (int offset : OFFSETS) {
      try (ServerSocket socket =
          new ServerSocket(base + offset, 1, InetAddress.getLoopbackAddress())) {
        socket.setReuseAddress(true);
      } catch (IOException e) {
        return false;
      }
    }
    return true;
  }
}
