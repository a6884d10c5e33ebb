package io.polarj.tools.trial;

import io.polarj.server.cluster.JavaCommand;
import io.polarj.server.config.StartException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A role in its own process, which can be killed, paused and restarted. Faults must be injected
 * from one thread. Signals are sent only to the process's pid. The role exits with this process,
 * because its standard input closes.
 */
final class RoleJvm implements AutoCloseable {
  private static final long READY_SECONDS = 120;
  private static final String READY = "ready ";

  private final String name;
  private final List<String> command;
  private final Path log;
  private volatile Process process;
  private volatile CompletableFuture<Void> ready;
  private boolean stopped;

  RoleJvm(String name, List<String> jvmOptions, List<String> arguments, Path logs) {
    this.name = name;
    this.command = JavaCommand.of(jvmOptions, arguments);
    this.log = logs.resolve(name + ".log");
  }

  String name() {
    return name;
  }

  Path log() {
    return log;
  }

  long pid() {
    return process.pid();
  }

  void start() {
    start(List.of());
  }

  /** Starts the process with additional JVM options. */
  void start(List<String> jvmOptions) {
    try {
      CompletableFuture<Void> serves = new CompletableFuture<>();
      List<String> line = new ArrayList<>(command);
      line.addAll(1, jvmOptions);
      Process started = new ProcessBuilder(line).redirectErrorStream(true).start();
      ready = serves;
      process = started;
      Thread.ofPlatform().name("log-" + name).daemon(true).start(() -> copyLog(started, serves));
    } catch (IOException e) {
      throw new StartException(name + " cannot be started: " + e.getMessage(), e);
    }
  }

  private void copyLog(Process from, CompletableFuture<Void> serves) {
    try (PrintWriter out =
            new PrintWriter(
                Files.newBufferedWriter(log, StandardOpenOption.CREATE, StandardOpenOption.APPEND),
                true);
        BufferedReader lines =
            new BufferedReader(
                new InputStreamReader(from.getInputStream(), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        out.println(line);
        if (line.startsWith(READY)) {
          serves.complete(null);
        }
      }
      serves.completeExceptionally(new IOException("the process exited; see " + log));
    } catch (IOException e) {
      serves.completeExceptionally(e);
    }
  }

  /** Whether the log contains the text after byte offset {@code logBytes}. */
  boolean loggedSince(long logBytes, String text) {
    try (InputStream in = Files.newInputStream(log)) {
      in.skipNBytes(logBytes);
      return new String(in.readAllBytes(), StandardCharsets.UTF_8).contains(text);
    } catch (IOException e) {
      throw new StartException("cannot read " + log + ": " + e, e);
    }
  }

  void awaitReady() {
    try {
      ready.get(READY_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      throw new StartException(name + " did not start: " + e.getCause().getMessage(), e);
    } catch (TimeoutException e) {
      throw new StartException(name + " is not ready after " + READY_SECONDS + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted while " + name + " was starting", e);
    }
  }

  /** Sends SIGKILL and waits for the process to exit. */
  void kill() {
    process.destroyForcibly();
    try {
      process.waitFor();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    stopped = false;
  }

  /** Sends SIGSTOP. The process keeps its sockets open but does not respond. */
  void stop() {
    signal("STOP");
    stopped = true;
  }

  /** Sends SIGCONT. */
  void resume() {
    signal("CONT");
    stopped = false;
  }

  private void signal(String signal) {
    try {
      Process sent = new ProcessBuilder("kill", "-" + signal, String.valueOf(pid())).start();
      if (sent.waitFor() != 0) {
        throw new StartException("SIG" + signal + " did not reach " + name + ", pid " + pid());
      }
    } catch (IOException e) {
      throw new StartException("cannot run the kill command: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted", e);
    }
  }

  /** CPU time of the process so far. */
  long cpuNanos() {
    return process.info().totalCpuDuration().orElseThrow().toNanos();
  }

  @Override
  public void close() {
    if (process != null && process.isAlive()) {
      if (stopped) {
        resume();
      }
      kill();
    }
  }
}
