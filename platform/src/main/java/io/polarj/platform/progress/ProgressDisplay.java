package io.polarj.platform.progress;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.slf4j.LoggerFactory;

/** The destination of {@link Progress} reports. The defaults suit a pipe or a log. */
@FunctionalInterface
public interface ProgressDisplay {
  void show(String line);

  /** The minimum time between two reports, and before the first. */
  default Duration interval() {
    return Duration.ofSeconds(5);
  }

  /** Removes the last report, if the destination allows that. */
  default void clear() {}

  /** Overwrites one line on a terminal, and appends plain lines elsewhere. */
  static ProgressDisplay standardError() {
    return standardErrorIsTerminal() ? terminal(System.err) : System.err::println;
  }

  /** For work inside a server. Logs at the INFO level, under the name of {@link Progress}. */
  static ProgressDisplay log() {
    return new ProgressDisplay() {
      @Override
      public void show(String line) {
        LoggerFactory.getLogger(Progress.class).info(line);
      }

      @Override
      public Duration interval() {
        return Duration.ofSeconds(2);
      }
    };
  }

  /** Overwrites one line. */
  static ProgressDisplay terminal(PrintStream out) {
    return new ProgressDisplay() {
      private static final String ERASE_REST_OF_LINE = "\033[K";

      @Override
      public void show(String line) {
        out.print(line + ERASE_REST_OF_LINE + "\r");
        out.flush();
      }

      @Override
      public Duration interval() {
        return Duration.ofSeconds(1);
      }

      @Override
      public void clear() {
        show("");
      }
    };
  }

  /** {@link System#console} describes only standard input and output. */
  private static boolean standardErrorIsTerminal() {
    try {
      String device = Files.readSymbolicLink(Path.of("/proc/self/fd/2")).toString();
      return device.matches("/dev/(pts/|tty).*") && !"dumb".equals(System.getenv("TERM"));
    } catch (IOException e) {
      return false; // Plain lines are readable everywhere.
    }
  }
}
