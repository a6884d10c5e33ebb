package io.polarj.storage.block;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.disk.BufferPool;
import io.polarj.storage.disk.DiskGeometry;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import org.junit.jupiter.api.Test;

/**
 * Write-back is throttled unless it is urgent, because clients wait for the WAL on the same disk.
 */
class DirtySectorsTest {
  private static final int SECTOR = DiskGeometry.SECTOR_BYTES;
  private static final int GATHERED = 64;
  private static final int FEW = 4;
  private static final int ALL_AT_ONCE = 16;

  private final Held device = new Held();
  private final DirtySectors dirty = sectors(device);
  private int drained;

  @Test
  void checkpointWritesFewBlocksAtATime() {
    put(0, GATHERED / 2);
    assertThat(device.writes).as("below the write-back threshold").isEmpty();
    dirty.drain(() -> drained++);
    for (int written = 0; written < GATHERED / 2; written++) {
      assertThat(drained).isZero();
      assertThat(device.writes).hasSize(Math.min(FEW, GATHERED / 2 - written));
      device.endOne();
    }
    assertThat(drained).isEqualTo(1);
    assertThat(dirty.bytes()).isZero();
  }

  @Test
  void hurryRaisesConcurrencyUntilTheCacheIsEmpty() {
    put(0, GATHERED / 2);
    dirty.drain(() -> drained++);
    dirty.hurry();
    assertThat(device.writes).hasSize(ALL_AT_ONCE);
    while (!device.writes.isEmpty()) {
      device.endOne();
    }
    assertThat(drained).isEqualTo(1);
    put(0, GATHERED / 2);
    dirty.drain(() -> drained++);
    assertThat(device.writes).as("write-back is throttled again").hasSize(FEW);
  }

  @Test
  void concurrencyRisesWhenDirtySectorsAccumulate() {
    put(0, 2 * GATHERED - 1);
    assertThat(device.writes).hasSize(FEW);
    put(2 * GATHERED - 1, 1);
    assertThat(device.writes).hasSize(ALL_AT_ONCE);
  }

  /** Dirties one sector in each of the blocks. */
  private void put(int firstBlock, int blocks) {
    for (int block = firstBlock; block < firstBlock + blocks; block++) {
      dirty.put(block, 3, new byte[SECTOR], 0);
    }
  }

  private static DirtySectors sectors(BlockDevice device) {
    DiskGeometry geometry = DiskGeometry.of(device.size(), 8 << 20, 1 << 20);
    return new DirtySectors(
        device,
        new BlockTable(geometry, 1),
        new BufferPool(),
        (long) GATHERED * SECTOR,
        error -> {
          throw new AssertionError(error);
        });
  }

  /** Holds every write until the test completes it. */
  private static final class Held implements BlockDevice {
    final ArrayDeque<IoCallback> writes = new ArrayDeque<>();

    void endOne() {
      writes.removeFirst().completed(null);
    }

    @Override
    public long size() {
      return 64 << 20;
    }

    @Override
    public void write(long offset, ByteBuffer source, IoCallback done) {
      writes.addLast(done);
    }

    @Override
    public void read(long offset, ByteBuffer target, IoCallback done) {
      throw new AssertionError("unexpected read");
    }

    @Override
    public void flush(IoCallback done) {
      throw new AssertionError("unexpected flush");
    }

    @Override
    public void close() {}
  }
}
