package io.polarj.pfs.nio;

import io.polarj.pfs.file.Access;
import io.polarj.pfs.file.FileStat;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.GroupPrincipal;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.UserPrincipal;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The attributes of a file. A volume stores only the modification time, which is also reported as
 * the access and creation time. Files without an owner belong to root, as on a default FUSE mount.
 */
record PolarAttributes(FileStat stat) implements PosixFileAttributes {
  @Override
  public FileTime lastModifiedTime() {
    return FileTime.fromMillis(stat.modifiedMillis());
  }

  @Override
  public FileTime lastAccessTime() {
    return lastModifiedTime();
  }

  @Override
  public FileTime creationTime() {
    return lastModifiedTime();
  }

  @Override
  public boolean isRegularFile() {
    return !isDirectory() && !isSymbolicLink() && !isOther();
  }

  @Override
  public boolean isDirectory() {
    return stat.directory();
  }

  @Override
  public boolean isSymbolicLink() {
    return stat.access().isLink();
  }

  @Override
  public boolean isOther() {
    return stat.access().isSpecial();
  }

  @Override
  public long size() {
    return stat.size();
  }

  @Override
  public Object fileKey() {
    return stat.inode();
  }

  private Access access() {
    return stat.access().orDefaults(stat.directory(), 0, 0);
  }

  @Override
  public UserPrincipal owner() {
    return new Principals.User(access().owner());
  }

  @Override
  public GroupPrincipal group() {
    return new Principals.Group(access().group());
  }

  @Override
  public Set<PosixFilePermission> permissions() {
    return Permissions.ofMode(access().mode());
  }

  /** Returns whether any execute bit is set. */
  boolean isExecutable() {
    return (access().mode() & 0111) != 0;
  }

  /** Returns the named attributes of a view, or all of them for {@code *}. */
  Map<String, Object> named(String view, String names) {
    Map<String, Object> all = new LinkedHashMap<>();
    if (!view.equals("owner")) {
      putBasic(all);
    }
    if (!view.equals("basic")) {
      all.put("owner", owner());
    }
    if (view.equals("posix")) {
      all.put("group", group());
      all.put("permissions", permissions());
    }
    List<String> wanted = Arrays.asList(names.split(","));
    for (String name : wanted) {
      if (!name.equals("*") && !all.containsKey(name)) {
        throw new IllegalArgumentException("'" + name + "' not recognized");
      }
    }
    if (!wanted.contains("*")) {
      all.keySet().retainAll(wanted);
    }
    return all;
  }

  private void putBasic(Map<String, Object> all) {
    all.put("size", size());
    all.put("creationTime", creationTime());
    all.put("lastAccessTime", lastAccessTime());
    all.put("lastModifiedTime", lastModifiedTime());
    all.put("isDirectory", isDirectory());
    all.put("isRegularFile", isRegularFile());
    all.put("isSymbolicLink", isSymbolicLink());
    all.put("isOther", isOther());
    all.put("fileKey", fileKey());
  }
}
