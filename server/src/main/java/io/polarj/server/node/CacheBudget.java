package io.polarj.server.node;

import io.polarj.engine.buffer.InheritedPages;
import io.polarj.platform.disk.ByteSize;
import io.polarj.polarctrl.topology.Member;
import io.polarj.server.config.DatabaseKeys;
import io.polarj.server.config.HostMemory;
import io.polarj.server.config.Settings;
import io.polarj.sql.metadata.variable.CacheVariables.Sizes;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Limits the growth of a node's caches. It assumes the same sizes for all nodes of the host, as
 * after SET PERSIST, and that a single node may be promoted.
 *
 * @param hostNodes the nodes that share {@code hostBytes}
 * @param processNodes the nodes that share {@code heapBytes}
 */
@NullMarked
record CacheBudget(
    Settings settings, long hostBytes, int hostNodes, long heapBytes, int processNodes) {
  /** Reads the limits on each call, because a cgroup's limit can change. */
  static CacheBudget now(Settings settings, List<Member> hostMembers) {
    long pid = ProcessHandle.current().pid();
    return new CacheBudget(
        settings,
        HostMemory.totalBytes(),
        Math.max(1, hostMembers.size()),
        Runtime.getRuntime().maxMemory(),
        (int) hostMembers.stream().filter(member -> member.pid() == pid).count());
  }

  Optional<String> refusal(Sizes current, Sizes wanted) {
    if (exceeds(this::memoryFor, hostBytes, current, wanted)) {
      return Optional.of(
          "With these cache sizes, the nodes of this host need %s, but the host or cgroup has %s; choose a smaller size, or shrink another cache first"
              .formatted(ByteSize.format(memoryFor(wanted)), ByteSize.format(hostBytes)));
    }
    if (exceeds(this::heapFor, heapBytes, current, wanted)) {
      return Optional.of(
          "These buffer pools need a heap of %s, but this process has %s; choose a smaller size, or restart with a larger heap"
              .formatted(ByteSize.format(heapFor(wanted)), ByteSize.format(heapBytes)));
    }
    return Optional.empty();
  }

  /** A node that is beyond the limit may still shrink, and return to its settings. */
  private boolean exceeds(ToLongFunction<Sizes> need, long limit, Sizes current, Sizes wanted) {
    Sizes configured =
        new Sizes(
            settings.get(DatabaseKeys.BUFFER_POOL_SIZE),
            settings.get(DatabaseKeys.REPLICA_BUFFER_POOL_SIZE),
            settings.get(DatabaseKeys.COLUMN_CACHE_SIZE));
    long bytes = need.applyAsLong(wanted);
    return bytes > limit
        && bytes > need.applyAsLong(current)
        && bytes > need.applyAsLong(configured);
  }

  private long memoryFor(Sizes sizes) {
    double pools = pools(sizes, hostNodes);
    double perNode =
        (double) sizes.columnCache()
            + settings.get(DatabaseKeys.REDO_PENDING_MEMORY)
            + settings.processHeap();
    return (long) (pools + pools / HostMemory.POOL_BYTES_PER_HEAP_BYTE + hostNodes * perNode);
  }

  private long heapFor(Sizes sizes) {
    return HostMemory.heapForPools((long) pools(sizes, processNodes));
  }

  /** A double, because the sum can exceed a long. */
  private static double pools(Sizes sizes, int nodes) {
    return nodes > 1
        ? sizes.primaryPool() + (double) sizes.replicaPool() * (nodes - 1)
        : InheritedPages.peakBytes(sizes.primaryPool(), sizes.replicaPool());
  }
}
