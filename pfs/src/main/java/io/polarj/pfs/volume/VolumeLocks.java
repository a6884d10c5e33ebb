package io.polarj.pfs.volume;

import io.polarj.pfs.device.DeviceIo;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.lock.EpochFence;
import io.polarj.pfs.volume.lock.HostIdentity;
import io.polarj.pfs.volume.lock.LockArea;
import io.polarj.pfs.volume.lock.LockRequest;
import io.polarj.pfs.volume.lock.VolumeLock;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.random.RandomStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Blocking acquisition of a volume's lock. */
public final class VolumeLocks {
  /** The host ID of the cluster itself, used by its database and for repairs of its volume. */
  public static final int CLUSTER_HOST = 1;

  private VolumeLocks() {}

  /** An action that requires the volume's lock. */
  @FunctionalInterface
  public interface Use<T> {
    T with(VolumeLock lock) throws IOException;
  }

  /**
   * Acquires the lock and runs the action. Releases the lock if the action fails, so that other
   * hosts need not wait for the lease.
   */
  public static <T> T acquireFor(
      Use<T> use,
      VolumeDevice device,
      EventLoop loop,
      EpochFence fence,
      LockRequest request,
      RandomStream random)
      throws IOException {
    VolumeLock lock = acquire(device, loop, fence, request, random);
    try {
      return use.with(lock);
    } catch (IOException | RuntimeException e) {
      await(lock.release("it could not be mounted: " + e.getMessage()));
      throw e;
    }
  }

  /**
   * Chooses an unused host ID for a process that has none of its own. If all are taken, chooses one
   * at random, and acquiring the lock then waits in case its host is dead.
   */
  public static HostIdentity unusedIdentity(VolumeDevice device, String name, RandomStream random)
      throws IOException {
    DeviceIo io = new DeviceIo(device);
    long volumeId = new VolumeLoader(io).readSuperBlock().volumeId();
    byte[] area = io.readBytes(LockArea.OFFSET, LockArea.BYTES);
    List<Integer> free = new ArrayList<>(LockArea.freeSlots(area, volumeId));
    free.remove(Integer.valueOf(CLUSTER_HOST));
    int id =
        free.isEmpty()
            ? CLUSTER_HOST + 1 + random.nextInt(LockArea.SLOTS - 1)
            : free.get(random.nextInt(free.size()));
    return new HostIdentity(id, name);
  }

  /** The earlier name of {@link #unusedIdentity}. */
  public static HostIdentity newcomer(VolumeDevice device, String name, RandomStream random)
      throws IOException {
    return unusedIdentity(device, name, random);
  }

  /**
   * Acquires the lock of the file system on the device. Fails with EBUSY, naming the owner, if
   * another host holds it. {@code loop} runs the renewals, and the caller must not be on it.
   */
  public static VolumeLock acquire(
      VolumeDevice device,
      EventLoop loop,
      EpochFence fence,
      LockRequest request,
      RandomStream random)
      throws IOException {
    long volumeId = new VolumeLoader(new DeviceIo(device)).readSuperBlock().volumeId();
    return await(VolumeLock.acquire(loop, device, volumeId, fence, request, random));
  }

  /** Waits uninterruptibly, preserving the interrupt flag. */
  static <T> T await(CompletableFuture<T> future) throws IOException {
    try {
      return future.join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof PfsException known) {
        throw new PfsException(known.errno(), known.reason(), known);
      }
      throw new PfsException(Errno.EIO, String.valueOf(e.getCause().getMessage()), e.getCause());
    }
  }
}
