package io.polarj.engine.recovery;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.page.PageBytes;
import io.polarj.engine.redo.RedoFormat;
import io.polarj.engine.redo.Timelines;
import io.polarj.pfs.file.FileSystem;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.platform.Hashes;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * {@code /checkpoint}: two slots of 4 KiB, written alternately, so that a torn write leaves the
 * previous checkpoint intact. Little-endian:
 *
 * <pre>
 *  0 u32 crc32c of bytes 4..4095   4 u32 magic and version   8 u64 sequence   16 u64 LSN
 * 24 u64 epoch   32 u64 u64 cluster id   48 u64 redo file bytes   56 u32 payload length   64 payload
 * since format 2:  60 u32 timelines   888 u64 copy epoch   896 per timeline u64 id, u64 fork LSN
 * </pre>
 */
public final class CheckpointFile {
  public static final String PATH = "/checkpoint";
  private static final int TIMELINE_COUNT = 60;
  private static final int COPY_EPOCH = 888;
  private static final int TIMELINES = 896;
  public static final int MAX_PAYLOAD = COPY_EPOCH - 64;
  private static final int SLOT_BYTES = 4096;
  private static final int MAGIC = 0x504A4300 | RedoFormat.VERSION;

  private CheckpointFile() {}

  /** The newest valid checkpoint. Throws {@code Corruption} if there is none. */
  public static Checkpoint read(FileSystem fileSystem) throws IOException {
    Checkpoint newest = null;
    try (PolarFile file = fileSystem.open(PATH, Set.of(OpenMode.READ));
        Arena arena = Arena.ofConfined()) {
      MemorySegment slots = arena.allocate(2 * SLOT_BYTES, SLOT_BYTES);
      int read = file.read(0, slots);
      for (int i = 0; i < 2 && (i + 1) * SLOT_BYTES <= read; i++) {
        Checkpoint found = decode(slots.asSlice((long) i * SLOT_BYTES, SLOT_BYTES));
        if (found != null && (newest == null || found.sequence() > newest.sequence())) {
          newest = found;
        }
      }
    }
    if (newest == null) {
      throw new EngineException.Corruption(PATH + ": neither slot holds a valid checkpoint");
    }
    return newest;
  }

  /**
   * Makes a new writer's epoch durable and returns the resulting checkpoint. Writes both slots, so
   * that a version with an older redo format finds no checkpoint to fall back to.
   */
  public static Checkpoint beginEpoch(FileSystem fileSystem, Checkpoint from, long epoch)
      throws IOException {
    Checkpoint first = from.nextEpoch(epoch);
    write(fileSystem, first);
    Checkpoint second = first.nextEpoch(epoch);
    write(fileSystem, second);
    return second;
  }

  /** Durable on return. */
  public static void write(FileSystem fileSystem, Checkpoint checkpoint) throws IOException {
    try (PolarFile file =
            fileSystem.open(PATH, Set.of(OpenMode.READ, OpenMode.WRITE, OpenMode.CREATE));
        Arena arena = Arena.ofConfined()) {
      if (file.size() < 2 * SLOT_BYTES) {
        file.allocate(0, 2 * SLOT_BYTES);
      }
      MemorySegment slot = arena.allocate(SLOT_BYTES, SLOT_BYTES);
      encode(checkpoint, slot);
      file.write(checkpoint.sequence() % 2 * SLOT_BYTES, slot);
      file.sync();
    }
  }

  private static void encode(Checkpoint checkpoint, MemorySegment slot) {
    byte[] payload = checkpoint.payload();
    if (payload.length > MAX_PAYLOAD) {
      throw new IllegalArgumentException("checkpoint payload of " + payload.length + " bytes");
    }
    slot.set(PageBytes.INT, 4, MAGIC);
    slot.set(PageBytes.LONG, 8, checkpoint.sequence());
    slot.set(PageBytes.LONG, 16, checkpoint.lsn());
    slot.set(PageBytes.LONG, 24, checkpoint.epoch());
    slot.set(PageBytes.LONG, 32, checkpoint.clusterIdHigh());
    slot.set(PageBytes.LONG, 40, checkpoint.clusterIdLow());
    slot.set(PageBytes.LONG, 48, checkpoint.redoFileBytes());
    slot.set(PageBytes.INT, 56, payload.length);
    MemorySegment.copy(payload, 0, slot, ValueLayout.JAVA_BYTE, 64, payload.length);
    slot.set(PageBytes.LONG, COPY_EPOCH, checkpoint.copyEpoch());
    List<Timelines.Timeline> timelines = checkpoint.timelines().entries();
    slot.set(PageBytes.INT, TIMELINE_COUNT, timelines.size());
    for (int i = 0; i < timelines.size(); i++) {
      slot.set(PageBytes.LONG, TIMELINES + 16L * i, timelines.get(i).id());
      slot.set(PageBytes.LONG, TIMELINES + 16L * i + 8, timelines.get(i).forkLsn());
    }
    slot.set(PageBytes.INT, 0, crc(slot));
  }

  private static Checkpoint decode(MemorySegment slot) {
    int magic = slot.get(PageBytes.INT, 4);
    if (magic >>> 8 != MAGIC >>> 8 || slot.get(PageBytes.INT, 0) != crc(slot)) {
      return null;
    }
    RedoFormat.requireSupported(magic, PATH);
    int length = slot.get(PageBytes.INT, 56);
    int timelines = slot.get(PageBytes.INT, TIMELINE_COUNT);
    if (length < 0 || length > MAX_PAYLOAD || timelines < 0 || timelines > Timelines.MAX_ENTRIES) {
      return null;
    }
    return new Checkpoint(
        slot.get(PageBytes.LONG, 8),
        slot.get(PageBytes.LONG, 16),
        slot.get(PageBytes.LONG, 24),
        slot.get(PageBytes.LONG, 32),
        slot.get(PageBytes.LONG, 40),
        slot.get(PageBytes.LONG, 48),
        slot.asSlice(64, length).toArray(ValueLayout.JAVA_BYTE),
        decodeTimelines(slot, timelines),
        slot.get(PageBytes.LONG, COPY_EPOCH));
  }

  /** Format 1 has zeros in these fields. */
  private static Timelines decodeTimelines(MemorySegment slot, int count) {
    List<Timelines.Timeline> entries = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      long at = TIMELINES + 16L * i;
      entries.add(
          new Timelines.Timeline(slot.get(PageBytes.LONG, at), slot.get(PageBytes.LONG, at + 8)));
    }
    return count == 0 ? Timelines.initial(slot.get(PageBytes.LONG, 40)) : new Timelines(entries);
  }

  private static int crc(MemorySegment slot) {
    return Hashes.crc32c(slot.asSlice(4, SLOT_BYTES - 4).asByteBuffer());
  }
}
