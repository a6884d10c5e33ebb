package io.polarj.server.backup;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.backup.schedule.JobResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file in which a scheduled command returns its {@link JobResult.Failed} to the primary. An
 * environment variable names it, because the command may be of another release, which would refuse
 * an unknown option.
 */
@NullMarked
public record FailureReport(Path file) {
  static final String VARIABLE = "POLARJ_FAILURE_REPORT";

  private static final Logger LOG = LoggerFactory.getLogger(FailureReport.class);
  private static final int MAX_REASON_CHARS = 500;

  /** Does nothing unless a schedule has started this process. */
  public static void sendIfRequested(String message) {
    String file = System.getenv(VARIABLE);
    if (file != null) {
      new FailureReport(Path.of(file)).write(message);
    }
  }

  void write(String message) {
    String line = message.lines().map(String::strip).collect(Collectors.joining("; "));
    JobResult.Failed failure =
        new JobResult.Failed(line.substring(0, Math.min(line.length(), MAX_REASON_CHARS)));
    try {
      Files.write(file, new ObjectMapper().writeValueAsBytes(failure), StandardOpenOption.WRITE);
    } catch (IOException e) {
      LOG.debug("the schedule will report only the exit code and the last message", e);
    }
  }

  /** Empty if the command has not written a complete report. */
  Optional<JobResult.Failed> read() throws IOException {
    try {
      return Optional.of(
          new ObjectMapper().readValue(Files.readAllBytes(file), JobResult.Failed.class));
    } catch (JacksonException _) {
      return Optional.empty();
    }
  }
}
