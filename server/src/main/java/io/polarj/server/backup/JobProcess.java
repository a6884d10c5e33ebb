package io.polarj.server.backup;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The process of a scheduled command. Thread-safe. */
@NullMarked
final class JobProcess {
  private static final Logger LOG = LoggerFactory.getLogger(JobProcess.class);
  private static final String ERROR_PREFIX = "polarj: ";
  private static final int MAX_ERROR_CHARS = 500;

  /** The time in which a stopped backup can delete its snapshot. */
  private static final long STOP_MILLIS = 2000;

  private final Process process;
  private final CompletableFuture<String> error = new CompletableFuture<>();
  private volatile long outputNanos = System.nanoTime();

  JobProcess(List<String> command) throws IOException {
    process = new ProcessBuilder(command).redirectErrorStream(true).start();
    Thread.ofPlatform().daemon().name("backup-job").start(this::follow);
    raiseOomScore();
  }

  /** If memory runs out, the kernel would otherwise kill the largest process, the primary. */
  private void raiseOomScore() {
    try {
      Files.writeString(Path.of("/proc/" + process.pid() + "/oom_score_adj"), "1000");
    } catch (IOException e) {
      LOG.warn("cannot raise the OOM score of a scheduled command: {}", e.toString());
    }
  }

  /** Completes with an empty string if the command succeeds. */
  CompletableFuture<String> error() {
    return error;
  }

  /** Keeps the command's error message with the findings below it, or else its last line. */
  private void follow() {
    String message = "";
    try (BufferedReader output = process.inputReader()) {
      for (String line; (line = output.readLine()) != null; ) {
        outputNanos = System.nanoTime();
        if (!message.startsWith(ERROR_PREFIX) && !line.contains("%)")) {
          LOG.info("{}", line); // Omits progress reports, and a possibly long list of findings.
        }
        message = message.startsWith(ERROR_PREFIX) ? message + "; " + line.strip() : line;
        message = message.substring(0, Math.min(message.length(), MAX_ERROR_CHARS));
      }
    } catch (IOException e) {
      message = "cannot read its output: " + e;
    }
    int code = process.onExit().join().exitValue();
    if (code == 0) {
      error.complete("");
    } else if (message.startsWith(ERROR_PREFIX)) {
      error.complete(message.substring(ERROR_PREFIX.length()));
    } else {
      error.complete("the command exited with code " + code + " after: " + message);
    }
  }

  void stopIfSilentFor(Duration limit) {
    if (System.nanoTime() - outputNanos >= limit.toNanos()
        && error.complete(
            "the command was stopped after " + limit.toHours() + " h without progress")) {
      var _ = stop();
    }
  }

  /** Completes once the process has ended or was sent SIGKILL. A hung mount can delay its exit. */
  CompletableFuture<?> stop() {
    // Process.destroy would also close standard input, which halts the command at once.
    process.toHandle().destroy();
    return process
        .onExit()
        .completeOnTimeout(process, STOP_MILLIS, TimeUnit.MILLISECONDS)
        .thenRun(() -> process.toHandle().destroyForcibly());
  }
}
