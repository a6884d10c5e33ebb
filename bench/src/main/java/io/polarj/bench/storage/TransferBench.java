package io.polarj.bench.storage;

import io.polarj.bench.storage.FileLoad.Figure;
import io.polarj.bench.storage.FileTarget.OpenFile;
import io.polarj.pfs.mount.ClusterAddress;
import io.polarj.pfs.mount.RemoteVolume;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.NullMarked;

/**
 * Measures reads and durable overwrites of one file system, for {@code bench/file-systems.sh}. The
 * jobs divide 64 files among them, because a kernel may serialize the writes to one file.
 *
 * <p>Arguments: {@code NAME MILLIS WARMUP_MILLIS KIND PATH}. KIND is {@code local} for a directory
 * that needs fdatasync, {@code remote} for a mount that caches nothing, or {@code library} for the
 * volume {@code bench} of the cluster with that data directory. Each line of the output has NAME,
 * the order, the operation, KiB, jobs, requests per second, and the median and p99 in µs.
 */
@NullMarked
public final class TransferBench {
  private static final int FILES = 64;
  private static final int FILE_BYTES = 4 << 20;
  private static final int[] KIB = {4, 64, 1024};
  private static final int[] JOBS = {1, 4, 16, FILES};

  private record Load(boolean sequential, boolean write, int kib, int jobs) {}

  private final List<OpenFile> files = new ArrayList<>();
  private final MemorySegment buffers = Arena.ofAuto().allocate((long) FILES << 20, 4096);

  private TransferBench() {}

  public static void main(String[] arguments) throws IOException {
    if (arguments.length != 5) {
      throw new IllegalArgumentException("usage: NAME MILLIS WARMUP_MILLIS KIND PATH");
    }
    String name = arguments[0];
    Duration time = Duration.ofMillis(Long.parseLong(arguments[1]));
    Duration warmup = Duration.ofMillis(Long.parseLong(arguments[2]));
    Path path = Path.of(arguments[4]);
    switch (arguments[3]) {
      case "local" -> measure(name, FileTarget.directory(path, true), time, warmup, System.out);
      case "remote" -> measure(name, FileTarget.directory(path, false), time, warmup, System.out);
      case "library" -> {
        ClusterAddress cluster = ClusterAddress.ofDataDirectory(path);
        try (RemoteVolume volume =
            RemoteVolume.readWrite("bench", cluster, RemoteVolume.tcp(cluster), name, false)) {
          measure(name, FileTarget.library(volume.fileSystem()), time, warmup, System.out);
        }
      }
      default -> throw new IllegalArgumentException("unknown kind " + arguments[3]);
    }
  }

  /** Each load runs twice, and the first pass is the warm-up. */
  static void measure(
      String name, FileTarget target, Duration time, Duration warmup, PrintStream out)
      throws IOException {
    TransferBench bench = new TransferBench();
    try {
      bench.createFiles(target);
      for (Load load : loads()) {
        bench.run(load, warmup);
      }
      for (Load load : loads()) {
        Figure figure = bench.run(load, time);
        out.printf(
            Locale.ROOT,
            "%s %s %s %d %d %.1f %.0f %.0f%n",
            name,
            load.sequential ? "sequential" : "random",
            load.write ? "write" : "read",
            load.kib,
            load.jobs,
            figure.perSecond(),
            figure.median(),
            figure.p99());
      }
    } finally {
      for (OpenFile file : bench.files) {
        file.close();
      }
    }
  }

  private static List<Load> loads() {
    List<Load> loads = new ArrayList<>();
    for (boolean write : List.of(true, false)) {
      for (boolean sequential : List.of(false, true)) {
        for (int kib : KIB) {
          for (int jobs : JOBS) {
            loads.add(new Load(sequential, write, kib, jobs));
          }
        }
      }
    }
    return loads;
  }

  private void createFiles(FileTarget target) throws IOException {
    for (int number = 0; number < FILES; number++) {
      files.add(target.open("/file-" + number, true));
      files.getLast().write(0, buffers.asSlice(0, FILE_BYTES).fill((byte) 1));
    }
  }

  private Figure run(Load load, Duration time) throws IOException {
    int bytes = load.kib << 10;
    int perFile = FILE_BYTES / bytes;
    int perJob = FILES / load.jobs * perFile;
    return FileLoad.run(
        load.jobs,
        time.toNanos(),
        (job, step) -> {
          int own =
              load.sequential ? (int) (step % perJob) : ThreadLocalRandom.current().nextInt(perJob);
          int place = job * perJob + own;
          OpenFile file = files.get(place / perFile);
          long offset = (long) (place % perFile) * bytes;
          MemorySegment buffer = buffers.asSlice((long) job * bytes, bytes);
          if (load.write) {
            file.write(offset, buffer.fill((byte) (step | 1)));
          } else {
            file.read(offset, buffer);
            FileLoad.verifyPages(buffer);
          }
        });
  }
}
