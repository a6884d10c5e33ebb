package io.polarj.storage.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.random.RandomStream;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.fixture.MemoryDevice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class DiskGrowerTest {
  private static final long SMALL = 2 << 20;
  private static final long LARGE = 4 << 20;
  private static final int HALF = (int) DiskBench.CHUNK_BYTES / 2;

  /** The parameter is the offset of a damaged byte: in neither superblock copy, in A, or in B. */
  @ParameterizedTest
  @ValueSource(longs = {8192, 200, 65_736})
  void crashAtAnyPointKeepsAllCheckpointedData(long damaged) {
    boolean[] synced = {false};
    for (int operations = 0; !synced[0]; operations++) {
      assertThat(operations).isLessThan(100);
      DiskBench bench = halfFilled();
      bench.device.flip(damaged);
      bench.device.dieAfter(operations);
      new DiskGrower(bench.disk)
          .grow(
              LARGE,
              error -> {
                assertThat(error).isNull();
                bench
                    .disk
                    .replica(DiskBench.CHUNK)
                    .blocks()
                    .write(
                        HALF,
                        DiskBench.pattern(2, HALF),
                        _ -> bench.disk.sync(failed -> synced[0] = failed == null));
              });
      bench.loop.run();
      bench.crash(new RandomStream(operations));
      bench.openOrFail();

      DiskReplica replica = bench.disk.replica(DiskBench.CHUNK);
      assertThat(bench.read(replica, 0, HALF)).isEqualTo(DiskBench.pattern(1, HALF));
      if (synced[0]) {
        assertThat(bench.read(replica, HALF, HALF)).isEqualTo(DiskBench.pattern(2, HALF));
      }
    }
  }

  @Test
  void onlyGrowthChangesTheFormat() {
    DiskBench bench = halfFilled();
    for (long invalid :
        new long[] {-1, SMALL - 4096, SMALL + 4096, LARGE - 1, 2 * LARGE, Long.MAX_VALUE}) {
      assertThat(grow(bench, invalid)).as("%d bytes", invalid).isNotNull();
    }
    assertThat(grow(bench, SMALL)).isNull();
    assertThat(bench.device.bytes(8, 1)).containsExactly(3);
    assertThat(grow(bench, 0)).isNull();
    assertThat(bench.device.bytes(8, 1)).containsExactly(4);
  }

  private static IOException grow(DiskBench bench, long bytes) {
    List<IOException> results = new ArrayList<>();
    new DiskGrower(bench.disk).grow(bytes, results::add);
    bench.loop.run();
    return results.getFirst();
  }

  /** A disk with half of a chunk, and without space for the other half. */
  private static DiskBench halfFilled() {
    DiskBench bench = new DiskBench();
    bench.device = new MemoryDevice(bench.loop, LARGE);
    new DiskFormatter(bench.device)
        .format(
            1,
            DiskBench.CLUSTER,
            DiskBench.NODE,
            DiskGeometry.of(SMALL, 0, 0),
            false,
            (_, error) -> assertThat(error).isNull());
    bench.loop.run();
    bench.openOrFail();
    bench
        .create()
        .blocks()
        .write(
            0,
            DiskBench.pattern(1, HALF),
            _ -> bench.disk.sync(error -> assertThat(error).isNull()));
    bench.loop.run();
    assertThat(bench.disk.freeBlocks() * DiskGeometry.BLOCK_BYTES).isLessThan(HALF);
    return bench;
  }
}
