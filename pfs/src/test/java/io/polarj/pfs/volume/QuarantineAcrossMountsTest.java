package io.polarj.pfs.volume;

import static io.polarj.pfs.volume.TestMounts.formatted;
import static io.polarj.pfs.volume.TestMounts.lock;
import static io.polarj.pfs.volume.TestMounts.write;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.pfs.device.MemoryVolumeDevice;
import io.polarj.pfs.volume.format.MetadataObject.Extent;
import io.polarj.platform.clock.SystemClock;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests whether a new mount quarantines the free blocks. It may reuse them at once only if the
 * previous mount drained its quarantine. The quarantine here outlasts the test.
 */
final class QuarantineAcrossMountsTest {
  private static final MkfsOptions OPTIONS = new MkfsOptions(16384, 64 << 10, 256, false);
  private static final int FILE_BYTES = 16384;
  private static final long FOREVER = TimeUnit.DAYS.toNanos(1);

  private MemoryVolumeDevice device;
  private PfsVolume first;

  /** Uses every block once, then frees one file. */
  @BeforeEach
  void useAllAndFreeOne() throws IOException {
    device = formatted(4 << 20, OPTIONS);
    first = TestMounts.writer(device);
    write(first, "/gone", 0, 1, FILE_BYTES);
    write(first, "/rest", 0, 2, (int) first.space().freeBytes());
    first.unlink("/gone");
  }

  private PfsVolume next(long quarantineNanos) throws IOException {
    device = device.reopen(false);
    return PfsVolume.mountReadWrite(device, lock(device), SystemClock.INSTANCE, quarantineNanos);
  }

  /** Returns whether a write gets the free block without waiting. */
  private static boolean allocatesWithoutWaiting(PfsVolume volume) throws Exception {
    Background writing = Background.start(() -> write(volume, "/new", 0, 3, FILE_BYTES));
    if (writing.waitsIn(Blocks.class)) {
      volume.close(); // wakes the waiting writer
      return false;
    }
    writing.join();
    return true;
  }

  @Test
  void drainedBlocksAreReusableImmediately() throws Exception {
    first.close();
    PfsVolume next = next(FOREVER);
    assertThat(allocatesWithoutWaiting(next)).isTrue();
    assertThat(TestMounts.read(next, "/new")).hasSize(FILE_BYTES).containsOnly(3);
    next.close();
  }

  @Test
  void freeBlocksAreQuarantinedAfterACrash() throws Exception {
    assertThat(allocatesWithoutWaiting(next(FOREVER))).isFalse();
  }

  @Test
  void quarantinePendingAtUnmountContinues() throws Exception {
    first.close();
    PfsVolume hasty = next(FOREVER);
    hasty.unlink("/rest");
    hasty.close();
    assertThat(allocatesWithoutWaiting(next(FOREVER))).isFalse();
  }

  @Test
  void freeBlocksAreQuarantinedAfterAnUnrecordedEpoch() throws Exception {
    first.close();
    device.reopen(false).withNewEpoch(); // as a snapshot restore does
    assertThat(allocatesWithoutWaiting(next(FOREVER))).isFalse();
  }

  @Test
  void allocationDoesNotWaitForBlocksFreedAfterUnmount() throws Exception {
    Blocks blocks = first.metadata().writer().blocks();
    first.close();
    blocks.freed(List.of(new Extent(0, 1, 1))); // as by another thread's last transaction
    Background reserving = Background.start(() -> blocks.reserve(blocks.free() + 1));
    assertThat(reserving.waitsIn(Blocks.class)).isFalse();
  }
}
