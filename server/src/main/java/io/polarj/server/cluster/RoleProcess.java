package io.polarj.server.cluster;

import io.polarj.server.config.StartException;
import io.polarj.server.config.StopProgress;
import io.polarj.server.log.LogRotation;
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
 * One role's process, kept running: when it dies without being told to, it is started again, after
 * what {@link RestartPause} says. What it prints goes to its log file.
 */
final class RoleProcess implements Role {
  private static final Logger LOG = LoggerFactory.getLogger(RoleProcess.class);
  private static final long READY_LIMIT_SECONDS = 300;
  static final Duration STOP_STALL_LIMIT = Duration.ofSeconds(30);
  private static final String READY = "ready ";

  /** Leaves the processors to a database node's successor before the node restarts. */
  private static final long FAILOVER_PAUSE_MILLIS = 1_000;

  private final String name;
  private final List<String> command;
  private final Path log;
  private final CompletableFuture<String> firstReady = new CompletableFuture<>();
  private final RestartPause pause = new RestartPause();
  private final Thread keeper;
  private final LongConsumer onExit;
  private boolean becameReady;
  private volatile Process process;
  private volatile boolean closing;
  private volatile boolean serving;
  private volatile String lastLine = "";

  RoleProcess(String name, List<String> command, Path logDirectory) {
    this(name, command, logDirectory, null);
  }

  /** For a database node: {@code onExit} gets the pid of each process that exits unexpectedly. */
  RoleProcess(String name, List<String> command, Path logDirectory, LongConsumer onExit) {
    this.onExit = onExit;
    this.name = name;
    this.command = command;
    this.log = logDirectory.resolve(name + ".log");
    this.keeper = Thread.ofPlatform().name("keeper-" + name).daemon(true).start(this::keep);
  }

  /** What the role says of itself once it serves for the first time. */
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

  /** Whether its process runs and has said that it is ready. */
  boolean serving() {
    return serving;
  }

  /** Ends the process as a crash does; the next one follows. */
  void kill() {
    Process running = process;
    if (running != null) {
      running.destroyForcibly();
    }
  }

  private void keep() {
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
        if (onExit != null) {
          process.waitFor();
          onExit.accept(process.pid());
        }
        LOG.warn("{} ended: {}; it is started again", name, end);
        long livedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began);
        TimeUnit.MILLISECONDS.sleep(
            onExit != null && becameReady ? FAILOVER_PAUSE_MILLIS : pause.millisAfter(livedMillis));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns why the process ended, or why there was none. */
  private String runOnce() throws InterruptedException {
    try {
      Process started = new ProcessBuilder(command).redirectErrorStream(true).start();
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
        started.destroyForcibly(); // one that nobody listens to would not be missed
      }
    } catch (IOException e) {
      return e.toString();
    }
  }

  private void follow(BufferedReader lines) throws IOException {
    RoleLog out = new RoleLog(log, LogRotation.MAX_BYTES);
    for (String line = lines.readLine(); line != null; line = lines.readLine()) {
      out.append(line);
      if (line.startsWith(READY)) {
        serving = true;
        becameReady = true;
        firstReady.complete(line.substring(READY.length()));
      } else if (!line.isBlank()) {
        lastLine = line;
      }
    }
  }

  /** In order: {@link Process#destroy} would end its input too, which is how it sees a crash. */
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
      keeper.join(TimeUnit.SECONDS.toMillis(5));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
