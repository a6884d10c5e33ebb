package io.polarj.pfs.nio;

import io.polarj.pfs.file.Access;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.util.EnumSet;
import java.util.Set;

/** Converts between {@link PosixFilePermission} sets and mode bits. */
final class Permissions {
  private static final int HIGHEST = 0400;

  private Permissions() {}

  static Set<PosixFilePermission> ofMode(int mode) {
    Set<PosixFilePermission> result = EnumSet.noneOf(PosixFilePermission.class);
    for (PosixFilePermission permission : PosixFilePermission.values()) {
      if ((mode & bit(permission)) != 0) {
        result.add(permission);
      }
    }
    return result;
  }

  /** The enum constants are declared in bit order, highest first. */
  private static int bit(PosixFilePermission permission) {
    return HIGHEST >>> permission.ordinal();
  }

  static int toMode(Set<?> permissions) {
    int mode = 0;
    for (Object permission : permissions) {
      mode |= bit((PosixFilePermission) permission);
    }
    return mode;
  }

  /** Returns the access of a new file. Permissions are the only supported initial attribute. */
  static Access initial(boolean directory, FileAttribute<?>... attributes) {
    Access result = Access.UNSET;
    for (FileAttribute<?> attribute : attributes) {
      if (!attribute.name().equals("posix:permissions")) {
        throw new UnsupportedOperationException(
            "'" + attribute.name() + "' not supported as initial attribute");
      }
      result = Access.ofNew(directory, toMode((Set<?>) attribute.value()));
    }
    return result;
  }
}
