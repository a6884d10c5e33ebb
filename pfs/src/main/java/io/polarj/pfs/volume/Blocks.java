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
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;

/**
 * Hands out data blocks and takes them back, and writes zeros where a block would show what a file
 * before it left. A block that a file had rests before another gets it ({@link RestingBlocks}). Any
 * thread; the block map has its own lock here.
 */
final class Blocks {
  private static final long VIRGIN_STEP_BYTES = 1L << 30;

  /**
   * Small volumes go in steps of such a part. A mount does not know which blocks below the limit
   * were freed just now, so that only those above it can be had at once.
   */
  private static final int VIRGIN_STEPS = 16;

  private static final int ZERO_BYTES = 1 << 20;
  private static final MemorySegment ZEROS =
      Arena.ofAuto().allocate(ZERO_BYTES, VolumeDevice.ALIGNMENT).asReadOnly();

  private final DeviceIo io;
  private final VolumeLayout layout;
  private final Growth growth;
  private final BlockMap map;
  private final Object reservation = new Object();
  private final RestingBlocks resting;

  /** Blocks that nobody has and nobody can have yet: they rest, or are being discarded. */
  private int coming;

  /** The volume is unmounted: what is freed now comes to nobody here. */
  private boolean stopped;

  /** Free blocks may hold something that the device still keeps room for. */
  private boolean keepRoom;

  private volatile JournalWriter journal;

  /**
   * {@code map}: of the files as they are at mount. What is free there and was used once may have
   * been freed just before, unless the mount before has {@code rested}: so it rests like what is
   * freed from now on, {@code restNanos} by the loop's clock.
   */
  Blocks(
      DeviceIo io,
      VolumeLayout layout,
      Growth growth,
      BlockMap map,
      boolean rested,
      EventLoop loop,
      long restNanos) {
    this.io = io;
    this.layout = layout;
    this.growth = growth;
    this.map = map;
    this.resting = new RestingBlocks(loop, restNanos, this::discard);
    if (!rested) {
      rest(map.takeUsed());
    }
  }

  /** The volume is mounted: blocks that have rested are given back and free from now on. */
  void start() {
    resting.start();
  }

  /** The volume is unmounted: nothing is given back any more, and nobody need wait for it. */
  void stop() {
    resting.stop();
    synchronized (map) {
      stopped = true;
      coming = 0;
      map.notifyAll();
    }
  }

  /** Whether all that is free has rested and was given back to the device. */
  boolean rested() {
    synchronized (map) {
      return coming == 0 && !keepRoom;
    }
  }

  long restingBytes() {
    synchronized (map) {
      return (long) coming * layout.blockBytes();
    }
  }

  /** Waits until no block rests any more or is being given back, but not for longer than that. */
  void awaitRest(long limitMillis) {
    long until = System.nanoTime() + limitMillis * 1_000_000;
    synchronized (map) {
      long leftMillis = limitMillis;
      while (coming > 0 && leftMillis > 0) {
        try {
          map.wait(leftMillis);
        } catch (InterruptedException e) {
          Thread.currentThread().interrupt();
          return; // what still rests is the next mount's
        }
        leftMillis = (until - System.nanoTime()) / 1_000_000;
      }
    }
  }

  void journal(JournalWriter writer) {
    journal = writer;
  }

  /** How many of a file's blocks hold its first bytes. */
  int blocksFor(long bytes) {
    return Math.clamp(Math.ceilDiv(bytes, (long) layout.blockBytes()), 0, Integer.MAX_VALUE);
  }

  int virginLimit() {
    synchronized (map) {
      return map.virginLimit();
    }
  }

  int free() {
    synchronized (map) {
      return map.free();
    }
  }

  /** The volume has that many blocks now. */
  void grow(int count) {
    synchronized (map) {
      map.grow(count);
      map.notifyAll();
    }
  }

  /**
   * Blocks for a range of a file that has none there, as few runs as can be had. Looks whether the
   * volume has grown before it says that there is no space. ENOSPC leaves no trace.
   */
  List<Run> reserve(int wanted) throws IOException {
    try {
      return reserveKnown(wanted);
    } catch (PfsException full) {
      if (full.errno() != Errno.ENOSPC) {
        throw full;
      }
      growth.grow();
      return reserveKnown(wanted);
    }
  }

  private List<Run> reserveKnown(int wanted) throws IOException {
    synchronized (reservation) { // nobody else takes blocks between these steps
      requireRoom(wanted);
      moveVirginLimit(wanted);
      return take(wanted);
    }
  }

  private void requireRoom(int wanted) throws PfsException {
    synchronized (map) {
      awaitRoom(wanted);
      if (map.free() < wanted) {
        throw new PfsException(
            Errno.ENOSPC,
            "the volume is full: "
                + (long) wanted * layout.blockBytes()
                + " bytes asked for, "
                + ((long) map.free() + coming) * layout.blockBytes()
                + " free; `polarj pfs growfs` makes it larger");
      }
    }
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

  /** Blocks that rest or are being discarded are free soon. */
  private void awaitRoom(int wanted) {
    boolean interrupted = false;
    while (map.free() < wanted && map.free() + coming >= wanted) {
      try {
        map.wait();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /** The anchor says how far blocks may have been used before any is used. */
  private void moveVirginLimit(int wanted) throws IOException {
    int before;
    synchronized (map) {
      before = map.virginLimit();
      if (map.virgin() + wanted <= map.virginLimit() || map.virginLimit() >= map.blocks()) {
        return;
      }
      long usual = Math.min(VIRGIN_STEP_BYTES / layout.blockBytes(), map.blocks() / VIRGIN_STEPS);
      int step = (int) Math.max(wanted, usual);
      map.virginLimit((int) Math.min((long) map.virgin() + step, map.blocks()));
    }
    try {
      journal.checkpoint();
    } catch (IOException e) {
      synchronized (map) {
        map.virginLimit(before); // the anchor may not say it
      }
      throw e;
    }
  }

  /** The transaction that freed these blocks is durable: they rest from now on. */
  void freed(List<Extent> extents) {
    rest(
        extents.stream()
            .map(extent -> new Run(extent.volumeBlock(), extent.count(), false))
            .toList());
  }

  private void rest(List<Run> runs) {
    synchronized (map) {
      if (stopped) {
        return;
      }
      for (Run run : runs) {
        coming += run.count();
      }
    }
    resting.add(runs);
  }

  /**
   * Gives the room of blocks that have rested back to the device, and then takes them for free. Not
   * before, for a discard and the write of who has them next must not cross. One that failed is
   * nothing worse than a block that keeps its room: a later write comes behind it (S7), and a used
   * block is zeroed anyway.
   */
  private void discard(Run run) {
    io.device()
        .discard(
            layout.offsetOfBlock(run.block()),
            (long) run.count() * layout.blockBytes(),
            error -> discarded(run, error == null));
  }

  private void discarded(Run run, boolean givenBack) {
    synchronized (map) {
      keepRoom |= !givenBack;
      map.release(run.block(), run.count());
      coming -= run.count();
      map.notifyAll();
    }
  }

  /** They were reserved for a file that did not come to have them. */
  void releaseRuns(List<Run> runs) {
    synchronized (map) {
      keepRoom |= !runs.isEmpty(); // something may have been written there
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

  /** False if the device refuses, as a clone does that is short of space. */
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
