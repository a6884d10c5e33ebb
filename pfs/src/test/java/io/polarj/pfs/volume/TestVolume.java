package io.polarj.pfs.volume;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.volume.lock.HostIdentity;
import io.polarj.pfs.volume.lock.LockRequest;
import io.polarj.pfs.volume.lock.LockSettings;
import io.polarj.platform.clock.Clock;
import io.polarj.platform.clock.SystemClock;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.random.RandomStream;
import java.io.IOException;
import java.lang.foreign.ValueLayout;

/** A formatted in-memory volume mounted read-write, for tests of layers above the file API. */
public final class TestVolume implements AutoCloseable {
  private static final MkfsOptions OPTIONS = new MkfsOptions(16384, 256 << 10, 8192, false);
  private final ThreadLoop loop = ThreadLoop.start("lock");
  private final MemoryVolumeDevice device;
  private PfsVolume mounted;

  private TestVolume(MemoryVolumeDevice device) {
    this.device = device;
  }

  /** Formats and mounts a volume. */
  public static TestVolume make(long bytes) throws IOException {
    TestVolume volume = new TestVolume(new MemoryVolumeDevice(bytes));
    Mkfs.run(volume.device, OPTIONS, 7, 1000);
    volume.mount();
    return volume;
  }

  private void mount() throws IOException {
    mounted =
        PfsVolume.mountReadWrite(
            device,
            VolumeLocks.acquire(
                device.withNewEpoch(),
                loop,
                device,
                LockRequest.withNewEpoch(new HostIdentity(1, "test"), LockSettings.DEFAULT),
                new RandomStream(device.epoch())),
            SystemClock.INSTANCE,
            0);
  }

  public PfsVolume mounted() {
    return mounted;
  }

  /** Fails write {@code n} (counted from now, starting at 0) and all later requests. */
  public void dieAtWrite(long n) {
    device.dieAtWrite(n, 0);
  }

  /** Mounts the same volume read-only. */
  public PfsVolume mountReader() throws IOException {
    return mountReader(SystemClock.INSTANCE);
  }

  /** Mounts the same volume read-only with the given clock. */
  public PfsVolume mountReader(Clock clock) throws IOException {
    return PfsVolume.mountReadOnly(device.reopen(true), clock);
  }

  /** Returns a copy of the data for {@link #restore}. */
  public byte[] snapshot() {
    return device.memory().toArray(ValueLayout.JAVA_BYTE);
  }

  /** Restores a snapshot and mounts it with a new writer. */
  public TestVolume restore(byte[] snapshot) throws IOException {
    device.restore(snapshot);
    return afterCrash();
  }

  /** Mounts the volume as another host would after this one crashed. This mount is fenced. */
  public TestVolume afterCrash() throws IOException {
    TestVolume next = new TestVolume(device.reopen(false));
    next.mount();
    return next;
  }

  @Override
  public void close() throws IOException {
    if (!device.dead()) {
      mounted.close();
    }
    loop.close();
  }
}
