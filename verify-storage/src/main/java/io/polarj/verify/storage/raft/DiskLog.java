package io.polarj.verify.storage.raft;

import io.polarj.platform.Hashes;
import io.polarj.platform.disk.BlockDevice;
import io.polarj.platform.disk.IoCallback;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.disk.BufferPool;
import io.polarj.storage.raft.log.AppliedEntries;
import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.raft.log.HardState;
import io.polarj.storage.raft.log.LogEntry;
import io.polarj.storage.raft.log.RaftLog;
import io.polarj.storage.raft.log.RecoveredLog;
import io.polarj.storage.raft.log.Snapshot;
import io.polarj.storage.raft.message.RaftCodec;
import io.polarj.verify.storage.history.Violation;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * A simple group-commit log on a block device, with sector-aligned batches of records.
 *
 * <p>A record is {@code magic, length, crc, previous crc, type, body}. The checksum chain stops
 * recovery at the first record that is torn or left over from before a crash.
 */
final class DiskLog implements RaftLog {
  private static final int SECTOR = BlockDevice.ALIGNMENT;
  private static final int MAGIC = 0x504C4F47;
  private static final int HEAD = 17;
  private static final int CHECKED_FROM = 12;
  private static final int SCAN = 1 << 17;
  private static final byte[] BLANK = new byte[SCAN];
  private static final byte[] NOTHING = {};
  private static final int APPEND = 1;
  private static final int TRUNCATE = 2;
  private static final int HARD_STATE = 3;
  private static final int SNAPSHOT = 4;
  private static final int APPLIED = 5;

  private final BlockDevice device;
  private final long region;
  private final DurableLogState truth;
  private final BufferPool buffers;
  private final boolean skipsFlush;
  private final TreeMap<Long, long[]> places = new TreeMap<>();
  private final List<Pending> queue = new ArrayList<>();
  private HardState hard = HardState.INITIAL;
  private Snapshot snapshot = Snapshot.EMPTY;
  private AppliedEntries applied = AppliedEntries.NONE;
  private long position;
  private int previousCrc;
  private boolean committing;

  /** A queued record. The payload is kept apart from the head to avoid a copy. */
  private record Pending(
      int type, byte[] head, byte[] payload, long index, Runnable onTruth, IoCallback done) {
    int bytes() {
      return HEAD + head.length + payload.length;
    }
  }

  private DiskLog(
      BlockDevice device,
      long region,
      DurableLogState truth,
      BufferPool buffers,
      boolean skipsFlush) {
    this.buffers = buffers;
    this.device = device;
    this.region = region;
    this.truth = truth;
    this.skipsFlush = skipsFlush;
  }

  /** Recovers the log and passes it to {@code done}. */
  static void open(
      BlockDevice device,
      long region,
      DurableLogState truth,
      BufferPool buffers,
      boolean skipsFlush,
      Consumer<DiskLog> done) {
    DiskLog log = new DiskLog(device, region, truth, buffers, skipsFlush);
    log.load(new byte[8 * SCAN], 0, done);
  }

  RecoveredLog recovered() {
    return new RecoveredLog(hard, snapshot, truth.entries(), applied);
  }

  private void load(byte[] bytes, int at, Consumer<DiskLog> done) {
    ByteBuffer buffer = buffers.take(SCAN);
    device.read(
        at,
        buffer,
        error -> {
          if (error != null) {
            return; // the host will be restarted with a healthy disk
          }
          int end = at + SCAN;
          byte[] log = end <= bytes.length ? bytes : Arrays.copyOf(bytes, 2 * bytes.length);
          buffer.flip().get(log, at, SCAN);
          buffers.release(buffer);
          boolean blank = Arrays.equals(log, at, end, BLANK, 0, SCAN);
          if (blank || end >= region) {
            replay(log, end);
            device.flush(flushError -> { // the recovered records may not be durable yet
              if (flushError == null) {
                done.accept(this);
              }
            });
          } else {
            load(log, end, done);
          }
        });
  }

  private void replay(byte[] bytes, int end) {
    truth.clear();
    int at = 0;
    while (at + HEAD <= end) {
      int length = recordLength(bytes, at, end);
      if (length == 0 && at % SECTOR != 0) {
        at = (at / SECTOR + 1) * SECTOR;
        continue;
      }
      if (length == 0) {
        break;
      }
      MessageReader in = new MessageReader(bytes, at + HEAD - 1, length - HEAD + 1);
      apply(in.getByte(), in, at, length);
      previousCrc = new MessageReader(bytes, at + 8, 4).getInt();
      at += length;
    }
    position = (at + SECTOR - 1L) / SECTOR * SECTOR;
  }

  private int recordLength(byte[] bytes, int at, int end) {
    MessageReader in = new MessageReader(bytes, at, HEAD);
    int magic = in.getInt();
    int length = in.getInt();
    int crc = in.getInt();
    int chained = in.getInt();
    boolean plausible =
        magic == MAGIC && length >= HEAD && length <= end - at && chained == previousCrc;
    if (!plausible) {
      return 0;
    }
    return Hashes.crc32c(bytes, at + CHECKED_FROM, length - CHECKED_FROM) == crc ? length : 0;
  }

  private void apply(int type, MessageReader in, long at, int length) {
    switch (type) {
      case APPEND -> {
        EntryHeader header = RaftCodec.header(in);
        truth.append(header);
        places.put(header.index(), new long[] {at, length});
      }
      case TRUNCATE -> {
        long index = in.getLong();
        truth.truncateFrom(index);
      }
      case HARD_STATE ->
          hard =
              new HardState(
                  in.getLong(),
                  in.getInt(),
                  in.getLong(),
                  in.getLong(),
                  in.getLong(),
                  in.getLong(),
                  in.getLong(),
                  RaftCodec.membership(in));
      case SNAPSHOT -> {
        snapshot = new Snapshot(in.getLong(), in.getBytes());
        truth.trim(snapshot.index());
      }
      case APPLIED -> {
        long through = in.getLong();
        long[] above = new long[in.getInt()];
        Arrays.setAll(above, word -> in.getLong());
        applied = new AppliedEntries(through, above);
      }
      default -> throw new MalformedMessageException("record type " + type);
    }
  }

  @Override
  public void append(LogEntry entry, IoCallback durable) {
    EntryHeader header = entry.header();
    MessageWriter head = new MessageWriter();
    RaftCodec.putHeader(head, header);
    Runnable onTruth = () -> truth.append(header);
    add(new Pending(APPEND, head.toByteArray(), entry.payload(), header.index(), onTruth, durable));
  }

  @Override
  public void truncateFrom(long index, IoCallback durable) {
    add(TRUNCATE, new MessageWriter().putLong(index), () -> truth.truncateFrom(index), durable);
  }

  @Override
  public void saveHardState(HardState state, IoCallback durable) {
    MessageWriter out = new MessageWriter();
    out.putLong(state.term()).putInt(state.votedFor());
    out.putLong(state.barrierTerm()).putLong(state.barrierStart());
    out.putLong(state.closeBallot()).putLong(state.closeEnd()).putLong(state.committed());
    RaftCodec.putMembership(out, state.members());
    add(HARD_STATE, out, () -> {}, durable);
  }

  @Override
  public void saveSnapshot(Snapshot newer, IoCallback durable) {
    MessageWriter out = new MessageWriter().putLong(newer.index()).putBytes(newer.state());
    add(SNAPSHOT, out, () -> truth.trim(newer.index()), durable);
  }

  /** Records that these entries are durable in the blocks, as a checkpoint does. */
  void saveApplied(AppliedEntries entries, IoCallback durable) {
    MessageWriter out = new MessageWriter().putLong(entries.through());
    out.putInt(entries.above().length);
    for (long word : entries.above()) {
      out.putLong(word);
    }
    add(APPLIED, out, () -> {}, durable);
  }

  @Override
  public void read(long index, EntryCallback done) {
    long[] place = places.get(index);
    if (queue.stream().anyMatch(pending -> pending.index == index)) {
      truncateFrom(
          Long.MAX_VALUE, error -> read(index, done)); // a no-op that queues behind the entry
      return;
    }
    if (place == null) {
      throw new Violation("SIM", "entry " + index + " is read but was never stored");
    }
    long first = place[0] / SECTOR * SECTOR;
    int bytes = (int) ((place[0] + place[1] + SECTOR - 1) / SECTOR * SECTOR - first);
    ByteBuffer buffer = buffers.take(bytes);
    device.read(
        first,
        buffer,
        error -> {
          if (error != null) {
            done.completed(null, error);
            return;
          }
          byte[] raw = new byte[bytes];
          buffer.flip().get(raw);
          buffers.release(buffer);
          MessageReader in =
              new MessageReader(raw, (int) (place[0] - first) + HEAD, (int) place[1] - HEAD);
          EntryHeader header = RaftCodec.header(in);
          done.completed(new LogEntry(header, in.getRaw(header.payloadBytes())), null);
        });
  }

  private void add(int type, MessageWriter body, Runnable onTruth, IoCallback done) {
    add(new Pending(type, body.toByteArray(), NOTHING, 0, onTruth, done));
  }

  private void add(Pending pending) {
    queue.add(pending);
    if (!committing) {
      commit();
    }
  }

  private void commit() {
    committing = true;
    List<Pending> batch = new ArrayList<>(queue);
    queue.clear();
    int length = batch.stream().mapToInt(Pending::bytes).sum();
    int bytes = (length + SECTOR - 1) / SECTOR * SECTOR;
    if (position + bytes > region) {
      throw new Violation("SIM", "the log region is full: make the run shorter");
    }
    ByteBuffer buffer = buffers.take(bytes);
    for (Pending pending : batch) {
      if (pending.index > 0) {
        places.put(pending.index, new long[] {position + buffer.position(), pending.bytes()});
      }
      put(buffer, pending);
    }
    buffer.put(BLANK, 0, bytes - length).rewind();
    long at = position;
    position += bytes;
    device.write(
        at,
        buffer,
        error -> {
          buffers.release(buffer);
          if (error == null && !skipsFlush) {
            device.flush(flushError -> committed(batch, flushError));
          } else {
            committed(batch, error);
          }
        });
  }

  private void put(ByteBuffer out, Pending pending) {
    int at = out.position();
    out.putInt(MAGIC).putInt(pending.bytes()).putInt(0).putInt(previousCrc);
    out.put((byte) pending.type).put(pending.head).put(pending.payload);
    previousCrc = Hashes.crc32c(out.slice(at + CHECKED_FROM, pending.bytes() - CHECKED_FROM));
    out.putInt(at + 8, previousCrc);
  }

  private void committed(List<Pending> batch, IOException error) {
    if (error == null && !skipsFlush) {
      batch.forEach(pending -> pending.onTruth.run());
    }
    committing = false;
    batch.forEach(pending -> pending.done.completed(error));
    if (!committing && !queue.isEmpty() && error == null) {
      commit();
    }
  }
}
