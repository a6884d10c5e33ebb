package io.polarj.polarctrl.view;

/**
 * A snapshot of a volume.
 *
 * @param state TAKING, READY, RESTORING or DELETING
 * @param chunks the number of chunks in the current operation, or 0 when it is READY
 * @param chunksLeft the number of those that have not completed it
 * @param clones the names of its clones, in single quotes and separated by commas
 */
public record SnapshotView(
    String volume,
    int number,
    String name,
    String state,
    long sizeBytes,
    long createdMillis,
    int chunks,
    int chunksLeft,
    String clones) {
  /** Begins the name of a snapshot that PolarCtrl may delete when the disks are full. */
  public static final String TEMPORARY = "temporary: ";
}
