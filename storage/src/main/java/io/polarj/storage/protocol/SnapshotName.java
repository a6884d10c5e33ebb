package io.polarj.storage.protocol;

import java.nio.charset.StandardCharsets;

/**
 * The name of a volume snapshot, which the replicas of the volume's first chunk store for PolarCtrl
 * along with the {@link VolumeLabel}. It never changes, because snapshot numbers are not reused.
 *
 * @param createdMillis milliseconds since the Unix epoch
 */
public record SnapshotName(int number, String name, long createdMillis) {
  /** Enough for 200 UTF-16 characters. */
  public static final int MAX_NAME_BYTES = 600;

  private static final int FIXED_BYTES = 2 * Integer.BYTES + Long.BYTES;

  public SnapshotName {
    if (number < 1 || number > StorageLimits.MAX_SNAPSHOT) {
      throw new IllegalArgumentException("snapshot " + number);
    }
    if (name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
      throw new IllegalArgumentException("the name of snapshot " + number + " is too long");
    }
  }

  /** The size on disk. */
  public int bytes() {
    return FIXED_BYTES + name.getBytes(StandardCharsets.UTF_8).length;
  }
}
