package io.polarj.bench.storage;

import io.polarj.bench.storage.FileTarget.OpenFile;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/**
 * The timed operations of {@link PfsBench}. Each thread has its own part of the file, or its own
 * directory. Like a real program, it modifies the buffers that it writes and inspects the data that
 * it reads.
 */
final class FileLoad {
  static final long FILE_BYTES = 128L << 20;
  private static final int MIB = 1 << 20;
  private static final int PAGE = 4096;
  private static final int CACHE_LINE = 64;

  /** The throughput of all threads together, and the latency of one operation in microseconds. */
  record Figure(double perSecond, double median, double p99) {}

  @FunctionalInterface
  interface Step {
    void run(int thread, long number) throws IOException;
  }

  private final FileTarget target;
  private final String name;
  private final long nanos;
  private int directoriesCreated;

  /** {@code name} prefixes the file names, so that loads do not collide. */
  FileLoad(FileTarget target, String name, long nanos) {
    this.target = target;
    this.name = name;
    this.nanos = nanos;
  }

  /** Writes the file that {@link #transfer} uses. */
  void prepare() throws IOException {
    try (OpenFile file = target.open("/" + name, true);
        Arena arena = Arena.ofShared()) {
      MemorySegment page = arena.allocate(MIB, 4096).fill((byte) 7);
      for (long at = 0; at < FILE_BYTES; at += MIB) {
        file.write(at, page);
      }
    }
  }

  /** Reads or overwrites pages of the prepared file, randomly or sequentially. */
  Figure transfer(boolean write, int size, int threads, boolean inOrder) throws IOException {
    try (OpenFile file = target.open("/" + name, write);
        Arena arena = Arena.ofShared()) {
      MemorySegment memory = arena.allocate((long) threads * size, 4096).fill((byte) 9);
      long places = FILE_BYTES / size / threads;
      List<Random> random = new ArrayList<>();
      for (int i = 0; i < threads; i++) {
        random.add(new Random(i));
      }
      return run(
          threads,
          nanos,
          Long.MAX_VALUE,
          (thread, number) -> {
            long place = inOrder ? number % places : random.get(thread).nextLong(places);
            MemorySegment mine = memory.asSlice((long) thread * size, size);
            if (write) {
              file.write((place * threads + thread) * size, mine.fill((byte) number));
            } else {
              file.read((place * threads + thread) * size, mine);
              verifyPages(mine);
            }
          });
    }
  }

  /** Checks that each page consists of one repeated byte, as it was written. */
  static void verifyPages(MemorySegment read) throws IOException {
    for (long at = 0; at < read.byteSize(); at += CACHE_LINE) {
      if (read.get(ValueLayout.JAVA_BYTE, at) != read.get(ValueLayout.JAVA_BYTE, at & -PAGE)) {
        throw new IOException("a read returned a page that was never written");
      }
    }
  }

  /** Appends to a new file. */
  Figure append(int size) throws IOException {
    String path = "/" + name + "-grows";
    Figure figure;
    try (OpenFile file = target.open(path, true);
        Arena arena = Arena.ofShared()) {
      MemorySegment memory = arena.allocate(size, 4096).fill((byte) 5);
      figure = run(1, nanos, Long.MAX_VALUE, (thread, number) -> file.append(memory));
    }
    target.unlink(path);
    return figure;
  }

  /** Creates files until the time is up, then renames them, then unlinks them. */
  List<Figure> names(int threads) throws IOException {
    String[] directories = new String[threads];
    for (int i = 0; i < threads; i++) {
      directories[i] = "/" + name + "-" + directoriesCreated++;
      target.directory(directories[i]);
    }
    long[] created = new long[threads];
    Figure create =
        run(
            threads,
            nanos,
            Long.MAX_VALUE,
            (thread, number) -> {
              target.create(directories[thread] + "/f" + number);
              created[thread]++;
            });
    long common = Long.MAX_VALUE;
    for (long count : created) {
      common = Math.min(common, count);
    }
    Figure rename =
        run(
            threads,
            Long.MAX_VALUE / 2,
            common,
            (thread, number) ->
                target.rename(
                    directories[thread] + "/f" + number, directories[thread] + "/g" + number));
    Figure unlink =
        run(
            threads,
            Long.MAX_VALUE / 2,
            common,
            (thread, number) -> target.unlink(directories[thread] + "/g" + number));
    return List.of(create, rename, unlink);
  }

  /** Repeats the step on each thread until the time is up, or it has run that often. */
  static Figure run(int threads, long nanos, long maxSteps, Step step) throws IOException {
    Histogram histogram = new ConcurrentHistogram(3);
    AtomicReference<Exception> failure = new AtomicReference<>();
    long begun = System.nanoTime();
    List<Thread> running = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      int thread = i;
      running.add(
          Thread.ofPlatform()
              .start(() -> {
                try {
                  long before = System.nanoTime();
                  for (long n = 0; n < maxSteps && before - begun < nanos; n++) {
                    step.run(thread, n);
                    long now = System.nanoTime();
                    histogram.recordValue(now - before);
                    before = now;
                  }
                } catch (IOException | RuntimeException e) {
                  failure.compareAndSet(null, e);
                }
              }));
    }
    try {
      for (Thread thread : running) {
        thread.join();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
    if (failure.get() != null) {
      throw new IOException("the load failed: " + failure.get(), failure.get());
    }
    double seconds = (System.nanoTime() - begun) / 1e9;
    return new Figure(
        histogram.getTotalCount() / seconds,
        histogram.getValueAtPercentile(50) / 1000.0,
        histogram.getValueAtPercentile(99) / 1000.0);
  }
}
