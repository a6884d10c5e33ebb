package io.polarj.pfs.device;

import io.polarj.pfs.file.SectorSet;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.disk.IoCallback;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.CompletableFuture;

/**
 * A volume as one range of bytes. PolarSwitch implements it over replicated chunks, and tests use a
 * local file or memory.
 *
 * <p>Offsets and lengths are multiples of {@link #ALIGNMENT}. Segments must be native, and stay
 * unchanged until the callback. A completed write is durable (S1) and visible to every later read
 * (S2). A write of at most {@link #ATOMIC_BYTES} is atomic across crashes if it does not cross a
 * multiple of its own size rounded up to a power of two (S3). Overlapping writes must not be in
 * flight together (S7), except through {@link #writeInOrder}.
 *
 * <p>Thread-safe. Callbacks run on a thread of the device and must not block.
 */
public interface VolumeDevice extends AutoCloseable {
  int ALIGNMENT = 4096;
  int ATOMIC_BYTES = 16384;

  /** The size in bytes, which may grow while the volume is open. */
  long size();

  /** Fetches the volume's current size. */
  default CompletableFuture<Long> refreshSize() {
    return CompletableFuture.completedFuture(size());
  }

  /** Registers a listener for growth of the volume. It runs on any thread and must not block. */
  default void whenGrown(Runnable listener) {}

  /**
   * The number of restores from a snapshot that this device knows of. Reads that all ran while it
   * was unchanged saw one consistent content.
   */
  default int restores() {
    return 0;
  }

  /** The number of reads that went straight to a disk of this host. */
  default long shortCircuitReads() {
    return 0;
  }

  boolean readOnly();

  void read(long offset, MemorySegment target, IoCallback done);

  /**
   * A read that need only see the writes completed before the last {@link #refresh} (S10). The
   * device may therefore serve it from a nearby copy.
   */
  default void readAsOfRefresh(long offset, MemorySegment target, IoCallback done) {
    read(offset, target, done);
  }

  /** Makes all writes completed so far visible to {@link #readAsOfRefresh}. Does not block. */
  default void refresh() {}

  void write(long offset, MemorySegment source, IoCallback done);

  /** A write in which the device may skip the sectors that it already has with the same bytes. */
  default void write(long offset, MemorySegment source, SectorSet unchanged, IoCallback done) {
    write(offset, source, done);
  }

  /** Whether {@link #writeInOrder} is available. Once true, it stays true. */
  default boolean ordersWrites() {
    return false;
  }

  /**
   * A write that may overlap earlier ones of this kind that are still in flight. It completes after
   * them, fails if one of them does, and is then never overwritten by them (S11). Until then, each
   * sector may have the content of any of these writes. The source may change once the call
   * returns.
   */
  default void writeInOrder(long offset, MemorySegment source, IoCallback done) {
    throw new UnsupportedOperationException("this device does not order overlapping writes");
  }

  /** Allows the formats of a level that every ChunkServer reads, and will read from now on. */
  default void allowFormats(FormatLevel level) {}

  /**
   * Declares the range unused. The device may free any part of it, which then reads as zeros, and
   * leaves the rest unchanged. Ordered like a write.
   */
  default void discard(long offset, long bytes, IoCallback done) {
    done.completed(null);
  }

  /**
   * A discard aligned to this many bytes always reads as zeros. 0 if there is no such guarantee.
   */
  default int discardUnit() {
    return 0;
  }

  @Override
  void close();
}
