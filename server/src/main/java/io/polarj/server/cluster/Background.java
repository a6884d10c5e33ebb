package io.polarj.server.cluster;

import io.polarj.platform.linux.Syscall;
import io.polarj.platform.loop.PeriodicTask;
import io.polarj.server.log.LogRotation;
import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Separates the processes that PolarJ starts from the terminal. The JDK cannot do this for a child,
 * so the parent passes a system property and the child calls {@link #enterIfRequested}.
 */
public final class Background {
  /** For a supervised role: Ctrl-C then reaches only the supervisor, which stops roles in order. */
  static final String OWN_GROUP = "polarj.own.group";

  /** For a job: it halts when its standard input closes, as it does if the parent is killed. */
  public static final String ENDS_WITH_PARENT = "polarj.ends.with.parent";

  private static final Logger LOG = LoggerFactory.getLogger(Background.class);
  private static final String OUTPUT = "polarj.output";
  private static final long ROTATION_CHECK_SECONDS = 5;
  private static final int WRITE_CREATE_APPEND = 01 | 0100 | 02000;

  private Background() {}

  /**
   * Prepares a {@code polarj} command that outlives the terminal and appends its output to a log.
   */
  static ProcessBuilder command(List<String> arguments, Path log) throws IOException {
    // The caller may follow the output, so the log must not rotate during the start.
    LogRotation.rotateAt(log, LogRotation.MAX_BYTES / 2);
    List<String> options = new ArrayList<>(JavaCommand.inheritedOptions());
    options.add("-D" + OUTPUT + "=" + log.toAbsolutePath());
    return new ProcessBuilder(JavaCommand.of(options, arguments))
        .redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
        .redirectInput(new File("/dev/null"));
  }

  public static void enterIfRequested() {
    String output = System.getProperty(OUTPUT);
    if (output != null) {
      warnIfFailed("leave the terminal's session", Syscall.SETSID.call(0));
      PeriodicTask.start(
          Executors.newSingleThreadScheduledExecutor(
              Thread.ofPlatform().daemon().name("log-rotation").factory()),
          () -> rotate(Path.of(output)),
          ROTATION_CHECK_SECONDS,
          ROTATION_CHECK_SECONDS,
          TimeUnit.SECONDS);
    } else if (Boolean.getBoolean(OWN_GROUP)) {
      warnIfFailed("leave the terminal's process group", Syscall.SETPGID.call(0, 0));
    }
    if (Boolean.getBoolean(ENDS_WITH_PARENT)) {
      haltAtEndOfInput(1);
    }
  }

  /** Starts a thread that halts this process when standard input closes. */
  public static Thread haltAtEndOfInput(int exitCode) {
    return Thread.ofPlatform()
        .name("input")
        .daemon()
        .start(() -> {
          try {
            System.in.transferTo(OutputStream.nullOutputStream());
            LOG.warn("standard input was closed; this process exits");
          } catch (IOException e) {
            LOG.error("reading standard input failed; this process exits", e);
          }
          Runtime.getRuntime().halt(exitCode);
        });
  }

  /** Replaces the descriptors, so that the JVM's own messages reach the new file too. */
  private static void rotate(Path log) {
    try (Arena arena = Arena.ofConfined()) {
      LogRotation.rotateAt(log, LogRotation.MAX_BYTES);
      long path = arena.allocateFrom(log.toString()).address();
      long file = Syscall.OPENAT.call(Syscall.AT_FDCWD, path, WRITE_CREATE_APPEND, 0600);
      if (file < 0) {
        throw new IOException("opening it failed with errno " + -file);
      }
      warnIfFailed("redirect standard output", Syscall.DUP3.call(file, 1, 0));
      warnIfFailed("redirect standard error", Syscall.DUP3.call(file, 2, 0));
      Syscall.CLOSE.call(file);
    } catch (IOException e) {
      LOG.warn("cannot rotate the log {}: {}", log, e.toString());
    }
  }

  private static void warnIfFailed(String step, long result) {
    if (result < 0) {
      LOG.warn("cannot {}: errno {}", step, -result);
    }
  }
}
