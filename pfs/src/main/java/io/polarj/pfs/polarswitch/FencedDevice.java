package io.polarj.pfs.polarswitch;

import io.polarj.pfs.device.VolumeDevice;
import io.polarj.storage.protocol.StorageLimits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A volume of replicated chunks as one device, whichever way it is reached: through a {@link
 * PolarSwitch} in this process, or through the one of the host's daemon.
 */
public interface FencedDevice extends VolumeDevice {
  /** Longer than anybody waits. */
  long PATIENCE_NANOS = TimeUnit.DAYS.toNanos(20);

  @Override
  default int discardUnit() {
    return StorageLimits.BLOCK_BYTES;
  }

  /**
   * From now on requests wait for storage, however long it is away, as for a disk that is slow: for
   * who can do nothing without it, and does not take an error well. They fail only when the device
   * is closed, when there is a newer writer, and for blocks that no replica has whole.
   */
  void waitForStorage();

  /**
   * Ends that, for who is about to close the device: requests have the usual time again, those
   * under way from now on. But what the host's daemon has already it keeps.
   */
  void waitNoLonger();

  /**
   * Writes carry this epoch from now on, and a device that was read-only may write; writes under
   * way under an older one fail with ESTALE. The future ends when that is so.
   */
  CompletableFuture<Void> raiseEpoch(long epoch);
}
