package io.polarj.storage.protocol;

import java.util.Objects;

/**
 * Volume metadata that replicas store and report, so that PolarCtrl can rebuild a lost database.
 * The ChunkServer uses it only in messages.
 *
 * @param name the volume's name; empty for a replica that predates labels
 * @param replicas the volume's replication factor, or 0 if unknown
 */
public record VolumeLabel(String name, int replicas) {
  public static final VolumeLabel UNKNOWN = new VolumeLabel("", 0);

  /** Longer names are refused. */
  public static final int MAX_NAME_BYTES = 256;

  public VolumeLabel {
    Objects.requireNonNull(name, "name");
    if (replicas < 0 || replicas > StorageLimits.MAX_MEMBERS) {
      throw new IllegalArgumentException(replicas + " replicas");
    }
  }
}
