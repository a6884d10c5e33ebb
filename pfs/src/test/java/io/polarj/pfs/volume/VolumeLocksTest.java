package io.polarj.pfs.volume;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.volume.lock.HostIdentity;
import io.polarj.pfs.volume.lock.LockArea;
import io.polarj.pfs.volume.lock.LockRequest;
import io.polarj.pfs.volume.lock.LockSettings;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.random.RandomStream;
import java.io.IOException;
import java.lang.foreign.ValueLayout;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the blocking helpers around the volume lock. */
final class VolumeLocksTest {
  private static final long VOLUME = 7;
  private final MemoryVolumeDevice volume = new MemoryVolumeDevice(8 << 20);
  private final RandomStream random = new RandomStream(1);

  private List<Integer> freeSlots() {
    byte[] area =
        volume.memory().asSlice(LockArea.OFFSET, LockArea.BYTES).toArray(ValueLayout.JAVA_BYTE);
    return LockArea.freeSlots(area, VOLUME);
  }

  @Test
  void lockIsReleasedWhenTheMountFails() throws IOException {
    Mkfs.run(volume, new MkfsOptions(16384, 64 << 10, 256, false), VOLUME, 0);
    try (ThreadLoop loop = ThreadLoop.start("lock")) {
      HostIdentity me = VolumeLocks.unusedIdentity(volume, "me", random);
      assertThat(me.id()).isNotEqualTo(VolumeLocks.CLUSTER_HOST);
      VolumeLocks.Use<PfsVolume> failing =
          lock -> {
            assertThat(freeSlots()).doesNotContain(me.id()).hasSize(LockArea.SLOTS - 1);
            throw new PfsException(Errno.EIO, "damaged");
          };
      LockRequest request = LockRequest.nonPreemptive(me, LockSettings.DEFAULT);
      assertThatThrownBy(
              () -> VolumeLocks.acquireFor(failing, volume, loop, volume, request, random))
          .hasMessageContaining("damaged");
      assertThat(freeSlots()).hasSize(LockArea.SLOTS);
    }
  }
}
