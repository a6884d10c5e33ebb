package io.polarj.proxy.routing;

import io.polarj.polarctrl.topology.Member;
import org.jspecify.annotations.NullMarked;

/**
 * Where a proxy runs.
 *
 * @param host its address in a cluster of several hosts, and otherwise empty
 * @param busyReads the number of the proxy's reads in progress from which a node on that host
 *     counts as busy. Reads take longer on a loaded node, so other load raises that number too.
 */
@NullMarked
public record Locality(String host, int busyReads) {
  /** All nodes are equally near. */
  public static final Locality ONE_HOST = new Locality("", 0);

  private static final int READS_PER_PROCESSOR = 4;

  /** The proxy and the host's node have the same processors. */
  public static Locality of(String host, int processors) {
    return new Locality(host, READS_PER_PROCESSOR * processors);
  }

  boolean isRemote(Member node) {
    return !host.isEmpty() && !host.equals(node.replicationAddress().host());
  }
}
