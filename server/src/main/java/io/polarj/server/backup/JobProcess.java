package io.polarj.server.backup;

import io.polarj.backup.schedule.JobResult;
import io.polarj.platform.clock.Clock;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The process of a scheduled command. Its exit code and its {@link FailureReport} give the result.
 * Any output counts as progress. Thread-safe.
 */
@NullMarked
final class JobProcess {
  private static final Logger LOG = LoggerFactory.getLogger(JobProcess.class);

  /** The time in which a stopped backup can delete its snapshot. */
  private static final long STOP_MILLIS = 2000;

  private final Process process;
  private final Clock clock;
  private final FailureReport report;
  private final CompletableFuture<JobResult> result = new CompletableFuture<>();
  private volatile long outputNanos;

  /** Explains the end of a process that could not write its report. */
  private String lastErrorLine = "";

  JobProcess(List<String> command, Clock clock) throws IOException {
    this.clock = clock;
    outputNanos = clock.nanoTime();
    report = new FailureReport(Files.createTempFile("polarj-job", ".json"));
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().put(FailureReport.VARIABLE, report.file().toString());
    try {
      process = builder.start();
    } catch (IOException e) {
      deleteReport();
      throw e;
    }
    Thread.ofPlatform()
        .daemon()
        .name("backup-job-output")
        .start(() -> forEachLine(process.inputReader(), line -> LOG.info("{}", line)));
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

  CompletableFuture<JobResult> result() {
    return result;
  }

  /**
   * Standard error has progress reports and a possibly long list of findings, so it is not logged.
   */
  private void follow() {
    forEachLine(process.errorReader(), line -> lastErrorLine = line);
    int code = process.onExit().join().exitValue();
    JobResult end = code == 0 ? JobResult.SUCCEEDED : failure(code);
    deleteReport();
    result.complete(end);
  }

  private void forEachLine(BufferedReader output, Consumer<String> visitor) {
    try (output) {
      for (String line; (line = output.readLine()) != null; ) {
        outputNanos = clock.nanoTime();
        visitor.accept(line);
      }
    } catch (IOException e) {
      LOG.warn("cannot read the output of a scheduled command: {}", e.toString());
    }
  }

  private JobResult.Failed failure(int code) {
    String exit = "the command exited with code " + code;
    try {
      return report
          .read()
          .orElseGet(() -> new JobResult.Failed("%s after: %.400s".formatted(exit, lastErrorLine)));
    } catch (IOException e) {
      return new JobResult.Failed(exit + ", and its report cannot be read: " + e);
    }
  }

  private void deleteReport() {
    try {
      Files.deleteIfExists(report.file());
    } catch (IOException e) {
      LOG.warn("cannot delete the report of a scheduled command: {}", e.toString());
    }
  }

  void stopIfSilentFor(Duration limit) {
    if (clock.nanoTime() - outputNanos >= limit.toNanos()
        && result.complete(
            new JobResult.Failed(
                "the command was stopped after " + limit.toHours() + " h without progress"))) {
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
