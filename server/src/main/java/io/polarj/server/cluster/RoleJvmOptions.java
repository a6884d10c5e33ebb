package io.polarj.server.cluster;

import io.polarj.logstore.page.PageSettings;
import io.polarj.server.config.HostMemory;
import io.polarj.server.config.Settings;
import io.polarj.storage.store.DiskOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * Chooses the heap, the collector and the compilers of a role that has a JVM to itself.
 *
 * @param logMembers the log nodes and page servers of this host
 * @param supervisorOptions the options of the JVM that starts the roles
 */
@NullMarked
record RoleJvmOptions(
    Settings settings, int logMembers, int processors, List<String> supervisorOptions) {
  /** Extra heap for a node or proxy: the copies made of a statement that fills a 64 MiB packet. */
  private static final long STATEMENT_HEAP_BYTES = 640L << 20;

  /** The serial collector costs the least CPU, but its pauses grow with the live objects. */
  private static final long MAX_SERIAL_HEAP_BYTES = 2L << 30;

  /** A ChunkServer's heap allows its disk to grow to this size, whatever the settings say. */
  private static final long GROWN_DISK_BYTES = 16L << 40;

  /**
   * What {@code bin/polarj} chose for this machine, or the operator in POLARJ_JAVA_OPTS. Additional
   * compiler threads are left out, because they would starve the other roles' collectors and loops.
   */
  private static final Pattern TUNING =
      Pattern.compile(
          "-XX:[+-]UseTransparentHugePages|-Xlog:pagesize=.*"
              + "|-XX:(FreqInlineSize|InlineSmallCode)=.*");

  private static final List<String> QUICK_COMPILER_ONLY =
      List.of("-XX:TieredStopAtLevel=1", "-XX:ReservedCodeCacheSize=160m");

  List<String> of(RoleSpec spec) {
    List<String> options = new ArrayList<>(memory(spec));
    if (isWorthOptimizing(spec)) {
      supervisorOptions.stream().filter(TUNING.asMatchPredicate()).forEach(options::add);
    } else {
      options.addAll(QUICK_COMPILER_ONLY);
    }
    return options;
  }

  /**
   * PolarCtrl would spend more time in the optimizing compiler than in its work. Log nodes and page
   * servers each compile the same code, which delays commits and failovers for minutes where they
   * far outnumber the processors.
   */
  private boolean isWorthOptimizing(RoleSpec spec) {
    return switch (spec) {
      case RoleSpec.PolarCtrl _ -> false;
      case RoleSpec.LogMember _ -> logMembers <= 2 * processors;
      case RoleSpec.ChunkServer _, RoleSpec.PolarSwitch _, RoleSpec.Node _, RoleSpec.Proxy _ ->
          true;
    };
  }

  private List<String> memory(RoleSpec spec) {
    boolean isNode = spec instanceof RoleSpec.Node;
    long pools =
        isNode
            ? settings.primaryEngine().bufferPoolBytes()
                + settings.replicaEngine().bufferPoolBytes()
            : 0;
    long base = settings.processHeap();
    long heap = base + dataHeap(spec) + HostMemory.heapForPools(pools);
    String limit = "-Xmx" + mebibytes(heap);
    String direct = "-XX:MaxDirectMemorySize=" + mebibytes(pools + base + (512L << 20));
    // Queries can fill half of a node's heap, and a serial collection of that outlasts its lease.
    return isNode || heap > MAX_SERIAL_HEAP_BYTES
        ? List.of(limit, direct, "-XX:+UseG1GC")
        : List.of(limit, direct, "-XX:+UseSerialGC", "-XX:MaxNewSize=" + mebibytes(base / 3));
  }

  private long dataHeap(RoleSpec spec) {
    return switch (spec) {
      case RoleSpec.ChunkServer _ ->
          DiskOptions.heapBytes(Math.max(settings.diskBytes(), GROWN_DISK_BYTES));
      case RoleSpec.LogMember _ -> 2 * PageSettings.DEFAULT.maxPendingBytes();
      case RoleSpec.Node _, RoleSpec.Proxy _ -> STATEMENT_HEAP_BYTES;
      case RoleSpec.PolarCtrl _, RoleSpec.PolarSwitch _ -> 0;
    };
  }

  private static String mebibytes(long bytes) {
    return (bytes >> 20) + "m";
  }
}
