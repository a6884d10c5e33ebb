package io.polarj.server.node;

import io.polarj.pfs.file.SpaceStat;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.disk.ByteSize;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.server.role.VolumeAccess;
import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks PolarCtrl to grow the writer's volume before it is full. The file system adds the new chunks
 * by itself. One check runs at a time, on a thread of its own, because it may wait for storage.
 */
final class VolumeGrowth {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeGrowth.class);
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final PolarCtrlClient polarCtrl;
  private final String volume;
  private final long maxBytes;
  private final Clock clock;
  private final AtomicBoolean checking = new AtomicBoolean();
  private long requestedBytes;
  private long requestedNanos;

  VolumeGrowth(PolarCtrlClient polarCtrl, String volume, long maxBytes, Clock clock) {
    this.polarCtrl = polarCtrl;
    this.volume = volume;
    this.maxBytes = maxBytes;
    this.clock = clock;
  }

  /** A volume that is three quarters full grows by half, in whole chunks and up to the limit. */
  private long targetBytes(long sizeBytes, SpaceStat space, long chunkBytes) {
    if (space.freeBytes() > space.totalBytes() / 4) {
      return sizeBytes;
    }
    long chunks =
        Math.min(Math.ceilDiv(sizeBytes + sizeBytes / 2, chunkBytes), maxBytes / chunkBytes);
    return Math.max(sizeBytes, chunks * chunkBytes);
  }

  void check(VolumeAccess access) {
    if (maxBytes > 0 && checking.compareAndSet(false, true)) {
      Thread.startVirtualThread(() -> {
        try {
          growIfNeeded(access);
        } catch (IOException e) {
          LOG.debug("the volume's free space is unknown; its writer is stepping down", e);
        } finally {
          checking.set(false);
        }
      });
    }
  }

  private void growIfNeeded(VolumeAccess access) throws IOException {
    long size = access.fileSystem().volumeBytes();
    long target = targetBytes(size, access.fileSystem().space(), access.volume().chunkBytes());
    if (target > size
        && (target != requestedBytes || clock.nanoTime() - requestedNanos > RETRY_NANOS)) {
      request(target);
    }
  }

  private void request(long bytes) {
    requestedBytes = bytes;
    requestedNanos = clock.nanoTime();
    String size = ByteSize.format(bytes);
    var _ =
        polarCtrl
            .growVolume(volume, bytes)
            .whenComplete((reply, error) -> {
              if (error != null) {
                LOG.warn("cannot grow volume {} to {}: {}", volume, size, error.getMessage());
              } else if (!reply.warning().isEmpty()) {
                LOG.warn("volume {} has grown to {}: {}", volume, size, reply.warning());
              } else if (bytes + reply.volume().chunkBytes() > maxBytes) {
                LOG.warn("volume {} has grown to {}, the limit of volume.size.max", volume, size);
              } else {
                LOG.info("volume {} has grown to {}", volume, size);
              }
            });
  }
}
