package io.polarj.pfs.nio;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.LinkWalk;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import java.io.IOException;
import java.nio.file.ClosedFileSystemException;
import java.nio.file.FileStore;
import java.nio.file.FileSystem;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.nio.file.WatchService;
import java.nio.file.attribute.UserPrincipalLookupService;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A mounted volume as a {@link FileSystem}. Tracks locks and open channels, and closes the channels
 * when it is closed. Thread-safe.
 */
final class PolarFileSystem extends FileSystem {
  private final PolarFileSystemProvider provider;
  private final String volume;
  private final io.polarj.pfs.file.FileSystem mounted;
  private final AutoCloseable owner;
  private final LockTable locks = new LockTable();
  private final Set<AutoCloseable> inUse = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean open = new AtomicBoolean(true);

  /** {@code owner} is closed with this file system. It may unmount the volume or do nothing. */
  PolarFileSystem(
      PolarFileSystemProvider provider,
      String volume,
      io.polarj.pfs.file.FileSystem mounted,
      AutoCloseable owner) {
    this.provider = provider;
    this.volume = volume;
    this.mounted = mounted;
    this.owner = owner;
  }

  String volume() {
    return volume;
  }

  LockTable locks() {
    return locks;
  }

  io.polarj.pfs.file.FileSystem mounted() {
    if (!open.get()) {
      throw new ClosedFileSystemException();
    }
    return mounted;
  }

  void remember(AutoCloseable user) {
    inUse.add(user);
  }

  void forget(AutoCloseable user) {
    inUse.remove(user);
  }

  /** Resolves dots and symbolic links. {@code last} also follows a link in the last component. */
  String resolve(PolarPath path, boolean last) throws IOException {
    return PosixErrors.of(path.toString(), () -> follow(path, last));
  }

  private String follow(PolarPath path, boolean last) throws IOException {
    return LinkWalk.follow(mounted(), path.toAbsolutePath().toString(), last);
  }

  /** {@code last} follows a link in the last component. */
  FileStat stat(PolarPath path, boolean last) throws IOException {
    FileStat stat = statOrNull(path, last);
    if (stat == null) {
      throw new NoSuchFileException(path.toString());
    }
    return stat;
  }

  /** Returns null if the file does not exist. */
  FileStat statOrNull(PolarPath path, boolean last) throws IOException {
    return PosixErrors.of(
        path.toString(),
        () -> {
          try {
            return mounted().stat(follow(path, last));
          } catch (PfsException e) {
            if (e.errno() == Errno.ENOENT || e.errno() == Errno.ENOTDIR) {
              return null;
            }
            throw e;
          }
        });
  }

  @FunctionalInterface
  interface Change {
    void on(io.polarj.pfs.file.FileSystem fileSystem, String name) throws IOException;
  }

  /** {@code last} changes the target of a link instead of the link itself. */
  void change(PolarPath path, boolean last, Change change) throws IOException {
    String name = resolve(path, last);
    PosixErrors.of(
        path.toString(),
        () -> {
          change.on(mounted(), name);
          return null;
        });
  }

  OpenFile open(PolarPath path, OpenOptions options) throws IOException {
    String name = resolve(path, options.followLinks());
    boolean refusesLinks = !options.followLinks() && !options.modes().contains(OpenMode.EXCLUSIVE);
    if (refusesLinks && isLink(path)) {
      throw new IOException(path + ": " + PosixErrors.LINK_REFUSED);
    }
    return PosixErrors.of(
        path.toString(), () -> new OpenFile(this, name, openFile(name, options), options));
  }

  private boolean isLink(PolarPath path) throws IOException {
    FileStat stat = statOrNull(path, false);
    return stat != null && stat.access().isLink();
  }

  private PolarFile openFile(String name, OpenOptions options) throws IOException {
    try {
      return mounted().open(name, options.modes(), options.created());
    } catch (PfsException e) {
      if (e.errno() == Errno.EISDIR && options.modes().equals(Set.of(OpenMode.READ))) {
        return new OpenDirectory(name, mounted().stat(name));
      }
      if (e.errno() == Errno.EISDIR && options.modes().contains(OpenMode.EXCLUSIVE)) {
        throw new PfsException(Errno.EEXIST, name, e);
      }
      throw e;
    }
  }

  @Override
  public PolarFileSystemProvider provider() {
    return provider;
  }

  /**
   * Closes the open channels and streams, and unmounts the volume if this file system mounted it.
   */
  @Override
  public void close() throws IOException {
    if (!open.compareAndSet(true, false)) {
      return;
    }
    provider.forget(this);
    IOException failure = null;
    for (AutoCloseable user : List.copyOf(inUse)) {
      failure = closed(user, failure);
    }
    failure = closed(owner, failure);
    if (failure != null) {
      throw failure;
    }
  }

  private static IOException closed(AutoCloseable part, IOException before) {
    try {
      part.close();
      return before;
    } catch (Exception e) {
      IOException failure =
          e instanceof IOException io ? io : new IOException("could not close " + part, e);
      if (before != null) {
        before.addSuppressed(failure);
        return before;
      }
      return failure;
    }
  }

  @Override
  public boolean isOpen() {
    return open.get();
  }

  @Override
  public boolean isReadOnly() {
    return mounted.readOnly();
  }

  @Override
  public String getSeparator() {
    return "/";
  }

  @Override
  public Iterable<Path> getRootDirectories() {
    return List.of(getPath("/"));
  }

  @Override
  public Iterable<FileStore> getFileStores() {
    return List.of(new PolarFileStore(this));
  }

  @Override
  public Set<String> supportedFileAttributeViews() {
    return PolarAttributeView.names();
  }

  @Override
  public PolarPath getPath(String first, String... more) {
    StringBuilder text = new StringBuilder(first);
    for (String part : more) {
      if (!part.isEmpty()) {
        text.append(text.isEmpty() ? "" : "/").append(part);
      }
    }
    return PolarPath.parse(this, text.toString());
  }

  @Override
  public PathMatcher getPathMatcher(String syntaxAndPattern) {
    return PathPatterns.matcher(syntaxAndPattern);
  }

  @Override
  public UserPrincipalLookupService getUserPrincipalLookupService() {
    return new Principals();
  }

  @Override
  public WatchService newWatchService() {
    throw new UnsupportedOperationException("PolarFS has no watch service");
  }
}
