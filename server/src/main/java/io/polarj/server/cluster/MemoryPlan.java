package io.polarj.server.cluster;

import static io.polarj.server.config.HostMemory.POOL_BYTES_PER_HEAP_BYTE;
import static io.polarj.server.config.HostMemory.heapForPools;

import io.polarj.engine.buffer.InheritedPages;
import io.polarj.platform.disk.ByteSize;
import io.polarj.server.config.DatabaseKeys;
import io.polarj.server.config.ProcessKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.util.ArrayList;
import java.util.List;

/**
 * The memory that a host needs once its caches are full. It is a lower bound, without the memory of
 * queries.
 *
 * @param poolBytes the buffer pools of its nodes
 * @param redoBytes their pending redo
 * @param baseHeapBytes the heaps, without the pools' frame descriptors
 */
record MemoryPlan(long poolBytes, long redoBytes, long baseHeapBytes) {

  private static final long MIN_PROCESS_HEAP_BYTES = 8 << 20;

  static MemoryPlan of(HostPlan plan, boolean processes) {
    Settings settings = plan.settings();
    int nodes = plan.nodes().size();
    int replicas = plan.replicaPools();
    int heaps = processes ? 1 + nodes + plan.cluster().localChunkServers().size() : 1;
    long primaryPool = settings.get(DatabaseKeys.BUFFER_POOL_SIZE);
    long replicaPool = settings.get(DatabaseKeys.REPLICA_BUFFER_POOL_SIZE);
    return new MemoryPlan(
        replicas < nodes
            ? primaryPool + replicas * replicaPool
            : (long) (nodes * InheritedPages.peakBytes(primaryPool, replicaPool)),
        replicas * settings.get(DatabaseKeys.REDO_PENDING_MEMORY),
        heaps * settings.processHeap());
  }

  /** Refuses pools whose frame descriptors, even at half of their usual size, cannot be created. */
  void requireFits(long hostBytes, long heapBytes) {
    if (poolBytes / POOL_BYTES_PER_HEAP_BYTE / 2 > Math.min(hostBytes, heapBytes)) {
      throw new StartException(
          ("buffer pools of %s need %s of heap for their frame descriptors, but only %s are"
                  + " available; lower buffer.pool.size or replica.buffer.pool.size, or raise -Xmx in POLARJ_JAVA_OPTS")
              .formatted(
                  ByteSize.format(poolBytes),
                  ByteSize.format(poolBytes / POOL_BYTES_PER_HEAP_BYTE),
                  ByteSize.format(Math.min(hostBytes, heapBytes))));
    }
  }

  /** The processes of PolarCtrl and PolarSwitch have no other heap. */
  static void requireProcessHeap(Settings settings) {
    if (settings.processHeap() < MIN_PROCESS_HEAP_BYTES) {
      throw new StartException(
          "process.heap = %s is too small for a role's process; remove the setting, whose default is %s"
              .formatted(
                  settings.text(ProcessKeys.PROCESS_HEAP), ProcessKeys.PROCESS_HEAP.defaultText()));
    }
  }

  private long heaps() {
    return baseHeapBytes + poolBytes / POOL_BYTES_PER_HEAP_BYTE;
  }

  private long totalBytes() {
    return poolBytes + redoBytes + heaps();
  }

  String describe(long hostBytes) {
    return "roles that need at least %s of this host's %s once their buffer pools are full"
        .formatted(ByteSize.format(totalBytes()), ByteSize.format(hostBytes));
  }

  /** {@code heapBytes} is the heap that the pools' frame descriptors must fit into. */
  List<String> warnings(long hostBytes, long heapBytes) {
    List<String> warnings = new ArrayList<>();
    if (totalBytes() > hostBytes) {
      warnings.add(
          ("the buffer pools (%s), pending redo (%s) and heaps (%s) exceed the %s of this host or"
                  + " cgroup, so the kernel may kill PolarJ as they fill; lower buffer.pool.size,"
                  + " replica.buffer.pool.size or the number of replicas")
              .formatted(
                  ByteSize.format(poolBytes),
                  ByteSize.format(redoBytes),
                  ByteSize.format(heaps()),
                  ByteSize.format(hostBytes)));
    }
    if (heapForPools(poolBytes) > heapBytes) {
      warnings.add(
          ("buffer pools of %s need a heap of %s, but this process has %s; raise -Xmx in"
                  + " POLARJ_JAVA_OPTS, or use --processes")
              .formatted(
                  ByteSize.format(poolBytes),
                  ByteSize.format(heapForPools(poolBytes)),
                  ByteSize.format(heapBytes)));
    }
    return warnings;
  }
}
