package io.polarj.server.cluster;

import io.polarj.platform.progress.ProgressDisplay;
import io.polarj.server.config.StartException;
import io.polarj.server.config.StopProgress;
import io.polarj.server.log.LogRotation;
import io.polarj.server.log.LogSetup;
import io.polarj.server.log.RoleLog;
import io.polarj.server.role.Role;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.LongConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Supervises one role's process. After an unexpected exit, restarts it with the delay from {@link
 * RestartBackoff}. Copies its output to its log file.
 */
final class RoleProcess implements Role {
  private static final Logger LOG = LoggerFactory.getLogger(RoleProcess.class);
  private static final long READY_LIMIT_SECONDS = 300;
  static final Duration STOP_STALL_LIMIT = Duration.ofSeconds(30);
  private static final String READY = "ready ";

  /** Leaves the processors to the first statements of a database node's successor. */
  private static final long FAILOVER_PAUSE_MILLIS = 1_000;

  /** Starts each process of the role. */
  interface Starter {
    Process start() throws IOException;
  }

  private final String name;
  private final Starter starter;
  private final Path log;
  private final CompletableFuture<String> firstReady = new CompletableFuture<>();
  private final RestartBackoff pause = new RestartBackoff();
  private final Thread supervisor;
  private final LongConsumer onExit;
  private boolean becameReady;
  private volatile Process process;
  private volatile boolean closing;
  private volatile boolean serving;
  private volatile String lastLine = "";

  /**
   * For a database node: {@code onExit} gets the pid of each process that exits unexpectedly, and
   * may delay the restart.
   */
  RoleProcess(String name, Starter starter, Path logDirectory, LongConsumer onExit) {
    this.onExit = onExit;
    this.name = name;
    this.starter = starter;
    this.log = logDirectory.resolve(name + ".log");
    this.supervisor =
        Thread.ofPlatform().name("keeper-" + name).daemon(true).start(this::supervise);
  }

  static Process spawn(List<String> command) throws IOException {
    return new ProcessBuilder(command).redirectErrorStream(true).start();
  }

  /** Waits until the role first serves, and returns its description. */
  String awaitReady() {
    try {
      return firstReady.get(READY_LIMIT_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException e) {
      throw new StartException(name + " is not ready after 5 minutes; see " + log, e);
    } catch (ExecutionException e) {
      throw new StartException(name + " did not start: " + e.getCause().getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted while " + name + " was starting", e);
    }
  }

  @Override
  public String describe() {
    return awaitReady();
  }

  /** Whether the process is running and has reported that it is ready. */
  boolean serving() {
    return serving;
  }

  /** Kills the process. The supervisor then restarts it. */
  void kill() {
    Process running = process;
    if (running != null) {
      running.destroyForcibly();
    }
  }

  private void supervise() {
    try {
      while (!closing) {
        long began = System.nanoTime();
        becameReady = false;
        String end = runOnce();
        if (closing) {
          return;
        }
        if (!firstReady.isDone()) {
          firstReady.completeExceptionally(new IOException(lastLine.isEmpty() ? end : lastLine));
          return;
        }
        LOG.warn("{} ended: {}; it is started again", name, end);
        long uptimeMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
        if (onExit != null) {
          process.waitFor();
          onExit.accept(process.pid());
        }
        TimeUnit.MILLISECONDS.sleep(
            onExit != null && becameReady
                ? FAILOVER_PAUSE_MILLIS
                : pause.millisAfter(uptimeMillis));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Runs the process once, and returns why it exited or failed to start. */
  private String runOnce() throws InterruptedException {
    try {
      Process started = starter.start();
      process = started;
      if (closing) {
        stop(started);
      }
      try (BufferedReader lines =
          new BufferedReader(
              new InputStreamReader(started.getInputStream(), StandardCharsets.UTF_8))) {
        follow(lines);
        return "exit code " + started.waitFor();
      } finally {
        serving = false;
        started.destroyForcibly(); // never leave it running unsupervised
      }
    } catch (IOException e) {
      return e.toString();
    }
  }

  private void follow(BufferedReader lines) throws IOException {
    RoleLog out = new RoleLog(log, LogRotation.MAX_BYTES);
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      out.append(line);
      LogSetup.progressIn(line)
          .ifPresent(report -> ProgressDisplay.log().show(name + ": " + report));
      if (line.startsWith(READY)) {
        serving = true;
        becameReady = true;
        firstReady.complete(line.substring(READY.length()));
      } else if (!line.isBlank()) {
        lastLine = line;
      }
    }
  }

  /**
   * Requests a clean shutdown. {@link Process#destroy} would also close the role's input, which the
   * role treats as a crash.
   */
  private static void stop(Process role) {
    role.toHandle().destroy();
  }

  @Override
  public void close() {
    closing = true;
    Process running = process;
    if (running == null) {
      return;
    }
    stop(running);
    try {
      if (!StopProgress.await(log.getParent(), running::waitFor, STOP_STALL_LIMIT, _ -> {})) {
        LOG.error(
            "{} (pid {}) has made no progress towards stopping for {} s and is killed",
            name,
            running.pid(),
            STOP_STALL_LIMIT.toSeconds());
        running.destroyForcibly();
      }
      supervisor.join(TimeUnit.SECONDS.toMillis(5));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
