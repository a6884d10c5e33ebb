package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.IoWait;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.pfs.volume.format.VolumeLayout;
import io.polarj.pfs.volume.journal.JournalWriter;
import io.polarj.pfs.volume.meta.BlockMap;
import io.polarj.pfs.volume.meta.BlockMap.Run;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Uninterruptible;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Allocates and frees data blocks, and zeros ranges that would expose an earlier file's data. A
 * freed block is quarantined before it is reused ({@link BlockQuarantine}). Thread-safe; this class
 * locks the block map.
 */
final class Blocks {
  private static final long HIGH_WATER_STEP_BYTES = 1L << 30;

  /**
   * On small volumes, the high-water mark advances by this fraction. A new mount does not know
   * which blocks below the mark were freed recently, so only those above it are available at once.
   */
  private static final int HIGH_WATER_STEPS = 16;

  private static final int ZERO_BYTES = 1 << 20;
  private static final MemorySegment ZEROS =
      Arena.ofAuto().allocate(ZERO_BYTES, VolumeDevice.ALIGNMENT).asReadOnly();

  private final DeviceIo io;
  private final VolumeLayout layout;
  private final Growth growth;
  private final BlockMap map;
  private final Object reservation = new Object();
  private final BlockQuarantine quarantine;

  /** The number of blocks that are quarantined or being discarded. */
  private int pending;

  /** Set at unmount. Blocks freed later are left to the next mount. */
  private boolean stopped;

  /** Whether some free blocks may still occupy space on the device. */
  private boolean undiscarded;

  private final boolean drainedAtMount;

  /** Reads the files that hide free blocks, or is null if all are known. */
  private volatile Names.Refresh findFree;

  private volatile JournalWriter journal;

  /**
   * {@code map} reflects the files at mount time. Its free blocks below the high-water mark may
   * have been freed just before, unless the previous mount {@code drained}. They are then
   * quarantined like newly freed ones, for {@code quarantineNanos} on the loop's clock.
   */
  Blocks(
      DeviceIo io,
      VolumeLayout layout,
      Growth growth,
      BlockMap map,
      boolean drained,
      EventLoop loop,
      long quarantineNanos) {
    this.io = io;
    this.layout = layout;
    this.growth = growth;
    this.map = map;
    this.drainedAtMount = drained;
    this.quarantine = new BlockQuarantine(loop, quarantineNanos, this::discard);
    if (!drained) {
      addToQuarantine(map.takeUsed());
    }
  }

  /** Starts to release blocks whose quarantine has ended. Called once the volume is mounted. */
  void start() {
    quarantine.start();
  }

  /** Stops releasing blocks at unmount, and wakes the threads that wait for them. */
  void stop() {
    quarantine.stop();
    synchronized (map) {
      stopped = true;
      pending = 0;
      map.notifyAll();
    }
  }

  /** Whether all free blocks have left quarantine and have been discarded. */
  boolean drained() {
    synchronized (map) {
      return pending == 0 && !undiscarded && (drainedAtMount || findFree == null);
    }
  }

  /**
   * Some blocks that the map has as used are free. The action reports them to {@link #foundFree}.
   */
  void hasMoreFree(Names.Refresh action) {
    findFree = action;
  }

  void foundFree(List<Run> runs) {
    if (drainedAtMount) {
      synchronized (map) {
        runs.forEach(run -> map.release(run.block(), run.count()));
        map.notifyAll();
      }
    } else {
      addToQuarantine(runs);
    }
    findFree = null;
  }

  int usedEnd() {
    synchronized (map) {
      return map.usedEnd();
    }
  }

  /** Makes {@link #free} count every free block. */
  void findAllFree() throws IOException {
    Names.Refresh search = findFree;
    if (search != null) {
      search.run();
    }
  }

  long quarantinedBytes() {
    synchronized (map) {
      return (long) pending * layout.blockBytes();
    }
  }

  /** Waits up to the limit until no block is quarantined or being discarded. */
  void awaitQuarantine(long limitMillis) {
    long until = System.nanoTime() + limitMillis * 1_000_000;
    synchronized (map) {
      long leftMillis = limitMillis;
      while (pending > 0 && leftMillis > 0) {
        try {
          map.wait(leftMillis);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          return; // the next mount handles the remaining blocks
        }
        leftMillis = (until - System.nanoTime()) / 1_000_000;
      }
    }
  }

  void journal(JournalWriter writer) {
    journal = writer;
  }

  /** The number of blocks that hold that many bytes. */
  int blocksFor(long bytes) {
    return Math.clamp(Math.ceilDiv(bytes, (long) layout.blockBytes()), 0, Integer.MAX_VALUE);
  }

  int highWaterLimit() {
    synchronized (map) {
      return map.highWaterLimit();
    }
  }

  int free() {
    synchronized (map) {
      return map.free();
    }
  }

  /** Extends the volume to that many blocks. */
  void grow(int count) {
    synchronized (map) {
      map.grow(count);
      map.notifyAll();
    }
  }

  /**
   * Reserves blocks in as few runs as possible. Checks whether the volume has grown before it fails
   * with ENOSPC, which leaves no trace.
   */
  List<Run> reserve(int wanted) throws IOException {
    boolean grew = true;
    while (true) {
      int before = total();
      Names.Refresh search = findFree;
      try {
        return reserveKnown(wanted);
      } catch (PfsException full) {
        if (full.errno() != Errno.ENOSPC || !grew) {
          throw full;
        }
        if (search == null) {
          growth.growFor((long) wanted * layout.blockBytes());
          grew = total() > before;
        } else {
          search.run();
        }
      }
    }
  }

  /** Reserves the wanted number of blocks, and keeps only their longest run. */
  Run reserveLongestRun(int wanted) throws IOException {
    List<Run> runs = new ArrayList<>(reserve(wanted));
    Run longest = runs.stream().max(Comparator.comparingInt(Run::count)).orElseThrow();
    runs.remove(longest);
    releaseRuns(runs);
    return longest;
  }

  private int total() {
    synchronized (map) {
      return map.blocks();
    }
  }

  private List<Run> reserveKnown(int wanted) throws IOException {
    synchronized (reservation) { // no other thread allocates between these steps
      requireSpace(wanted);
      raiseHighWaterMark(wanted);
      return take(wanted);
    }
  }

  private void requireSpace(int wanted) throws PfsException {
    synchronized (map) {
      awaitSpace(wanted);
      if (map.free() < wanted) {
        throw new PfsException(
            Errno.ENOSPC,
            "the volume is full: "
                + (long) wanted * layout.blockBytes()
                + " bytes requested, "
                + ((long) map.free() + pending) * layout.blockBytes()
                + " free; "
                + growthAdvice());
      }
    }
  }

  String growthAdvice() {
    return growth.advice();
  }

  private List<Run> take(int wanted) {
    List<Run> runs = new ArrayList<>();
    synchronized (map) {
      int left = wanted;
      while (left > 0) {
        Run run = map.allocate(left);
        runs.add(run);
        left -= run.count();
      }
    }
    return runs;
  }

  /** Waits for blocks that are quarantined or being discarded, if they would suffice. */
  private void awaitSpace(int wanted) {
    Uninterruptible.waitWhile(
        () -> map.free() < wanted && map.free() + pending >= wanted, map::wait);
  }

  /** Persists a higher high-water mark in the anchor before any block above the old one is used. */
  private void raiseHighWaterMark(int wanted) throws IOException {
    int before;
    synchronized (map) {
      before = map.highWaterLimit();
      if ((long) map.highWater() + wanted <= map.highWaterLimit()
          || map.highWaterLimit() >= map.blocks()) {
        return;
      }
      long defaultStep =
          Math.min(HIGH_WATER_STEP_BYTES / layout.blockBytes(), map.blocks() / HIGH_WATER_STEPS);
      int step = (int) Math.max(wanted, defaultStep);
      map.highWaterLimit((int) Math.min((long) map.highWater() + step, map.blocks()));
    }
    try {
      journal.checkpoint();
    } catch (IOException e) {
      synchronized (map) {
        map.highWaterLimit(before); // the anchor may not have been written
      }
      throw e;
    }
  }

  /** Quarantines blocks once the transaction that freed them is durable. */
  void freed(List<Extent> extents) {
    addToQuarantine(
        extents.stream()
            .map(extent -> new Run(extent.volumeBlock(), extent.count(), false))
            .toList());
  }

  private void addToQuarantine(List<Run> runs) {
    synchronized (map) {
      if (stopped) {
        return;
      }
      for (Run run : runs) {
        pending += run.count();
      }
    }
    quarantine.add(runs);
  }

  /**
   * Discards blocks after their quarantine, and only then marks them free, so that the discard
   * cannot race with the next owner's write. If the discard fails, the blocks merely keep their
   * space: a later write is ordered after it (S7), and reused blocks are zeroed anyway.
   */
  private void discard(Run run) {
    io.device()
        .discard(
            layout.offsetOfBlock(run.block()),
            (long) run.count() * layout.blockBytes(),
            error -> discarded(run, error == null));
  }

  private void discarded(Run run, boolean discarded) {
    synchronized (map) {
      undiscarded |= !discarded;
      map.release(run.block(), run.count());
      pending -= run.count();
      map.notifyAll();
    }
  }

  /** Releases reserved blocks that were not added to a file. */
  void releaseRuns(List<Run> runs) {
    synchronized (map) {
      undiscarded |= !runs.isEmpty(); // they may have been written
      for (Run run : runs) {
        map.release(run.block(), run.count());
      }
    }
  }

  /**
   * Zeros on part of the volume; the bounds are multiples of the sector. Where the device can, they
   * are discarded instead of written, so that the unused part of a block takes no space.
   */
  void zero(long offset, long bytes) throws IOException {
    long unit = io.device().discardUnit();
    long from = unit == 0 ? offset : Math.ceilDiv(offset, unit) * unit;
    long to = unit == 0 ? offset : (offset + bytes) / unit * unit;
    if (from < to && discardNow(from, to - from)) {
      writeZeros(offset, from - offset);
      writeZeros(to, offset + bytes - to);
    } else {
      writeZeros(offset, bytes);
    }
  }

  /** Returns false if the device refuses, as a clone does that is short of space. */
  private boolean discardNow(long offset, long bytes) throws IOException {
    IoWait wait = new IoWait();
    io.device().discard(offset, bytes, wait);
    try {
      wait.await("discard", offset);
      return true;
    } catch (PfsException e) {
      if (e.errno() != Errno.ENOSPC) {
        throw e;
      }
      return false;
    }
  }

  private void writeZeros(long offset, long bytes) throws IOException {
    for (long at = 0; at < bytes; at += ZERO_BYTES) {
      io.write(offset + at, ZEROS.asSlice(0, Math.min(ZERO_BYTES, bytes - at)));
    }
  }
}
