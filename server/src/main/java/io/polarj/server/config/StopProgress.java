package io.polarj.server.config;

import io.polarj.platform.loop.PeriodicTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells other processes how a slow shutdown is going. The stopping node keeps one line in a file of
 * the log directory, because its ports are already closed. A process that waits for the shutdown
 * takes each change of that line as progress.
 */
public final class StopProgress implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StopProgress.class);
  private static final String FILE = "stop.progress";
  private static final Duration REPORT_INTERVAL = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(50);

  /** The end that a caller waits for. */
  @FunctionalInterface
  public interface Exit {
    /** Returns whether the end came within that time. */
    boolean await(Duration limit) throws InterruptedException;
  }

  private final Path file;
  private final Supplier<String> state;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("stop-progress").factory());
  private String reported = "";

  private StopProgress(Path logDirectory, Supplier<String> state) {
    this.file = logDirectory.resolve(FILE);
    this.state = state;
  }

  /** Reports the state every second until it is closed. */
  public static StopProgress report(Path logDirectory, Supplier<String> state) {
    StopProgress progress = new StopProgress(logDirectory, state);
    long millis = REPORT_INTERVAL.toMillis();
    PeriodicTask.start(progress.timer, progress::write, millis, millis, TimeUnit.MILLISECONDS);
    return progress;
  }

  /** Reports the time that is left of a bounded wait. */
  public static StopProgress countDown(Path logDirectory, String awaited, Duration limit) {
    long start = System.nanoTime();
    return report(
        logDirectory,
        () -> {
          long seconds = Math.max(0, limit.minusNanos(System.nanoTime() - start).toSeconds());
          return "waiting for %s: at most %d s more".formatted(awaited, seconds);
        });
  }

  private void write() {
    String line = state.get();
    if (line.equals(reported)) {
      return;
    }
    reported = line;
    LOG.info("stopping: {}", line);
    try {
      Path next = Files.createDirectories(file.getParent()).resolve(FILE + ".new");
      Files.move(Files.writeString(next, line), file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      LOG.warn("the progress of the shutdown cannot be written to {}: {}", file, e.toString());
    }
  }

  @Override
  public void close() {
    timer.close();
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.warn("{} cannot be deleted: {}", file, e.toString());
    }
  }

  /**
   * Waits for the exit and passes on each new line of progress. Returns false once there has been
   * no progress for {@code stallLimit}.
   */
  public static boolean await(
      Path logDirectory, Exit exit, Duration stallLimit, Consumer<String> lines)
      throws InterruptedException {
    String last = read(logDirectory); // It may be left from a process that was killed.
    long lastChange = System.nanoTime();
    while (!exit.await(POLL_INTERVAL)) {
      String line = read(logDirectory);
      if (!line.equals(last)) {
        last = line;
        lastChange = System.nanoTime();
        if (!line.isEmpty()) {
          lines.accept(line);
        }
      } else if (System.nanoTime() - lastChange >= stallLimit.toNanos()) {
        return false;
      }
    }
    return true;
  }

  private static String read(Path logDirectory) {
    try {
      return Files.readString(logDirectory.resolve(FILE));
    } catch (NoSuchFileException e) {
      return "";
    } catch (IOException e) {
      return "the progress is unknown: " + e;
    }
  }
}
