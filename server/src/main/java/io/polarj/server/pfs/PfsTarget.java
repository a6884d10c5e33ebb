// Which volume a tool works on, and how it gets at its files. Reading tools mount it read-only
// beside its writer; writing ones become its writer, or are told who is.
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
      defaultValue = "polarj-data",
      description = "The cluster's data directory (default: ./polarj-data).")
  private Path data;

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
    return data.toAbsolutePath().normalize();
  }

  /** The name that others are told while a tool holds a volume. */
  static String owner() {
    return "pfs tool, process " + ProcessHandle.current().pid();
  }

  @FunctionalInterface
  interface Opener<T> {
    T open(ClusterAddress cluster, Function<ThreadLoop, Network> networks) throws IOException;
  }

  private int with(Opener<RemoteVolume> opener, Body<RemoteVolume> body) {
    try (RemoteVolume opened = reach(opener)) {
      body.on(opened);
      return 0;
    } catch (IOException e) {
      throw refused(e);
    }
  }

  private <T> T reach(Opener<T> opener) throws IOException {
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

  /** As it is now. */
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

  /** On standard error; nothing when it is empty. */
  void warn(String what) {
    if (!what.isEmpty()) {
      System.err.println(tool.name() + ": " + what);
    }
  }

  int writing(Body<PfsVolume> body) {
    return mountedForWriting(false, opened -> body.on(opened.fileSystem()));
  }

  /** Before a volume is written to: what a snapshot shows never changes. */
  void mustBeNow(SnapshotOption snapshot) {
    if (snapshot.number() != 0) {
      throw new StartException(
          tool.name() + ": snapshot " + snapshot.number() + ": Read-only file system");
    }
  }

  /** The same for tools that can also read what is damaged. */
  void mustBeNow(ViewOptions view) {
    mustBeNow(view.snapshot());
    if (view.damaged()) {
      throw new StartException(
          tool.name() + ": --damaged is read-only; run `polarj pfs fsck --repair` before writing");
    }
  }

  /** {@code takeOver}: also from a writer that lives; what it writes is refused from then on. */
  int mountedForWriting(boolean takeOver, Body<RemoteVolume> body) {
    return with(
        (cluster, networks) -> RemoteVolume.readWrite(volume, cluster, networks, owner(), takeOver),
        body);
  }

  int device(SnapshotOption snapshot, Body<RemoteVolume> body) {
    return with(
        (cluster, networks) -> RemoteVolume.device(volume, cluster, networks, snapshot.number()),
        body);
  }

  /** Of a volume that nobody writes, in a running cluster. */
  FsckReport repair(boolean readData) {
    try {
      return reach(
          (cluster, networks) -> RemoteVolume.repair(volume, cluster, networks, owner(), readData));
    } catch (IOException e) {
      throw refused(e);
    }
  }

  int make(RemoteVolume.NewVolume size) {
    return with(
        (cluster, networks) -> {
          warn(RemoteVolume.make(volume, cluster, networks, owner(), size));
          return RemoteVolume.readOnly(volume, cluster, networks);
        },
        opened -> {
          SpaceStat space = opened.fileSystem().space();
          String room = ByteSize.format(space.totalBytes());
          System.out.println(volume + " has room for " + room + " of files");
        });
  }

  /** The tool, what it was about, and the POSIX error in words. */
  StartException refused(IOException error) {
    return refused(tool.name(), error);
  }

  static StartException refused(String tool, IOException error) {
    String text =
        switch (error) {
          case PfsException e -> words(e);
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

  private static String words(PfsException error) {
    if (error.reason().contains("`polarj ")) {
      return error.reason(); // it tells the way out: the error's name would only blur that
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
