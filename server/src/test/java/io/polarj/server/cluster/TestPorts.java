package io.polarj.server.cluster;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds a block of free ports for a test cluster. The internal ports start at the base plus 100.
 * The blocks stay reserved until the JVM ends, and its later tests reuse them.
 */
public final class TestPorts {
  private static final List<PortBlock> RESERVED = new ArrayList<>();

  private TestPorts() {}

  public static synchronized int freeBase() throws IOException {
    for (PortBlock block : RESERVED) {
      if (block.isFree()) {
        return block.base();
      }
    }
    RESERVED.add(PortBlock.reserve());
    return RESERVED.getLast().base();
  }
}
