package io.polarj.pfs.file;

/**
 * A file's POSIX owner, group and mode. {@code mode} is {@code st_mode}, including the file type
 * bits. PolarFS stores these values but does not enforce them; on a FUSE mount the kernel does. The
 * owner or group may be {@link #UNSPECIFIED} even if the mode is set.
 */
public record Access(int mode, int owner, int group) {
  /** Nothing is set, so the mount's defaults apply. */
  public static final Access UNSET = new Access(0, 0, 0);

  /** An owner or group that is not set, so that the mount's default applies. */
  public static final int UNSPECIFIED = -1;

  /** The earlier name of {@link #UNSPECIFIED}. */
  public static final int UNSAID = UNSPECIFIED;

  private static final int KIND = 0170000;
  private static final int DIRECTORY_MODE = 0040755;
  private static final int FILE_MODE = 0100644;
  private static final int PERMISSIONS = 0777;
  private static final int LINK = 0120000;
  private static final int SOCKET = 0140000;
  private static final int PIPE = 0010000;
  private static final int SET_USER = 04000;
  private static final int SET_GROUP = 02000;
  private static final int GROUP_MAY_RUN = 0010;

  /** The access of a symbolic link, which everyone may follow. */
  public static Access ofLink(int owner, int group) {
    return new Access(LINK | 0777, owner, group);
  }

  /** The access of a new file or directory with these permissions and no owner yet. */
  public static Access ofNew(boolean directory, int permissions) {
    return UNSET.orDefaults(directory, UNSPECIFIED, UNSPECIFIED).withPermissions(permissions);
  }

  /** The effective access, with defaults for the values that are not set. */
  public Access orDefaults(boolean directory, int defaultOwner, int defaultGroup) {
    return isSet()
        ? new Access(
            mode,
            owner == UNSPECIFIED ? defaultOwner : owner,
            group == UNSPECIFIED ? defaultGroup : group)
        : new Access(directory ? DIRECTORY_MODE : FILE_MODE, defaultOwner, defaultGroup);
  }

  public Access withPermissions(int permissions) {
    return new Access((mode & KIND) | permissions, owner, group);
  }

  /**
   * The access of a copy: the same permissions, without the owner and the setuid and setgid bits.
   */
  public Access ofCopy() {
    return isSet() ? new Access(mode & (KIND | PERMISSIONS), UNSPECIFIED, UNSPECIFIED) : this;
  }

  /**
   * The access of a new entry in the parent directory. If the parent has the setgid bit, the entry
   * inherits its group, and a subdirectory also the bit.
   */
  public Access in(Access parent, boolean directory) {
    return isSet() && (parent.mode & SET_GROUP) != 0
        ? new Access(directory ? mode | SET_GROUP : mode, owner, parent.group)
        : this;
  }

  /**
   * The access after a write by an unprivileged user, which clears the setuid bit, and the setgid
   * bit of a group-executable file. Otherwise the writer's code would run with those privileges.
   */
  public Access afterWrite() {
    int privileged = (mode & GROUP_MAY_RUN) != 0 ? SET_USER | SET_GROUP : SET_USER;
    return (mode & privileged) == 0 ? this : new Access(mode & ~privileged, owner, group);
  }

  public boolean isSet() {
    return mode != 0;
  }

  /** Whether this is a symbolic link, whose content is its target. */
  public boolean isLink() {
    return (mode & KIND) == LINK;
  }

  /** Whether this is a socket or a named pipe, which has no content. */
  public boolean isSpecial() {
    return (mode & KIND) == SOCKET || (mode & KIND) == PIPE;
  }
}
