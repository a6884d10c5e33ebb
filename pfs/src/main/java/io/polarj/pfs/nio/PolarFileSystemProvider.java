package io.polarj.pfs.nio;

import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.LinkWalk;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.mount.RemoteVolume;
import java.io.IOException;
import java.net.URI;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.channels.FileChannel;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.AccessMode;
import java.nio.file.CopyOption;
import java.nio.file.DirectoryStream;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.FileSystemAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.FileSystemNotFoundException;
import java.nio.file.LinkOption;
import java.nio.file.NotDirectoryException;
import java.nio.file.NotLinkException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.spi.FileSystemProvider;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;

/**
 * The provider for {@code pfs://volume/path} URIs. Thread-safe.
 *
 * <p>The volume must be mounted in this process, either by {@code FileSystems.newFileSystem}, which
 * connects to a running cluster, or by {@link #mounted}, which registers an existing mount.
 */
public final class PolarFileSystemProvider extends FileSystemProvider {
  /** The scheme of the URIs. */
  public static final String SCHEME = "pfs";

  /** Static, because the JDK creates its own instance of the provider. */
  private static final Map<String, PolarFileSystem> MOUNTED = new ConcurrentHashMap<>();

  /**
   * Shared by all volumes. Between different providers the JDK does the copy and loses the owner.
   */
  private static final PolarFileSystemProvider SHARED = new PolarFileSystemProvider();

  /**
   * Registers an existing mount as {@code pfs://volume/}. Closing the result unregisters it without
   * unmounting.
   */
  public static FileSystem mounted(String volume, io.polarj.pfs.file.FileSystem fileSystem) {
    return register(volume, fileSystem, () -> {});
  }

  private static PolarFileSystem register(
      String volume, io.polarj.pfs.file.FileSystem fileSystem, AutoCloseable owner) {
    PolarFileSystem created = new PolarFileSystem(SHARED, volume, fileSystem, owner);
    if (MOUNTED.putIfAbsent(volume, created) != null) {
      throw new FileSystemAlreadyExistsException("volume " + volume + " is already mounted");
    }
    return created;
  }

  void forget(PolarFileSystem closed) {
    MOUNTED.remove(closed.volume(), closed);
  }

  @Override
  public String getScheme() {
    return SCHEME;
  }

  /**
   * Mounts a volume of a running cluster. The environment has these keys:
   *
   * <ul>
   *   <li>{@code data}: the cluster's data directory; or {@code polarctrl} ({@code host:port}) and
   *       {@code cluster} (the cluster ID)
   *   <li>{@code mode}: {@code ro} (default) or {@code rw}
   *   <li>{@code owner}: the name shown to other hosts
   *   <li>{@code takeover}: {@code true} to take the volume over from its writer
   * </ul>
   */
  @Override
  public FileSystem newFileSystem(URI uri, Map<String, ?> environment) throws IOException {
    String volume = volumeOf(uri);
    if (!Objects.requireNonNullElse(uri.getPath(), "").matches("/?")) {
      throw new IllegalArgumentException(uri + " names a file; a file system is pfs://volume/");
    }
    if (MOUNTED.containsKey(volume)) {
      throw new FileSystemAlreadyExistsException("volume " + volume + " is already mounted");
    }
    try {
      RemoteVolume remote = MountRequest.of(environment).mount(volume);
      try {
        return register(volume, remote.fileSystem(), remote);
      } catch (FileSystemAlreadyExistsException e) {
        remote.close(); // another thread mounted it first
        throw e;
      }
    } catch (PfsException e) {
      FileSystemException failed = new FileSystemException(uri.toString(), null, e.getMessage());
      failed.initCause(e);
      throw failed;
    }
  }

  private static String volumeOf(URI uri) {
    if (!SCHEME.equalsIgnoreCase(uri.getScheme())) {
      throw new IllegalArgumentException("URI scheme is not '" + SCHEME + "': " + uri);
    }
    if (uri.getAuthority() == null || uri.getQuery() != null || uri.getFragment() != null) {
      throw new IllegalArgumentException("pfs://volume/path expected, not " + uri);
    }
    return uri.getAuthority();
  }

  @Override
  public FileSystem getFileSystem(URI uri) {
    String volume = volumeOf(uri);
    PolarFileSystem found = MOUNTED.get(volume);
    if (found == null) {
      throw new FileSystemNotFoundException(
          "volume "
              + volume
              + " is not mounted in this process; mount it with FileSystems.newFileSystem(\"pfs://"
              + volume
              + "/\", Map.of(\"data\", DIR))");
    }
    return found;
  }

  @Override
  public Path getPath(URI uri) {
    return getFileSystem(uri).getPath(Objects.requireNonNullElse(uri.getPath(), "/"));
  }

  // --- files

  @Override
  public SeekableByteChannel newByteChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    return newFileChannel(path, options, attributes);
  }

  @Override
  public FileChannel newFileChannel(
      Path path, Set<? extends OpenOption> options, FileAttribute<?>... attributes)
      throws IOException {
    PolarPath ours = PolarPath.of(path);
    OpenOptions checked = OpenOptions.of(options, attributes);
    PolarFileSystem fileSystem = ours.getFileSystem();
    PolarFileChannel channel = new PolarFileChannel(fileSystem.open(ours, checked));
    fileSystem.remember(channel);
    return channel;
  }

  @Override
  public AsynchronousFileChannel newAsynchronousFileChannel(
      Path path,
      Set<? extends OpenOption> options,
      ExecutorService executor,
      FileAttribute<?>... attributes)
      throws IOException {
    PolarPath ours = PolarPath.of(path);
    OpenOptions checked = OpenOptions.of(options, attributes);
    if (checked.append()) {
      throw new UnsupportedOperationException("APPEND not allowed");
    }
    PolarFileSystem fileSystem = ours.getFileSystem();
    var channel = new PolarAsynchronousFileChannel(fileSystem.open(ours, checked), executor);
    fileSystem.remember(channel);
    return channel;
  }

  @Override
  public DirectoryStream<Path> newDirectoryStream(
      Path path, DirectoryStream.Filter<? super Path> filter) throws IOException {
    Objects.requireNonNull(filter);
    PolarPath directory = PolarPath.of(path);
    PolarFileSystem fileSystem = directory.getFileSystem();
    if (!fileSystem.stat(directory, true).directory()) {
      throw new NotDirectoryException(path.toString());
    }
    String name = fileSystem.resolve(directory, true);
    List<FileStat> entries =
        PosixErrors.of(path.toString(), () -> fileSystem.mounted().readdir(name));
    List<Path> paths = new ArrayList<>(entries.size());
    for (FileStat entry : entries) {
      paths.add(directory.resolve(fileSystem.getPath(entry.name())));
    }
    return new PolarDirectoryStream(fileSystem, paths, filter);
  }

  /** Applies a change without following a link in the last component. */
  private static void change(PolarPath path, PolarFileSystem.Change change) throws IOException {
    path.getFileSystem().change(path, false, change);
  }

  @Override
  public void createDirectory(Path path, FileAttribute<?>... attributes) throws IOException {
    Access access = Permissions.initial(true, attributes);
    change(PolarPath.of(path), (fileSystem, name) -> fileSystem.mkdir(name, access));
  }

  @Override
  public void delete(Path path) throws IOException {
    PolarPath ours = PolarPath.of(path);
    boolean directory = ours.getFileSystem().stat(ours, false).directory();
    change(
        ours,
        directory ? io.polarj.pfs.file.FileSystem::rmdir : io.polarj.pfs.file.FileSystem::unlink);
  }

  @Override
  public void copy(Path source, Path target, CopyOption... options) throws IOException {
    Transfers.copy(PolarPath.of(source), PolarPath.of(target), CopyOptions.forCopy(options));
  }

  @Override
  public void move(Path source, Path target, CopyOption... options) throws IOException {
    Transfers.move(PolarPath.of(source), PolarPath.of(target), CopyOptions.forMove(options));
  }

  @Override
  public void createLink(Path link, Path existing) throws IOException {
    Transfers.link(PolarPath.of(link), PolarPath.of(existing));
  }

  @Override
  public void createSymbolicLink(Path link, Path target, FileAttribute<?>... attributes)
      throws IOException {
    if (attributes.length > 0) {
      throw new UnsupportedOperationException(
          "'" + attributes[0].name() + "' not supported for a symbolic link");
    }
    byte[] content = PolarPath.of(target).toString().getBytes(StandardCharsets.UTF_8);
    change(
        PolarPath.of(link),
        (fileSystem, name) -> fileSystem.symlink(name, content, Access.ofLink(0, 0)));
  }

  @Override
  public Path readSymbolicLink(Path link) throws IOException {
    PolarPath ours = PolarPath.of(link);
    PolarFileSystem fileSystem = ours.getFileSystem();
    String name = fileSystem.resolve(ours, false);
    if (!fileSystem.stat(ours, false).access().isLink()) {
      throw new NotLinkException(link.toString());
    }
    return fileSystem.getPath(
        PosixErrors.of(link.toString(), () -> LinkWalk.contentOf(fileSystem.mounted(), name)));
  }

  // --- attributes

  @Override
  public boolean isSameFile(Path path, Path other) throws IOException {
    if (path.equals(other)) {
      return true;
    }
    if (!(other instanceof PolarPath second)) {
      return false;
    }
    PolarPath first = PolarPath.of(path);
    PolarFileSystem fileSystem = first.getFileSystem();
    return fileSystem == second.getFileSystem()
        && fileSystem.stat(first, true).inode() == fileSystem.stat(second, true).inode();
  }

  /** As on Unix, names that start with a dot are hidden. */
  @Override
  public boolean isHidden(Path path) {
    PolarPath name = PolarPath.of(path).getFileName();
    return name != null && name.toString().startsWith(".");
  }

  @Override
  public FileStore getFileStore(Path path) throws IOException {
    PolarPath ours = PolarPath.of(path);
    ours.getFileSystem().stat(ours, true);
    return new PolarFileStore(ours.getFileSystem());
  }

  @Override
  public void checkAccess(Path path, AccessMode... modes) throws IOException {
    PolarPath ours = PolarPath.of(path);
    FileStat stat = ours.getFileSystem().stat(ours, true);
    for (AccessMode mode : modes) {
      if (mode == AccessMode.WRITE && ours.getFileSystem().isReadOnly()) {
        throw new FileSystemException(path.toString(), null, "Read-only file system");
      }
      if (mode == AccessMode.EXECUTE
          && !stat.directory()
          && !new PolarAttributes(stat).isExecutable()) {
        throw new AccessDeniedException(path.toString());
      }
    }
  }

  @Override
  public <V extends FileAttributeView> V getFileAttributeView(
      Path path, Class<V> type, LinkOption... options) {
    PolarPath ours = PolarPath.of(path);
    String name = PolarAttributeView.nameOf(type);
    return name == null
        ? null
        : type.cast(new PolarAttributeView(name, ours, followsLinks(options)));
  }

  private static boolean followsLinks(LinkOption... options) {
    return !List.of(options).contains(LinkOption.NOFOLLOW_LINKS);
  }

  @Override
  public <A extends BasicFileAttributes> A readAttributes(
      Path path, Class<A> type, LinkOption... options) throws IOException {
    if (Objects.requireNonNull(type) != BasicFileAttributes.class
        && type != PosixFileAttributes.class) {
      throw new UnsupportedOperationException(type.getName());
    }
    PolarPath ours = PolarPath.of(path);
    return type.cast(new PolarAttributes(ours.getFileSystem().stat(ours, followsLinks(options))));
  }

  @Override
  public Map<String, Object> readAttributes(Path path, String attributes, LinkOption... options)
      throws IOException {
    return view(path, attributes, options).read(withoutView(attributes));
  }

  @Override
  public void setAttribute(Path path, String attribute, Object value, LinkOption... options)
      throws IOException {
    view(path, attribute, options).set(withoutView(attribute), value);
  }

  /** Returns the view named before the colon, or the basic view. */
  private static PolarAttributeView view(Path path, String attributes, LinkOption... options) {
    int colon = attributes.indexOf(':');
    String name = colon < 0 ? "basic" : attributes.substring(0, colon);
    if (!PolarAttributeView.names().contains(name)) {
      throw new UnsupportedOperationException("View '" + name + "' not available");
    }
    return new PolarAttributeView(name, PolarPath.of(path), followsLinks(options));
  }

  private static String withoutView(String attributes) {
    return attributes.substring(attributes.indexOf(':') + 1);
  }
}
