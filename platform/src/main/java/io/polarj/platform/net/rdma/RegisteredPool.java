package io.polarj.platform.net.rdma;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A bounded pool of memory registered with devices, in pieces for one connection each. A closed
 * connection's piece is reused. Confined to the transport's loop.
 */
final class RegisteredPool {
  private static final Logger LOG = LoggerFactory.getLogger(RegisteredPool.class);
  private static final int PAGE_BYTES = 4096;
  private final Arena arena = Arena.ofShared();
  private final long pieceBytes;
  private final int limit;
  private final List<Piece> all = new ArrayList<>();
  private final IdentityHashMap<Verbs.Device, ArrayDeque<Piece>> free = new IdentityHashMap<>();

  RegisteredPool(long pieceBytes, int limit) {
    this.pieceBytes = pieceBytes;
    this.limit = limit;
  }

  /** Memory of one connection. */
  record Piece(Verbs.Device device, Verbs.Region region, long address, ByteBuffer bytes) {}

  Piece take(Verbs.Device device) throws IOException {
    Piece used = free.computeIfAbsent(device, key -> new ArrayDeque<>()).poll();
    if (used != null) {
      return used;
    }
    if (all.size() >= limit) {
      throw new IOException("all " + limit + " allowed connections are in use");
    }
    MemorySegment memory = arena.allocate(pieceBytes, PAGE_BYTES);
    Piece made =
        new Piece(
            device,
            device.register(memory),
            memory.address(),
            memory.asByteBuffer().order(ByteOrder.LITTLE_ENDIAN));
    all.add(made);
    return made;
  }

  void release(Piece piece) {
    free.get(piece.device()).add(piece);
  }

  /** Call after all connections have closed. */
  void close() {
    for (Piece piece : all) {
      try {
        piece.region().deregister();
      } catch (IOException e) {
        LOG.warn("RDMA memory was not deregistered: {}", e.getMessage());
      }
    }
    all.clear();
    free.clear();
    arena.close();
  }
}
