package io.polarj.storage.raft.apply;

import io.polarj.platform.disk.IoCallback;
import io.polarj.storage.protocol.SectorPatch;
import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.raft.log.SnapshotSet;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;

/**
 * The data blocks of one chunk replica, to which committed entries are applied.
 *
 * <p>Offsets and lengths are multiples of 4096. Bytes that were never written read as zeros.
 * Callbacks run later on the replica's loop. The replica never has overlapping requests in flight.
 */
public interface ChunkStore {
  /** An era argument that selects the current content. */
  int PRESENT = Integer.MAX_VALUE;

  /** The chunk's size in bytes. */
  long size();

  /**
   * Reserves the blocks that the entry needs, or returns false if the disk is out of space. An
   * unused reservation goes to the next write of the same block.
   */
  default boolean reserve(EntryHeader entry) {
    return true;
  }

  /** Like {@link #reserve}, for a follower's new entry. Also fails if the host stays full. */
  default boolean admit(EntryHeader entry) {
    return reserve(entry);
  }

  /** Releases the unused reservations of all 64 KiB blocks except those in {@code kept}. */
  default void unreserve(BitSet kept) {}

  /** Runs the step when space may have become available. */
  default void awaitSpace(Runnable step) {}

  /** Whether there is space to write these 64 KiB blocks in the given era. */
  default boolean fits(BitSet blocks, int era) {
    return true;
  }

  /** Writes the bytes; readable when done, durable only after {@link #sync}. */
  void write(long offset, byte[] payload, IoCallback done);

  /** Discards the range, which then reads as zeros. Durable only after {@link #sync}. */
  default void discard(long offset, long length, IoCallback done) {
    write(offset, new byte[Math.toIntExact(length)], done);
  }

  /** Writes in the given era, without changing the content of earlier snapshots. */
  default void write(long offset, byte[] payload, Era era, IoCallback done) {
    write(offset, payload, done);
  }

  /** Writes one or more runs that do not overlap. */
  default void write(List<SectorPatch.Run> runs, Era era, IoCallback done) {
    IoCallback each = new JoinedCallback(runs.size(), done);
    runs.forEach(run -> write(run, era, each));
  }

  default void write(SectorPatch.Run run, Era era, IoCallback done) {
    write(run.offset(), run.bytes(), era, done);
  }

  /** Discards the range from the given era on. */
  default void discard(long offset, long length, Era era, IoCallback done) {
    discard(offset, length, done);
  }

  /** Sets the snapshots that exist after the entries applied so far. */
  default void snapshots(SnapshotSet known) {}

  /** Starts the given era with the content of a snapshot. */
  default void restore(int snapshot, Era era, IoCallback done) {
    done.completed(new java.io.IOException("this chunk store does not support snapshots"));
  }

  /** Reads and verifies a range of a snapshot. */
  default void read(int snapshot, long offset, int length, ReadCallback done) {
    done.completed(null, new java.io.IOException("this chunk store does not support snapshots"));
  }

  /**
   * Reads the local content as of an era. A failure does not start a repair, because the full copy
   * that is reading overwrites the range.
   */
  default void readEra(int era, long offset, int length, ReadCallback done) {
    read(offset, length, done);
  }

  /** Like {@link #nextWritten(long)}, for the content as of an era. */
  default long nextWritten(int era, long offset) {
    return nextWritten(offset);
  }

  /**
   * Returns the first offset from {@code offset} on at which two eras may differ, or {@link
   * #size()}. The result is {@code offset} itself or a multiple of 64 KiB.
   */
  default long nextDifferent(int era, int other, long offset) {
    return size();
  }

  /** Reads and verifies blocks. */
  void read(long offset, int length, ReadCallback done);

  /** Makes every write completed before this call durable. */
  void sync(IoCallback done);

  /**
   * Returns the first 4 KiB-aligned offset from {@code offset} on that holds data, or {@link
   * #size()}. A full copy uses it to skip unwritten ranges.
   */
  long nextWritten(long offset);

  /** Exactly one of the arguments is null. */
  @FunctionalInterface
  interface ReadCallback {
    void completed(byte[] bytes, IOException error);
  }
}
