package io.polarj.bench.storage;

import io.polarj.bench.storage.StorageStack.Loops;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.volume.Mkfs;
import io.polarj.pfs.volume.MkfsOptions;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.disk.DeviceMode;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.loop.ThreadLoop;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Measures a volume with many files: the rate of concurrent creation, the heap per file, and the
 * mount time.
 *
 * <p>Arguments: directory, files, threads, {@code file} or {@code uring}.
 */
public final class ScaleBench {
  private static final int PER_DIRECTORY = 1000;
  private static final int BLOCK_BYTES = 1 << 20;

  private ScaleBench() {}

  /** See the class comment for the arguments. */
  public static void main(String[] args) throws Exception {
    if (args.length != 4) {
      throw new IllegalArgumentException("usage: directory files threads file|uring");
    }
    Path directory = Files.createTempDirectory(Path.of(args[0]), "scale-bench");
    int files = Integer.parseInt(args[1]);
    try (ThreadLoop loop = ThreadLoop.start("lock");
        StorageStack stack = new StorageStack(directory, DeviceMode.parse(args[3]), Loops.ONE, 4)) {
      MkfsOptions options = MkfsOptions.forVolume(stack.volume().size(), files * 9L / 8);
      Mkfs.run(stack.volume(), options.withBlocksOf(BLOCK_BYTES), 7, 0);
      run(stack, loop, files, Integer.parseInt(args[2]));
    } finally {
      Directories.delete(directory);
    }
  }

  private static void run(StorageStack stack, ThreadLoop loop, int files, int threads)
      throws Exception {
    long before = usedMemory();
    try (PfsVolume volume = PfsBench.mount(stack.volume(), loop)) {
      long begun = System.nanoTime();
      create(volume, files, threads);
      double seconds = secondsSince(begun);
      System.out.printf(
          "%d files created by %d threads in %.1f s, %.0f per second%n",
          files, threads, seconds, files / seconds);
      System.out.printf("heap of the writer: %d bytes per file%n", (usedMemory() - before) / files);
      mountReadOnly(stack, "read-only, replaying the active writer's journal", files);
      begun = System.nanoTime();
      volume.readdir("/d0");
      System.out.printf("list of %d names: %.1f ms%n", PER_DIRECTORY, secondsSince(begun) * 1000);
      begun = System.nanoTime();
      volume.grow(); // a no-op that measures a call under the lock
      System.out.printf("a call that changes nothing: %.2f ms%n", secondsSince(begun) * 1000);
    }
  }

  private static void create(FileSystem volume, int files, int threads) throws Exception {
    AtomicReference<IOException> failure = new AtomicReference<>();
    List<Thread> running = new ArrayList<>();
    for (int t = 0; t < threads; t++) {
      int thread = t;
      running.add(
          Thread.ofPlatform()
              .start(() -> {
                try {
                  for (int d = thread; d < files / PER_DIRECTORY; d += threads) {
                    volume.mkdir("/d" + d);
                    for (int f = 0; f < PER_DIRECTORY; f++) {
                      volume
                          .open("/d" + d + "/file" + f, Set.of(OpenMode.WRITE, OpenMode.CREATE))
                          .close();
                    }
                  }
                } catch (IOException e) {
                  failure.set(e);
                }
              }));
    }
    for (Thread thread : running) {
      thread.join();
    }
    if (failure.get() != null) {
      throw failure.get();
    }
  }

  private static void mountReadOnly(StorageStack stack, String how, int files) throws Exception {
    long begun = System.nanoTime();
    try (PfsVolume reader = PfsVolume.mountReadOnly(stack.reader(), SystemClock.INSTANCE)) {
      double seconds = secondsSince(begun);
      long visible = reader.space().files();
      if (visible < files) {
        throw new IOException("the reader sees " + visible + " files");
      }
      System.out.printf("mounted %s: %.2f s%n", how, seconds);
    }
  }

  private static double secondsSince(long begun) {
    return (System.nanoTime() - begun) / 1e9;
  }

  private static long usedMemory() {
    System.gc();
    Runtime runtime = Runtime.getRuntime();
    return runtime.totalMemory() - runtime.freeMemory();
  }
}
