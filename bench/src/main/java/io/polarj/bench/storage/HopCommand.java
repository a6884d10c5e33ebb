package io.polarj.bench.storage;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.polarswitch.FencedDevice;
import io.polarj.server.config.StartException;
import io.polarj.testbed.site.RoleJvm;
import io.polarj.testbed.site.Workspace;
import io.polarj.testbed.storage.StorageCluster;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code polarj bench hop}: measures the latency that the PolarSwitch daemon's shared memory adds,
 * compared with an in-process PolarSwitch. Both paths lead to the same volume and are measured
 * alternately. Like database threads, the clients wait for each request, write freshly modified
 * buffers and inspect the data they read, so both paths must move data between cores.
 */
@Command(
    name = "hop",
    mixinStandardHelpOptions = true,
    description = "Measure requests with and without the PolarSwitch daemon.")
public final class HopCommand implements Callable<Integer> {
  private static final long CHUNK_BYTES = 64L << 20;
  private static final long VOLUME_BYTES = 4 * CHUNK_BYTES;
  private static final int SPAN_BYTES = 8 << 20;
  private static final int CACHE_LINE_BYTES = 64;
  private static final long WARM_UP_NANOS = 1_000_000_000L;

  @Mixin private Workspace.OnLoopback workspace = new Workspace.OnLoopback();

  @Option(
      names = "--rounds",
      defaultValue = "5",
      paramLabel = "N",
      description = "Number of rounds (default: 5).")
  private int rounds;

  @Option(
      names = "--seconds",
      defaultValue = "1",
      paramLabel = "SECONDS",
      description = "Seconds per measurement (default: 1).")
  private double seconds;

  @Option(
      names = "--depths",
      split = ",",
      defaultValue = "1,8",
      paramLabel = "N",
      description = "Numbers of concurrent client threads to measure (default: ${DEFAULT-VALUE}).")
  private List<Integer> depths;

  @Option(
      names = "--pause",
      defaultValue = "0",
      paramLabel = "MICROS",
      description =
          "Mean pause between a thread's requests in microseconds, to avoid saturating"
              + " the CPUs (default: 0).")
  private int pauseMicros;

  private final LongAdder clientSleeps = new LongAdder();
  private RoleJvm polarSwitch;

  /**
   * {@code p10} is the percentile that machine load affects least. {@code sleeps} is the number of
   * voluntary context switches per request, in client and daemon.
   */
  private record Figure(
      long p10, long p50, long p99, double perSecond, double cpuMicros, double sleeps) {}

  /** One row: the workload and its results on both paths, per round. */
  private record Cell(
      boolean write, int bytes, int depth, List<Figure> direct, List<Figure> daemon) {}

  @Override
  public Integer call() throws IOException, InterruptedException {
    var layout = new StorageCluster.Layout(StorageCluster.MIN_SERVERS, VOLUME_BYTES, CHUNK_BYTES);
    StorageCluster.measure(
        workspace,
        layout,
        Map.of(),
        cluster -> {
          cluster.start();
          polarSwitch = cluster.polarSwitch();
          try (FencedDevice daemon = cluster.openThroughDaemon()) {
            run(new DeviceIo(cluster.volume().device()), new DeviceIo(daemon));
          }
        });
    return 0;
  }

  private void run(DeviceIo direct, DeviceIo daemon) throws IOException, InterruptedException {
    for (long at = 0; at < 4L * SPAN_BYTES; at += 1 << 20) {
      direct.writeBytes(place(at), new byte[1 << 20]);
    }
    List<Cell> cells = new ArrayList<>();
    for (int bytes : new int[] {4096, 16_384}) {
      for (boolean write : new boolean[] {true, false}) {
        for (int depth : depths) {
          cells.add(new Cell(write, bytes, depth, new ArrayList<>(), new ArrayList<>()));
        }
      }
    }
    for (int round = 0; round < rounds; round++) {
      for (Cell cell : cells) {
        boolean directFirst = round % 2 == 0;
        for (int turn = 0; turn < 2; turn++) {
          boolean isDirect = directFirst == (turn == 0);
          (isDirect ? cell.direct() : cell.daemon()).add(measure(isDirect ? direct : daemon, cell));
        }
      }
    }
    print(cells);
  }

  /** Spreads the span over the start of every chunk. */
  private static long place(long at) {
    return at / SPAN_BYTES * CHUNK_BYTES + at % SPAN_BYTES;
  }

  private Figure measure(DeviceIo io, Cell cell) throws IOException, InterruptedException {
    if (cell.daemon().isEmpty() || cell.direct().isEmpty()) { // warm up only in the first round
      load(io, cell, WARM_UP_NANOS);
    }
    long cpu = cpuNanos();
    long sleeps = sleeps();
    long begun = System.nanoTime();
    Histogram times = load(io, cell, (long) (seconds * 1e9));
    double elapsed = System.nanoTime() - begun;
    return new Figure(
        times.getValueAtPercentile(10) / 1_000,
        times.getValueAtPercentile(50) / 1_000,
        times.getValueAtPercentile(99) / 1_000,
        times.getTotalCount() / elapsed * 1e9,
        (cpuNanos() - cpu) / 1e3 / times.getTotalCount(),
        (double) (sleeps() - sleeps) / times.getTotalCount());
  }

  /**
   * Counts the voluntary context switches of both processes' live threads and of finished clients.
   */
  private long sleeps() throws IOException {
    long all = clientSleeps.sum();
    for (long pid : new long[] {ProcessHandle.current().pid(), polarSwitch.handle().pid()}) {
      try (Stream<Path> threads = Files.list(Path.of("/proc/" + pid + "/task"))) {
        for (Path thread : threads.toList()) {
          all += sleeps(thread);
        }
      }
    }
    return all;
  }

  private static long sleeps(Path thread) throws IOException {
    String name = "voluntary_ctxt_switches:";
    try {
      for (String line : Files.readAllLines(thread.resolve("status"))) {
        if (line.startsWith(name)) {
          return Long.parseLong(line.substring(name.length()).strip());
        }
      }
    } catch (IOException e) {
      if (Files.exists(thread)) {
        throw e;
      }
    }
    return 0; // the thread has exited
  }

  private long cpuNanos() {
    return ProcessHandle.current().info().totalCpuDuration().orElseThrow().toNanos()
        + polarSwitch.cpuNanos();
  }

  private Histogram load(DeviceIo io, Cell cell, long nanos) throws InterruptedException {
    ConcurrentHistogram times = new ConcurrentHistogram(3);
    ConcurrentLinkedQueue<IOException> failures = new ConcurrentLinkedQueue<>();
    List<Thread> threads = new ArrayList<>();
    long end = System.nanoTime() + nanos;
    for (int number = 0; number < cell.depth(); number++) {
      int own = number;
      threads.add(
          Thread.ofPlatform()
              .start(() -> {
                try {
                  runClient(io, cell, own, end, times);
                  clientSleeps.add(sleeps(Path.of("/proc/thread-self")));
                } catch (IOException e) {
                  failures.add(e);
                }
              }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    if (!failures.isEmpty()) {
      throw new StartException("a request failed: " + failures.peek().getMessage());
    }
    return times;
  }

  /** Each thread uses its own pages, so concurrent writes do not overlap. */
  private void runClient(DeviceIo io, Cell cell, int own, long end, Histogram times)
      throws IOException {
    MemorySegment page = Arena.ofAuto().allocate(cell.bytes(), 4096).fill((byte) own);
    Random random = new Random(own + 7);
    int pages = 4 * SPAN_BYTES / cell.bytes() / cell.depth();
    for (long begun = System.nanoTime(); begun < end; ) {
      long offset = place((random.nextInt(pages) * (long) cell.depth() + own) * cell.bytes());
      if (cell.write()) {
        page.fill((byte) random.nextInt());
        begun = System.nanoTime();
        io.write(offset, page);
      } else {
        begun = System.nanoTime();
        io.read(offset, page);
        verifyPage(page);
      }
      times.recordValue(System.nanoTime() - begun);
      if (pauseMicros > 0) {
        LockSupport.parkNanos(random.nextLong(2_000L * pauseMicros));
      }
    }
  }

  /** Checks that each 4 KiB block consists of one repeated byte, as every write does. */
  private static void verifyPage(MemorySegment page) throws IOException {
    for (long at = 0; at < page.byteSize(); at += CACHE_LINE_BYTES) {
      byte first = page.get(ValueLayout.JAVA_BYTE, at / 4096 * 4096);
      if (page.get(ValueLayout.JAVA_BYTE, at) != first) {
        throw new IOException("a read returned a page that was never written");
      }
    }
  }

  private static void print(List<Cell> cells) {
    System.out.println(
        "| request | threads | p50 us, direct | daemon | added p50 us (95 % sure) | added p10 us"
            + " | p99, direct | daemon | per second, direct | daemon | CPU us, direct | daemon"
            + " | sleeps, direct | daemon |");
    System.out.println("|---|---|---|---|---|---|---|---|---|---|---|---|---|---|");
    for (Cell cell : cells) {
      System.out.printf(
          "| %s %d KiB | %d | %.0f | %.0f | %s |" + " %.0f |".repeat(7) + " %.1f | %.1f |%n",
          cell.write() ? "write" : "read",
          cell.bytes() >> 10,
          cell.depth(),
          median(cell.direct(), Figure::p50),
          median(cell.daemon(), Figure::p50),
          added(cell, Figure::p50).withInterval(),
          added(cell, Figure::p10).median(),
          median(cell.direct(), Figure::p99),
          median(cell.daemon(), Figure::p99),
          median(cell.direct(), Figure::perSecond),
          median(cell.daemon(), Figure::perSecond),
          median(cell.direct(), Figure::cpuMicros),
          median(cell.daemon(), Figure::cpuMicros),
          median(cell.direct(), Figure::sleeps),
          median(cell.daemon(), Figure::sleeps));
    }
  }

  private static Sample added(Cell cell, ToDoubleFunction<Figure> which) {
    return Sample.of(cell.direct(), cell.daemon(), which, (direct, daemon) -> daemon - direct);
  }

  private static double median(List<Figure> figures, ToDoubleFunction<Figure> which) {
    return Sample.of(figures.stream().mapToDouble(which).toArray()).median();
  }
}
