package io.polarj.polarctrl.protocol;

import java.util.Objects;

/**
 * The record of a volume.
 *
 * @param sizeBytes the usable size; a multiple of {@code chunkBytes}
 * @param targetBytes exceeds {@code sizeBytes} while chunks are being created
 * @param epoch the newest fencing epoch issued, or 0 before the first
 * @param writer the holder of that epoch; empty if there never was one or it has released the
 *     volume
 * @param snapshot the newest number of a started snapshot, or 0 before the first
 * @param parent the volume that it was cloned from, or 0
 * @param parentSnapshot the parent's snapshot that it was cloned from
 */
public record VolumeInfo(
    long id,
    String name,
    long sizeBytes,
    long targetBytes,
    long chunkBytes,
    int replicas,
    long epoch,
    String writer,
    int snapshot,
    long parent,
    int parentSnapshot) {
  /** The writer of a volume whose epoch was learned from its chunks, as in a rebuilt store. */
  public static final String UNKNOWN_WRITER = "?";

  /** A volume that is no clone and has no snapshot. */
  public VolumeInfo(
      long id,
      String name,
      long sizeBytes,
      long targetBytes,
      long chunkBytes,
      int replicas,
      long epoch,
      String writer) {
    this(id, name, sizeBytes, targetBytes, chunkBytes, replicas, epoch, writer, 0, 0, 0);
  }

  public VolumeInfo {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(writer, "writer");
  }

  /** Whether all requested chunks have been created. */
  public boolean complete() {
    return sizeBytes == targetBytes;
  }

  public int chunks() {
    return (int) (sizeBytes / chunkBytes);
  }
}
