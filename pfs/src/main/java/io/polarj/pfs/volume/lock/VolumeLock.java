package io.polarj.pfs.volume.lock;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.platform.random.RandomStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.concurrent.CompletableFuture;

/**
 * This host's lock on a volume. Runs a {@link LockMachine} on a loop over the volume's device, and
 * renews the lease until it is released or lost. Thread-safe; never wait for its futures on the
 * loop.
 */
public final class VolumeLock {
  private final EventLoop loop;
  private final DeviceIo io;
  private final EpochFence fence;
  private final long volumeId;
  private final MemorySegment area =
      Arena.ofAuto().allocate(LockArea.BYTES, VolumeDevice.ALIGNMENT);
  private final MemorySegment sector =
      Arena.ofAuto().allocate(LockArea.SECTOR, VolumeDevice.ALIGNMENT);
  private final CompletableFuture<VolumeLock> acquired = new CompletableFuture<>();
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final CompletableFuture<String> lost = new CompletableFuture<>();
  private final LockMachine machine;
  private Timer timer;
  private String releasedBecause;
  private volatile long term;
  private volatile long epoch;
  private volatile String lostBecause;

  private VolumeLock(
      EventLoop loop,
      VolumeDevice device,
      long volumeId,
      EpochFence fence,
      LockRequest request,
      RandomStream random) {
    this.loop = loop;
    this.io = new DeviceIo(device);
    this.fence = fence;
    this.volumeId = volumeId;
    this.machine =
        new LockMachine(
            new Commands(), request, fence.enforced(), fence.epoch(), fence.vacant(), random);
  }

  /**
   * Starts to acquire the lock. The future completes when this host owns the volume, or fails with
   * a PfsException, where EBUSY names the owner. {@code device} must be writable under the epoch of
   * {@code fence}. {@code random} must differ between all attempts of all hosts.
   */
  public static CompletableFuture<VolumeLock> acquire(
      EventLoop loop,
      VolumeDevice device,
      long volumeId,
      EpochFence fence,
      LockRequest request,
      RandomStream random) {
    VolumeLock lock = new VolumeLock(loop, device, volumeId, fence, request, random);
    loop.execute(() -> lock.machine.start(loop.clock().nanoTime()));
    return lock.acquired;
  }

  /** The loop that runs the renewals, which the owner may use for other timers. Never block it. */
  public EventLoop loop() {
    return loop;
  }

  /** The number of this ownership, which rises with every change of owner. */
  public long term() {
    return term;
  }

  /** The epoch that the device's writes carry. */
  public long epoch() {
    return epoch;
  }

  /**
   * Fails with ESTALE if this host may no longer change the volume. Where epochs are enforced, an
   * expired lease does not count: as long as writes are accepted, no other host has taken over.
   */
  public void check() throws PfsException {
    String why = lostBecause;
    if (why != null) {
      throw new PfsException(Errno.ESTALE, "this mount no longer owns the volume: " + why);
    }
    if (!fence.enforced() && loop.clock().nanoTime() - machine.validUntilNanos() >= 0) {
      throw new PfsException(
          Errno.ESTALE, "this mount's lease has expired: it could not be renewed in time");
    }
  }

  /** Completes with the reason when another host takes over the volume. */
  public CompletableFuture<String> lost() {
    return lost;
  }

  /** Stops renewing and releases the volume. Never fails, because a lease expires anyway. */
  public CompletableFuture<Void> release() {
    return release("it was unmounted");
  }

  /** Releases the volume, after which {@link #check} reports {@code why}. */
  public CompletableFuture<Void> release(String why) {
    loop.execute(() -> {
      releasedBecause = releasedBecause == null ? why : releasedBecause;
      machine.release(now());
    });
    return released;
  }

  private long now() {
    return loop.clock().nanoTime();
  }

  /** A pending renewal keeps the mount and its memory alive. */
  private void cancelTimer() {
    if (timer != null) {
      timer.cancel();
      timer = null;
    }
  }

  private void failed(IOException error) {
    Errno errno = error instanceof PfsException known ? known.errno() : Errno.EIO;
    machine.ioFailed(errno, error.getMessage(), now());
  }

  /** Executes the machine's commands on the loop. */
  private final class Commands implements LockMachine.Host {
    @Override
    public void readAll() {
      io.readAsync(
          LockArea.OFFSET,
          area,
          error ->
              loop.execute(() -> {
                if (error == null) {
                  byte[] bytes = area.toArray(ValueLayout.JAVA_BYTE);
                  machine.blocksRead(LockArea.decode(bytes, volumeId), now());
                } else {
                  failed(error);
                }
              }));
    }

    @Override
    public void write(LockBlock block) {
      MemorySegment.copy(
          block.encode(volumeId), 0, sector, ValueLayout.JAVA_BYTE, 0, LockArea.SECTOR);
      io.writeAsync(
          LockArea.offsetOf(block.slot(), block.generation()),
          sector,
          error ->
              loop.execute(() -> {
                if (error == null) {
                  machine.written(now());
                } else {
                  failed(error);
                }
              }));
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // The callback only posts to the loop.
    public void raiseEpoch(long from) {
      fence
          .raise(from)
          .whenComplete((granted, error) ->
              loop.execute(() -> {
                if (error == null) {
                  machine.epochRaised(granted, now());
                } else {
                  Throwable cause = error.getCause() == null ? error : error.getCause();
                  Errno errno = cause instanceof PfsException known ? known.errno() : Errno.EBUSY;
                  machine.epochRefused(errno, "the epoch was not raised: " + cause.getMessage());
                }
              }));
    }

    @Override
    public void wakeAt(long nanos) {
      cancelTimer();
      timer = loop.schedule(Math.max(0, nanos - now()), () -> machine.woken(now()));
    }

    @Override
    public void acquired(long ownedTerm, long underEpoch) {
      term = ownedTerm;
      epoch = underEpoch;
      acquired.complete(VolumeLock.this);
    }

    @Override
    public void refused(Errno errno, String why) {
      cancelTimer();
      acquired.completeExceptionally(new PfsException(errno, why));
      released.complete(null);
    }

    @Override
    public void lost(String why) {
      cancelTimer();
      lostBecause = why;
      lost.complete(why);
      released.complete(null); // there is nothing left to release
    }

    @Override
    public void released() {
      cancelTimer();
      acquired.completeExceptionally(new PfsException(Errno.EAGAIN, "the attempt was abandoned"));
      lostBecause = releasedBecause;
      released.complete(null);
    }
  }
}
