package io.polarj.server.cluster;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The directory of a branch, whose node a {@link BranchLauncher} runs. A branch is one database
 * node on a clone of the cluster's volume. It starts and stops with the cluster.
 *
 * @param data the cluster's data directory
 */
public record Branch(Path data, String name) {
  private static final String DIRECTORY = "branches";
  private static final String VOLUME_PREFIX = "branch-";
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][\\w.-]{0,39}");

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

  public Path directory() {
    return data.resolve(DIRECTORY).resolve(name);
  }

  /** The name of the clone, and the label of the snapshot that it was made from. */
  public String volume() {
    return VOLUME_PREFIX + name;
  }

  /** The SQL port. It is recorded once the clone is ready, so an incomplete branch has none. */
  public Optional<Integer> port() throws IOException {
    return readNumber(portFile());
  }

  /** The snapshot that was taken for this branch. Releases up to 0.5 did not record it. */
  public Optional<Integer> snapshot() throws IOException {
    return readNumber(snapshotFile());
  }

  public void recordSnapshot(int number) throws IOException {
    PrivateFiles.write(snapshotFile(), number + "\n");
  }

  private Path snapshotFile() {
    return directory().resolve("snapshot");
  }

  private static Optional<Integer> readNumber(Path file) throws IOException {
    try {
      return Optional.of(Integer.valueOf(Files.readString(file).strip()));
    } catch (NoSuchFileException _) {
      return Optional.empty();
    } catch (NumberFormatException e) {
      throw new IOException("%s must hold a %s number".formatted(file, file.getFileName()), e);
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
}
