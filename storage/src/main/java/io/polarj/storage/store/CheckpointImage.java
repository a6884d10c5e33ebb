package io.polarj.storage.store;

import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.disk.Checksum;
import io.polarj.storage.disk.DiskFormatException;
import io.polarj.storage.raft.log.AppliedEntries;
import io.polarj.storage.raft.log.HardState;
import io.polarj.storage.raft.log.Snapshot;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;

/**
 * A checkpoint as it is stored in one of the two areas. FORMAT.md gives the layout.
 *
 * @param generation counts the checkpoints of the disk from 1
 * @param replayFrom the WAL batch at which replay begins
 * @param stateAt the image reflects all WAL records below this position, except log entries
 * @param nextReplica the number of the next replica
 * @param pageVersions the versions of the block table's pages, without trailing zeros
 */
record CheckpointImage(
    long generation,
    long replayFrom,
    long stateAt,
    long session,
    long nextReplica,
    long[] pageVersions,
    List<ReplicaState> replicas) {
  static final int HEADER_BYTES = 96;
  private static final int VERSION = 3;

  /** The version without applied entries, for which the whole retained log is reapplied. */
  private static final int WITHOUT_APPLIED = 2;

  /** Reads {@code PJCP} in a hex dump. */
  private static final int MAGIC = 0x50434A50;

  private static final int CRC_AT = 88;

  /** One replica's state, without its entries and blocks. */
  record ReplicaState(
      ReplicaInfo info, HardState hardState, Snapshot snapshot, AppliedEntries applied) {}

  static CheckpointImage first() {
    return new CheckpointImage(1, 0, 0, 0, 1, new long[0], List.of());
  }

  /** Replaces the previous image in the buffer, and returns the length. */
  int encode(long diskId, ImageBuffer image) throws DiskFormatException {
    int pages = image.geometry().tablePages();
    int areaBytes = image.bytes().capacity();
    MessageWriter states = new MessageWriter(4096);
    for (ReplicaState replica : replicas) {
      StoreCodec.put(states, replica.info());
      StoreCodec.put(states, replica.hardState());
      StoreCodec.put(states, replica.snapshot());
      StoreCodec.put(states, replica.applied());
    }
    long length = HEADER_BYTES + 8L * pages + states.length();
    if (length > areaBytes) {
      throw new DiskFormatException(
          "the state of %d replicas needs %d bytes, the disk has %d for it; format with a larger"
                  .formatted(replicas.size(), length, areaBytes)
              + " chunk state area");
    }
    ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES).order(ByteOrder.LITTLE_ENDIAN);
    out.putInt(MAGIC).putInt(VERSION).putLong(diskId).putLong(generation).putLong(length);
    out.putLong(replayFrom).putLong(stateAt).putLong(session).putLong(nextReplica);
    out.putInt(pages).putInt(replicas.size()).putLong(0).putLong(0).putLong(0);
    image.put(0, out.array());
    for (int page = 0; page < pageVersions.length; page++) {
      image.putLong(HEADER_BYTES + 8 * page, pageVersions[page]);
    }
    image.put(HEADER_BYTES + 8 * pages, states.toByteArray());
    image.putLong(CRC_AT, Integer.toUnsignedLong(crc(image.bytes(), diskId, (int) length)));
    return (int) length;
  }

  /** The length of the image, or 0 if the header does not belong to this disk. */
  static long length(ByteBuffer header, long diskId, long areaBytes) {
    long length = header.getLong(24);
    boolean mine = header.getInt(0) == MAGIC && header.getLong(8) == diskId;
    return mine && length >= HEADER_BYTES && length <= areaBytes ? length : 0;
  }

  /** The image, or null when its checksum is wrong. */
  static CheckpointImage decode(ByteBuffer in, long diskId, int maxPages)
      throws DiskFormatException {
    int length = (int) in.getLong(24);
    if (in.getInt(CRC_AT) != crc(in, diskId, length)) {
      return null;
    }
    int version = in.getInt(4);
    if (version != VERSION && version != WITHOUT_APPLIED) {
      throw new DiskFormatException(
          "checkpoint version " + version + " is unknown; start the release that wrote it");
    }
    int replicas = in.getInt(68);
    int pages = in.getInt(64); // fewer than the disk has, if it has grown since
    if (pages < 0 || pages > maxPages || HEADER_BYTES + 8L * pages > length || replicas < 0) {
      throw new DiskFormatException("checkpoint of " + pages + " table pages");
    }
    int written = pages;
    while (written > 0 && in.getLong(HEADER_BYTES + 8 * (written - 1)) == 0) {
      written--;
    }
    long[] versions = new long[written];
    for (int page = 0; page < written; page++) {
      versions[page] = in.getLong(HEADER_BYTES + 8 * page);
    }
    int at = HEADER_BYTES + 8 * pages;
    byte[] bytes = new byte[length - at];
    in.get(at, bytes);
    MessageReader reader = new MessageReader(bytes);
    List<ReplicaState> states = new ArrayList<>();
    try {
      for (int i = 0; i < replicas; i++) {
        states.add(
            new ReplicaState(
                StoreCodec.replicaInfo(reader),
                StoreCodec.hardState(reader),
                StoreCodec.snapshot(reader),
                version == VERSION ? StoreCodec.applied(reader) : AppliedEntries.NONE));
      }
    } catch (MalformedMessageException | IllegalArgumentException e) {
      throw new DiskFormatException("checkpoint: " + e.getMessage());
    }
    return new CheckpointImage(
        in.getLong(16),
        in.getLong(32),
        in.getLong(40),
        in.getLong(48),
        in.getLong(56),
        versions,
        states);
  }

  private static int crc(ByteBuffer in, long diskId, int length) {
    int head = Checksum.salted(diskId, in, 0, CRC_AT);
    int rest = CRC_AT + Integer.BYTES;
    return Checksum.salted((long) head << 32 ^ diskId, in, rest, length - rest);
  }
}
