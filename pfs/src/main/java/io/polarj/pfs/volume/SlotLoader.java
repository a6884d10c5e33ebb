package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.MetadataObject;
import io.polarj.pfs.volume.format.ObjectSlots;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.meta.Namespace;
import io.polarj.pfs.volume.meta.Namespace.UnreadException;
import io.polarj.platform.net.MalformedMessageException;
import java.io.IOException;
import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the metadata slots that the mount has skipped. Thread-safe.
 *
 * <p>INV-PFS-5: a slot is used only if its object has not changed since the mount's anchor. A
 * writer changes no unread object, and checks after each read that no other writer has followed it.
 * A reader follows the journal after each read, which replaces the objects that have changed.
 */
@NullMarked
final class SlotLoader {
  private static final Logger LOG = LoggerFactory.getLogger(SlotLoader.class);

  /** The objects of one piece are added under the metadata's lock. */
  private static final int PIECE_SECTORS = 256;

  /** Reading this many unwanted sectors is cheaper than another request. */
  private static final int MAX_GAP_SECTORS = 16;

  /** From a mount to {@link #loadAllInBackground}. The work that a start waits for comes first. */
  static final Duration DELAY = Duration.ofSeconds(5);

  private final DeviceIo io;
  private final VolumeMetadata metadata;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final AtomicBoolean started = new AtomicBoolean();
  private volatile Names.Refresh afterRead;
  private volatile @Nullable BlockClaims claims;

  SlotLoader(DeviceIo io, VolumeMetadata metadata, Names.Refresh followJournal) {
    this.io = io;
    this.metadata = metadata;
    afterRead = followJournal;
  }

  void becomeWriter(Names.Refresh checkOwner, BlockClaims storedBlocks) {
    afterRead = checkOwner;
    claims = storedBlocks;
  }

  void loadAll() throws PfsException {
    metadata.checkOpen();
    metadata.withReadLock(now -> {
      now.requireAll();
      return null;
    });
  }

  /** Does not block. Only the first call has an effect. */
  void loadAllInBackground() {
    if (started.compareAndSet(false, true) && stopped.getCount() > 0 && !metadata.isComplete()) {
      Thread.ofPlatform().daemon().name("pfs-slots").start(this::loadAllWithRetries);
    }
  }

  private void loadAllWithRetries() {
    try {
      long seconds = 1;
      while (!tryLoadAll() && !stopped.await(seconds, TimeUnit.SECONDS)) {
        seconds *= 2;
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt(); // Operations still read what they need.
    }
  }

  /** Returns false if another attempt may succeed. */
  private boolean tryLoadAll() {
    try {
      loadAll();
      return true;
    } catch (PfsException e) {
      boolean over = stopped.getCount() == 0 || e.errno() == Errno.ESTALE;
      if (!over) {
        LOG.warn("the metadata of some files cannot be read: {}", e.getMessage());
      }
      return over;
    }
  }

  void stop() {
    stopped.countDown();
  }

  void load(UnreadException missing) throws PfsException {
    BitSet sectors = new BitSet();
    missing.objects().stream().forEach(number -> sectors.set(number / MetadataObject.PER_SECTOR));
    ObjectSlots slots = metadata.withReadLock(_ -> missing.namespace().slots());
    try {
      for (int from = sectors.nextSetBit(0); from >= 0; ) {
        metadata.checkOpen();
        ObjectSlots.Run run = slots.runFrom(from, span(sectors, from, PIECE_SECTORS));
        byte[] piece = io.readBytes(run.offset(), run.sectors() * VolumeLayout.SECTOR);
        afterRead.run();
        int first = from * MetadataObject.PER_SECTOR;
        if (!metadata.alter(now -> now == missing.namespace() && add(now, first, piece, missing))) {
          return; // A reload has read everything.
        }
        from = sectors.nextSetBit(from + run.sectors());
      }
    } catch (PfsException e) {
      throw e;
    } catch (IOException e) {
      throw new PfsException(Errno.EIO, "metadata cannot be read: " + e.getMessage(), e);
    }
  }

  /** The length of one read that begins with a wanted sector, and ends with one. */
  static int span(BitSet wanted, int from, int max) {
    int last = from;
    for (int next = wanted.nextSetBit(from + 1);
        next >= 0 && next - last <= MAX_GAP_SECTORS && next - from < max;
        next = wanted.nextSetBit(next + 1)) {
      last = next;
    }
    return last - from + 1;
  }

  private boolean add(Namespace now, int first, byte[] piece, UnreadException missing)
      throws PfsException {
    metadata.checkOpen();
    Map<Integer, MetadataObject> images = new TreeMap<>();
    for (int i = 0; i < piece.length / MetadataObject.BYTES; i++) {
      try {
        if (now.unread().isUnread(first + i)) {
          images.put(first + i, VolumeLoader.slot(piece, i, first + i));
        }
      } catch (MalformedMessageException e) {
        if (missing.objects().get(first + i)) {
          throw VolumeLoader.damaged(e);
        } // Otherwise the operation that needs this object reports it.
      }
    }
    try {
      apply(now, images);
      return true;
    } catch (MalformedMessageException e) {
      PfsException damage = VolumeLoader.damaged(e);
      metadata.distrust(damage);
      throw damage;
    }
  }

  private void apply(Namespace now, Map<Integer, MetadataObject> images) {
    BlockClaims stored = claims;
    images.forEach((objectNo, image) -> {
      if (!now.unread().matches(objectNo, image)) {
        throw new MalformedMessageException("object " + objectNo + " differs from its index key");
      }
      if (stored != null) {
        stored.claim(objectNo, image);
      }
    });
    now.apply(images);
    if (stored != null && !images.isEmpty() && now.isComplete()) {
      stored.finish();
    }
  }
}
