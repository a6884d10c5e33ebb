package io.polarj.pfs.volume;

import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.journal.JournalWriter;
import io.polarj.pfs.volume.meta.Change;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Extends the file system after its volume has grown: when PolarSwitch reports it, when space runs
 * out, and at mount. Used only by a read-write mount.
 */
final class Growth {
  private static final Logger LOG = LoggerFactory.getLogger(Growth.class);
  private final VolumeDevice device;
  private final VolumeLayout layout;
  private final VolumeMetadata metadata;

  private volatile PfsVolume.FullHandler whenFull = _ -> {};
  private volatile String advice = "enlarge its device";

  /** The last growth transaction, even if it failed, or null. */
  private JournalWriter.Ticket newest;

  Growth(VolumeDevice device, VolumeLayout layout, VolumeMetadata metadata) {
    this.device = device;
    this.layout = layout;
    this.metadata = metadata;
  }

  /**
   * Grows now and whenever the device reports growth. The mount succeeds even if the size is
   * unavailable, since it is fetched again when space runs out.
   */
  void follow() {
    device.whenGrown(() -> Thread.startVirtualThread(this::growIfPossible));
    growIfPossible();
  }

  void volumeName(String name) {
    advice = "enlarge it with `polarj pfs growfs --volume " + name + " SIZE`";
  }

  /** The remedy for a full volume. */
  String advice() {
    return advice;
  }

  void whenFull(PfsVolume.FullHandler handler) {
    whenFull = handler;
  }

  /** As {@link #grow}, for an allocation that does not fit. */
  void growFor(long bytes) throws IOException {
    whenFull.growFor(bytes);
    grow();
  }

  private void growIfPossible() {
    try {
      grow();
    } catch (IOException e) {
      LOG.warn("cannot check whether the volume has grown: {}", e.getMessage());
    }
  }

  /**
   * Grows in one transaction that read-only mounts follow, and returns the file system's size. The
   * new blocks are available on return, even if another thread started the growth.
   */
  long grow() throws IOException {
    Blocks blocks = metadata.checkWritable("/").blocks();
    extendTo(VolumeLocks.await(device.refreshSize()), blocks);
    return metadata.volumeBytes();
  }

  private synchronized void extendTo(long bytes, Blocks blocks) throws IOException {
    metadata.mutate(
        "/",
        now -> {
          if (layout.blocksOf(bytes) <= layout.blocksOf(now.volumeBytes())) {
            return newest;
          }
          if (bytes > layout.maxVolumeBytes()) {
            LOG.warn(
                "the volume has {} bytes, but its file system can use only {}",
                bytes,
                layout.maxVolumeBytes());
          }
          Change change = new Change(now);
          change.resize(bytes);
          newest = metadata.submit(change, () -> blocks.grow(layout.blocksOf(bytes)));
          return newest;
        });
  }
}
