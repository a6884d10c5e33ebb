package io.polarj.pfs.file;

/** How a file is opened. */
public enum OpenMode {
  READ,
  WRITE,
  /** Creates the file if it does not exist. */
  CREATE,
  /** With {@link #CREATE}, fails with EEXIST if the file exists. */
  EXCLUSIVE,
  /** Truncates an existing file to zero length, even without {@link #WRITE}, as Linux does. */
  TRUNCATE,
  /**
   * On a read-only mount, blocking reads may miss what was written after the last {@link
   * FileSystem#refresh}. In return, a database's replica can read the copy on its own host.
   */
  AS_OF_REFRESH
}
