package io.polarj.pfs.shortcircuit;

import static io.polarj.storage.protocol.BlockOffsets.LIFETIME_NANOS;
import static io.polarj.storage.protocol.StorageLimits.BLOCK_BYTES;

import io.polarj.platform.disk.DiskReader;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Link;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.storage.protocol.BlockOffsets;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.LocateBlocks;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Caches where this host's disks have a volume's blocks, in ranges of 64 MiB. A lookup never waits:
 * it requests a missing or old range in the background, at most once a second. Answers expire, so
 * the disk of a ChunkServer that is down or unhealthy is soon left alone. Thread-safe.
 */
@NullMarked
final class BlockLocations {
  private static final Logger LOG = LoggerFactory.getLogger(BlockLocations.class);
  private static final long REQUEST_INTERVAL_NANOS = 1_000_000_000L;
  private static final long RANGE_BYTES = (long) LocateBlocks.BLOCKS * BLOCK_BYTES;

  record Location(DiskReader disk, long offset) {}

  private record Answer(DiskReader disk, BlockOffsets blocks, long nanos) {}

  /** Shared by the ranges that are a table's length apart. */
  private static final class Slot {
    final AtomicLong nextRequestNanos;
    volatile @Nullable Answer answer;
    // Confined to the loop.
    int disk;
    boolean answered;

    Slot(int disk, long nowNanos) {
      this.disk = disk;
      this.nextRequestNanos = new AtomicLong(nowNanos);
    }
  }

  private final EventLoop loop;
  private final Network network;
  private final VolumeInfo volume;
  private final List<LocalDisk> disks;
  private final Slot[] slots;
  // Confined to the loop.
  private final Map<LocalDisk, Link> links = new HashMap<>();
  private boolean closed;

  BlockLocations(
      EventLoop loop,
      Network network,
      VolumeInfo volume,
      List<LocalDisk> disks,
      long coveredBytes) {
    this.loop = loop;
    this.network = network;
    this.volume = volume;
    this.disks = disks;
    long rangeBytes = Math.min(RANGE_BYTES, volume.chunkBytes());
    this.slots = new Slot[Math.toIntExact(Math.ceilDiv(coveredBytes, rangeBytes))];
    Arrays.setAll(slots, number -> new Slot(number % disks.size(), loop.clock().nanoTime()));
  }

  /** Where a disk probably has the byte at that offset of the volume, or null. */
  @Nullable Location find(long offset) {
    LocateBlocks range = range(offset);
    Answer answer = slot(range).answer;
    long age = answer == null ? 0 : loop.clock().nanoTime() - answer.nanos;
    if (answer == null || !answer.blocks.request().equals(range) || age > LIFETIME_NANOS) {
      request(range, false);
      return null;
    }
    long[] offsets = answer.blocks.offsets();
    int index = block(offset) - range.firstBlock();
    long found = index < offsets.length ? offsets[index] : -1;
    if (found < 0 || age > LIFETIME_NANOS / 2) {
      request(range, false);
    }
    return found < 0 ? null : new Location(answer.disk, found + offset % BLOCK_BYTES);
  }

  /** Reports that the location did not have the data. Another disk may. */
  void doubt(long offset) {
    request(range(offset), true);
  }

  private void request(LocateBlocks range, boolean elsewhere) {
    Slot slot = slot(range);
    long now = loop.clock().nanoTime();
    long due = slot.nextRequestNanos.get();
    if (now - due >= 0 && slot.nextRequestNanos.compareAndSet(due, now + REQUEST_INTERVAL_NANOS)) {
      loop.execute(() -> send(slot, range, elsewhere));
    }
  }

  private void send(Slot slot, LocateBlocks range, boolean elsewhere) {
    if (closed) {
      return;
    }
    if (elsewhere || !slot.answered) {
      slot.disk = (slot.disk + 1) % disks.size();
    }
    slot.answered = false;
    links.computeIfAbsent(disks.get(slot.disk), this::connect).send(range);
  }

  private Link connect(LocalDisk disk) {
    return network.connect(disk.server(), (_, message) -> onMessage(disk, message));
  }

  private void onMessage(LocalDisk disk, Message message) {
    if (!(message instanceof BlockOffsets blocks)) {
      LOG.warn("Ignoring an unexpected message from {}: {}", disk.server(), message);
    } else if (blocks.offsets().length > 0) {
      Slot slot = slot(blocks.request());
      slot.answered = true;
      slot.answer = new Answer(disk.reader(), blocks, loop.clock().nanoTime());
    }
  }

  private LocateBlocks range(long offset) {
    ChunkId chunk = new ChunkId(volume.id(), (int) (offset / volume.chunkBytes()));
    return new LocateBlocks(chunk, block(offset) / LocateBlocks.BLOCKS * LocateBlocks.BLOCKS);
  }

  private int block(long offset) {
    return (int) (offset % volume.chunkBytes() / BLOCK_BYTES);
  }

  private Slot slot(LocateBlocks range) {
    long perChunk = Math.ceilDiv(volume.chunkBytes(), RANGE_BYTES);
    long number = range.chunk().index() * perChunk + range.firstBlock() / LocateBlocks.BLOCKS;
    return slots[(int) (number % slots.length)];
  }

  void close() {
    disks.forEach(disk -> disk.reader().close());
    loop.execute(() -> {
      closed = true;
      links.values().forEach(Link::close);
    });
  }
}
