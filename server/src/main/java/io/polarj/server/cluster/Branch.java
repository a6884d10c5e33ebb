package io.polarj.server.cluster;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.Address;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directory and the process of a branch. A branch is one database node on a clone of the
 * cluster's volume. It starts and stops with the cluster.
 *
 * @param data the cluster's data directory
 */
public record Branch(Path data, String name) {
  private static final Logger LOG = LoggerFactory.getLogger(Branch.class);
  private static final String DIRECTORY = "branches";
  private static final String VOLUME_PREFIX = "branch-";
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][\\w.-]{0,39}");
  private static final String ERROR_PREFIX = "polarj: ";
  private static final Duration START_LIMIT = Duration.ofMinutes(5);
  private static final Duration STOP_LIMIT = Duration.ofSeconds(20);
  private static final long POLL_NANOS = 50_000_000L;

  public Branch {
    if (!NAME.matcher(name).matches()) {
      throw new StartException(
          "a branch name has 1 to 40 letters, digits, '.', '_' and '-', and begins with a letter or digit");
    }
  }

  /** The branch whose {@link #volume} has that name, if the name has that form. */
  public static Optional<Branch> ofVolume(Path data, String volume) {
    return Optional.of(volume)
        .filter(name -> name.startsWith(VOLUME_PREFIX))
        .map(name -> name.substring(VOLUME_PREFIX.length()))
        .filter(NAME.asMatchPredicate())
        .map(name -> new Branch(data, name));
  }

  public static List<Branch> list(Path data) {
    try (Stream<Path> entries = Files.list(data.resolve(DIRECTORY))) {
      return entries
          .filter(Files::isDirectory)
          .map(entry -> entry.getFileName().toString())
          .filter(NAME.asMatchPredicate())
          .sorted()
          .map(name -> new Branch(data, name))
          .toList();
    } catch (NoSuchFileException _) {
      return List.of();
    } catch (IOException e) {
      throw new StartException("cannot list the branches of " + data + ": " + e, e);
    }
  }

  /** Returns a line per branch. A branch that cannot start does not fail the cluster's start. */
  static List<String> startAll(List<Branch> branches, Consumer<String> progress) {
    List<String> lines = new ArrayList<>();
    for (Branch branch : branches) {
      progress.accept("branch " + branch.name);
      String state;
      try {
        branch.kill(); // Its process may not have noticed yet that the previous cluster crashed.
        state = "jdbc:mysql://" + branch.start(branch.requirePort()) + "/";
      } catch (IOException | StartException e) {
        state = "not started: " + e.getMessage();
      }
      lines.add("%-20s %s".formatted("branch " + branch.name, state));
    }
    return lines;
  }

  static void stopAll(Path data) {
    List<Branch> branches = list(data);
    branches.forEach(branch -> branch.process().ifPresent(ProcessHandle::destroy));
    for (Branch branch : branches) {
      if (!await(() -> !branch.running(), STOP_LIMIT)) {
        LOG.warn("branch {} did not stop in time; its next start will recover it", branch.name);
        branch.kill();
      }
    }
  }

  public Path directory() {
    return data.resolve(DIRECTORY).resolve(name);
  }

  /** The name of the clone, and the label of the snapshot that it was made from. */
  public String volume() {
    return VOLUME_PREFIX + name;
  }

  /** The SQL port. It is recorded once the clone is ready, so an incomplete branch has none. */
  public Optional<Integer> port() throws IOException {
    try {
      return Optional.of(Integer.valueOf(Files.readString(portFile()).strip()));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (NumberFormatException e) {
      throw new IOException(portFile() + " must hold a port number", e);
    }
  }

  public int requirePort() throws IOException {
    return port()
        .orElseThrow(() ->
            new StartException(
                "branch %1$s is incomplete; remove it with `polarj branch delete %1$s`"
                    .formatted(name)));
  }

  public void recordPort(int port) throws IOException {
    PrivateFiles.write(portFile(), port + "\n");
  }

  private Path portFile() {
    return directory().resolve("port");
  }

  public boolean running() {
    return DataDirectory.inUse(directory());
  }

  public void requireFreePort(int port) {
    if (port < 1 || port > 65535) {
      throw new StartException("--port " + port + " is not in 1..65535");
    }
    Ports.checkFree(
        Settings.read(data).get(ClientKeys.MYSQL_HOST),
        port,
        "give the branch another one with --port");
  }

  /** Starts the process, and returns its SQL address once it serves. */
  public Address start(int port) throws IOException {
    requireFreePort(port);
    Path address = directory().resolve(DataDirectory.ADDRESS_FILE);
    Files.deleteIfExists(address);
    Path log = PrivateFiles.createDirectories(data.resolve("log")).resolve(volume() + ".log");
    List<String> arguments =
        List.of("branch", "serve", name, "--data", data.toString(), "--port", String.valueOf(port));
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
      throw new StartException("branch %s did not start: %s; see %s".formatted(name, cause, log));
    }
    return DataDirectory.readSqlAddress(directory());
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

  /** Ends the process as a crash would. */
  public void kill() {
    process()
        .ifPresent(process -> {
          process.destroyForcibly();
          if (!await(() -> !running(), STOP_LIMIT)) {
            throw new StartException(
                "process %d of branch %s does not end".formatted(process.pid(), name));
          }
        });
  }

  private Optional<ProcessHandle> process() {
    return running() ? DataDirectory.holder(directory()) : Optional.empty();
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
