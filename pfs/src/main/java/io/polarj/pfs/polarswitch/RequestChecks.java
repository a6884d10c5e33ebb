package io.polarj.pfs.polarswitch;

import static io.polarj.pfs.device.VolumeDevice.ALIGNMENT;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The checks of a request to a volume, whether through a node's own PolarSwitch or the daemon. */
@NullMarked
public final class RequestChecks {
  private RequestChecks() {}

  public static void requireAligned(long offset, long bytes) {
    if (offset < 0 || offset % ALIGNMENT != 0 || bytes <= 0 || bytes % ALIGNMENT != 0) {
      throw new IllegalArgumentException(
          "offset %s and length %s must be multiples of %s, and the length must be positive"
              .formatted(offset, bytes, ALIGNMENT));
    }
  }

  /** The error with which the request completes, or null if it may run. */
  public static @Nullable PfsException refusal(
      String volume, long size, boolean writesReadOnly, long offset, long bytes) {
    if (writesReadOnly) {
      return new PfsException(Errno.EROFS, "volume '" + volume + "' is open read-only");
    }
    return offset > size - bytes
        ? new PfsException(
            Errno.EINVAL,
            "bytes %s + %s of volume '%s' exceed its size of %s"
                .formatted(offset, bytes, volume, size))
        : null;
  }
}
