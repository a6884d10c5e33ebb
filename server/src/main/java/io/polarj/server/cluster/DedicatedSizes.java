package io.polarj.server.cluster;

import static io.polarj.server.config.DatabaseKeys.BUFFER_POOL_SIZE;
import static io.polarj.server.config.DatabaseKeys.COLUMN_CACHE_SIZE;
import static io.polarj.server.config.DatabaseKeys.REDO_AGE_MAX;
import static io.polarj.server.config.DatabaseKeys.REDO_PENDING_MEMORY;
import static io.polarj.server.config.DatabaseKeys.REPLICA_BUFFER_POOL_SIZE;

import io.polarj.engine.buffer.InheritedPages;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.Host;
import io.polarj.server.config.HostMemory;
import io.polarj.server.config.HostSizes;
import io.polarj.server.config.LogMemberSpec;
import io.polarj.server.config.ProcessKeys;
import io.polarj.server.config.Setting;
import io.polarj.server.config.Settings;
import io.polarj.server.config.VolumeKeys;
import io.polarj.storage.block.BlockTable;
import io.polarj.storage.protocol.StorageLimits;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the sizes for a host that runs nothing else. The buffer pool is the largest with which
 * all caches and heaps fit the memory when they are full. A given setting keeps its value and
 * counts with it. docs/reference/RESOURCES.md has the rules.
 */
@NullMarked
final class DedicatedSizes {
  private static final long MIB = 1 << 20;
  private static final long GIB = 1 << 30;
  private static final long POOL_STEP = 128 * MIB;

  /** No role has more heap for its data, and those with less need it for the JVM itself. */
  private static final long BYTES_PER_PROCESS = 640 * MIB;

  private static final long MAX_PROCESS_HEAP = 2 * GIB;

  /** A start without a replica's memory scans this much redo. */
  private static final long MAX_REDO_AGE = 4 * GIB;

  private static final long MEMORY_PER_CONNECTION = 16 * MIB;
  private static final int MAX_CONNECTIONS = 10_000;
  private static final long COPY_RATE_PER_PROCESSOR = 32 * MIB;
  private static final long MAX_COPY_RATE = GIB;

  private final HostPlan plan;
  private final boolean processes;
  private final Machine machine;
  private final Settings modest;
  private final int nodes;
  private final int disks;

  /** {@code processes}: whether each role gets a process of its own. */
  DedicatedSizes(HostPlan plan, boolean processes, Machine machine) {
    this.plan = plan;
    this.processes = processes;
    this.machine = machine;
    modest = plan.settings().withHostSizes(HostSizes.NONE);
    // A removed node can be added again without a restart of its host.
    nodes = plan.runs(Host.Role.DATABASE) ? Math.max(1, plan.nodes().size()) : 0;
    disks = plan.cluster().localChunkServers().size();
  }

  HostSizes choose() {
    long pool = modest.get(BUFFER_POOL_SIZE);
    if (nodes > 0 && !modest.isGiven(BUFFER_POOL_SIZE)) {
      for (long step = Long.highestOneBit(machine.memoryBytes()); step >= POOL_STEP; step /= 2) {
        pool += fits(modest.withHostSizes(sizesFor(pool + step))) ? step : 0;
      }
    }
    return sizesFor(pool);
  }

  private HostSizes sizesFor(long pool) {
    Map<String, String> texts = new LinkedHashMap<>();
    if (nodes > 0) {
      choose(texts, BUFFER_POOL_SIZE, pool);
      // A host's only node is either the primary or a replica, so both pools have the same memory.
      atLeastDefault(texts, REPLICA_BUFFER_POOL_SIZE, nodes == 1 ? pool : pool / 2);
      choose(
          texts,
          COLUMN_CACHE_SIZE,
          Math.max(pool / 8, Math.min(modest.get(COLUMN_CACHE_SIZE), 256 * MIB)));
      atLeastDefault(texts, REDO_AGE_MAX, redoAge(pool));
      atLeastDefault(
          texts,
          REDO_PENDING_MEMORY,
          Math.min(effective(texts, REDO_AGE_MAX), MAX_REDO_AGE) / 4 * 5);
    }
    if (processes) {
      atLeastDefault(
          texts, ProcessKeys.PROCESS_HEAP, Math.min(machine.memoryBytes() / 256, MAX_PROCESS_HEAP));
    }
    if ((nodes > 0 || plan.runs(Host.Role.PROXY)) && !modest.isGiven(ClientKeys.MAX_CONNECTIONS)) {
      texts.put(ClientKeys.MAX_CONNECTIONS.name(), String.valueOf(connections()));
    }
    if (disks > 0) {
      atLeastDefault(texts, VolumeKeys.COPY_RATE, copyRate());
    }
    return new HostSizes(texts);
  }

  private void choose(Map<String, String> texts, Setting<Long> setting, long bytes) {
    if (!modest.isGiven(setting)) {
      texts.put(setting.name(), Math.ceilDiv(bytes, MIB) + "M");
    }
  }

  private void atLeastDefault(Map<String, String> texts, Setting<Long> setting, long bytes) {
    choose(texts, setting, Math.max(bytes, effective(texts, setting)));
  }

  /** Some defaults follow the sizes that have been chosen so far. */
  private long effective(Map<String, String> texts, Setting<Long> setting) {
    return modest.withHostSizes(new HostSizes(Map.copyOf(texts))).get(setting);
  }

  /** Log mode flushes no pages, and a small volume or disk has no space for more redo. */
  private long redoAge(long pool) {
    long volume = Math.max(modest.volumeBytes(), modest.get(VolumeKeys.VOLUME_SIZE_MAX));
    long space = disks == 0 ? volume : Math.min(volume, machine.diskBytes() / disks);
    return plan.cluster().usesLog() ? 0 : Math.min(Math.min(pool / 8, space / 64), MAX_REDO_AGE);
  }

  private int connections() {
    int count =
        Math.clamp(machine.memoryBytes() / MEMORY_PER_CONNECTION / 100 * 100, 0, MAX_CONNECTIONS);
    int nodesPerProcess = processes ? 1 : Math.max(1, nodes);
    while (count > 0
        && DescriptorLimit.warning(machine.descriptors(), count, nodesPerProcess).isPresent()) {
      count -= 100;
    }
    return Math.max(count, modest.maxConnections());
  }

  /** The host's ChunkServers together leave half of the link to clients and replication. */
  private long copyRate() {
    long host =
        Math.min(
            COPY_RATE_PER_PROCESSOR * machine.processors(),
            machine.linkBytesPerSecond().orElse(Long.MAX_VALUE) / 2);
    return Math.min(host / disks, MAX_COPY_RATE);
  }

  /** A tenth of the memory remains for the kernel and for commands such as backups. */
  private boolean fits(Settings settings) {
    long primaryPool = settings.get(BUFFER_POOL_SIZE);
    long replicaPool = settings.get(REPLICA_BUFFER_POOL_SIZE);
    double pools = InheritedPages.peakBytes(primaryPool, replicaPool) + (nodes - 1.0) * replicaPool;
    double xengineBlocks = pools / 2;
    double hashes = 0.035 * primaryPool;
    double perNode = (double) settings.get(COLUMN_CACHE_SIZE) + settings.get(REDO_PENDING_MEMORY);
    double heaps =
        processes
            ? (double) processCount() * (settings.processHeap() + BYTES_PER_PROCESS)
                + (double) nodes * HostMemory.heapForPools(primaryPool + replicaPool)
            : machine.heapBytes() + BYTES_PER_PROCESS;
    return pools + xengineBlocks + hashes + nodes * perNode + heaps + blockMapBytes()
            <= 0.9 * machine.memoryBytes()
        && (processes || HostMemory.heapForPools((long) pools) <= machine.heapBytes());
  }

  /** The supervisor is one of them. */
  private int processCount() {
    return 1
        + nodes
        + disks
        + LogMemberSpec.local(plan.cluster()).size()
        + (plan.runs(Host.Role.POLARCTRL) ? 1 : 0)
        + (plan.runs(Host.Role.PROXY) ? 1 : 0)
        + (modest.switchDaemon() ? 1 : 0);
  }

  /** With full disks. ChunkServers refuse more data when their maps reach half of the memory. */
  private long blockMapBytes() {
    return Math.min(
        machine.diskBytes() / StorageLimits.BLOCK_BYTES * BlockTable.MEMORY_PER_BLOCK,
        machine.memoryBytes() / 2);
  }
}
