package io.polarj.server.config;

import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.Address;
import io.polarj.polarctrl.instance.InstanceFormat;
import io.polarj.polarctrl.instance.InstanceOrigin;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.instance.InstanceState;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.slf4j.LoggerFactory;

/**
 * A host's directory of a further instance. It holds a copy of the record, and is the data
 * directory of the instance's roles and commands: {@link ClusterIdentity#read} and {@link
 * Settings#read} return the instance's values for it. No file of a node is therefore shared between
 * instances.
 *
 * <p>A branch keeps the directory of release 0.5, and while its record is local also the file
 * {@code port}, so that either release can run it.
 *
 * @param pool the host's data directory
 */
@NullMarked
public record InstanceDirectory(Path pool, String name) {
  private static final String INSTANCES = "instances";
  private static final String BRANCHES = "branches";
  private static final String RECORD = "record";
  private static final String PORT = "port";
  private static final String SNAPSHOT = "snapshot";

  public InstanceDirectory {
    if (name.equals(ClusterIdentity.VOLUME)) {
      throw new StartException(
          "db is the default instance; it follows polarj.conf, `polarj up` and `polarj down`, and cannot be deleted");
    }
    if (!isValid(name)) {
      throw new StartException(
          "an instance or a branch name has 1 to 40 letters, digits, '.', '_' and '-', and begins with a letter or digit");
    }
  }

  public static boolean isValid(String name) {
    return !name.equals(ClusterIdentity.VOLUME)
        && shortName(name).matches("[A-Za-z0-9][\\w.-]{0,39}");
  }

  public static InstanceDirectory ofBranch(Path pool, String branch) {
    return new InstanceDirectory(pool, Instance.BRANCH_PREFIX + branch);
  }

  /** Empty unless the path is the directory of an instance. */
  public static Optional<InstanceDirectory> at(Path path) {
    Path normal = path.toAbsolutePath().normalize();
    return Optional.ofNullable(normal.getParent())
        .map(Path::getParent)
        .flatMap(pool -> in(pool, normal))
        .filter(it -> it.has(RECORD) || it.has(PORT))
        .filter(it -> Files.exists(it.pool.resolve(ClusterIdentity.FILE)));
  }

  private static Optional<InstanceDirectory> in(Path pool, Path path) {
    return Stream.of("", Instance.BRANCH_PREFIX)
        .map(prefix -> prefix + path.getFileName())
        .filter(InstanceDirectory::isValid)
        .map(name -> new InstanceDirectory(pool, name))
        .filter(it -> it.path().equals(path))
        .findAny();
  }

  /** The host's data directory, given that directory or an instance's. */
  public static Path poolOf(Path data) {
    return at(data).map(InstanceDirectory::pool).orElse(data);
  }

  /** Refuses an instance's directory, for a command that would apply to the whole pool. */
  public static Path requirePool(Path data) {
    if (at(data).isPresent()) {
      throw new StartException(
          "%s belongs to one instance; this command needs --data %s".formatted(data, poolOf(data)));
    }
    return data;
  }

  /**
   * The data directory of the named instance, which may be the default one. See {@link #nameIn}.
   */
  public static Path select(Path pool, String name) {
    if (name.equals(ClusterIdentity.VOLUME)) {
      return pool;
    }
    InstanceDirectory directory = new InstanceDirectory(pool, nameIn(name));
    if (directory
        .read()
        .filter(record -> record.state().hasDatabase() && Instance.of(record).isNamed(name))
        .isEmpty()) {
      throw new StartException(
          "there is no complete instance " + name + "; see `polarj instance list`");
    }
    return directory.path();
  }

  /** A command takes {@code NAME}, or {@code NAME@ID}, which no later namesake matches. */
  public static String nameIn(String text) {
    return text.split("@", 2)[0];
  }

  public static List<InstanceDirectory> list(Path pool) {
    List<InstanceDirectory> found = new ArrayList<>();
    for (Path parent : List.of(pool.resolve(BRANCHES), pool.resolve(INSTANCES))) {
      if (Files.isDirectory(parent)) {
        try (Stream<Path> entries = Files.list(parent)) {
          entries
              .filter(Files::isDirectory)
              .sorted()
              .forEach(entry -> in(pool, entry).ifPresent(found::add));
        } catch (IOException e) {
          throw new StartException("cannot list " + parent + ": " + e, e);
        }
      }
    }
    return found;
  }

  /** This host's copies of the records. */
  public static List<InstanceRecord> records(Path pool) {
    return list(pool).stream().flatMap(directory -> directory.read().stream()).toList();
  }

  /** The same for the work of another instance, which a damaged copy must not stop. */
  public static List<InstanceRecord> readableRecords(Path pool) {
    return list(pool).stream()
        .flatMap(directory -> directory.readUnlessDamaged().stream())
        .toList();
  }

  /** A damaged copy is logged, and counts as missing. */
  public Optional<InstanceRecord> readUnlessDamaged() {
    try {
      return read();
    } catch (StartException e) {
      LoggerFactory.getLogger(InstanceDirectory.class)
          .warn(
              "{}; a start of this host replaces the copy with PolarCtrl's record", e.getMessage());
      return Optional.empty();
    }
  }

  /** The data directories of all instances, beginning with the default one. */
  public static List<Path> databases(Path pool) {
    return Stream.concat(
            Stream.of(pool),
            list(pool).stream().map(InstanceDirectory::path).filter(path -> at(path).isPresent()))
        .toList();
  }

  public boolean isBranch() {
    return name.startsWith(Instance.BRANCH_PREFIX);
  }

  /** The name without the prefix of a branch. */
  public static String shortName(String name) {
    return name.startsWith(Instance.BRANCH_PREFIX)
        ? name.substring(Instance.BRANCH_PREFIX.length())
        : name;
  }

  public Path path() {
    return pool.resolve(isBranch() ? BRANCHES : INSTANCES).resolve(shortName(name));
  }

  private boolean has(String file) {
    return Files.exists(path().resolve(file));
  }

  /** Whether this host has opened the instance's ports, and has started its share of the nodes. */
  public boolean serving() {
    return has(DataDirectory.ADDRESS_FILE) && DataDirectory.inUse(pool);
  }

  /** Empty if this host does not know the instance. */
  public Optional<InstanceRecord> read() {
    try {
      Optional<InstanceRecord> stored = text(RECORD).map(InstanceFormat::decode);
      if (!isBranch() || stored.filter(record -> !record.isLocal()).isPresent()) {
        return stored;
      }
      int port = text(PORT).map(Integer::parseInt).orElse(0);
      int snapshot = text(SNAPSHOT).map(Integer::parseInt).orElse(0);
      InstanceRecord local = stored.orElseGet(() -> localBranch(port, snapshot));
      return Optional.of(
              port == 0 ? local : local.amended(local.state(), local.spec().withPorts(0, port)))
          .filter(_ -> Files.isDirectory(path()));
    } catch (IOException | IllegalArgumentException e) {
      throw new StartException(
          "cannot read instance %s in %s: %s".formatted(name, path(), e.getMessage()), e);
    }
  }

  InstanceRecord require() {
    return read().orElseThrow(() -> new StartException("instance " + name + " has been purged"));
  }

  private Optional<String> text(String file) throws IOException {
    try {
      return Optional.of(Files.readString(path().resolve(file)).strip());
    } catch (NoSuchFileException _) {
      return Optional.empty();
    }
  }

  /** Release 0.5 writes the port once the clone is ready. The ID must be the same on every read. */
  private InstanceRecord localBranch(int port, int snapshot) {
    ClusterIdentity cluster = ClusterIdentity.require(pool);
    InstanceSpec spec = branchSpec(cluster, port);
    byte[] seed =
        (cluster.clusterId() + "/" + spec.hosts() + "/" + name).getBytes(StandardCharsets.UTF_8);
    InstanceOrigin origin =
        InstanceOrigin.cloneOf(ClusterIdentity.VOLUME, 0, InstanceOrigin.DEFAULT_FAMILY)
            .withSnapshot(snapshot);
    return InstanceRecord.of(
            name, UUID.nameUUIDFromBytes(seed).getMostSignificantBits(), origin, spec)
        .next(port == 0 ? InstanceState.CREATING : InstanceState.RUNNING);
  }

  /**
   * A branch is trusted. It begins with one node on the host that creates it, and without a proxy.
   */
  public static InstanceSpec branchSpec(ClusterIdentity cluster, int port) {
    return new InstanceSpec(
        List.of(cluster.hosts().self().name()),
        0,
        0,
        port,
        false,
        Map.of(ClientKeys.PROXY.name(), "off"),
        true);
  }

  public void write(InstanceRecord record) {
    locked(() -> store(record));
  }

  /** Returns false, and changes nothing, unless the stored record is the expected one. */
  public boolean replace(Optional<InstanceRecord> expected, InstanceRecord next) {
    AtomicBoolean matched = new AtomicBoolean();
    locked(() -> {
      if (read().equals(expected)) {
        matched.set(true);
        store(next);
      }
    });
    return matched.get();
  }

  private void store(InstanceRecord record) throws IOException {
    PrivateFiles.createDirectories(path());
    if (record.isLocal() && record.state().hasDatabase()) {
      PrivateFiles.write(path().resolve(PORT), record.spec().ownPort() + "\n");
    }
    PrivateFiles.write(path().resolve(RECORD), InstanceFormat.encode(record) + "\n");
  }

  /** Publishes the primary's address to the commands, or withdraws it. */
  public void announce(Optional<Address> address) {
    Path file = path().resolve(DataDirectory.ADDRESS_FILE);
    locked(() -> {
      if (address.isPresent()) {
        PrivateFiles.write(file, address.get() + "\n");
      } else {
        Files.deleteIfExists(file);
      }
    });
  }

  /** Renames the directory first, so that no reader sees a part of it. */
  public void delete() {
    locked(() -> {
      Directories.delete(renamed());
      if (Files.exists(path())) {
        readUnlessDamaged().ifPresent(new ReleasedPorts(pool)::add);
        PrivateFiles.rename(path(), renamed());
        Directories.delete(renamed());
      }
    });
  }

  /**
   * Waits for a {@link #delete} that has renamed the directory, or completes an interrupted one.
   */
  public void finishDeletion() {
    locked(() -> Directories.delete(renamed()));
  }

  private Path renamed() {
    return path().resolveSibling(".deleted");
  }

  private interface Update {
    void run() throws IOException;
  }

  /** Both commands and the supervisor change local records. */
  private void locked(Update update) {
    synchronized (InstanceDirectory.class) {
      try (FileChannel file =
              FileChannel.open(
                  pool.resolve("instances.lock"),
                  Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
                  PrivateFiles.FILE_MODE);
          FileLock _ = file.lock()) {
        update.run();
      } catch (IOException e) {
        throw new StartException("cannot update " + path() + ": " + e, e);
      }
    }
  }
}
