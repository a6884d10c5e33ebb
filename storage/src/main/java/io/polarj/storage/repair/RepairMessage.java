package io.polarj.storage.repair;

import io.polarj.platform.net.Message;
import io.polarj.storage.protocol.ChunkId;
import java.util.Objects;

/**
 * The repair and comparison messages between ChunkServers. A reply repeats the request's {@code
 * id}, and the requester retries after a lost message.
 */
public sealed interface RepairMessage extends Message {
  ChunkId chunk();

  /** The sender's node. */
  int from();

  long id();

  /**
   * Requests sectors of one block.
   *
   * @param applied the minimum applied index of the receiver
   * @param snapshot the snapshot to read, or 0 for the current content
   * @param sectors bit s requests sector s of the block
   * @param crcs the required checksum of each sector, which lets the receiver search its log too;
   *     empty to read only the blocks
   */
  record FetchSectors(
      ChunkId chunk,
      int from,
      long id,
      long applied,
      int block,
      int snapshot,
      int sectors,
      int[] crcs)
      implements RepairMessage {
    public FetchSectors {
      Objects.requireNonNull(chunk, "chunk");
    }
  }

  /**
   * The sectors that could be read and verified.
   *
   * @param applied a lower bound on the sender's applied index
   * @param sectors the mask of sectors returned; 0 if the sender lags
   * @param crcs the CRC32C of each sector
   * @param bytes the sectors, concatenated
   */
  record SectorsFound(
      ChunkId chunk,
      int from,
      long id,
      long applied,
      int block,
      int sectors,
      int[] crcs,
      byte[] bytes)
      implements RepairMessage {
    public SectorsFound {
      Objects.requireNonNull(chunk, "chunk");
      Objects.requireNonNull(crcs, "crcs");
      Objects.requireNonNull(bytes, "bytes");
    }
  }

  /** Requests the payload of the log entry with that index and segment. */
  record FetchEntry(ChunkId chunk, int from, long id, long index, long segment, int crc)
      implements RepairMessage {
    public FetchEntry {
      Objects.requireNonNull(chunk, "chunk");
    }
  }

  /** The payload; empty when the sender does not have that entry. */
  record EntryFound(ChunkId chunk, int from, long id, long index, byte[] payload)
      implements RepairMessage {
    public EntryFound {
      Objects.requireNonNull(chunk, "chunk");
      Objects.requireNonNull(payload, "payload");
    }
  }

  /** A leader asks a member for the checksums of some blocks. */
  record Compare(ChunkId chunk, int from, long id, int block, int count) implements RepairMessage {
    /**
     * A bit of the ID: the sender reads {@link Compared#next}. Releases up to 0.3 just repeat it.
     */
    static final long READS_NEXT = 1L << 62;

    public Compare {
      Objects.requireNonNull(chunk, "chunk");
    }
  }

  /**
   * The block digests, taken at one instant.
   *
   * @param applied the sender's applied prefix
   * @param digests one per block; empty if the sender does not have the blocks
   * @param next the sender has no data between the digests' blocks and this one; 0 if not stated
   */
  record Compared(
      ChunkId chunk, int from, long id, int block, long applied, int[] digests, int next)
      implements RepairMessage {
    public Compared {
      Objects.requireNonNull(chunk, "chunk");
      Objects.requireNonNull(digests, "digests");
    }
  }
}
