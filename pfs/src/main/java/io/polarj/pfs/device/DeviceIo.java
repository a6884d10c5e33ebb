package io.polarj.pfs.device;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.file.SectorSet;
import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.protocol.StorageLimits;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.concurrent.ArrayBlockingQueue;

/**
 * Splits transfers into pieces that the device accepts, and offers blocking variants. Thread-safe.
 */
public final class DeviceIo {
  /** The largest single request. */
  static final int PIECE_BYTES = 1 << 20;

  private static final int POOLED = 8;
  private static final Thread OTHER_THREAD = Thread.ofPlatform().unstarted(() -> {});

  private final VolumeDevice device;
  private final ArrayBlockingQueue<MemorySegment> pool = new ArrayBlockingQueue<>(POOLED);

  public DeviceIo(VolumeDevice device) {
    this.device = device;
  }

  public VolumeDevice device() {
    return device;
  }

  public void readAsync(long offset, MemorySegment target, IoCallback done) {
    start(IoKind.READ, offset, target, SectorSet.NONE, done);
  }

  /** A deleted snapshot must not look like a deleted file, which a copy would skip. */
  static IOException asDeviceError(IOException error) {
    return error instanceof PfsException failed && failed.errno() == Errno.ENOENT
        ? new PfsException(Errno.ENODEV, "the device no longer exists: " + error.getMessage())
        : error;
  }

  public void writeAsync(long offset, MemorySegment source, IoCallback done) {
    writeAsync(offset, source, SectorSet.NONE, done);
  }

  public void writeAsync(long offset, MemorySegment source, SectorSet unchanged, IoCallback done) {
    start(IoKind.WRITE, offset, source, unchanged, done);
  }

  /** Only {@link IoKind#WRITE} uses {@code unchanged}. */
  public void start(
      IoKind kind, long offset, MemorySegment memory, SectorSet unchanged, IoCallback done) {
    long bytes = memory.byteSize();
    if (bytes == 0) {
      done.completed(null);
      return;
    }
    // Devices recognize an IoWait by its type, and it converts the error itself.
    IoCallback converting =
        kind.isWrite() || done instanceof IoWait
            ? done
            : error -> done.completed(asDeviceError(error));
    int pieces = (int) Math.ceilDiv(bytes, (long) PIECE_BYTES);
    IoCallback each = pieces == 1 ? converting : new JoinedIo(pieces, converting);
    for (long at = 0; at < bytes; at += PIECE_BYTES) {
      MemorySegment piece = memory.asSlice(at, Math.min(PIECE_BYTES, bytes - at));
      switch (kind) {
        case READ -> device.read(offset + at, piece, each);
        case READ_AS_OF_REFRESH -> device.readAsOfRefresh(offset + at, piece, each);
        case WRITE -> device.write(offset + at, piece, unchanged.slice(at, piece.byteSize()), each);
        case WRITE_IN_ORDER -> device.writeInOrder(offset + at, piece, each);
      }
    }
  }

  public void read(long offset, MemorySegment target) throws IOException {
    IoWait wait = new IoWait();
    readAsync(offset, target, wait);
    wait.await("read", offset);
  }

  public void write(long offset, MemorySegment source) throws IOException {
    IoWait wait = new IoWait();
    writeAsync(offset, source, wait);
    wait.await("write", offset);
  }

  public byte[] readBytes(long offset, int length) throws IOException {
    MemorySegment memory = borrow(length);
    try {
      MemorySegment part = memory.asSlice(0, length);
      read(offset, part);
      return part.toArray(ValueLayout.JAVA_BYTE);
    } finally {
      release(memory);
    }
  }

  /**
   * Writes metadata, which need not be atomic. If the disks are full, it is written in pieces small
   * enough for their reserve, because deleting a file must not need free space.
   */
  public void writeMetadata(long offset, MemorySegment source) throws IOException {
    int piece = StorageLimits.MAX_EMERGENCY_WRITE_BYTES;
    try {
      write(offset, source);
    } catch (PfsException e) {
      if (e.errno() != Errno.ENOSPC || source.byteSize() <= piece) {
        throw e;
      }
      for (long at = 0; at < source.byteSize(); at += piece) {
        write(offset + at, source.asSlice(at, Math.min(piece, source.byteSize() - at)));
      }
    }
  }

  /** Writes metadata; see {@link #writeMetadata}. */
  public void writeBytes(long offset, byte[] bytes) throws IOException {
    MemorySegment memory = borrow(bytes.length);
    try {
      writeMetadata(offset, filled(memory, bytes));
    } finally {
      release(memory);
    }
  }

  private static MemorySegment filled(MemorySegment memory, byte[] bytes) {
    MemorySegment.copy(bytes, 0, memory, ValueLayout.JAVA_BYTE, 0, bytes.length);
    return memory.asSlice(0, bytes.length);
  }

  /**
   * Borrows a buffer of at least that size that the device's threads may access. Release it once no
   * transfer uses it.
   */
  public MemorySegment borrow(long bytes) {
    MemorySegment pooled = bytes <= PIECE_BYTES ? pool.poll() : null;
    return pooled != null
        ? pooled
        : Arena.ofAuto().allocate(Math.max(bytes, PIECE_BYTES), VolumeDevice.ALIGNMENT);
  }

  public void release(MemorySegment memory) {
    if (memory.byteSize() == PIECE_BYTES) {
      pool.offer(memory);
    }
  }

  /** Whether the device's threads may access the memory, which must be native and not confined. */
  public static boolean sharable(MemorySegment memory) {
    return memory.isNative() && memory.isAccessibleBy(OTHER_THREAD);
  }
}
