package io.polarj.bench.storage;

import io.polarj.bench.storage.StorageStack.Loops;
import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.platform.disk.AlignedBuffers;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.BlockDevices;
import io.polarj.platform.disk.DeviceMode;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.loop.ThreadLoop;
import java.io.PrintStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CountDownLatch;
import org.HdrHistogram.Histogram;

/**
 * Measures the latency and throughput of the storage stack: random reads and writes through a
 * PolarSwitch to three ChunkServers in this JVM. The same run measures local O_DIRECT writes with
 * fdatasync as a baseline, and the CPU use of idle ChunkServers.
 *
 * <p>Arguments: directory, seconds per measurement, device mode ({@code file} or {@code uring}),
 * and {@code shared} or {@code own} loops. The output is a Markdown table.
 */
public final class StackBench {
  private static final int CHUNKS = 16;
  private static final long SPAN_BYTES = 256L << 20;
  private static final int[] SIZES = {4096, 16384};
  private static final int[] DEPTHS = {1, 8, 32};

  private final PrintStream out;
  private final long seconds;

  private StackBench(PrintStream out, long seconds) {
    this.out = out;
    this.seconds = seconds;
  }

  /** See the class comment for the arguments. */
  public static void main(String[] args) throws Exception {
    if (args.length != 4) {
      throw new IllegalArgumentException("usage: directory seconds file|uring shared|own");
    }
    Path directory = Files.createTempDirectory(Path.of(args[0]), "stack-bench");
    DeviceMode mode = DeviceMode.parse(args[2]);
    StackBench bench = new StackBench(System.out, Long.parseLong(args[1]));
    bench.out.println("| what | bytes | depth | per second | median us | p99 us | max us |");
    bench.out.println("|---|---|---|---|---|---|---|");
    try {
      bench.local(directory, mode);
      bench.stack(directory, mode, args[3].equals("shared") ? Loops.ONE : Loops.ALL_APART);
    } finally {
      Directories.delete(directory);
    }
  }

  private void local(Path directory, DeviceMode mode) throws Exception {
    try (ThreadLoop loop = ThreadLoop.start("local")) {
      BlockDevice device = BlockDevices.open(directory.resolve("local"), SPAN_BYTES, loop, mode);
      ByteBuffer buffer = AlignedBuffers.allocate(16384);
      for (int size : SIZES) {
        run(
            "local write + fdatasync",
            size,
            1,
            (offset, slot, done) ->
                loop.execute(() ->
                    device.write(
                        offset,
                        buffer.slice(0, size),
                        error -> device.flush(end -> done.completed(end)))));
      }
      device.close();
    }
  }

  private void stack(Path directory, DeviceMode mode, Loops apart) throws Exception {
    try (StorageStack stack = new StorageStack(directory, mode, apart, CHUNKS);
        Arena arena = Arena.ofShared()) {
      PolarSwitch volume = stack.volume();
      MemorySegment memory = arena.allocate(32 * 16384, 4096);
      for (int size : SIZES) {
        for (int depth : DEPTHS) {
          run(
              "write",
              size,
              depth,
              (offset, slot, done) ->
                  volume.write(place(offset), memory.asSlice(slot * 16384L, size), done));
          run(
              "read",
              size,
              depth,
              (offset, slot, done) ->
                  volume.read(place(offset), memory.asSlice(slot * 16384L, size), done));
        }
      }
      idle();
    }
  }

  /** Spreads the span over all chunks. */
  private static long place(long offset) {
    long part = SPAN_BYTES / CHUNKS;
    return offset / part * StorageStack.CHUNK_BYTES + offset % part;
  }

  private void idle() throws Exception {
    CountDownLatch over = new CountDownLatch(1);
    var system =
        (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
    long cpu = system.getProcessCpuTime();
    long since = System.nanoTime();
    over.await(Math.max(5, seconds), java.util.concurrent.TimeUnit.SECONDS);
    double share = (double) (system.getProcessCpuTime() - cpu) / (System.nanoTime() - since);
    out.printf("| idle, %d chunks x 3: %.1f %% of a core | | | | | | |%n", CHUNKS, 100 * share);
  }

  private void run(String what, int size, int depth, ClosedLoop.Operation operation)
      throws Exception {
    ClosedLoop load = new ClosedLoop(SPAN_BYTES, size, depth, operation);
    load.run(1_500_000_000L);
    Histogram histogram = load.run(seconds * 1_000_000_000L);
    out.printf(
        "| %s | %d | %d | %d | %d | %d | %d |%n",
        what,
        size,
        depth,
        histogram.getTotalCount() / seconds,
        histogram.getValueAtPercentile(50) / 1000,
        histogram.getValueAtPercentile(99) / 1000,
        histogram.getMaxValue() / 1000);
  }
}
