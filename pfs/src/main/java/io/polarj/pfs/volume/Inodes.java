package io.polarj.pfs.volume;

import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.meta.Namespace;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Accesses a volume's files by inode ID, for callers like the kernel that resolve a name once and
 * then refer to the file. An ID includes a generation and is never reused, unless the volume is
 * restored from a snapshot ({@link #restores}). A call fails with ESTALE if its inode or directory
 * no longer exists. Otherwise the semantics are those of {@link io.polarj.pfs.file.FileSystem}.
 *
 * <p>A lookup adds a reference to the inode, which {@link #forget} drops. A referenced file that a
 * rename replaces stays until then, so that it can still be opened. An unlinked file that is not
 * open is removed at once, so that its space is free when the call returns.
 */
public final class Inodes {
  /** The root directory's id. */
  public static final long ROOT = Namespace.ROOT;

  private final PfsVolume volume;
  private final Names names;

  Inodes(PfsVolume volume) {
    this.volume = volume;
    this.names = volume.names();
  }

  /**
   * The volume's restore count when the current metadata was loaded. IDs obtained under another
   * count may refer to other files.
   */
  public int restores() {
    return volume.metadata().restores();
  }

  /**
   * The number of files that can still be created. Each takes two metadata objects, and free blocks
   * can be converted into slots for them.
   */
  public long free() throws IOException {
    long slots = volume.space().freeBytes() / MetadataObject.BYTES;
    return volume.metadata().withReadLock(now -> (now.freeObjects() + slots) / 2);
  }

  /** Looks up a name and adds a reference to its inode. */
  public FileStat lookup(long directory, String name) throws IOException {
    return names.statAndReference(PathName.in(directory, name));
  }

  /** Adds a reference to an inode whose ID the caller already has, such as that of a new file. */
  public FileStat know(long inode) throws IOException {
    return names.statAndReference(PathName.of(inode));
  }

  /** Drops the given number of references to each inode. */
  public void forget(Map<Long, Long> timesByInode) throws IOException {
    volume.metadata().forgotten(timesByInode);
  }

  /** The result has no name, since the inode may have several or none. */
  public FileStat stat(long inode) throws IOException {
    return names.stat(PathName.of(inode));
  }

  public List<FileStat> readdir(long directory) throws IOException {
    return names.list(PathName.of(directory));
  }

  public PolarFile open(long inode, Set<OpenMode> modes) throws IOException {
    return volume.open(PathName.of(inode), modes, Access.UNSET);
  }

  public PolarFile open(long directory, String name, Set<OpenMode> modes, Access created)
      throws IOException {
    return volume.open(PathName.in(directory, name), modes, created);
  }

  public void mkdir(long directory, String name, Access access) throws IOException {
    names.makeDirectory(PathName.in(directory, name), access);
  }

  public void symlink(long directory, String name, byte[] content, Access access)
      throws IOException {
    names.createWithContent(PathName.in(directory, name), content, access, volume.io());
  }

  public void link(long existing, long directory, String name) throws IOException {
    names.link(PathName.of(existing), PathName.in(directory, name));
  }

  public void unlink(long directory, String name) throws IOException {
    names.removeFile(PathName.in(directory, name));
  }

  public void rmdir(long directory, String name) throws IOException {
    names.removeDirectory(PathName.in(directory, name));
  }

  /** Unless {@code replacing}, fails with EEXIST if the new name exists. */
  public void rename(long from, String oldName, long to, String newName, boolean replacing)
      throws IOException {
    names.rename(PathName.in(from, oldName), PathName.in(to, newName), replacing);
  }

  public void setAccess(long inode, Access access) throws IOException {
    names.setAccess(PathName.of(inode), access);
  }

  public void setModified(long inode, long modifiedMillis) throws IOException {
    names.setModified(PathName.of(inode), modifiedMillis);
  }

  /**
   * Records a file's modification time as {@link PolarFile#write} does. It is visible at once, and
   * durable when the file is closed or the volume is unmounted.
   */
  public void written(long inode, long atMillis) throws IOException {
    names.written(PathName.of(inode), atMillis);
  }
}
