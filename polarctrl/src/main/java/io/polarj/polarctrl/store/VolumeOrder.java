package io.polarj.polarctrl.store;

import java.util.Objects;

/**
 * An operation that must be applied to every replica of a volume.
 *
 * @param volume the volume's ID
 */
public record VolumeOrder(long volume, Kind kind) {
  /** The operations. The names are stored. */
  public enum Kind {
    /** The volume was deleted. Kept permanently, because a ChunkServer may return at any time. */
    DELETED,
    /** A clone is copying the blocks that it reads from its parent. */
    DETACHING
  }

  public VolumeOrder {
    Objects.requireNonNull(kind, "kind");
  }
}
