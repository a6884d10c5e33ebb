package io.polarj.platform.disk;

/**
 * The host space of a device that is a sparse file.
 *
 * @param fileSystem the file system's name, for messages
 * @param allocatedBytes the space that the device already occupies, and can overwrite for free
 * @param usableBytes the free space on the file system, shared with its other users
 */
public record HostSpace(String fileSystem, long allocatedBytes, long usableBytes) {
  /** A device that is fully allocated. */
  public static final HostSpace UNLIMITED = new HostSpace("", Long.MAX_VALUE, 0);

  /** How much of the device can hold data while {@code marginBytes} bytes of the host stay free. */
  public long capacityBytes(long marginBytes) {
    return allocatedBytes + Math.max(0, usableBytes - marginBytes);
  }
}
