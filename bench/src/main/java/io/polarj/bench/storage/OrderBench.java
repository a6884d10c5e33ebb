package io.polarj.bench.storage;

import io.polarj.bench.storage.DisturbedNetwork.Disturbance;
import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.platform.disk.DeviceMode;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.CodecRegistry;
import io.polarj.platform.net.Network;
import io.polarj.platform.net.TcpNetwork;
import io.polarj.platform.net.TcpSettings;
import io.polarj.storage.chunkserver.PeerCodec;
import io.polarj.storage.protocol.codec.StorageCodec;
import io.polarj.storage.raft.RaftSettings;
import io.polarj.storage.raft.message.RaftCodec;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.HdrHistogram.Histogram;

/**
 * Compares ParallelRaft with the same code in strict order, using 4 KiB writes to one chunk with
 * three replicas. The scenarios delay messages between the servers by 0.5 ms, or stall them for 5
 * ms, with or without head-of-line blocking.
 *
 * <p>Usage: {@code OrderBench DIRECTORY ROUNDS SECONDS PORT file|uring|memory SCENARIOS}. Port 0
 * replaces TCP with in-process calls, and {@code memory} uses disks without system calls ({@link
 * MemoryDisk}). Both save CPU and so allow more messages in flight. SCENARIOS is a regular
 * expression that selects rows.
 *
 * <p>After JIT warm-up, the two modes alternate in every round, on separate disks. Each cell is the
 * median of the rounds.
 */
public final class OrderBench {
  private static final long CLUSTER = 5;
  private static final long SPAN_BYTES = 64L << 20;
  private static final int SIZE = 4096;
  static final int[] DEPTHS = {1, 4, 16, 32};
  private static final long DELAY_NANOS = 500_000;
  private static final long LATE_NANOS = 5_000_000;
  private static final int IN_PROCESS = 1024;
  private static final long WARM_UP_NANOS = 300_000_000L;

  /** Keeps JIT compilation out of the first measurements. */
  private static final long COMPILE_NANOS = 5_000_000_000L;

  record Scenario(String name, Disturbance disturbance) {}

  static final List<Scenario> SCENARIOS =
      List.of(
          new Scenario("no delay", new Disturbance(1, 0, 0, false, false)),
          new Scenario("all delayed", new Disturbance(1, 1000, DELAY_NANOS, false, false)),
          new Scenario(
              "half delayed, reordered", new Disturbance(1, 500, DELAY_NANOS, true, false)),
          new Scenario("1% stall a connection", new Disturbance(1, 10, LATE_NANOS, false, false)),
          new Scenario(
              "1% stall one of 4 connections", new Disturbance(4, 10, LATE_NANOS, false, false)),
          new Scenario("1% stall, reordered", new Disturbance(1, 10, LATE_NANOS, true, false)),
          new Scenario(
              "1% stall, reordered, unbatched", new Disturbance(1, 10, LATE_NANOS, true, true)));

  /** Delays messages between servers, but not those of the client. */
  private record Disturbed(StorageStack.Wiring real, Disturbance disturbance)
      implements StorageStack.Wiring {
    @Override
    public Address address(int node) {
      return real.address(node);
    }

    @Override
    public Network network(int node, ThreadLoop loop) {
      Network network = real.network(node, loop);
      return node == 0 ? network : new DisturbedNetwork(network, loop, disturbance, node);
    }
  }

  private record Tcp(int port) implements StorageStack.Wiring {
    @Override
    public Address address(int node) {
      return new Address("127.0.0.1", port + node);
    }

    @Override
    public Network network(int node, ThreadLoop loop) {
      CodecRegistry codecs =
          new CodecRegistry(new StorageCodec(), new RaftCodec(), new PeerCodec());
      return new TcpNetwork(loop, codecs, TcpSettings.forCluster(CLUSTER));
    }
  }

  private OrderBench() {}

  /** See the class comment for the arguments. */
  public static void main(String[] arguments) throws Exception {
    Path directory = Files.createTempDirectory(Path.of(arguments[0]), "order-bench");
    int rounds = Integer.parseInt(arguments[1]);
    long nanos = (long) (Double.parseDouble(arguments[2]) * 1e9);
    int port = Integer.parseInt(arguments[3]);
    StorageStack.Disks disks =
        arguments[4].equals("memory")
            ? MemoryDisk::new
            : StorageStack.Disks.of(DeviceMode.parse(arguments[4]));
    Predicate<String> wanted = Pattern.compile(arguments[5]).asPredicate();
    printHead();
    try {
      for (Scenario scenario : SCENARIOS) {
        if (wanted.test(scenario.name)) {
          compare(scenario, directory, rounds, nanos, port, disks);
        }
      }
    } finally {
      Directories.delete(directory);
    }
    System.out.printf(
        "%nmedians of %d rounds of %.1f s; load average %.1f%n",
        rounds, nanos / 1e9, ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage());
    System.exit(0);
  }

  static void printHead() {
    System.out.println(
        "| between servers | depth | parallel: writes/s | p50 us | p99 us | strict: writes/s"
            + " | p50 us | p99 us | parallel / strict |");
    System.out.println("|---|---|---|---|---|---|---|---|---|");
  }

  private static void compare(
      Scenario scenario, Path directory, int rounds, long nanos, int port, StorageStack.Disks disks)
      throws Exception {
    RaftSettings parallel = RaftSettings.DEFAULT.withElectionMillis(4000); // no server fails here
    RaftSettings strict = parallel.with(builder -> builder.inOrder = true);
    Path one = Files.createTempDirectory(directory, "parallel");
    Path two = Files.createTempDirectory(directory, "strict");
    try (StorageStack first = new StorageStack(one, disks, 1, wiring(scenario, port), parallel);
        StorageStack second =
            new StorageStack(two, disks, 1, wiring(scenario, port + 10), strict)) {
      measure(first.volume(), DEPTHS[DEPTHS.length - 1], COMPILE_NANOS);
      measure(second.volume(), DEPTHS[DEPTHS.length - 1], COMPILE_NANOS);
      for (int depth : DEPTHS) {
        List<long[]> inParallel = new ArrayList<>();
        List<long[]> inOrder = new ArrayList<>();
        for (int round = 0; round < rounds; round++) {
          inParallel.add(measure(first.volume(), depth, nanos));
          inOrder.add(measure(second.volume(), depth, nanos));
        }
        print(scenario.name, depth, median(inParallel), median(inOrder));
      }
    }
    Directories.delete(one);
    Directories.delete(two);
  }

  private static StorageStack.Wiring wiring(Scenario scenario, int port) {
    StorageStack.Wiring real = port < IN_PROCESS ? StorageStack.inProcess() : new Tcp(port);
    return new Disturbed(real, scenario.disturbance);
  }

  private static long[] measure(PolarSwitch volume, int depth, long nanos) throws Exception {
    try (Arena arena = Arena.ofShared()) {
      MemorySegment memory = arena.allocate((long) depth * SIZE, SIZE);
      ClosedLoop load =
          new ClosedLoop(
              SPAN_BYTES,
              SIZE,
              depth,
              (offset, slot, done) ->
                  volume.write(offset, memory.asSlice((long) slot * SIZE, SIZE), done));
      load.run(WARM_UP_NANOS);
      return figures(load.run(nanos), nanos);
    }
  }

  /** Returns writes per second, and the median and 99th percentile latency in microseconds. */
  static long[] figures(Histogram latency, long nanos) {
    return new long[] {
      latency.getTotalCount() * 1_000_000_000L / nanos,
      latency.getValueAtPercentile(50) / 1000,
      latency.getValueAtPercentile(99) / 1000
    };
  }

  private static long[] median(List<long[]> rounds) {
    List<long[]> sorted = new ArrayList<>(rounds);
    sorted.sort((a, b) -> Long.compare(a[0], b[0]));
    return sorted.get(sorted.size() / 2);
  }

  static void print(String scenario, int depth, long[] parallel, long[] strict) {
    System.out.printf(
        "| %s | %d | %d | %d | %d | %d | %d | %d | %.2f |%n",
        scenario,
        depth,
        parallel[0],
        parallel[1],
        parallel[2],
        strict[0],
        strict[1],
        strict[2],
        (double) parallel[0] / strict[0]);
  }
}
