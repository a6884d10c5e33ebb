package io.polarj.pfs.file;

/** The POSIX errors of file operations. */
public enum Errno {
  EACCES,
  EAGAIN,
  EBADF,
  EBUSY,
  EEXIST,
  EFBIG,
  EILSEQ,
  EINVAL,
  EIO,
  EISDIR,
  ELOOP,
  EMFILE,
  EMLINK,
  ENAMETOOLONG,
  ENODEV,
  ENOENT,
  ENOSPC,
  ENOTDIR,
  ENOTEMPTY,
  ENOTSUP,
  EPERM,
  EROFS,
  /** The mount was fenced by a newer writer, or the file no longer exists. */
  ESTALE
}
