package io.polarj.engine.instance;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.kernel.Kernel;
import io.polarj.engine.redo.OutOfSpaceState;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.SpaceStat;
import java.io.IOException;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Measures how much can be written before the bin and the flashback window give way. Thread-safe.
 */
@NullMarked
public final class SpareSpace {
  private static final long MAX_MARGIN_BYTES = 16L << 30;

  /** The shortfall that is assumed while writes are refused, unless a larger one is measured. */
  private static final long REFUSED_BYTES = 64L << 20;

  /**
   * What the engine cannot see from its volume.
   *
   * @param maxVolumeBytes the size to which the volume can grow, or 0
   * @param spareDiskBytes how much more data the disks can take; negative if they are too full
   */
  public record Capacity(long maxVolumeBytes, long spareDiskBytes) {
    public static final Capacity UNKNOWN = new Capacity(0, Long.MAX_VALUE);
  }

  /**
   * The space at one moment. A negative figure is the amount that must be released.
   *
   * @param inVolume follows the removal of a file at once
   * @param onDisks follows it only after the disks have trimmed the file's blocks
   */
  record Reading(long inVolume, long onDisks, long usedBytes, boolean refusesWrites) {
    long bytes() {
      return Math.min(inVolume, onDisks);
    }
  }

  private final Kernel kernel;
  private final FileSystem volume;
  private final long maxDatabaseBytes;
  private volatile Supplier<Capacity> capacity = () -> Capacity.UNKNOWN;

  SpareSpace(Kernel kernel, DatabaseStorage storage) {
    this.kernel = kernel;
    volume = storage.volume();
    maxDatabaseBytes = storage.maxBytes();
  }

  /** The source must not block. */
  public void capacity(Supplier<Capacity> source) {
    capacity = source;
  }

  Reading measure() {
    Capacity known = capacity.get();
    SpaceStat space = volumeSpace();
    long limit = Math.min(Math.max(space.totalBytes(), known.maxVolumeBytes), maxDatabaseBytes);
    long used = space.totalBytes() - space.freeBytes();
    boolean refused = refusesWrites();
    return new Reading(
        limit - used - Math.min(limit / 10, MAX_MARGIN_BYTES),
        refused ? Math.min(known.spareDiskBytes, -REFUSED_BYTES) : known.spareDiskBytes,
        used,
        refused);
  }

  private SpaceStat volumeSpace() {
    try {
      return volume.space();
    } catch (IOException e) {
      throw new EngineException.StorageFailure("the free space of the volume cannot be read", e);
    }
  }

  /** Full log nodes do not count, because deleting data does not relieve them. */
  private boolean refusesWrites() {
    OutOfSpaceState state = kernel.log().outOfSpaceState();
    return state.refusesOverwrites()
        || state.isRefused(OutOfSpaceState.WriteKind.PAGE_SERVERS)
        || kernel.spaceMaintenance().reserve().refusal().isPresent();
  }
}
