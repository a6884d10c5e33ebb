package io.polarj.storage.chunkserver;

import static io.polarj.storage.chunkserver.VirtualCluster.NODES;
import static io.polarj.storage.chunkserver.VirtualCluster.SECOND;
import static io.polarj.storage.protocol.StorageLimits.SECTOR_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.storage.protocol.DiskArea;
import io.polarj.storage.protocol.NodeMetrics;
import io.polarj.storage.protocol.SectorPatch;
import io.polarj.storage.protocol.Status;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.BitSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Writes that omit the unchanged sectors of a page. */
class PatchTest {
  private final VirtualCluster cluster = new VirtualCluster(_ -> {});
  private final byte[] page = VirtualCluster.page(1, 4 * SECTOR_BYTES);

  @BeforeEach
  void storePage() {
    cluster.write(0, page.clone());
    cluster.settle();
  }

  @Test
  void onlyChangedSectorsReachTheDisk() {
    long wal = written(DiskArea.WAL);
    long blocks = written(DiskArea.BLOCKS);
    cluster.write(0, page.clone());
    cluster.settle();
    long walOfWholePage = written(DiskArea.WAL) - wal;

    assertThat(cluster.patch(0, change(0, 2))).isEqualTo(Status.OK);

    assertEveryDiskHasThePage();
    assertThat(written(DiskArea.WAL) - wal).isEqualTo(2 * walOfWholePage - 2 * SECTOR_BYTES);
    assertThat(written(DiskArea.BLOCKS) - blocks).isEqualTo(page.length + 2 * SECTOR_BYTES);
    assertThat(Arrays.stream(DiskArea.values()).mapToLong(this::written).sum())
        .isEqualTo(cluster.servers[1].metrics().writtenBytes());
    NodeMetrics metrics = cluster.servers[1].metrics();
    assertThat(
            Arrays.stream(DiskArea.values())
                .mapToLong(area -> metrics.events().get(area.requestCounter()))
                .sum())
        .isEqualTo(metrics.writes());
  }

  @Test
  void patchForOtherContentIsRefused() {
    byte[] stored = page.clone();
    assertThat(cluster.patch(page.length, change(0))).as("unwritten").isEqualTo(Status.CONFLICT);
    assertThat(cluster.patch(1 << 16, change(0))).as("no block").isEqualTo(Status.CONFLICT);
    page[3 * SECTOR_BYTES]++;
    assertThat(cluster.patch(0, change(0))).as("different").isEqualTo(Status.CONFLICT);
    assertThat(cluster.read(0, page.length, SECOND).payload()).isEqualTo(stored);
  }

  @Test
  void replayRepairsSectorsThatAreTornOnEveryDisk() {
    assertThat(cluster.patch(0, change(0, 2))).isEqualTo(Status.OK);
    assertThat(cluster.patch(0, change(0, 3))).isEqualTo(Status.OK);
    for (int node = 1; node <= NODES; node++) {
      cluster.rot(node, 100);
      cluster.rot(node, 2 * SECTOR_BYTES + 100);
      cluster.stop(node);
    }
    for (int node = 1; node <= NODES; node++) {
      cluster.start(node);
    }
    cluster.loop.advance(20 * SECOND);
    assertEveryDiskHasThePage();
  }

  @Test
  void damageInAnOmittedSectorIsStillRepaired() {
    cluster.rot(cluster.leader(), SECTOR_BYTES);
    assertThat(cluster.patch(0, change(0, 2))).isEqualTo(Status.OK);
    assertThat(cluster.read(0, page.length, 2 * SECOND).payload()).isEqualTo(page);
    assertEveryDiskHasThePage();
  }

  private byte[] change(int... sectors) {
    BitSet unchanged = new BitSet();
    unchanged.set(0, page.length / SECTOR_BYTES);
    for (int sector : sectors) {
      page[sector * SECTOR_BYTES]++;
      unchanged.clear(sector);
    }
    return SectorPatch.encode(ByteBuffer.wrap(page), unchanged);
  }

  private long written(DiskArea area) {
    return cluster.servers[1].metrics().events().get(area.counter());
  }

  private void assertEveryDiskHasThePage() {
    cluster.settle();
    for (int node = 1; node <= NODES; node++) {
      assertThat(cluster.raw(node, 0, page.length)).as("node %d", node).isEqualTo(page);
    }
  }
}
