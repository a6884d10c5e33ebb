package io.polarj.server.config;

import com.sun.security.auth.module.UnixSystem;
import io.polarj.backup.archive.ClusterRecord;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.Address;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * An open data directory, locked against other processes until it is closed. The lock is released
 * however the process exits. The pid file may remain, and is then stale.
 */
public final class DataDirectory implements AutoCloseable {
  public static final String PID_FILE = "polarj.pid";
  public static final String ADDRESS_FILE = "polarj.address";

  /** Closing any channel of a file releases the process's lock on it, so these are never probed. */
  private static final Set<DataDirectory> OPEN = ConcurrentHashMap.newKeySet();

  private final Path path;
  private final Path realPath;
  private final FileChannel channel;
  private final FileLock lock;

  private DataDirectory(Path path, FileChannel channel, FileLock lock) throws IOException {
    this.path = path;
    this.realPath = path.toRealPath();
    this.channel = channel;
    this.lock = lock;
  }

  /** The directory of a command without {@code --data}. */
  public static Path defaultPath() {
    String named = System.getenv().getOrDefault("POLARJ_DATA", "");
    return Path.of(named.isEmpty() ? "polarj-data" : named);
  }

  /** Creates the directory if needed, and locks it. */
  public static synchronized DataDirectory open(Path path) {
    try {
      PrivateFiles.createDirectories(path);
      if (openInThisProcess(path)) {
        throw inUseError(path);
      }
      FileChannel channel =
          FileChannel.open(
              path.resolve("lock"),
              Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE),
              PrivateFiles.FILE_MODE);
      FileLock lock = tryLock(channel);
      if (lock == null) {
        channel.close();
        throw inUseError(path);
      }
      // Write the pid immediately: a process that sees the lock may signal the pid in this file.
      writePid(path, channel);
      DataDirectory directory = new DataDirectory(path, channel, lock);
      OPEN.add(directory);
      return directory;
    } catch (AccessDeniedException e) {
      throw new StartException(
          "cannot use the data directory %s: user %2$d may not write %3$s; give the directory or its volume to that user with `chown -R %2$d`"
              .formatted(path, new UnixSystem().getUid(), e.getFile()),
          e);
    } catch (IOException e) {
      throw new StartException("cannot use the data directory " + path + ": " + e, e);
    }
  }

  private static boolean openInThisProcess(Path path) {
    try {
      Path real = path.toRealPath();
      return OPEN.stream().anyMatch(directory -> directory.realPath.equals(real));
    } catch (IOException e) {
      throw new StartException("cannot read " + path + ": " + e, e);
    }
  }

  private static FileLock tryLock(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException e) {
      return null;
    }
  }

  /** Whether some process holds the directory. */
  public static synchronized boolean inUse(Path path) {
    if (!Files.exists(path.resolve("lock"))) {
      return false;
    }
    if (openInThisProcess(path)) {
      return true;
    }
    try (FileChannel channel = FileChannel.open(path.resolve("lock"), StandardOpenOption.WRITE);
        FileLock lock = tryLock(channel)) {
      return lock == null;
    } catch (IOException e) {
      throw new StartException("cannot read " + path + ": " + e, e);
    }
  }

  /** Fails if a process holds the directory. Changes nothing in it. */
  public static void requireFree(Path path) {
    if (inUse(path)) {
      throw inUseError(path);
    }
  }

  private static StartException inUseError(Path path) {
    return new StartException(
        "the data directory "
            + path
            + " is in use by another polarj"
            + pidOf(path)
            + "; stop it with `polarj down --data "
            + path
            + "` or use another directory");
  }

  private static String pidOf(Path path) {
    Long pid = readPid(path);
    return pid == null ? "" : " (pid " + pid + ")";
  }

  /** Returns the pid stored in the directory, or null. */
  public static Long readPid(Path path) {
    try {
      return Long.valueOf(Files.readString(path.resolve(PID_FILE)).strip());
    } catch (IOException | NumberFormatException e) {
      return null;
    }
  }

  /**
   * The process that holds the directory. Empty if it runs in another container, where pids mean
   * other processes.
   */
  public static Optional<ProcessHandle> holder(Path path) {
    return Optional.ofNullable(readPid(path))
        .filter(pid -> hasOpen(pid, path.resolve("lock")))
        .flatMap(ProcessHandle::of);
  }

  private static boolean hasOpen(long pid, Path file) {
    try (Stream<Path> descriptors = Files.list(Path.of("/proc/" + pid + "/fd"))) {
      return descriptors.anyMatch(descriptor -> mayBeSame(descriptor, file));
    } catch (IOException | UncheckedIOException e) {
      return e instanceof AccessDeniedException; // Only the pid file can tell then.
    }
  }

  private static boolean mayBeSame(Path descriptor, Path file) {
    try {
      return Files.isSameFile(descriptor, file);
    } catch (IOException e) {
      return e instanceof AccessDeniedException;
    }
  }

  private static void writePid(Path path, FileChannel locked) throws IOException {
    try {
      Files.writeString(path.resolve(PID_FILE), ProcessHandle.current().pid() + "\n");
    } catch (IOException e) {
      locked.close();
      throw e;
    }
  }

  /**
   * Closes the directory of a new cluster to other users, if the user created it only to hold the
   * settings. A directory with other content may be shared, and keeps its permissions.
   */
  public void restrictIfDedicated() throws IOException {
    Set<String> own =
        Set.of(
            Settings.FILE,
            SecurityDirectory.DEFAULT_NAME,
            ClusterRecord.DIRECTORY,
            PID_FILE,
            "lock",
            "log");
    try (Stream<Path> entries = Files.list(path)) {
      if (entries.allMatch(entry -> own.contains(entry.getFileName().toString()))
          && Files.getOwner(path).equals(Files.getOwner(path.resolve(PID_FILE)))) {
        Files.setPosixFilePermissions(path, PrivateFiles.DIRECTORY_MODE.value());
      }
    }
  }

  /** Records where the running cluster accepts writes, for tools that get only the directory. */
  public void writeSqlAddress(Address address) {
    try {
      PrivateFiles.write(path.resolve(ADDRESS_FILE), address + "\n");
    } catch (IOException e) {
      throw new StartException("cannot write to " + path + ": " + e, e);
    }
  }

  public static Address readSqlAddress(Path path) {
    try {
      return Address.parse(Files.readString(path.resolve(ADDRESS_FILE)).strip());
    } catch (IOException e) {
      throw new StartException(
          InstanceDirectory.at(path)
              .map(it ->
                  "this host does not serve instance " + it.name() + "; see `polarj instance list`")
              .orElse("the cluster in " + path + " does not serve SQL yet; wait until it is ready"),
          e);
    }
  }

  public Path path() {
    return path;
  }

  @Override
  public void close() {
    try {
      Files.deleteIfExists(path.resolve(ADDRESS_FILE));
      Files.deleteIfExists(path.resolve(PID_FILE));
      lock.release();
      channel.close();
      OPEN.remove(this);
    } catch (IOException e) {
      throw new StartException("cannot release " + path + ": " + e, e);
    }
  }
}
