package io.polarj.storage.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.random.RandomStream;
import io.polarj.storage.block.ChunkBlocks;
import io.polarj.storage.disk.DeviceRange;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.fixture.MetadataDevice;
import io.polarj.storage.fixture.StepLoop;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.DiskArea;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.regex.Pattern;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A disk of terabytes costs only what its data needs. {@code -Dpolarj.disk.gib} sets the data's
 * size.
 */
@Tag("heavy")
final class LargeDiskTest {
  private static final long MIB = 1 << 20;
  private static final long TIB = 1L << 40;
  private static final int BLOCK = DiskGeometry.BLOCK_BYTES;
  private static final int BLOCKS_PER_GIB = 16_384;
  private static final int CHUNK_BLOCKS = 10 * BLOCKS_PER_GIB;
  private static final IoCallback SUCCEEDS =
      error -> {
        if (error != null) {
          throw new AssertionError(error);
        }
      };

  private final StepLoop loop = new StepLoop();
  private MetadataDevice device;
  private Disk disk;

  @Test
  void costsFollowTheDataAndNotTheCapacity() throws JMException {
    int gib = Integer.getInteger("polarj.disk.gib", 4);
    int blocks = gib * BLOCKS_PER_GIB;
    format(DiskGeometry.of(4 * TIB, 8 * MIB, 4 * MIB));
    long empty = device.preallocatedBytes();
    assertThat(empty).isLessThan(128 * MIB);
    write(0, blocks);
    assertThat(device.preallocatedBytes() - empty).isLessThan(3 * MIB * gib);
    sync();
    sync();
    long before = disk.writes(DiskArea.CHECKPOINTS).bytes();
    write(blocks, blocks + 1);
    sync();
    assertThat(disk.writes(DiskArea.CHECKPOINTS).bytes() - before).isLessThanOrEqualTo(4 * 4096);

    long heap = heapOfReopening();
    System.out.printf("%d GiB on a disk of 4 TiB: %d KiB of heap%n", gib, heap >> 10);
    assertThat(heap).isLessThan(2 * MIB + DiskOptions.heapBytes((long) gib << 30));
    assertThat(device.maxReadsInFlight()).isGreaterThan(4);
    verify(blocks + 1);
  }

  @Test
  void emptyChunksTakeLittleHeap() throws JMException {
    format(DiskGeometry.of(TIB, 8 * MIB, 8 * MIB));
    for (int index = 0; index < 10_000; index++) {
      chunk(index);
    }
    loop.run();
    sync();
    long heap = heapOfReopening();
    System.out.printf("an empty chunk: %d bytes of heap%n", heap / 10_000);
    assertThat(disk.replicas()).hasSize(10_000);
    assertThat(heap / 10_000).isLessThan(2048);
  }

  @Test
  void rewrittenDataDoesNotSpreadOverTheTable() {
    format(DiskGeometry.of(TIB / 16, 8 * MIB, MIB));
    long empty = device.preallocatedBytes();
    for (int round = 0; round < 10; round++) {
      write(0, 4000);
      chunk(0).discard(0, 4000L * BLOCK, SUCCEEDS);
      sync();
    }
    assertThat(device.preallocatedBytes()).isEqualTo(empty);
  }

  @Test
  void fullyPreallocatedTableIsReleased() {
    DiskGeometry geometry = DiskGeometry.of(TIB / 16, 8 * MIB, MIB);
    format(geometry);
    write(0, 100);
    sync();
    long thin = device.preallocatedBytes();
    DeviceRange.forEach(geometry.tableRanges(0, geometry.tablePages()), device::allocate, SUCCEEDS);
    open();
    assertThat(device.preallocatedBytes()).isEqualTo(thin);
    verify(100);
  }

  @Test
  void checkpointWaitsForTableSpaceOnAFullHost() {
    format(DiskGeometry.of(TIB / 16, 8 * MIB, MIB));
    long before = device.preallocatedBytes();
    device.full(true);
    int blocks = 2 * BLOCKS_PER_GIB + 100;
    write(0, blocks);
    long checkpoints = disk.checkpoints();
    sync();
    poll();
    assertThat(disk.checkpoints()).isEqualTo(checkpoints);
    assertThat(disk.freeBlocks()).isZero();
    assertThat(before - device.preallocatedBytes())
        .isEqualTo((long) disk.emergencyBlocks() * BLOCK);

    device.full(false);
    poll();
    assertThat(disk.freeBlocks()).isPositive();
    open();
    verify(blocks);
  }

  /** The first extent leaves most of 4 TiB unused, so all later ones have terabyte offsets. */
  @Test
  void dataSurvivesRandomGrowthCheckpointsAndRestarts() {
    DiskGeometry small = DiskGeometry.of(4 * MIB, MIB, 0);
    format(new DiskGeometry(4 * TIB, small.walOffset(), small.walBytes(), false, small.extents()));
    RandomStream random = new RandomStream(1);
    int blocks = 0;
    for (int extents = 1; extents < DiskGeometry.MAX_EXTENTS; extents++) {
      disk.sync(SUCCEEDS); // concurrently with the growth
      long added = extents == 70 ? TIB / 8 : MIB + 4096L * random.nextInt(3000);
      new DiskGrower(disk).grow(device.size() + added, SUCCEEDS);
      loop.run();
      for (int round = random.nextInt(6); round > 0; round--) {
        int count = random.nextInt((int) Math.min(1500, disk.freeBlocks()) + 1);
        write(blocks, blocks + count);
        blocks += count;
        chunk(random.nextInt(500));
        sync();
      }
      if (extents >= 70 || random.chance(0.3)) {
        open();
      }
    }
    verify(blocks);
    assertThat(chunk(0).placeOf(blocks - 1)).isGreaterThan(4 * TIB);
    assertThatThrownBy(() -> disk.superblock().geometry().grownTo(8 * TIB))
        .hasMessageContaining("has grown 80 times");
  }

  private void format(DiskGeometry geometry) {
    device = new MetadataDevice(loop, geometry.deviceBytes());
    new DiskFormatter(device)
        .format(
            5,
            DiskBench.CLUSTER,
            DiskBench.NODE,
            geometry,
            false,
            (_, error) -> SUCCEEDS.completed(error));
    loop.run();
    open();
  }

  private void open() {
    new DiskOpener(device, null, loop, DiskOptions.DEFAULT)
        .open(
            DiskBench.CLUSTER,
            DiskBench.NODE,
            (opened, error) -> {
              SUCCEEDS.completed(error);
              disk = opened;
            });
    loop.run();
  }

  /** Measured by dropping the disk, so that little else can change in between. */
  private long heapOfReopening() throws JMException {
    open();
    disk.table.sampleIdle();
    liveHeap();
    long with = liveHeap();
    disk = null;
    long heap = with - liveHeap();
    open();
    return heap;
  }

  /** Counts objects, because the heap's usage includes the gaps that a collection leaves. */
  private static long liveHeap() throws JMException {
    Object histogram =
        ManagementFactory.getPlatformMBeanServer()
            .invoke(
                new ObjectName("com.sun.management:type=DiagnosticCommand"),
                "gcClassHistogram",
                new Object[] {null},
                new String[] {String[].class.getName()});
    return Pattern.compile("(?m)^ *\\d+: +\\d+ +(\\d+) +(\\S+)")
        .matcher(histogram.toString())
        .results()
        .filter(row -> !row.group(2).contains("Filler"))
        .mapToLong(row -> Long.parseLong(row.group(1)))
        .sum();
  }

  private ChunkBlocks chunk(int index) {
    ChunkId id = new ChunkId(1, index);
    if (disk.replica(id) == null) {
      DiskBench.create(
          disk, id, (long) CHUNK_BLOCKS * BLOCK, (_, error) -> SUCCEEDS.completed(error));
    }
    return disk.replica(id).blocks();
  }

  /** Writes one sector of each block, which needs as much metadata as a full block. */
  private void write(int from, int end) {
    for (int block = from; block < end; block++) {
      chunk(block / CHUNK_BLOCKS)
          .write(
              (long) (block % CHUNK_BLOCKS) * BLOCK, MetadataDevice.sector(block + 1L), SUCCEEDS);
      loop.run();
      if ((block + 1) % BLOCKS_PER_GIB == 0) {
        disk.pollHost();
        sync();
      }
    }
  }

  private void verify(int blocks) {
    assertThat(disk.usedBlocks()).isEqualTo(blocks);
    for (int block = 0; block < blocks; block += 7) {
      byte[] expected = MetadataDevice.sector(block + 1L);
      chunk(block / CHUNK_BLOCKS)
          .read(
              (long) (block % CHUNK_BLOCKS) * BLOCK,
              expected.length,
              (bytes, _) -> assertThat(Arrays.equals(bytes, expected)).isTrue());
      loop.run();
    }
  }

  private void sync() {
    disk.sync(SUCCEEDS);
    loop.run();
  }

  private void poll() {
    for (int i = 0; i < 3; i++) {
      disk.pollHost();
      loop.advance(1_000_000_000L);
    }
  }
}
