// Selects and opens the volume of a pfs command. Read commands mount it read-only, concurrently
// with its writer. Write commands become the writer, or fail with the current writer's name.
package io.polarj.server.pfs;

import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.SpaceStat;
import io.polarj.pfs.mount.ClusterAddress;
import io.polarj.pfs.mount.RemoteVolume;
import io.polarj.pfs.polarswitch.ring.SwitchDaemon;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.pfs.volume.fsck.FsckReport;
import io.polarj.platform.disk.ByteSize;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Network;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.function.Function;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

final class PfsTarget {
  private static final String NO_SUCH_FILE = "No such file or directory";
  private static final String FILE_EXISTS = "File exists";

  @Spec(Spec.Target.MIXEE)
  private CommandSpec tool;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "The cluster's data directory (default: POLARJ_DATA, or ./polarj-data).")
  private Path data = DataDirectory.defaultPath();

  @Option(
      names = "--volume",
      paramLabel = "NAME",
      defaultValue = ClusterIdentity.VOLUME,
      description = "The volume (default: ${DEFAULT-VALUE}, the database's).")
  private String volume;

  @FunctionalInterface
  interface Body<T> {
    void on(T opened) throws IOException;
  }

  String volume() {
    return volume;
  }

  Path dataDirectory() {
    return InstanceDirectory.requirePool(data.toAbsolutePath().normalize());
  }

  /** The writer name that other clients see while a command holds the volume. */
  static String owner() {
    return "pfs tool, process " + ProcessHandle.current().pid();
  }

  @FunctionalInterface
  interface Opener<T> {
    T open(ClusterAddress cluster, Function<ThreadLoop, Network> networks) throws IOException;
  }

  private int with(Opener<RemoteVolume> opener, Body<RemoteVolume> body) {
    try (RemoteVolume opened = connect(opener)) {
      body.on(opened);
      return 0;
    } catch (IOException e) {
      throw refused(e);
    }
  }

  private <T> T connect(Opener<T> opener) throws IOException {
    Path directory = dataDirectory();
    ClusterIdentity cluster = RemoteCtrl.running(directory);
    Settings settings = Settings.read(directory);
    Networks networks = Networks.separate(cluster, settings);
    Path socket = settings.switchSocket(directory);
    return opener.open(
        new ClusterAddress(
            cluster.clusterId(), cluster.polarCtrl(), SwitchDaemon.alive(socket) ? socket : null),
        networks::forNode);
  }

  /** Reads the live volume. */
  int reading(Body<PfsVolume> body) {
    return reading(new ViewOptions(), body);
  }

  int reading(ViewOptions view, Body<PfsVolume> body) {
    return mountedForReading(view, opened -> body.on(opened.fileSystem()));
  }

  int mountedForReading(ViewOptions view, Body<RemoteVolume> body) {
    int snapshot = view.snapshot().number();
    return with(
        (cluster, networks) ->
            view.damaged()
                ? RemoteVolume.damaged(volume, cluster, networks, snapshot, this::warn)
                : RemoteVolume.snapshot(volume, cluster, networks, snapshot),
        body);
  }

  /** Prints a warning to standard error, unless it is empty. */
  void warn(String warning) {
    if (!warning.isEmpty()) {
      System.err.println(tool.name() + ": " + warning);
    }
  }

  int writing(Body<PfsVolume> body) {
    return mountedForWriting(false, opened -> body.on(opened.fileSystem()));
  }

  /** Rejects a write to a snapshot, which is immutable. */
  void requireWritable(SnapshotOption snapshot) {
    if (snapshot.number() != 0) {
      throw new StartException(
          tool.name() + ": snapshot " + snapshot.number() + ": Read-only file system");
    }
  }

  /** Rejects a write to a snapshot or with {@code --damaged}. */
  void requireWritable(ViewOptions view) {
    requireWritable(view.snapshot());
    if (view.damaged()) {
      throw new StartException(
          tool.name() + ": --damaged is read-only; run `polarj pfs fsck --repair` before writing");
    }
  }

  /** With {@code takeOver}, fences a live writer: its later writes are rejected. */
  int mountedForWriting(boolean takeOver, Body<RemoteVolume> body) {
    requireNoInstance();
    return with(
        (cluster, networks) -> RemoteVolume.readWrite(volume, cluster, networks, owner(), takeOver),
        body);
  }

  boolean isInstance() {
    return InstanceDirectory.list(dataDirectory()).stream()
        .anyMatch(it -> it.name().equals(volume));
  }

  /** A stopped instance has no writer that would keep this command out. */
  private void requireNoInstance() {
    if (isInstance()) {
      throw new StartException(
          "%s: volume %s belongs to the instance of that name; write to a clone of its snapshot instead"
              .formatted(tool.name(), volume));
    }
  }

  int device(SnapshotOption snapshot, Body<RemoteVolume> body) {
    return with(
        (cluster, networks) -> RemoteVolume.device(volume, cluster, networks, snapshot.number()),
        body);
  }

  /** Repairs a volume of a running cluster. The volume must have no writer. */
  FsckReport repair(boolean readData) {
    try {
      return connect(
          (cluster, networks) -> RemoteVolume.repair(volume, cluster, networks, owner(), readData));
    } catch (IOException e) {
      throw refused(e);
    }
  }

  int create(RemoteVolume.NewVolume size) {
    requireNoInstance();
    return with(
        (cluster, networks) -> {
          warn(RemoteVolume.make(volume, cluster, networks, owner(), size));
          return RemoteVolume.readOnly(volume, cluster, networks);
        },
        opened -> {
          SpaceStat space = opened.fileSystem().space();
          String capacity = ByteSize.format(space.totalBytes());
          System.out.println(volume + " has room for " + capacity + " of files");
        });
  }

  /** Converts an I/O error to a message with the command, the path and the POSIX error text. */
  StartException refused(IOException error) {
    return refused(tool.name(), error);
  }

  static StartException refused(String tool, IOException error) {
    String text =
        switch (error) {
          case PfsException e -> describe(e);
          case FileSystemException e -> e.getFile() + ": " + reason(e);
          default -> String.valueOf(error.getMessage());
        };
    return new StartException(tool + ": " + text, error);
  }

  private static String reason(FileSystemException error) {
    return switch (error) {
      case FileSystemException e when e.getReason() != null -> e.getReason();
      case NoSuchFileException _ -> NO_SUCH_FILE;
      case FileAlreadyExistsException _ -> FILE_EXISTS;
      case AccessDeniedException _ -> "Permission denied";
      default -> error.getClass().getSimpleName();
    };
  }

  private static String describe(PfsException error) {
    if (error.reason().contains("`polarj ")) {
      return error.reason(); // it already gives the remedy
    }
    String text =
        switch (error.errno()) {
          case ENOENT -> NO_SUCH_FILE;
          case EEXIST -> FILE_EXISTS;
          case EISDIR -> "Is a directory";
          case ENOTDIR -> "Not a directory";
          case ENOTEMPTY -> "Directory not empty";
          case EBUSY -> "Device or resource busy";
          case ENOSPC -> "No space left on device";
          case EROFS -> "Read-only file system";
          case EINVAL -> "Invalid argument";
          case ENAMETOOLONG -> "File name too long";
          default -> error.errno().toString();
        };
    return error.reason() + ": " + text;
  }
}
