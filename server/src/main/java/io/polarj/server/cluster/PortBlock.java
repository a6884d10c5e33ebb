package io.polarj.server.cluster;

import io.polarj.server.config.StartException;
import java.io.IOException;
import java.net.BindException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.SocketException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/**
 * A reserved block of free loopback ports, enough for one cluster.
 *
 * <p>A cluster binds its ports some time after they were found free. The reservation keeps other
 * processes from choosing the same block meanwhile. It is a UDP socket on the first port, so it
 * does not conflict with the cluster's TCP ports, and it ends with the process.
 */
public final class PortBlock implements AutoCloseable {
  // All blocks are below the range from which the kernel numbers outgoing connections.
  private static final int FIRST_PORT = 21_000;
  private static final int PORTS = 300;
  private static final int BLOCKS = 36;

  private final int base;
  private final DatagramSocket reservation;

  private PortBlock(int base) throws SocketException {
    this.base = base;
    this.reservation = new DatagramSocket(base, InetAddress.getLoopbackAddress());
  }

  /** Begins at a random block, so that the clients of a stopped cluster rarely reach the next. */
  public static PortBlock reserve() throws IOException {
    int first = ThreadLocalRandom.current().nextInt(BLOCKS);
    for (int i = first; i < first + BLOCKS; i++) {
      PortBlock block;
      try {
        block = new PortBlock(FIRST_PORT + i % BLOCKS * PORTS);
      } catch (BindException _) {
        continue; // Another cluster has reserved it.
      }
      if (block.isFree()) {
        return block;
      }
      block.close();
    }
    throw new StartException("no block of free ports; stop other clusters");
  }

  /** The first port. */
  public int base() {
    return base;
  }

  /** Whether no process listens on any of the ports. */
  public boolean isFree() {
    return IntStream.range(base, base + PORTS).allMatch(PortBlock::isFree);
  }

  private static boolean isFree(int port) {
    try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  @Override
  public void close() {
    reservation.close();
  }
}
