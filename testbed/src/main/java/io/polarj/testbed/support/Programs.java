package io.polarj.testbed.support;

import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Runs the system's programs that inject faults. */
@NullMarked
public final class Programs {
  private Programs() {}

  /** Refuses a process that does not descend from this one. */
  public static void signal(String signal, long pid) {
    if (Stream.iterate(ProcessHandle.of(pid), Optional::isPresent, each -> each.get().parent())
        .skip(1)
        .noneMatch(Optional.of(ProcessHandle.current())::equals)) {
      throw new StartException(
          "cannot send SIG" + signal + ": process " + pid + " is not a running role");
    }
    run("kill", "-" + signal, String.valueOf(pid));
  }

  /** Signals those of the processes that are still running. */
  public static void signal(String signal, List<ProcessHandle> processes) {
    for (ProcessHandle process : processes) {
      try {
        signal(signal, process.pid());
      } catch (StartException e) {
        if (process.isAlive()) {
          throw e;
        }
      }
    }
  }

  /** {@code ProcessHandle.info} omits the arguments of a long command line. */
  public static List<String> arguments(ProcessHandle process) {
    try {
      return List.of(Files.readString(Path.of("/proc/" + process.pid() + "/cmdline")).split("\0"));
    } catch (IOException _) {
      return List.of(); // It has ended.
    }
  }

  /** Returns the program's output. */
  public static String run(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new IOException(output.strip());
      }
      return output;
    } catch (IOException e) {
      throw new StartException("`" + String.join(" ", command) + "` failed: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted while running " + command[0], e);
    }
  }
}
