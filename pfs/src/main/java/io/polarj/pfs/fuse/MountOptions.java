package io.polarj.pfs.fuse;

/**
 * Options of a FUSE mount.
 *
 * @param owner the owner shown for files created without an owner and permissions
 * @param group the group shown for such files
 * @param cached whether the kernel uses the page cache, as for a local disk. A write is then
 *     durable and visible to other hosts once fsync or close returns. Not allowed for read-only
 *     mounts, whose files are changed by other hosts.
 */
public record MountOptions(int owner, int group, boolean cached) {
  /** Files belong to root by default, and every write is durable when it returns. */
  public static final MountOptions DEFAULT = new MountOptions(0, 0, false);
}
