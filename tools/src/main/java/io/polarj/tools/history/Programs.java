package io.polarj.tools.history;

import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** Runs the system's programs that inject faults. */
final class Programs {
  private Programs() {}

  /** Refuses a process that this one has not started. */
  static void signal(String signal, long pid) {
    if (ProcessHandle.of(pid)
        .flatMap(ProcessHandle::parent)
        .filter(ProcessHandle.current()::equals)
        .isEmpty()) {
      throw new StartException(
          "cannot send SIG" + signal + ": process " + pid + " is not a running role");
    }
    run("kill", "-" + signal, String.valueOf(pid));
  }

  static void run(String... command) {
    try {
      Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
      String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (process.waitFor() != 0) {
        throw new IOException(output.strip());
      }
    } catch (IOException e) {
      throw new StartException("`" + String.join(" ", command) + "` failed: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted while running " + command[0], e);
    }
  }
}
