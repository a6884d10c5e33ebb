package io.polarj.server.role;

import io.polarj.pfs.file.SpaceStat;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.platform.disk.ByteSize;
import io.polarj.polarctrl.client.CtrlException;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.polarctrl.protocol.VolumeReply;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Grows a writer's volume through PolarCtrl: in the background when it is three quarters full, and
 * on the allocating thread if it fills up nevertheless. Thread-safe.
 */
final class VolumeGrowth {
  private static final Logger LOG = LoggerFactory.getLogger(VolumeGrowth.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RETRY = Duration.ofSeconds(5);

  /** Keeps a step short, and far below the size limit of a change in PolarCtrl's store. */
  private static final int MAX_STEP_CHUNKS = 512;

  private final PolarCtrlClient polarCtrl;
  private final VolumeInfo volume;
  private final PfsVolume mount;
  private final long maxChunks;
  private final String limit;
  private final AtomicBoolean checking = new AtomicBoolean();
  private long notBeforeNanos = System.nanoTime();
  private volatile boolean failing;
  private volatile boolean atLimit;

  VolumeGrowth(PolarCtrlClient polarCtrl, VolumeInfo volume, PfsVolume mount, long maxBytes) {
    this.polarCtrl = polarCtrl;
    this.volume = volume;
    this.mount = mount;
    this.maxChunks = Math.min(maxBytes, mount.maxVolumeBytes()) / volume.chunkBytes();
    this.limit = maxBytes < mount.maxVolumeBytes() ? "volume.size.max" : "its file system";
  }

  /** Checks the free space on a thread of its own, because that may wait for storage. */
  void check() {
    if (maxChunks > 0 && checking.compareAndSet(false, true)) {
      Thread.startVirtualThread(() -> {
        try {
          growFor(0);
        } catch (IOException e) {
          LOG.debug("the volume's size or free space is unknown; the next check retries", e);
        } finally {
          checking.set(false);
        }
      });
    }
  }

  /** Grows by half if an allocation of that size would leave less than a quarter free. */
  synchronized void growFor(long bytes) throws IOException {
    SpaceStat space = mount.space();
    long chunks = mount.volumeBytes() / volume.chunkBytes();
    long step = Math.min(Math.ceilDiv(chunks, 2), Math.min(MAX_STEP_CHUNKS, maxChunks - chunks));
    atLimit = step <= 0;
    if (atLimit
        || space.freeBytes() - bytes > space.totalBytes() / 4
        || System.nanoTime() - notBeforeNanos < 0) {
      return;
    }
    try {
      report(request(chunks, step));
      mount.grow();
      failing = false;
    } catch (StartException e) {
      failing = true;
      notBeforeNanos = System.nanoTime() + RETRY.toNanos();
      LOG.warn("{}", e.getMessage());
    }
  }

  /** The size to which the volume can grow, or 0 if it is at its limit or the last step failed. */
  long reachableBytes() {
    return failing || atLimit ? 0 : maxChunks * volume.chunkBytes();
  }

  /** Halves a step for which the ChunkServers lack the capacity. */
  private VolumeReply request(long chunks, long step) {
    long bytes = (chunks + step) * volume.chunkBytes();
    String what = "cannot grow volume " + volume.name() + " to " + ByteSize.format(bytes);
    try {
      return Await.done(what, polarCtrl.growVolume(volume.name(), bytes), TIMEOUT);
    } catch (StartException e) {
      if (step > 1
          && e.getCause() instanceof CtrlException refusal
          && refusal.status() == CtrlStatus.NOT_ENOUGH_NODES) {
        return request(chunks, step / 2);
      }
      throw e;
    }
  }

  private void report(VolumeReply reply) {
    String size = ByteSize.format(reply.volume().sizeBytes());
    if (reply.volume().chunks() >= maxChunks) {
      LOG.warn("volume {} has grown to {}, the limit of {}", volume.name(), size, limit);
    } else if (!reply.warning().isEmpty()) {
      LOG.warn("volume {} has grown to {}: {}", volume.name(), size, reply.warning());
    } else {
      LOG.info("volume {} has grown to {}", volume.name(), size);
    }
  }
}
