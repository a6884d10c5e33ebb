package io.polarj.polarctrl.store;

import java.util.Objects;

/**
 * The stored record of a snapshot.
 *
 * @param number from one sequence for the volume's snapshots and restores; never reused
 * @param sizeBytes the volume's size when it was taken; later chunks are not part of it
 * @param restoreNumber the number of the restore in progress, or 0
 */
public record StoredSnapshot(
    long volume,
    int number,
    String name,
    SnapshotState state,
    long sizeBytes,
    long createdMillis,
    int restoreNumber) {
  public StoredSnapshot {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(state, "state");
  }

  public StoredSnapshot in(SnapshotState other, int restore) {
    return new StoredSnapshot(volume, number, name, other, sizeBytes, createdMillis, restore);
  }
}
