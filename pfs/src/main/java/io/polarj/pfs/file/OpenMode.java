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
  TRUNCATE
}
