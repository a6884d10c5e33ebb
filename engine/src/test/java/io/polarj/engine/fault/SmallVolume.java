// An in-memory PolarFS volume that is small enough to fill.
package io.polarj.engine.fault;

import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.Mkfs;
import io.polarj.pfs.volume.MkfsOptions;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.pfs.volume.VolumeLocks;
import io.polarj.pfs.volume.lock.EpochFence;
import io.polarj.pfs.volume.lock.HostIdentity;
import io.polarj.pfs.volume.lock.LockRequest;
import io.polarj.pfs.volume.lock.LockSettings;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.random.RandomStream;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.Set;

public final class SmallVolume implements AutoCloseable {
  private static final int BLOCK = 16384;
  private static final String FILLER = "/filler";

  private record Memory(MemorySegment bytes) implements VolumeDevice {
    @Override
    public long size() {
      return bytes.byteSize();
    }

    @Override
    public boolean readOnly() {
      return false;
    }

    @Override
    public void read(long offset, MemorySegment target, IoCallback done) {
      target.copyFrom(bytes.asSlice(offset, target.byteSize()));
      done.completed(null);
    }

    @Override
    public void write(long offset, MemorySegment source, IoCallback done) {
      bytes.asSlice(offset, source.byteSize()).copyFrom(source);
      done.completed(null);
    }

    @Override
    public void close() {
      // The memory is garbage-collected.
    }
  }

  private final ThreadLoop loop = ThreadLoop.start("lock");
  private final PfsVolume mounted;

  public SmallVolume(long bytes) throws IOException {
    Memory device = new Memory(Arena.ofAuto().allocate(bytes, VolumeDevice.ALIGNMENT));
    Mkfs.run(device, new MkfsOptions(BLOCK, 256 << 10, 1024, false), 7, 1000);
    LockRequest request =
        LockRequest.nonPreemptive(new HostIdentity(1, "test"), LockSettings.DEFAULT);
    mounted =
        PfsVolume.mountReadWrite(
            device,
            VolumeLocks.acquire(device, loop, EpochFence.UNENFORCED, request, new RandomStream(1)),
            SystemClock.INSTANCE);
  }

  public PfsVolume mounted() {
    return mounted;
  }

  /** Creates a filler file that takes every free block. */
  public void fill() throws IOException {
    try (PolarFile file =
        mounted.open(FILLER, Set.of(OpenMode.READ, OpenMode.WRITE, OpenMode.CREATE))) {
      for (long step = 1 << 20; step >= BLOCK; ) {
        try {
          file.allocate(file.size(), step);
        } catch (PfsException e) {
          if (e.errno() != Errno.ENOSPC) {
            throw e;
          }
          step /= 2;
        }
      }
    }
  }

  /** Removes the filler file. */
  public void removeFiller() throws IOException {
    mounted.unlink(FILLER);
  }

  @Override
  public void close() throws IOException {
    mounted.close();
    loop.close();
  }
}
