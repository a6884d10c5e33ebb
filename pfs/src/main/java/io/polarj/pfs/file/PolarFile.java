package io.polarj.pfs.file;

import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.protocol.StorageLimits;
import java.io.IOException;
import java.lang.foreign.MemorySegment;

/**
 * An open file. Thread-safe. Reads and writes at multiples of 4096, with 4096-aligned native
 * segments, reach the device without a copy. Others cost a copy, and a read-modify-write at their
 * edges.
 *
 * <p>On PolarFS a completed write is durable on a majority of ChunkServers, including any new size
 * and blocks. In a local directory it is durable only after {@link #sync}. Portable code calls sync
 * wherever it needs durability, which on PolarFS is free if nothing is pending.
 */
public interface PolarFile extends AutoCloseable {
  /** Full disks under PolarFS grant their emergency blocks to writes of up to this size. */
  int MAX_EMERGENCY_WRITE_BYTES = StorageLimits.MAX_EMERGENCY_WRITE_BYTES;

  String path();

  long size() throws IOException;

  /** Like {@link FileSystem#stat}, but also works after the file was unlinked or replaced. */
  FileStat stat() throws IOException;

  /**
   * Reads up to the end of the file; returns the bytes read, 0 at or after the end. Holes read as
   * zeros.
   */
  int read(long offset, MemorySegment target) throws IOException;

  /** Writes the whole segment, growing the file as needed. */
  void write(long offset, MemorySegment source) throws IOException;

  /**
   * Writes within the current size without blocking. The callback may run on any thread and must
   * not block. The segment must be native and stay unchanged until then. A range beyond the size
   * fails in the callback.
   */
  void writeAsync(long offset, MemorySegment source, IoCallback done);

  /**
   * An asynchronous write of which the file already has the {@code unchanged} sectors. Storage may
   * skip them, but the source must hold them too. It is as atomic as a write of all sectors.
   */
  default void writeAsync(long offset, MemorySegment source, SectorSet unchanged, IoCallback done) {
    writeAsync(offset, source, done);
  }

  /** Whether {@link #writeInOrder} is available. */
  default boolean ordersWrites() {
    return false;
  }

  /**
   * Like {@link #writeAsync}, but it may overlap earlier writes of this kind that are still in
   * flight. It completes after them, fails if one of them does, and is then never overwritten by
   * them. The source may change once the call returns. The file must not be resized or written in
   * other ways meanwhile. Other handles may be opened, read and closed.
   */
  default void writeInOrder(long offset, MemorySegment source, IoCallback done) {
    done.completed(new PfsException(Errno.ENOTSUP, path() + ": ordered writes"));
  }

  /**
   * Reads {@code target.byteSize()} bytes inside the current size without blocking; otherwise like
   * {@link #writeAsync}.
   */
  void readAsync(long offset, MemorySegment target, IoCallback done);

  /**
   * Allocates the range, whose unwritten parts read as zeros, and extends the file to its end.
   * Later writes into the range change no metadata (F3).
   */
  void allocate(long offset, long length) throws IOException;

  /**
   * Like {@link #allocate}, but keeps the size. The file uses the blocks when it grows over them.
   */
  default void allocateKeepingSize(long offset, long length) throws IOException {
    throw new PfsException(Errno.ENOTSUP, path() + ": allocation beyond the size");
  }

  /**
   * Punches a hole: the range reads as zeros, its whole blocks are freed, and the size is
   * unchanged. The partial blocks at the edges are zeroed first, and the others are then freed
   * atomically.
   */
  default void punch(long offset, long length) throws IOException {
    throw new PfsException(Errno.ENOTSUP, path() + ": holes");
  }

  /**
   * Appends to the file, atomically with respect to other appends, and returns the offset of the
   * data. After a crash, the file contains all of it or none.
   */
  default long append(MemorySegment source) throws IOException {
    throw new PfsException(Errno.ENOTSUP, path() + ": appending");
  }

  void truncate(long size) throws IOException;

  void sync() throws IOException;

  /** Whether every completed write is durable without {@link #sync}. */
  default boolean writesThrough() {
    return false;
  }

  @Override
  void close() throws IOException;
}
