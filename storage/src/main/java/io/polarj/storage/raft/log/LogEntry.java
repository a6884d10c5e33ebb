package io.polarj.storage.raft.log;

import io.polarj.platform.Hashes;
import io.polarj.storage.protocol.SectorPatch;
import io.polarj.storage.protocol.StorageLimits;
import java.util.Arrays;
import java.util.List;

/** A log entry with its payload, which must not be modified. */
public record LogEntry(EntryHeader header, byte[] payload) {
  public static final byte[] EMPTY = new byte[0];

  public LogEntry {
    if (payload.length != header.payloadBytes()) {
      throw new IllegalArgumentException(
          "entry "
              + header.index()
              + " says "
              + header.payloadBytes()
              + " bytes, has "
              + payload.length);
    }
  }

  public static LogEntry noop(long index, long segment, long ballot) {
    return new LogEntry(EntryHeader.noop(index, segment, ballot), EMPTY);
  }

  public long index() {
    return header.index();
  }

  /** The sectors that a WRITE or PATCH entry stores. */
  public List<SectorPatch.Run> runs() {
    return header.kind() == EntryKind.PATCH
        ? SectorPatch.decode(payload).runs(header.offset())
        : List.of(new SectorPatch.Run(header.offset(), payload));
  }

  /** The sector that the entry stores at an offset of the chunk, or null. */
  public byte[] sectorAt(long offset) {
    for (SectorPatch.Run run : runs()) {
      long from = offset - run.offset();
      if (from >= 0 && from < run.length()) {
        return Arrays.copyOfRange(run.bytes(), (int) from, (int) from + StorageLimits.SECTOR_BYTES);
      }
    }
    return null;
  }

  /** Whether the payload matches the checksum in the header. */
  public boolean intact() {
    return Hashes.crc32c(payload) == header.crc();
  }

  /** A collision-resistant digest, with which a full copy detects identical pieces. */
  public static byte[] digestOf(byte[] bytes) {
    return Hashes.sha256().digest(bytes);
  }
}
