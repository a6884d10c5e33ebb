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
  private static final List<PortBlock> USED_ONCE = new ArrayList<>();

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

  /**
   * A block that no other test gets, for a cluster on several loopback addresses. The last host to
   * stop may abandon its node, which keeps ports on an address that {@link #freeBase} does not
   * probe.
   */
  public static synchronized int baseForSeveralHosts() throws IOException {
    USED_ONCE.add(PortBlock.reserve());
    return USED_ONCE.getLast().base();
  }
}
