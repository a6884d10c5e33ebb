package io.polarj.server.cluster;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Starts a cluster in a background process that outlives this one, and waits until it serves. */
public final class Detached {
  private static final long LIMIT_NANOS = TimeUnit.MINUTES.toNanos(10);
  private static final String READY = "ready;";

  /** The part of the ready line that does not apply to a background process. */
  public static final String FOREGROUND_HINT = "Ctrl-C or ";

  private Detached() {}

  /** Relays the background process's output. Returns the exit code, which is 0 once it serves. */
  public static int start(ClusterStart start) {
    DataDirectory.requireFree(start.data());
    try {
      Path logs = PrivateFiles.createDirectories(start.data().resolve("log"));
      Path output = logs.resolve("up.out");
      ProcessBuilder command = Background.command(start.arguments(), output);
      long before = Files.exists(output) ? Files.size(output) : 0;
      Process process = command.start();
      // The terminal's Ctrl-C does not reach the new process.
      Thread abort = new Thread(process::destroy, "abort-start");
      Runtime.getRuntime().addShutdownHook(abort);
      try {
        return await(process, output, before);
      } finally {
        if (abort.getState() == Thread.State.NEW) {
          Runtime.getRuntime().removeShutdownHook(abort);
        }
      }
    } catch (IOException e) {
      throw new StartException("cannot start in the background: " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted while the cluster was starting", e);
    }
  }

  private static int await(Process process, Path output, long before)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + LIMIT_NANOS;
    int printed = 0;
    while (true) {
      boolean ended = process.waitFor(100, TimeUnit.MILLISECONDS);
      String text = textFrom(output, before);
      int line = text.lastIndexOf('\n') + 1;
      System.out.print(
          text.substring(printed, Math.max(printed, line)).replace(FOREGROUND_HINT, ""));
      if (line > printed) {
        deadline = System.nanoTime() + LIMIT_NANOS; // A base copy can take much longer.
        printed = line;
      }
      if (text.contains("\n" + READY)) {
        return 0;
      }
      if (ended) {
        System.out.print(text.substring(printed));
        return process.exitValue() == 0 ? 1 : process.exitValue();
      }
      if (System.nanoTime() > deadline) {
        throw new StartException("the cluster has made no progress for 10 minutes; see " + output);
      }
    }
  }

  private static String textFrom(Path file, long offset) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      in.skipNBytes(offset);
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
