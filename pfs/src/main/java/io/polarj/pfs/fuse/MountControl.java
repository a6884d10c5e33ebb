package io.polarj.pfs.fuse;

import io.polarj.platform.fuse.FuseDevice;
import io.polarj.platform.linux.SystemError;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.UserDefinedFileAttributeView;
import java.util.concurrent.locks.LockSupport;

/**
 * Controls a running {@link FuseMount} from another process, through extended attributes of its
 * mount point.
 */
public final class MountControl {
  private static final int MAX_BYTES = 64 << 10;
  private static final long POLL_INTERVAL_NANOS = 20_000_000;

  private final Path mountPoint;
  private final UserDefinedFileAttributeView attributes;

  private MountControl(Path mountPoint) {
    this.mountPoint = mountPoint;
    this.attributes = Files.getFileAttributeView(mountPoint, UserDefinedFileAttributeView.class);
  }

  /** Fails if no volume is mounted at {@code mountPoint}. */
  public static MountControl of(Path mountPoint) throws IOException {
    MountControl control = new MountControl(mountPoint.toRealPath());
    try {
      control.access();
    } catch (FileSystemException e) {
      boolean stale = SystemError.text(SystemError.ESTALE).equals(e.getReason());
      throw new IOException(
          mountPoint
              + (stale
                  ? ": another host has taken the volume over; unmount it and mount it again"
                  : " is not a mount point of `polarj pfs mount`"),
          e);
    }
    return control;
  }

  private String read(String name) throws IOException {
    ByteBuffer value = ByteBuffer.allocate(MAX_BYTES);
    attributes.read(name, value);
    return StandardCharsets.UTF_8.decode(value.flip()).toString();
  }

  private String access() throws IOException {
    return read(RootAttributes.ACCESS);
  }

  /** Returns a table of the operations since mounting. */
  public String stats() throws IOException {
    return read(RootAttributes.STATS);
  }

  /**
   * Makes a read-only mount the volume's writer and waits for the result. If another writer holds
   * the volume, the error names it, unless {@code takeOver} is set.
   */
  public void promote(boolean takeOver) throws IOException {
    // The kernel rejects setxattr on a read-only mount.
    FuseDevice.remount(mountPoint, false);
    try {
      String wanted = takeOver ? RootAttributes.TAKE_OVER : Promotion.READ_WRITE;
      attributes.write(RootAttributes.ACCESS, StandardCharsets.UTF_8.encode(wanted));
      while (access().equals(Promotion.PROMOTING)) {
        LockSupport.parkNanos(POLL_INTERVAL_NANOS);
      }
      String refusal = read(RootAttributes.REFUSAL);
      if (!refusal.isEmpty()) {
        throw new IOException(refusal);
      }
    } catch (IOException | RuntimeException e) {
      restore(e);
      throw e;
    }
  }

  /** Remounts read-only, unless a concurrent promotion is running or has succeeded. */
  private void restore(Exception after) {
    try {
      if (access().equals(Promotion.READ_ONLY)) {
        FuseDevice.remount(mountPoint, true);
      }
    } catch (IOException e) {
      after.addSuppressed(e);
    }
  }
}
