package io.polarj.pfs.polarswitch;

import io.polarj.pfs.device.VolumeDevice;
import io.polarj.storage.protocol.StorageLimits;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A volume of replicated chunks as a single device, reached either through an in-process {@link
 * PolarSwitch} or through the host's PolarSwitch daemon.
 */
public interface FencedDevice extends VolumeDevice {
  /** A timeout that is effectively infinite. */
  long INFINITE_TIMEOUT_NANOS = TimeUnit.DAYS.toNanos(20);

  @Override
  default int discardUnit() {
    return StorageLimits.BLOCK_BYTES;
  }

  /**
   * Makes requests wait indefinitely for storage, as they would for a slow disk. For callers that
   * cannot proceed without storage and cannot handle I/O errors. Requests then fail only if the
   * device is closed, a newer writer exists, or no replica has an intact copy of a block.
   */
  void waitForStorage();

  /**
   * Restores the normal timeout, for a caller that is about to close the device. For requests in
   * flight the timeout starts now, except for those already handed to the host's daemon.
   */
  void restoreTimeout();

  /**
   * Uses this epoch for later writes and makes a read-only device writable. Writes in flight under
   * an older epoch fail with ESTALE. The future completes when the epoch is in effect.
   */
  CompletableFuture<Void> raiseEpoch(long epoch);

  /**
   * Names this process's host, in a cluster of several. From format level 0.6, the device then
   * saves round trips: it reads the copies on that host, and orders writes. The host's daemon does
   * neither.
   */
  default void runsOn(String host) {}
}
