package io.polarj.bench.storage;

import io.polarj.bench.storage.FileLoad.Figure;
import io.polarj.bench.storage.StorageStack.Loops;
import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.fuse.FuseMount;
import io.polarj.pfs.fuse.MountOptions;
import io.polarj.pfs.volume.FileExtent;
import io.polarj.pfs.volume.Mkfs;
import io.polarj.pfs.volume.MkfsOptions;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.pfs.volume.VolumeLocks;
import io.polarj.pfs.volume.lock.EpochFence;
import io.polarj.pfs.volume.lock.HostIdentity;
import io.polarj.pfs.volume.lock.LockRequest;
import io.polarj.pfs.volume.lock.LockSettings;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.disk.DeviceMode;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.fuse.FuseDevice;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.random.RandomStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.foreign.MemorySegment;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Measures the overhead of the file system. The same operations run on these targets: the raw
 * volume (three ChunkServers in this JVM), the library, the library through the shared memory of a
 * PolarSwitch daemon, the library with a primary's short-circuit reads, a read-only mount, FUSE,
 * and the host's file system on the same disk with fdatasync. The order of the targets is shuffled
 * for every row and round. The first table has the medians over the rounds. The second has the
 * median overhead of each target over the layer below it, measured in the same round.
 *
 * <p>Arguments: directory, rounds, milliseconds per measurement, device mode ({@code file} or
 * {@code uring}), and two regular expressions that select rows and targets. To add a target, add a
 * {@link #column}.
 */
public final class PfsBench {
  private static final int CHUNK_COUNT = 4;
  private static final String CHUNKS = "chunks";
  private static final String READ_ONLY = "read-only mount";
  private static final String NAMES = "create, rename, unlink";
  private static final String OVERWRITE = "overwrite 4 KiB, 1 thread";
  private static final RandomStream RANDOM = new RandomStream(System.nanoTime());

  private final long nanos;
  private final Predicate<String> wanted;
  private final Predicate<String> wantedTargets;
  private final Map<String, FileLoad> columns = new LinkedHashMap<>();
  private final Map<String, Map<String, List<Figure>>> figures = new LinkedHashMap<>();

  private record Transfer(String what, boolean write, int size, int threads, boolean inOrder) {}

  private PfsBench(long millis, Pattern lines, Pattern targets) {
    nanos = millis * 1_000_000;
    wanted = lines.asPredicate();
    wantedTargets = targets.asPredicate();
  }

  /** See the class comment for the arguments. */
  public static void main(String[] args) throws Exception {
    if (args.length != 6) {
      throw new IllegalArgumentException(
          "usage: directory rounds milliseconds file|uring rows targets");
    }
    Path directory = Files.createTempDirectory(Path.of(args[0]), "pfs-bench");
    try {
      new PfsBench(Long.parseLong(args[2]), Pattern.compile(args[4]), Pattern.compile(args[5]))
          .run(directory, Integer.parseInt(args[1]), DeviceMode.parse(args[3]));
    } finally {
      Directories.delete(directory);
    }
  }

  private void run(Path directory, int rounds, DeviceMode mode) throws Exception {
    Path mountPoint = Files.createDirectory(directory.resolve("mount"));
    Path local = Files.createDirectory(directory.resolve("local"));
    try (ThreadLoop loop = ThreadLoop.start("lock");
        StorageStack stack = new StorageStack(directory, mode, Loops.SERVERS_APART, CHUNK_COUNT);
        PfsVolume volume = format(stack.volume(), loop);
        HostSwitch host = new HostSwitch(stack, directory);
        PfsVolume throughDaemon = format(host.volume(), loop);
        PfsVolume shortCircuit = format(stack.newShortCircuitVolume(3), loop);
        PfsVolume reader = PfsVolume.mountReadOnly(stack.reader(), SystemClock.INSTANCE)) {
      FileLoad library = new FileLoad(FileTarget.library(volume), "bench-library", nanos);
      library.prepare();
      column(CHUNKS, bare(stack.volume(), volume.extents("/bench-library")));
      columns.put("library", library);
      column("library, daemon", FileTarget.library(throughDaemon));
      column("library, short-circuit", FileTarget.library(shortCircuit));
      String missing = FuseDevice.missing();
      if (missing == null) {
        FuseMount fuse =
            FuseMount.mount(
                volume, SystemClock.INSTANCE, "bench", mountPoint, MountOptions.DEFAULT);
        try (fuse) {
          column("FUSE", FileTarget.directory(mountPoint, false));
          measure(local, reader, rounds);
        }
      } else {
        System.out.println("without FUSE: " + missing);
        measure(local, reader, rounds);
      }
    }
  }

  private static PfsVolume format(VolumeDevice device, ThreadLoop loop) throws IOException {
    Mkfs.run(device, MkfsOptions.forVolume(device.size()), 7, SystemClock.INSTANCE.wallMillis());
    return mount(device, loop);
  }

  /** Mounts the volume as its only writer. */
  static PfsVolume mount(VolumeDevice device, ThreadLoop loop) throws IOException {
    return PfsVolume.mountReadWrite(
        device,
        VolumeLocks.acquire(
            device,
            loop,
            EpochFence.UNENFORCED,
            LockRequest.nonPreemptive(new HostIdentity(1, "bench"), LockSettings.DEFAULT),
            RANDOM),
        SystemClock.INSTANCE);
  }

  /** Accesses the extent of the library's file directly, bypassing the file system. */
  private static FileTarget bare(VolumeDevice device, List<FileExtent> file) throws IOException {
    if (file.size() != 1) {
      throw new IOException("the file must be a single extent: " + file);
    }
    DeviceIo io = new DeviceIo(device);
    long base = file.getFirst().volumeOffset();
    return new BareVolume() {
      @Override
      public void write(long offset, MemorySegment source) throws IOException {
        io.write(base + offset, source);
      }

      @Override
      public void read(long offset, MemorySegment target) throws IOException {
        io.read(base + offset, target);
      }
    };
  }

  private void column(String name, FileTarget target) {
    columns.put(name, new FileLoad(target, "bench-" + name.replace(' ', '-'), nanos));
  }

  private void measure(Path local, PfsVolume reader, int rounds) throws IOException {
    column("ext4", FileTarget.directory(local, true));
    columns.keySet().removeIf(wantedTargets.negate());
    for (FileLoad load : columns.values()) {
      load.prepare();
    }
    FileLoad readOnly = new FileLoad(FileTarget.library(reader), "bench-library", nanos);
    List<Map.Entry<String, FileLoad>> turns = new ArrayList<>(columns.entrySet());
    if (wantedTargets.test(READ_ONLY)) {
      turns.add(Map.entry(READ_ONLY, readOnly));
    }
    for (int round = 0; round < rounds; round++) {
      for (Transfer transfer : wantedTransfers()) {
        Collections.shuffle(turns);
        for (Map.Entry<String, FileLoad> column : turns) {
          if (!transfer.write() || column.getValue() != readOnly) {
            transfer(transfer, column.getKey(), column.getValue());
          }
        }
      }
      for (Map.Entry<String, FileLoad> column : columns.entrySet()) {
        if (!column.getKey().equals(CHUNKS) && wanted.test(NAMES)) {
          names(column.getKey(), column.getValue());
        }
      }
    }
    print(System.out);
    printAdded(System.out);
  }

  private List<Transfer> wantedTransfers() {
    return transfers().stream().filter(transfer -> wanted.test(transfer.what())).toList();
  }

  private static List<Transfer> transfers() {
    List<Transfer> all = new ArrayList<>();
    for (int size : new int[] {4096, 16384}) {
      for (int threads : new int[] {1, 8}) {
        String what = "%d KiB, %s".formatted(size >> 10, by(threads));
        all.add(new Transfer("overwrite " + what, true, size, threads, false));
        all.add(new Transfer("read " + what, false, size, threads, false));
      }
    }
    all.add(new Transfer("write 1 MiB in order", true, 1 << 20, 1, true));
    all.add(new Transfer("read 1 MiB in order", false, 1 << 20, 1, true));
    return all;
  }

  private static String by(int threads) {
    return threads == 1 ? "1 thread" : threads + " threads";
  }

  private void transfer(Transfer it, String column, FileLoad load) throws IOException {
    addFigure(it.what(), column, load.transfer(it.write(), it.size(), it.threads(), it.inOrder()));
    if (it.what().equals(OVERWRITE) && !column.equals(CHUNKS)) {
      addFigure(
          "append 4 KiB", column, load.append(4096)); // right after the overwrite, its baseline
    }
  }

  private void names(String column, FileLoad load) throws IOException {
    for (int threads : new int[] {1, 8}) {
      List<Figure> measured = load.names(threads);
      String by = ", " + by(threads);
      addFigure("create" + by, column, measured.get(0));
      addFigure("rename" + by, column, measured.get(1));
      addFigure("unlink" + by, column, measured.get(2));
    }
  }

  private void addFigure(String what, String column, Figure figure) {
    figures
        .computeIfAbsent(what, key -> new LinkedHashMap<>())
        .computeIfAbsent(column, key -> new ArrayList<>())
        .add(figure);
  }

  private void print(PrintStream out) {
    List<String> names = new ArrayList<>(columns.keySet());
    names.add(READ_ONLY);
    out.println("median us (per second)");
    out.println();
    out.println("| | " + String.join(" | ", names) + " |");
    out.println("|---|" + "---|".repeat(names.size()));
    figures.forEach((what, row) -> {
      StringBuilder line = new StringBuilder("| " + what + " |");
      for (String name : names) {
        line.append(' ').append(cell(row.get(name))).append(" |");
      }
      out.println(line);
    });
  }

  private void printAdded(PrintStream out) {
    out.println();
    out.println(
        "| | library to chunks, us | daemon to library, us | read-only to read-write, us |");
    out.println("|---|---|---|---|");
    for (Transfer transfer : wantedTransfers()) {
      Map<String, List<Figure>> row = figures.get(transfer.what());
      out.printf(
          "| %s | %s | %s | %s |%n",
          transfer.what(),
          added(row, CHUNKS, "library"),
          added(row, "library", "library, daemon"),
          transfer.write() ? "" : added(row, "library", READ_ONLY));
    }
    if (wanted.test(OVERWRITE)) {
      out.println();
      figures
          .get("append 4 KiB")
          .forEach((target, appends) ->
              out.printf(
                  "append in overwrites of 4 KiB, %s: %.2f%n",
                  target, inOverwrites(target, appends)));
    }
  }

  private static String added(Map<String, List<Figure>> row, String to, String by) {
    if (!row.containsKey(to) || !row.containsKey(by)) {
      return "";
    }
    return Sample.of(row.get(to), row.get(by), Figure::median, (base, all) -> all - base)
        .withInterval();
  }

  private double inOverwrites(String target, List<Figure> appends) {
    return Sample.of(
            figures.get(OVERWRITE).get(target),
            appends,
            Figure::median,
            (overwrite, append) -> append / overwrite)
        .median();
  }

  private static String cell(List<Figure> rounds) {
    if (rounds == null) {
      return "";
    }
    List<Figure> sorted = new ArrayList<>(rounds);
    sorted.sort(Comparator.comparingDouble(Figure::median));
    Figure middle = sorted.get(sorted.size() / 2);
    return "%.0f (%.0f)".formatted(middle.median(), middle.perSecond());
  }
}
