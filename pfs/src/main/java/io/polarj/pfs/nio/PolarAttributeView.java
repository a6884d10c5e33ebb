package io.polarj.pfs.nio;

import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.FileStat;
import io.polarj.pfs.file.PfsException;
import java.io.IOException;
import java.nio.file.ProviderMismatchException;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileAttributeView;
import java.nio.file.attribute.FileOwnerAttributeView;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The basic, posix and owner attribute views. The name determines which attributes are accessible
 * by name.
 */
record PolarAttributeView(String name, PolarPath path, boolean followLinks)
    implements PosixFileAttributeView {
  private static final Map<Class<?>, String> NAMES =
      Map.of(
          BasicFileAttributeView.class, "basic",
          PosixFileAttributeView.class, "posix",
          FileOwnerAttributeView.class, "owner");

  static Set<String> names() {
    return Set.copyOf(NAMES.values());
  }

  /** Returns null for an unsupported view. */
  static String nameOf(Class<? extends FileAttributeView> type) {
    return NAMES.get(Objects.requireNonNull(type));
  }

  private FileStat stat() throws IOException {
    return path.getFileSystem().stat(path, followLinks);
  }

  @Override
  public PolarAttributes readAttributes() throws IOException {
    return new PolarAttributes(stat());
  }

  @Override
  public UserPrincipal getOwner() throws IOException {
    return readAttributes().owner();
  }

  /** The volume stores only the modification time, so the other times are ignored. */
  @Override
  public void setTimes(FileTime modified, FileTime accessed, FileTime created) throws IOException {
    if (modified != null) {
      path.getFileSystem()
          .change(
              path,
              followLinks,
              (fileSystem, name) -> fileSystem.setModified(name, modified.toMillis()));
    }
  }

  @Override
  public void setPermissions(Set<PosixFilePermission> permissions) throws IOException {
    int mode = Permissions.toMode(permissions);
    FileStat stat = stat();
    if (stat.access().isLink()) { // as on Linux, where links have no permissions
      PfsException refused = new PfsException(Errno.ELOOP, path.toString());
      throw PosixErrors.translated(refused, path.toString(), null);
    }
    setAccess(storedAccess(stat).withPermissions(mode));
  }

  @Override
  public void setOwner(UserPrincipal owner) throws IOException {
    if (Objects.requireNonNull(owner) instanceof Principals.Group) {
      throw new IOException("'owner' parameter can't be a group");
    }
    if (!(owner instanceof Principals.User user)) {
      throw new ProviderMismatchException();
    }
    FileStat stat = stat();
    Access before = storedAccess(stat);
    chown(stat, new Access(before.mode(), user.id(), before.group()));
  }

  @Override
  public void setGroup(GroupPrincipal group) throws IOException {
    if (!(Objects.requireNonNull(group) instanceof Principals.Group ours)) {
      throw new ProviderMismatchException();
    }
    FileStat stat = stat();
    Access before = storedAccess(stat);
    chown(stat, new Access(before.mode(), before.owner(), ours.id()));
  }

  private static Access storedAccess(FileStat stat) {
    return stat.access().orDefaults(stat.directory(), Access.UNSPECIFIED, Access.UNSPECIFIED);
  }

  /** Changes the owner or group and clears the setuid and setgid bits of a file. */
  private void chown(FileStat stat, Access access) throws IOException {
    setAccess(stat.directory() ? access : access.afterWrite());
  }

  private void setAccess(Access access) throws IOException {
    path.getFileSystem()
        .change(path, followLinks, (fileSystem, name) -> fileSystem.setAccess(name, access));
  }

  /** Returns the named attributes, or all attributes of the view for {@code *}. */
  Map<String, Object> read(String attributes) throws IOException {
    return readAttributes().named(name, attributes);
  }

  void set(String attribute, Object value) throws IOException {
    switch (name + ":" + attribute) {
      case "basic:lastModifiedTime", "posix:lastModifiedTime" ->
          setTimes((FileTime) value, null, null);
      case "basic:lastAccessTime", "posix:lastAccessTime" -> setTimes(null, (FileTime) value, null);
      case "basic:creationTime", "posix:creationTime" -> setTimes(null, null, (FileTime) value);
      case "posix:permissions" -> {
        int mode = Permissions.toMode((Set<?>) value);
        setPermissions(Permissions.ofMode(mode));
      }
      case "posix:owner", "owner:owner" -> setOwner((UserPrincipal) value);
      case "posix:group" -> setGroup((GroupPrincipal) value);
      default -> throw new IllegalArgumentException("'" + attribute + "' not recognized");
    }
  }
}
