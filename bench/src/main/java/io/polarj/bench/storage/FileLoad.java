package io.polarj.bench.storage;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;

/** Times the operations of {@link TransferBench}, and checks the data that they read. */
final class FileLoad {

  private static final int PAGE = 4096;
  private static final int CACHE_LINE = 64;

  /** The throughput of all threads together, and the latency of one operation in microseconds. */
  record Figure(double perSecond, double median, double p99) {}

  @FunctionalInterface
  interface Step {
    void run(int thread, long number) throws IOException;
  }

  private FileLoad() {}

  /** Checks that each page consists of one repeated byte, as it was written. */
  static void verifyPages(MemorySegment read) throws IOException {
    for (long at = 0; at < read.byteSize(); at += CACHE_LINE) {
      if (read.get(ValueLayout.JAVA_BYTE, at) != read.get(ValueLayout.JAVA_BYTE, at & -PAGE)) {
        throw new IOException("a read returned a page that was never written");
      }
    }
  }

  /** Repeats the step on each thread until the time is up. */
  static Figure run(int threads, long nanos, Step step) throws IOException {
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
                  for (long n = 0; before - begun < nanos; n++) {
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
