package io.polarj.pfs.volume;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.meta.Namespace;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A sequence of validated path components, relative to an inode. For an absolute path that is the
 * root directory. Callers that use inode IDs need at most one component.
 */
record PathName(long from, List<String> names) {
  /** An absolute path. */
  static PathName parse(String path) throws PfsException {
    if (!path.startsWith("/")) {
      throw new PfsException(Errno.EINVAL, path + " is not an absolute path");
    }
    List<String> names = new ArrayList<>();
    for (String name : path.split("/", -1)) {
      if (name.isEmpty()) {
        continue;
      }
      check(name, path);
      names.add(name);
    }
    return new PathName(Namespace.ROOT, List.copyOf(names));
  }

  private static void check(String name, String path) throws PfsException {
    if (name.equals(".") || name.equals("..") || name.indexOf('\0') >= 0) {
      throw new PfsException(Errno.EINVAL, path + " has the name '" + name + "'");
    }
    if (name.getBytes(StandardCharsets.UTF_8).length > MetadataObject.NAME_MAX_BYTES) {
      throw new PfsException(Errno.ENAMETOOLONG, path);
    }
  }

  /** A name in a directory. */
  static PathName in(long directory, String name) throws PfsException {
    if (name.isEmpty() || name.indexOf('/') >= 0) {
      throw new PfsException(Errno.EINVAL, "'" + name + "' is not a single path component");
    }
    check(name, name);
    return new PathName(directory, List.of(name));
  }

  /** The inode itself, regardless of its names. */
  static PathName of(long inode) {
    return new PathName(inode, List.of());
  }

  /** For messages. */
  String text() {
    String path = "/" + String.join("/", names);
    return from == Namespace.ROOT ? path : "inode " + from + (names.isEmpty() ? "" : path);
  }

  /** Whether the path has no components, so that nothing can be created or removed at it. */
  boolean isRoot() {
    return names.isEmpty();
  }

  /** The last component. Without components, it is "/" for the root and otherwise empty. */
  String last() {
    if (names.isEmpty()) {
      return from == Namespace.ROOT ? "/" : "";
    }
    return names.getLast();
  }
}
