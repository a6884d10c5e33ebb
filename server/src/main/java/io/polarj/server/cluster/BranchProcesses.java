package io.polarj.server.cluster;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.Address;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs each branch as a {@code polarj branch serve} process. Thread-safe. */
@NullMarked
public final class BranchProcesses implements BranchLauncher {
  private static final Logger LOG = LoggerFactory.getLogger(BranchProcesses.class);
  private static final String ERROR_PREFIX = "polarj: ";
  private static final Duration START_LIMIT = Duration.ofMinutes(5);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(20);
  private static final long POLL_NANOS = 50_000_000L;

  @Override
  public void stop(List<Branch> branches) {
    branches.forEach(branch -> process(branch).ifPresent(ProcessHandle::destroy));
    for (Branch branch : branches) {
      if (!await(() -> !branch.running(), STOP_LIMIT)) {
        LOG.warn("branch {} did not stop in time; its next start will recover it", branch.name());
        kill(branch);
      }
    }
  }

  @Override
  public Address start(Branch branch, int port) throws IOException {
    branch.requireFreePort(port);
    Path address = branch.directory().resolve(DataDirectory.ADDRESS_FILE);
    Files.deleteIfExists(address);
    Path log =
        PrivateFiles.createDirectories(branch.data().resolve("log"))
            .resolve(branch.volume() + ".log");
    List<String> arguments =
        List.of(
            "branch",
            "serve",
            branch.name(),
            "--data",
            branch.data().toString(),
            "--port",
            String.valueOf(port));
    ProcessBuilder command = Background.command(arguments, log);
    long earlierBytes = Files.exists(log) ? Files.size(log) : 0;
    Process process = command.start();
    if (!await(() -> Files.exists(address) || !process.isAlive(), START_LIMIT)
        || !process.isAlive()) {
      String cause =
          process.isAlive()
              ? "it was not ready in " + START_LIMIT.toSeconds() + " s"
              : lastError(log, earlierBytes).orElse("it exited with code " + process.exitValue());
      process.destroyForcibly();
      throw new StartException(
          "branch %s did not start: %s; see %s".formatted(branch.name(), cause, log));
    }
    return DataDirectory.readSqlAddress(branch.directory());
  }

  /** The message with which a command has ended, in its output after that offset. */
  static Optional<String> lastError(Path log, long offset) throws IOException {
    try (InputStream output = Files.newInputStream(log)) {
      output.skipNBytes(Math.min(offset, Files.size(log)));
      return new String(output.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> line.startsWith(ERROR_PREFIX))
          .reduce((_, later) -> later)
          .map(line -> line.substring(ERROR_PREFIX.length()));
    }
  }

  @Override
  public void kill(Branch branch) {
    process(branch)
        .ifPresent(process -> {
          process.destroyForcibly();
          if (!await(() -> !branch.running(), STOP_LIMIT)) {
            throw new StartException(
                "process %d of branch %s does not end".formatted(process.pid(), branch.name()));
          }
        });
  }

  private static Optional<ProcessHandle> process(Branch branch) {
    return branch.running() ? DataDirectory.holder(branch.directory()) : Optional.empty();
  }

  private static boolean await(BooleanSupplier condition, Duration limit) {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() - deadline > 0) {
        return false;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return true;
  }
}
