package io.polarj.storage.chunkserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.disk.HostSpace;
import io.polarj.storage.protocol.ChangeSnapshots;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.DetachChunk;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.store.Disk;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** A volume that writes until it is refused leaves the others their headroom. */
@NullMarked
final class SharedSpaceTest {
  private static final int PAGE = 16 << 10;
  private static final int SECTOR = 4 << 10;

  /** The writes that a leader can admit before a follower's next report, and rounding. */
  private static final int SLACK = 4;

  private static int headroom(SharedPool pool, int node, int volumes) {
    return (int) pool.servers.get(node - 1).disk().totalBlocks() / 4 / volumes;
  }

  @Test
  void greedyVolumeIsRefusedByNameAndRegainsWhatItDeletes() {
    SharedPool pool = new SharedPool(128, 200, 200, 200);
    ChunkId greedy = pool.create(1, 0, 1, 2, 3);
    ChunkId neighbour = pool.create(2, 0, 1, 2, 3);
    pool.share(true);

    int filled = pool.fill(greedy, 0, PAGE);
    assertThat(pool.write(greedy, filled, PAGE).message()).contains("'v1' has used up its share");
    assertThat(pool.write(greedy, 0, PAGE).status()).isEqualTo(Status.OK);

    int overdraft = pool.fill(greedy, filled, SECTOR);
    assertThat(overdraft)
        .isPositive()
        .isEqualTo(pool.servers.getFirst().disk().emergencyBlocks() / 4);
    assertThat(pool.write(neighbour, 0, PAGE).status()).isEqualTo(Status.OK);
    assertThat(pool.fill(greedy, filled + overdraft, SECTOR)).as("a second overdraft").isZero();

    pool.discard(greedy, 0, 50);
    assertThat(pool.fill(neighbour, 0, PAGE))
        .as("while the discarded blocks await a checkpoint")
        .isEqualTo(headroom(pool, 1, 2));
    assertThat(pool.fill(greedy, 0, PAGE)).isEqualTo(50 - overdraft);
  }

  @Test
  void writesToOtherDisksDoNotRenewAnOverdraft() {
    SharedPool pool = new SharedPool(8, 200, 200, 32, 200);
    ChunkId tight = pool.create(1, 0, 1, 2, 3);
    ChunkId roomy = pool.create(1, 1, 1, 2, 4);
    pool.create(2, 0, 1, 2, 3);
    pool.share(true);
    int filled = pool.fill(tight, 0, SECTOR);

    assertThat(pool.write(roomy, 0, PAGE).status()).isEqualTo(Status.OK);
    assertThat(pool.fill(tight, filled, SECTOR)).isZero();
  }

  @Test
  void filesThatLeaveTheRequestedSpaceDoNotReduceTheHeadroom() {
    SharedPool pool = new SharedPool(8, 64, 64, 64);
    ChunkId greedy = pool.create(1, 0, 1, 2, 3);
    ChunkId neighbour = pool.create(2, 0, 1, 2, 3);
    Disk disk = pool.servers.getFirst().disk();
    long preallocated = (64 << 20) - disk.totalBlocks() * SharedPool.BLOCK;
    LongConsumer leave =
        bytes ->
            pool.devices.forEach(
                device -> device.hostSpace(new HostSpace("host", preallocated + bytes, 0)));
    AtomicLong requested = new AtomicLong(-1);
    pool.servers.getFirst().onHeadroom(requested::set);
    pool.share(true);
    assertThat(requested).as("a fully allocated disk").hasValue(0);
    int headroom = headroom(pool, 1, 2);
    leave.accept(1 << 30);
    pool.pass(2000);
    pool.share(true);

    leave.accept(requested.get());
    pool.pass(2000);
    for (ChunkId chunk : List.of(greedy, neighbour)) {
      assertThat(pool.fill(chunk, 0, PAGE)).isBetween(headroom - SLACK, headroom + SLACK);
    }
    pool.share(false);
    assertThat(requested).hasValue(0);
  }

  @Test
  void withoutInstancesAVolumeCanUseTheWholeDisk() {
    SharedPool pool = new SharedPool(8, 32, 32, 32);
    ChunkId greedy = pool.create(1, 0, 1, 2, 3);
    pool.create(2, 0, 1, 2, 3);
    pool.share(true);
    int filled = pool.fill(greedy, 0, PAGE);
    pool.share(false);

    assertThat(pool.fill(greedy, filled, PAGE)).isEqualTo(headroom(pool, 1, 2));
    assertThat(pool.servers.getFirst().diskState()).isEqualTo(DiskState.FULL);
  }

  @Test
  void burstDoesNotFillTheDiskOfOneFollower() {
    SharedPool pool = new SharedPool(8, 200, 200, 32, 200, 200);
    ChunkId greedy = pool.create(1, 0, 1, 2, 3);
    ChunkId neighbour = pool.create(2, 0, 4, 5, 3);
    pool.share(true);

    for (int block = 0; block < 500; block++) {
      pool.write(greedy, block, PAGE, _ -> {});
    }
    pool.pass(10_000);

    assertThat(
            pool.servers.get(2).disk().freeBlocks() - new ChunkServerConfig.Builder().reserveBlocks)
        .isGreaterThan(headroom(pool, 3, 2) - SLACK);
    assertThat(pool.write(greedy, 500, PAGE).status()).isEqualTo(Status.NO_SPACE);
    assertThat(pool.write(neighbour, 0, PAGE).status()).isEqualTo(Status.OK);
  }

  @Test
  void snapshotsClonesAndDetachingLeaveTheHeadroom() {
    SharedPool pool = new SharedPool(8, 48, 48, 48);
    ChunkId parent = pool.create(1, 0, 1, 2, 3);
    ChunkId neighbour = pool.create(2, 0, 2, 3, 1);
    pool.share(true);
    for (int block = 0; block < 350; block++) {
      assertThat(pool.write(parent, block, PAGE).status()).isEqualTo(Status.OK);
    }
    pool.tellAll(new ChangeSnapshots(0, parent, ChangeSnapshots.Action.TAKE, 1, 1));
    ChunkId clone = pool.create(new ChunkId(3, 0), new CreateChunk.Origin(parent, 1), 3, 1, 2);
    pool.tellAll(new DetachChunk(0, clone));

    int headroom = headroom(pool, 1, 3);
    for (ChunkId chunk : List.of(parent, clone, neighbour)) {
      assertThat(pool.fill(chunk, 200, PAGE))
          .as("%s", chunk)
          .isBetween(headroom - SLACK, headroom + SLACK);
    }
  }
}
