package io.polarj.polarctrl.instance;

import org.jspecify.annotations.NullMarked;

/**
 * Where an instance's volume comes from: a snapshot of its parent, or else new chunks.
 *
 * @param parent the name of the parent, or an empty string
 * @param parentVolume the ID of the parent's volume, since a name can be reused
 * @param snapshot the number of the snapshot that was taken for this instance, or 0
 * @param family the ID of its first ancestor, whose cold store it shares; its own without a parent
 */
@NullMarked
public record InstanceOrigin(
    String parent,
    long parentVolume,
    int snapshot,
    long family,
    long sizeBytes,
    long chunkBytes,
    int copies) {
  /** The family of the default instance and its descendants. */
  public static final long DEFAULT_FAMILY = 0;

  public static InstanceOrigin cloneOf(String parent, long parentVolume, long family) {
    return new InstanceOrigin(parent, parentVolume, 0, family, 0, 0, 0);
  }

  public static InstanceOrigin newVolume(long id, long sizeBytes, long chunkBytes, int copies) {
    return new InstanceOrigin("", 0, 0, id, sizeBytes, chunkBytes, copies);
  }

  public boolean isClone() {
    return !parent.isEmpty();
  }

  public InstanceOrigin withSnapshot(int number) {
    return new InstanceOrigin(parent, parentVolume, number, family, sizeBytes, chunkBytes, copies);
  }
}
