package io.polarj.pfs.volume;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.lock.HostIdentity;
import io.polarj.pfs.volume.lock.LockRequest;
import io.polarj.pfs.volume.lock.LockSettings;
import io.polarj.pfs.volume.lock.VolumeLock;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimScheduler;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Mounts in-memory volumes, with one shared loop for their locks. */
final class TestMounts {
  static final Set<OpenMode> NEW = Set.of(OpenMode.READ, OpenMode.WRITE, OpenMode.CREATE);
  private static final ThreadLoop LOOP = ThreadLoop.start("test-locks");

  /**
   * Most tests abandon their mounts to simulate a crash. Older locks are released, because their
   * renewal would keep the volume in memory forever.
   */
  private static final int MAX_LOCKS = 16;

  private static final ArrayDeque<VolumeLock> LOCKS = new ArrayDeque<>();

  private TestMounts() {}

  static MemoryVolumeDevice formatted(long bytes, MkfsOptions options) throws IOException {
    MemoryVolumeDevice device = new MemoryVolumeDevice(bytes);
    Mkfs.run(device, options, 7, 1000);
    return device;
  }

  /** Acquires the lock under a new epoch, fencing all previous writers. */
  @SuppressWarnings("FutureReturnValueIgnored") // A release never fails.
  static VolumeLock lock(MemoryVolumeDevice device) throws IOException {
    VolumeLock lock =
        VolumeLocks.acquire(
            device.withNewEpoch(),
            LOOP,
            device,
            LockRequest.withNewEpoch(new HostIdentity(1, "test"), LockSettings.DEFAULT),
            new RandomStream(device.epoch()));
    device.atDeath(lock::release); // stops the renewals
    forgetOldest(lock);
    return lock;
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A release never fails.
  private static synchronized void forgetOldest(VolumeLock newest) {
    LOCKS.add(newest);
    if (LOCKS.size() > MAX_LOCKS) {
      LOCKS.remove().release();
    }
  }

  static PfsVolume writer(MemoryVolumeDevice device) throws IOException {
    return writer(device, device, SystemClock.INSTANCE);
  }

  /** Mounts without a quarantine, so freed blocks are reusable immediately. */
  static PfsVolume writer(MemoryVolumeDevice device, VolumeDevice through, Clock clock)
      throws IOException {
    return atNewestLevel(PfsVolume.mountReadWrite(through, lock(device), clock, 0));
  }

  /** Mounts with the lock and clock in virtual time. */
  static PfsVolume writer(MemoryVolumeDevice device, SimScheduler scheduler) throws IOException {
    SimLoop loop = scheduler.newLoop("writer", 0);
    LockRequest request =
        LockRequest.withNewEpoch(new HostIdentity(1, "test"), LockSettings.DEFAULT);
    device.withNewEpoch();
    CompletableFuture<VolumeLock> lock =
        VolumeLock.acquire(loop, device, 7, device, request, new RandomStream(device.epoch()));
    while (!lock.isDone() && scheduler.step()) {
      // Run until the lock is acquired.
    }
    return atNewestLevel(PfsVolume.mountReadWrite(device, lock.join(), loop.clock()));
  }

  static PfsVolume atNewestLevel(PfsVolume writer) {
    writer.allowFormats(FormatLevel.NEWEST);
    return writer;
  }

  static PfsVolume reader(MemoryVolumeDevice device) throws IOException {
    return PfsVolume.mountReadOnly(device.reopen(true), SystemClock.INSTANCE);
  }

  static void write(FileSystem fs, String path, long offset, int value, int length)
      throws IOException {
    try (PolarFile file = fs.open(path, NEW)) {
      byte[] bytes = new byte[length];
      java.util.Arrays.fill(bytes, (byte) value);
      file.write(offset, MemorySegment.ofArray(bytes));
    }
  }

  static byte[] read(FileSystem fs, String path) throws IOException {
    try (PolarFile file = fs.open(path, Set.of(OpenMode.READ));
        Arena arena = Arena.ofShared()) {
      MemorySegment memory = arena.allocate(Math.max(4096, file.size()), 4096);
      int bytes = file.read(0, memory);
      return memory.asSlice(0, bytes).toArray(java.lang.foreign.ValueLayout.JAVA_BYTE);
    }
  }
}
