package io.polarj.verify.sim.cluster;

import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.DiskReader;
import io.polarj.platform.disk.ForwardingDevice;
import io.polarj.platform.disk.HostSpace;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.disk.NoSpaceException;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimDisk;
import io.polarj.platform.sim.SimDiskImage;
import io.polarj.verify.sim.os.SimProcess;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.BitSet;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A ChunkServer's sparse disk file, on a file system that can be slow or full. */
@NullMarked
final class HostDisk {
  static final long BYTES = 1L << 30;
  static final Duration LATENCY = Duration.ofNanos(200_000);

  private static final int SECTOR = BlockDevice.ALIGNMENT;

  private final RandomStream random;
  private final SimDiskImage image;
  private final BitSet allocated = new BitSet();
  private long allocatedSectors;
  private @Nullable SimDisk opened;
  private boolean full;

  HostDisk(RandomStream random) {
    this.random = random;
    image = new SimDiskImage(BYTES, random.split("image"));
  }

  BlockDevice open(SimProcess process) {
    SimDisk disk = new SimDisk(image, process.loop(), random);
    opened = disk;
    latency(LATENCY);
    process.onKill(image::kill);
    return new SparseFile(disk, process);
  }

  /** For short-circuit reads by a node on the same host. */
  DiskReader reader() {
    return (offset, target) -> {
      LockSupport.parkNanos(LATENCY.toNanos());
      target.copyFrom(MemorySegment.ofArray(image.peek(offset, (int) target.byteSize())));
      return true;
    };
  }

  /** Keeps, drops or tears each unflushed sector. */
  void losePower() {
    image.crash();
  }

  long tornSectors() {
    return image.torn();
  }

  void latency(Duration mean) {
    if (opened != null) {
      opened.latency(mean.toNanos());
    }
  }

  void full(boolean isFull) {
    full = isFull;
  }

  private final class SparseFile extends ForwardingDevice {
    private final SimProcess process;

    SparseFile(SimDisk disk, SimProcess process) {
      super(disk);
      this.process = process;
    }

    @Override
    public HostSpace hostSpace() {
      return new HostSpace("the host", allocatedSectors * SECTOR, full ? 0 : 4 * BYTES);
    }

    @Override
    public void allocate(long offset, long bytes, IoCallback done) {
      if (reserve(offset, bytes, done)) {
        super.allocate(offset, bytes, done);
      }
    }

    @Override
    public void write(long offset, ByteBuffer source, IoCallback done) {
      if (reserve(offset, source.remaining(), done)) {
        super.write(offset, source, done);
      }
    }

    @Override
    public void writeDurably(long offset, ByteBuffer source, IoCallback done) {
      if (reserve(offset, source.remaining(), done)) {
        super.writeDurably(offset, source, done);
      }
    }

    @Override
    public void discard(long offset, long bytes, IoCallback done) {
      mark(offset, bytes, false);
      super.discard(offset, bytes, done);
    }

    private boolean reserve(long offset, long bytes, IoCallback done) {
      if (full && allocated.nextClearBit(sector(offset)) < sector(offset + bytes)) {
        process.loop().execute(() -> done.completed(new NoSpaceException("the host is full")));
        return false;
      }
      mark(offset, bytes, true);
      return true;
    }

    private void mark(long offset, long bytes, boolean inUse) {
      int from = sector(offset);
      int to = sector(offset + bytes);
      allocatedSectors += (inUse ? to - from : 0) - allocated.get(from, to).cardinality();
      allocated.set(from, to, inUse);
    }

    private static int sector(long offset) {
      return (int) (offset / SECTOR);
    }
  }
}
