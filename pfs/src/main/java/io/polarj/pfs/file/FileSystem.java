package io.polarj.pfs.file;

import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * A mounted file system: a PolarFS volume, or a local directory for comparison. Paths are absolute,
 * with {@code /} between names of at most 255 UTF-8 bytes. Thread-safe; calls block. Failures are
 * {@link PfsException}s that carry the POSIX error.
 */
public interface FileSystem extends AutoCloseable {
  /**
   * Opens a file. {@code CREATE} without {@code EXCLUSIVE} also opens an existing one. A new file's
   * directory entry is durable on return.
   */
  PolarFile open(String path, Set<OpenMode> modes) throws IOException;

  /** Opens a file, and gives a new one these permissions if the file system stores them. */
  default PolarFile open(String path, Set<OpenMode> modes, Access created) throws IOException {
    return open(path, modes);
  }

  void mkdir(String path) throws IOException;

  /** Creates a directory with these permissions, if the file system stores them. */
  default void mkdir(String path, Access access) throws IOException {
    mkdir(path);
  }

  /**
   * Atomically creates a symbolic link, whose content is a target of less than 4096 bytes. Callers
   * resolve links themselves, with {@link LinkWalk}.
   */
  default void symlink(String path, byte[] content, Access access) throws IOException {
    throw new PfsException(Errno.ENOTSUP, path + ": symbolic links are not supported");
  }

  /**
   * Creates a hard link, atomically and durably. Fails with EPERM for a directory, and with EEXIST
   * if the new path exists.
   */
  default void link(String existing, String path) throws IOException {
    throw new PfsException(Errno.ENOTSUP, path + ": hard links are not supported");
  }

  /** Durable on return. */
  default void setAccess(String path, Access access) throws IOException {
    throw new PfsException(Errno.ENOTSUP, path + ": permissions are not supported");
  }

  void rmdir(String path) throws IOException;

  /**
   * Removes a link, and the file with its last link. Open files stay readable and writable through
   * this mount until they are closed.
   */
  void unlink(String path) throws IOException;

  /** Renames, replacing an existing target file, in one atomic and durable step. */
  void rename(String from, String to) throws IOException;

  /** The entries in name order. */
  List<FileStat> readdir(String path) throws IOException;

  /** Fails with ENOENT when there is no such file. */
  FileStat stat(String path) throws IOException;

  boolean exists(String path) throws IOException;

  /** Sets the modification time of a file or directory. Durable on return. */
  void setModified(String path, long modifiedMillis) throws IOException;

  SpaceStat space() throws IOException;

  boolean readOnly();

  /**
   * On a read-only mount, catches up with the writer's durable changes. Does nothing on a
   * read-write mount.
   */
  void refresh() throws IOException;

  @Override
  void close() throws IOException;
}
