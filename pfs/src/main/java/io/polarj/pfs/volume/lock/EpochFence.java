package io.polarj.pfs.volume.lock;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import java.util.concurrent.CompletableFuture;

/**
 * The fencing epoch of a volume, as a prospective owner sees it. The lock decides who writes, and
 * the epoch makes that safe, because every chunk rejects writes of older epochs (S6).
 */
public interface EpochFence {
  /** For a device without fencing, such as a file. Owners must stop by their own clocks. */
  EpochFence UNENFORCED =
      new EpochFence() {
        @Override
        public boolean enforced() {
          return false;
        }

        @Override
        public long epoch() {
          return 0;
        }

        @Override
        public CompletableFuture<Long> raise(long from) {
          return CompletableFuture.failedFuture(
              new PfsException(Errno.ENOTSUP, "this device has no fencing epoch"));
        }
      };

  /** Whether writes of older epochs are rejected. */
  boolean enforced();

  /** The epoch that the device's writes currently carry. */
  long epoch();

  /**
   * Whether the epoch had no holder when it was looked up. Writers of older epochs have then lost
   * the volume, and are not waited for.
   */
  default boolean vacant() {
    return false;
  }

  /**
   * Acquires a new epoch if {@code from} is still the newest. Completes when every chunk rejects
   * the older ones and the device's writes carry the new one. Fails if another host was faster.
   */
  CompletableFuture<Long> raise(long from);
}
