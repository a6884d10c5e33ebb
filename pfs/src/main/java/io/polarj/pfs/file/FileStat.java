package io.polarj.pfs.file;

/**
 * The result of {@code stat}. Times are milliseconds since the Unix epoch. {@code allocatedBytes}
 * is the space that the file occupies, and {@code links} its number of hard links, which is 1 for a
 * directory.
 */
public record FileStat(
    String name,
    long inode,
    boolean directory,
    long size,
    long allocatedBytes,
    long modifiedMillis,
    int links,
    Access access) {
  /** Describes a file with one link and no permissions set. */
  public FileStat(
      String name,
      long inode,
      boolean directory,
      long size,
      long allocatedBytes,
      long modifiedMillis) {
    this(name, inode, directory, size, allocatedBytes, modifiedMillis, 1, Access.UNSET);
  }
}
