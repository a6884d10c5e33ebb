package io.polarj.storage.wal;

import io.polarj.storage.disk.BufferPool;
import io.polarj.storage.disk.DiskFormatException;
import io.polarj.storage.disk.Outcome;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * Reads the log from a batch's position to its end, where the next batch is missing or torn.
 *
 * <p>If a newer batch follows such a gap, the gap is not a torn tail (INV-WAL-2) but damage to
 * durable data. The scan continues if the headers and heads of all records up to the newer batch
 * are intact, and delivers records with damaged bodies without them. Otherwise the log is refused,
 * because a replica that forgot what it acknowledged would be unsafe for its group.
 */
public final class WalScanner {
  private final WalArea area;
  private final BufferPool buffers;
  private final Consumer<WalRecord> records;
  private final Outcome<WalEnd> done;
  private final long limit;
  private WalEnd last;
  private final long knownSession;
  private final long checkpoint;
  private boolean first = true;

  private WalScanner(
      WalArea area,
      BufferPool buffers,
      WalEnd from,
      Consumer<WalRecord> records,
      Outcome<WalEnd> done) {
    this.area = area;
    this.buffers = buffers;
    this.last = from;
    this.knownSession = from.session();
    this.checkpoint = from.checkpoint();
    this.limit = from.position() + area.bytes();
    this.records = records;
    this.done = done;
  }

  /**
   * Starts a scan.
   *
   * @param from the start position, with the session and generation of the checkpoint that names
   *     it; its sequence and checksum are used only if the log is empty
   */
  public static void scan(
      WalArea area,
      BufferPool buffers,
      WalEnd from,
      Consumer<WalRecord> records,
      Outcome<WalEnd> done) {
    new WalScanner(area, buffers, from, records, done).readHeader();
  }

  private void readHeader() {
    if (last.position() >= limit) {
      done.completed(found(), null);
      return;
    }
    ByteBuffer block = buffers.take(WalFormat.BLOCK_BYTES);
    area.read(last.position(), block, error -> headerRead(block, error));
  }

  /** The checkpoint may be from a later session than the oldest batches that it needs. */
  private WalEnd found() {
    return new WalEnd(
        last.position(),
        Math.max(last.session(), knownSession),
        last.sequence(),
        last.crc(),
        checkpoint);
  }

  private void headerRead(ByteBuffer block, IOException error) {
    WalFormat.BatchHeader header =
        error != null
            ? null
            : WalFormat.header(block, area.diskId(), last.position(), area.maxBatchBytes());
    long newerLap =
        error == null && WalFormat.recordedPosition(block, area.diskId()) > last.position()
            ? WalFormat.recordedPosition(block, area.diskId())
            : -1;
    buffers.release(block);
    if (error != null) {
      done.completed(null, error);
    } else if (newerLap >= 0) {
      done.completed(
          null, lost("position " + last.position() + " was overwritten by position " + newerLap));
    } else if (header == null || !follows(header) || header.position() + header.length() > limit) {
      ended();
    } else {
      ByteBuffer batch = buffers.take(header.length());
      area.read(header.position(), batch, e -> batchRead(header, batch, e));
    }
  }

  /**
   * The recovered checkpoint is older than the one that the log relies on. The entries after it may
   * be trimmed, and its blocks may have been reused.
   */
  private static DiskFormatException lost(String sign) {
    return new DiskFormatException(
        "write-ahead log: "
            + sign
            + "; the newest checkpoint is lost: replace this disk's replicas");
  }

  private boolean follows(WalFormat.BatchHeader header) {
    if (first) {
      return true;
    }
    return header.sequence() == last.sequence() + 1
        && header.previous() == last.crc()
        && header.session() >= last.session();
  }

  private void batchRead(WalFormat.BatchHeader header, ByteBuffer batch, IOException error) {
    boolean intact = error == null && WalFormat.intact(batch, area.diskId(), header);
    IOException failure = error;
    if (intact && header.checkpoint() > checkpoint) {
      failure =
          lost(
              "checkpoint "
                  + header.checkpoint()
                  + " was durable when position "
                  + header.position()
                  + " was written");
    } else if (intact) {
      failure = deliver(header, batch);
    }
    buffers.release(batch);
    if (failure != null) {
      done.completed(null, failure);
    } else if (!intact) {
      ended();
    } else {
      first = false;
      last =
          new WalEnd(
              header.position() + header.length(),
              header.session(),
              header.sequence(),
              header.crc(),
              checkpoint);
      readHeader();
    }
  }

  private IOException deliver(WalFormat.BatchHeader header, ByteBuffer batch) {
    int at = WalFormat.BATCH_HEADER_BYTES;
    for (int i = 0; i < header.records(); i++) {
      WalPosition place = new WalPosition(header.position(), header.position() + at);
      WalRecord record = WalFormat.record(batch, area.diskId(), at, place);
      if (record == null) {
        return new DiskFormatException(
            "write-ahead log: record %d of the intact batch at %d is malformed"
                .formatted(i, header.position()));
      }
      records.accept(record);
      at += WalFormat.recordBytes(record.head().length, record.bodyBytes());
    }
    return null;
  }

  /** Called at the first invalid batch. Checks whether a newer batch follows it. */
  private void ended() {
    int bytes =
        (int) Math.min(area.maxBatchBytes() + WalFormat.BLOCK_BYTES, limit - last.position());
    ByteBuffer following = buffers.take(bytes);
    area.read(
        last.position(),
        following,
        error -> {
          WalFormat.BatchHeader newer = error == null ? newerBatch(following) : null;
          boolean salvaged = newer != null && salvage(following, newer);
          buffers.release(following);
          if (error != null) {
            done.completed(null, error);
          } else if (salvaged) {
            readHeader();
          } else if (newer != null) {
            done.completed(
                null,
                new DiskFormatException(
                    "write-ahead log: the batch at %d is damaged, yet a newer one is at %d;"
                            .formatted(last.position(), newer.position())
                        + " this disk has lost durable entries: replace its replicas"));
          } else {
            done.completed(found(), null);
          }
        });
  }

  /** A valid header is enough: all earlier batches were durable before it was written. */
  private WalFormat.BatchHeader newerBatch(ByteBuffer following) {
    for (int at = WalFormat.BLOCK_BYTES; at < following.limit(); at += WalFormat.BLOCK_BYTES) {
      ByteBuffer part = following.slice(at, following.limit() - at).order(ByteOrder.LITTLE_ENDIAN);
      WalFormat.BatchHeader header =
          WalFormat.header(part, area.diskId(), last.position() + at, area.maxBatchBytes());
      if (header != null) {
        return header;
      }
    }
    return null;
  }

  /**
   * Delivers the records of the damaged batch if all can be identified, and moves to the newer
   * batch.
   */
  private boolean salvage(ByteBuffer batch, WalFormat.BatchHeader newer) {
    if (!first && newer.sequence() != last.sequence() + 2) {
      return false;
    }
    int length = (int) (newer.position() - last.position());
    List<WalRecord> found = new ArrayList<>();
    int at = WalFormat.BATCH_HEADER_BYTES;
    while (at < length) {
      WalPosition place = new WalPosition(last.position(), last.position() + at);
      WalRecord record = WalFormat.salvage(batch, area.diskId(), at, place);
      if (record == null) {
        break;
      }
      found.add(record);
      at += WalFormat.recordBytes(record.head().length, record.bodyBytes());
    }
    if (found.isEmpty() || WalFormat.roundUp(at) != length) {
      return false;
    }
    found.forEach(records);
    first = false;
    last =
        new WalEnd(
            newer.position(), newer.session(), newer.sequence() - 1, newer.previous(), checkpoint);
    return true;
  }
}
