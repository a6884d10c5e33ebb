package io.polarj.pfs.device;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.lock.EpochFence;
import io.polarj.pfs.volume.lock.LockArea;
import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.protocol.StorageLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * An in-memory volume for tests.
 *
 * <p>It can crash at the n-th write. That write is torn at a sector boundary, as the contract
 * allows for unacknowledged writes, and all later requests fail. Like real chunks, it rejects
 * writes under a stale epoch. Each handle is its own {@link EpochFence}.
 */
public final class MemoryVolumeDevice implements VolumeDevice, EpochFence {
  private final MemorySegment bytes;
  private final AtomicLong newestEpoch;
  private final AtomicLong visible;
  private final AtomicInteger restores;
  private boolean readOnly;
  private long epoch;
  private long writes;
  private long discardedBytes;
  private long dieAtWrite = Long.MAX_VALUE;
  private int sectorsOfLastWrite;
  private boolean dead;
  private boolean full;
  private volatile int discardUnit;
  private IOException failure;
  private long goodWrites = Long.MAX_VALUE;
  private boolean applyFailedWrite;
  private boolean sizeRefreshFails;
  private long goodReads = Long.MAX_VALUE;
  private long diedAt = -1;
  private Runnable atDeath = () -> {};
  private long reads;
  private long interruptedRead = -1;
  private Runnable interruption = () -> {};
  private long bytesRead;

  public MemoryVolumeDevice(long size) {
    this(size, size);
  }

  /** Creates a volume that {@link #grow} extends to {@code sizeLater}. */
  public MemoryVolumeDevice(long size, long sizeLater) {
    this(
        sparseMemory(sizeLater),
        new AtomicLong(1),
        new AtomicLong(size),
        new AtomicInteger(),
        false);
  }

  private MemoryVolumeDevice(
      MemorySegment bytes,
      AtomicLong newestEpoch,
      AtomicLong visible,
      AtomicInteger restores,
      boolean readOnly) {
    this.restores = restores;
    this.bytes = bytes;
    this.visible = visible;
    this.newestEpoch = newestEpoch;
    this.epoch = newestEpoch.get();
    this.readOnly = readOnly;
  }

  /** Most tests touch a small part of their volume, and an allocation would clear all of it. */
  private static MemorySegment sparseMemory(long size) {
    try (FileChannel zeros =
        FileChannel.open(
            Files.createTempFile("volume", null),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE)) {
      return zeros.map(FileChannel.MapMode.PRIVATE, 0, size, Arena.ofAuto());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Opens another handle on the same data, as after a restart or on another host. */
  public MemoryVolumeDevice reopen(boolean asReadOnly) {
    return new MemoryVolumeDevice(bytes, newestEpoch, visible, restores, asReadOnly);
  }

  /**
   * Resets the write counter and crashes at write {@code n} (from 0), applying only its first
   * {@code sectors} sectors. Lock renewals are timer-driven and not counted.
   */
  public synchronized void dieAtWrite(long n, int sectors) {
    writes = 0;
    dieAtWrite = n;
    sectorsOfLastWrite = sectors;
  }

  /** Fails the next write without applying it. Lock renewals are not counted. */
  public void failNextWrite() {
    failNextWrite(new IOException("this write failed"));
  }

  /** Fails the next write with the given error. */
  public synchronized void failNextWrite(IOException error) {
    failWriteAfter(0, error, false);
  }

  /**
   * Fails one write after {@code good} successful ones. If {@code done}, the write is still
   * applied. Lock renewals are not counted.
   */
  public synchronized void failWriteAfter(long good, IOException error, boolean done) {
    goodWrites = good;
    failure = error;
    applyFailedWrite = done;
  }

  /** Fails one read after {@code good} successful ones. */
  public synchronized void failReadAfter(long good) {
    goodReads = good;
  }

  /** Runs {@code action} after {@code more} further reads. */
  public synchronized void afterReads(long more, Runnable action) {
    interruptedRead = reads + more;
    interruption = action;
  }

  /** Restores a snapshot for all handles. */
  public void restore(byte[] snapshot) {
    MemorySegment.copy(MemorySegment.ofArray(snapshot), 0, bytes, 0, snapshot.length);
    restores.incrementAndGet();
  }

  @Override
  public int restores() {
    return restores.get();
  }

  /**
   * Registers a non-blocking action to run at the crash, so that tests need not wait for a lease.
   */
  public synchronized void atDeath(Runnable action) {
    atDeath = action;
  }

  public synchronized long writes() {
    return writes;
  }

  public synchronized boolean dead() {
    return dead;
  }

  /** Returns the raw data, for tests that corrupt it. */
  public MemorySegment memory() {
    return bytes;
  }

  @Override
  public long size() {
    return visible.get();
  }

  public void grow() {
    visible.set(bytes.byteSize());
  }

  /** Makes {@link #refreshSize} fail from now on. */
  public synchronized void failSizeRefresh() {
    sizeRefreshFails = true;
  }

  @Override
  public synchronized CompletableFuture<Long> refreshSize() {
    return sizeRefreshFails
        ? CompletableFuture.failedFuture(new IOException("the size is unavailable"))
        : CompletableFuture.completedFuture(size());
  }

  /** Returns the offset of the write at which the device crashed. */
  public synchronized long diedAt() {
    return diedAt;
  }

  public synchronized long reads() {
    return reads;
  }

  public synchronized long bytesRead() {
    return bytesRead;
  }

  @Override
  public synchronized boolean readOnly() {
    return readOnly;
  }

  @Override
  public boolean enforced() {
    return true;
  }

  @Override
  public synchronized long epoch() {
    return epoch;
  }

  /** Acquires a new epoch for this handle, fencing all others. */
  @SuppressWarnings("FutureReturnValueIgnored") // The epoch is raised synchronously.
  public MemoryVolumeDevice withNewEpoch() {
    raise(newestEpoch.get());
    return this;
  }

  @Override
  public synchronized CompletableFuture<Long> raise(long from) {
    if (!newestEpoch.compareAndSet(from, from + 1)) {
      return CompletableFuture.failedFuture(
          new PfsException(Errno.EBUSY, "the epoch is " + newestEpoch + ", not " + from));
    }
    epoch = from + 1;
    readOnly = false;
    return CompletableFuture.completedFuture(epoch);
  }

  @Override
  public void read(long offset, MemorySegment target, IoCallback done) {
    synchronized (this) {
      check(offset, target);
      if (goodReads-- == 0) {
        done.completed(new IOException("this read failed"));
        return;
      }
      if (reads == interruptedRead) {
        interruptedRead = -1;
        interruption.run();
      }
      if (!dead) {
        reads++;
        bytesRead += target.byteSize();
        target.copyFrom(bytes.asSlice(offset, target.byteSize()));
        done.completed(null);
        return;
      }
    }
    done.completed(new IOException("the device is dead"));
  }

  @Override
  public void write(long offset, MemorySegment source, IoCallback done) {
    synchronized (this) {
      check(offset, source);
      if (readOnly) {
        throw new IllegalStateException("a write through a read-only device");
      }
      if (epoch < newestEpoch.get()) {
        done.completed(new PfsException(Errno.ESTALE, "epoch " + epoch + " is fenced"));
        return;
      }
      if (full && source.byteSize() > StorageLimits.MAX_EMERGENCY_WRITE_BYTES) {
        done.completed(new PfsException(Errno.ENOSPC, "the disks are full"));
        return;
      }
      boolean renewal = offset >= LockArea.OFFSET && offset < LockArea.OFFSET + LockArea.BYTES;
      if (!dead && !renewal && goodWrites-- == 0) {
        if (applyFailedWrite) {
          bytes.asSlice(offset, source.byteSize()).copyFrom(source);
        }
        done.completed(failure);
        return;
      }
      if (!dead && (renewal || writes++ < dieAtWrite)) {
        bytes.asSlice(offset, source.byteSize()).copyFrom(source);
        done.completed(null);
        return;
      }
      if (!dead) {
        long part = Math.min(source.byteSize(), (long) sectorsOfLastWrite * ALIGNMENT);
        bytes.asSlice(offset, part).copyFrom(source.asSlice(0, part));
        dead = true;
        diedAt = offset;
        atDeath.run();
      }
    }
    done.completed(new IOException("the device is dead"));
  }

  @Override
  public int discardUnit() {
    return discardUnit;
  }

  /** Sets the unit at which discards are guaranteed to read as zeros. */
  public void discardUnit(int unit) {
    discardUnit = unit;
  }

  /** Like full ChunkServers, accepts only writes that may use their reserve. */
  public synchronized void fillDisks() {
    full = true;
  }

  /** Zeroes the whole range immediately. */
  @Override
  public void discard(long offset, long length, IoCallback done) {
    IOException error = null;
    synchronized (this) {
      if (readOnly) {
        throw new IllegalStateException("a discard through a read-only device");
      }
      if (dead) {
        error = new IOException("the device is dead");
      } else if (epoch < newestEpoch.get()) {
        error = new PfsException(Errno.ESTALE, "epoch " + epoch + " is fenced");
      } else {
        bytes.asSlice(offset, length).fill((byte) 0);
        discardedBytes += length;
      }
    }
    done.completed(error);
  }

  public synchronized long discardedBytes() {
    return discardedBytes;
  }

  private void check(long offset, MemorySegment memory) {
    if (offset % ALIGNMENT != 0
        || memory.byteSize() % ALIGNMENT != 0
        || memory.address() % ALIGNMENT != 0
        || !DeviceIo.sharable(memory)
        || offset + memory.byteSize() > visible.get()) {
      throw new IllegalArgumentException("offset " + offset + ", " + memory.byteSize() + " bytes");
    }
  }

  @Override
  public void close() {}
}
