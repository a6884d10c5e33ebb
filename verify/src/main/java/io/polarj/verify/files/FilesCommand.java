// polarj bench files: checks random file operations in any directory against a model.
package io.polarj.verify.files;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
    name = "files",
    mixinStandardHelpOptions = true,
    description = {
      "Exercise a directory with random file operations and compare with a model.",
      "Exit code 1 when a file differs from the model."
    })
public final class FilesCommand implements Callable<Integer> {
  @Parameters(paramLabel = "DIR", description = "An existing directory on the file system to test.")
  private Path directory;

  @Option(
      names = "--minutes",
      defaultValue = "1",
      paramLabel = "MINUTES",
      description = "Duration (default: ${DEFAULT-VALUE}).")
  private double minutes;

  @Option(
      names = "--seed",
      defaultValue = "1",
      paramLabel = "N",
      description = "Seed for the operations (default: ${DEFAULT-VALUE}).")
  private long seed;

  @Option(
      names = "--threads",
      defaultValue = "2",
      paramLabel = "N",
      description = "Threads, one file each (default: ${DEFAULT-VALUE}).")
  private int threads;

  @Option(
      names = "--size",
      defaultValue = "1500000",
      paramLabel = "BYTES",
      description = "Maximum file size in bytes (default: ${DEFAULT-VALUE}).")
  private int size;

  @Option(names = "--no-map", description = "Do not use shared mappings.")
  private boolean withoutMaps;

  private final LongAdder operations = new LongAdder();
  private final AtomicReference<String> failure = new AtomicReference<>();

  @Override
  public Integer call() throws InterruptedException {
    long end = System.nanoTime() + (long) (minutes * TimeUnit.MINUTES.toNanos(1));
    List<Thread> running = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      int number = i;
      running.add(Thread.ofPlatform().name("files-" + i).start(() -> exercise(number, end)));
    }
    for (Thread thread : running) {
      thread.join();
    }
    String wrong = failure.get();
    System.out.printf(
        "%s: seed %d, %d threads, %.1f minutes, %d operations%n",
        wrong == null ? "no difference" : "FAILED", seed, threads, minutes, operations.sum());
    if (wrong != null) {
      System.out.println(wrong);
    }
    return wrong == null ? 0 : 1;
  }

  private void exercise(int number, long end) {
    try (FileExerciser file =
        new FileExerciser(directory, "exercise-" + number, seed + number, size, !withoutMaps)) {
      try {
        while (System.nanoTime() - end < 0 && failure.get() == null) {
          file.step();
          operations.increment();
        }
        file.verify();
      } catch (IOException | RuntimeException e) {
        failed(number, e, file.model().history());
      }
    } catch (IOException e) {
      failed(number, e, List.of());
    }
  }

  private void failed(int number, Exception e, List<String> history) {
    failure.compareAndSet(
        null, "thread " + number + ": " + e + "\n  " + String.join("\n  ", history));
  }
}
