package io.polarj.storage.disk;

import io.polarj.platform.disk.AlignedBuffers;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.IoCallback;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/** Reads and writes the two superblock copies of a device. Confined to the device's loop. */
public final class SuperblockStore {
  private static final List<DeviceRange> B_THEN_A =
      List.of(
          new DeviceRange(DiskGeometry.SUPERBLOCK_B_OFFSET, Superblock.BYTES),
          new DeviceRange(DiskGeometry.SUPERBLOCK_A_OFFSET, Superblock.BYTES));

  private final BlockDevice device;

  public SuperblockStore(BlockDevice device) {
    this.device = device;
  }

  /**
   * Reads both copies, of which one must be intact. Yields null if neither has the magic number.
   */
  public void find(Outcome<Superblock> done) {
    if (device.size() < DiskGeometry.SUPERBLOCK_B_OFFSET + Superblock.BYTES) {
      done.completed(
          null, new DiskFormatException("a device of " + device.size() + " bytes is too small"));
      return;
    }
    ByteBuffer first = AlignedBuffers.allocate(Superblock.BYTES);
    ByteBuffer second = AlignedBuffers.allocate(Superblock.BYTES);
    device.read(
        DiskGeometry.SUPERBLOCK_A_OFFSET,
        first,
        firstError ->
            device.read(
                DiskGeometry.SUPERBLOCK_B_OFFSET,
                second,
                secondError -> choose(first, firstError, second, secondError, done)));
  }

  private void choose(
      ByteBuffer first,
      IOException firstError,
      ByteBuffer second,
      IOException secondError,
      Outcome<Superblock> done) {
    boolean firstIs = firstError == null && Superblock.hasMagic(first);
    boolean secondIs = secondError == null && Superblock.hasMagic(second);
    if (!firstIs && !secondIs) {
      done.completed(null, firstError != null ? firstError : secondError);
      return;
    }
    try {
      done.completed(checked(firstIs ? first : second), null);
    } catch (DiskFormatException e) {
      if (!firstIs || !secondIs) {
        done.completed(null, e);
        return;
      }
      try {
        done.completed(checked(second), null);
      } catch (DiskFormatException ignoredForTheFirst) {
        done.completed(null, e);
      }
    }
  }

  private Superblock checked(ByteBuffer bytes) throws DiskFormatException {
    Superblock superblock = Superblock.decode(bytes);
    if (superblock.geometry().deviceBytes() > device.size()) {
      throw new DiskFormatException(
          "disk was formatted with "
              + superblock.geometry().deviceBytes()
              + " bytes but has only "
              + device.size());
    }
    return superblock;
  }

  /** Finds the superblock and refuses the disk of another cluster or node. */
  public void open(long clusterId, int nodeId, Outcome<Superblock> done) {
    find((superblock, error) -> {
      if (error != null) {
        done.completed(null, error);
      } else if (superblock == null) {
        done.completed(
            null, new DiskFormatException("no PolarJ superblock; format the disk first"));
      } else if (superblock.clusterId() != clusterId || superblock.nodeId() != nodeId) {
        done.completed(
            null,
            new DiskFormatException(
                "disk belongs to node %d of cluster %d, not to node %d of cluster %d"
                    .formatted(superblock.nodeId(), superblock.clusterId(), nodeId, clusterId)));
      } else {
        done.completed(superblock, null);
      }
    });
  }

  /** Writes both copies and makes them durable, the second after the first. */
  public void write(Superblock superblock, Outcome<Superblock> done) {
    write(superblock, B_THEN_A, error -> done.completed(error == null ? superblock : null, error));
  }

  /**
   * Replaces the superblock. The copy in effect is written last, so a crash leaves an intact one.
   */
  public void replace(Superblock superblock, IoCallback done) {
    ByteBuffer copy = AlignedBuffers.allocate(Superblock.BYTES);
    device.read(
        DiskGeometry.SUPERBLOCK_A_OFFSET,
        copy,
        error ->
            write(
                superblock,
                error == null && Superblock.intact(copy) ? B_THEN_A : B_THEN_A.reversed(),
                done));
  }

  private void write(Superblock superblock, List<DeviceRange> copies, IoCallback done) {
    ByteBuffer bytes = superblock.encode();
    DeviceRange.forEach(copies, (offset, _, next) -> writeAndFlush(offset, bytes, next), done);
  }

  private void writeAndFlush(long offset, ByteBuffer bytes, IoCallback done) {
    device.write(
        offset,
        bytes,
        error -> {
          if (error != null) {
            done.completed(error);
          } else {
            device.flush(done);
          }
        });
  }
}
