package io.polarj.server.command;

import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.StartException;
import io.polarj.server.config.StopProgress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * {@code polarj down}: stops the cluster of a data directory and waits for as long as it makes
 * progress.
 */
@Command(name = "down", mixinStandardHelpOptions = true, description = "Stop a running cluster.")
public final class DownCommand implements Callable<Integer> {
  private static final Duration STALL_LIMIT = Duration.ofSeconds(60);
  @Mixin private DataOption data;

  @Override
  public Integer call() throws InterruptedException {
    if (!DataDirectory.inUse(data.path())) {
      System.out.println("nothing runs in " + data.path());
      return 0;
    }
    ProcessHandle process =
        DataDirectory.holder(data.path())
            .orElseThrow(() ->
                new StartException(
                    "the data directory "
                        + data.path()
                        + " is in use, but its polarj.pid names no process that holds it; if it runs in a container, stop that container"));
    long pid = process.pid();
    process.destroy();
    CountDownLatch exited = new CountDownLatch(1);
    var _ = process.onExit().thenRun(exited::countDown);
    Path logs = data.path().resolve("log");
    if (!StopProgress.await(
            logs,
            limit -> exited.await(limit.toNanos(), TimeUnit.NANOSECONDS),
            STALL_LIMIT,
            line -> System.out.println("  " + line))
        && DataDirectory.inUse(data.path())) {
      throw new StartException(
          "process %d has made no progress towards stopping for %d s; see the logs in %s. Killing it loses no committed data"
              .formatted(pid, STALL_LIMIT.toSeconds(), logs));
    }
    if (DataDirectory.inUse(data.path())) {
      throw new StartException(
          "process " + pid + " has ended, but " + data.path() + " is in use by another one");
    }
    System.out.println("stopped");
    return 0;
  }
}
