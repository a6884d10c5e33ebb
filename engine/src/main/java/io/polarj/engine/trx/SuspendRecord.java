package io.polarj.engine.trx;

import io.polarj.engine.api.IsolationLevel;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lock.MetadataMode;
import io.polarj.engine.lock.MetadataTickets.Held;
import io.polarj.engine.trx.TransactionImage.Point;
import io.polarj.engine.trx.TransactionImage.Writes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The undo record that describes a suspended transaction. Its fields are big-endian, in the order
 * of the records' components. Lists and byte arrays have a u32 count, and optional parts a u8 flag.
 */
@NullMarked
record SuspendRecord(long session, byte[] sessionState, TransactionImage image) {
  private interface Encoder<T> {
    void write(T value) throws IOException;
  }

  private interface Decoder<T> {
    T read() throws IOException;
  }

  byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeLong(session);
      writeBytes(out, sessionState);
      out.writeUTF(image.isolation().name());
      out.writeBoolean(image.readOnly());
      out.writeBoolean(image.readNewest());
      writeView(out, image.view());
      writeWrites(out, image.writes());
      writeList(out, image.metadataLocks(), lock -> writeLock(out, lock));
      writeList(out, image.observedTables(), out::writeLong);
      writePoint(out, image.current());
      writeList(out, image.savepoints(), point -> writePoint(out, point));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  static SuspendRecord decode(byte[] body) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(body))) {
      return new SuspendRecord(
          in.readLong(),
          readBytes(in),
          new TransactionImage(
              IsolationLevel.valueOf(in.readUTF()),
              in.readBoolean(),
              in.readBoolean(),
              in.readBoolean() ? readView(in) : null,
              in.readBoolean() ? readWrites(in) : null,
              readList(in, () -> readLock(in)),
              readList(in, in::readLong),
              readPoint(in),
              readList(in, () -> readPoint(in))));
    } catch (IOException | IllegalArgumentException e) {
      throw new EngineException.Corruption("malformed SUSPEND undo record: " + e);
    }
  }

  private static void writeView(DataOutputStream out, @Nullable ReadView view) throws IOException {
    out.writeBoolean(view != null);
    if (view != null) {
      out.writeLong(view.lsn());
      out.writeLong(view.nextId());
      writeList(out, LongStream.of(view.activeIds()).boxed().toList(), out::writeLong);
    }
  }

  private static ReadView readView(DataInputStream in) throws IOException {
    return new ReadView(
        in.readLong(),
        in.readLong(),
        readList(in, in::readLong).stream().mapToLong(Long::longValue).toArray());
  }

  private static void writeWrites(DataOutputStream out, @Nullable Writes writes)
      throws IOException {
    out.writeBoolean(writes != null);
    if (writes != null) {
      out.writeLong(writes.trxId());
      out.writeInt(writes.modifiedRows());
      out.writeBoolean(writes.binlog());
      out.writeLong(writes.lease().start());
      out.writeLong(writes.lease().firstEvent());
      out.writeInt(writes.lease().longestRow());
      out.writeBoolean(writes.lease().undone());
      writeList(out, writes.lease().laterPages(), out::writeInt);
      out.writeLong(writes.rollback().freedBytes());
      out.writeLong(writes.rollback().longestValueBytes());
    }
  }

  private static Writes readWrites(DataInputStream in) throws IOException {
    return new Writes(
        in.readLong(),
        in.readInt(),
        in.readBoolean(),
        new UndoLease.State(
            in.readLong(),
            in.readLong(),
            in.readInt(),
            in.readBoolean(),
            readList(in, in::readInt)),
        new RollbackClaim.Needs(in.readLong(), in.readLong()));
  }

  private static void writeLock(DataOutputStream out, Held lock) throws IOException {
    out.writeUTF(lock.name().schema());
    out.writeUTF(lock.name().table());
    out.writeUTF(lock.mode().name());
  }

  private static Held readLock(DataInputStream in) throws IOException {
    return new Held(new ObjectName(in.readUTF(), in.readUTF()), MetadataMode.valueOf(in.readUTF()));
  }

  /** Each point gets its own copy of the buffered events. The next row then begins a new event. */
  private static void writePoint(DataOutputStream out, Point point) throws IOException {
    out.writeLong(point.position());
    out.writeInt(point.metadataLocks());
    EventBuffer.Mark mark = point.events();
    byte[] events = new byte[mark.length()];
    if (mark.buffer() != null) {
      mark.buffer().get(0, events);
    }
    writeBytes(out, events);
    out.writeInt(mark.lastBody());
    out.writeLong(mark.writes());
  }

  private static Point readPoint(DataInputStream in) throws IOException {
    long position = in.readLong();
    int metadataLocks = in.readInt();
    byte[] events = readBytes(in);
    ByteBuffer buffer =
        events.length == 0 ? null : EventRecord.allocate(events.length).put(0, events);
    return new Point(
        position,
        metadataLocks,
        new EventBuffer.Mark(buffer, events.length, null, in.readInt(), in.readLong()));
  }

  private static void writeBytes(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static byte[] readBytes(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length > in.available()) {
      throw new EOFException();
    }
    return in.readNBytes(length);
  }

  private static <T> void writeList(DataOutputStream out, List<T> values, Encoder<T> encoder)
      throws IOException {
    out.writeInt(values.size());
    for (T value : values) {
      encoder.write(value);
    }
  }

  private static <T> List<T> readList(DataInputStream in, Decoder<T> decoder) throws IOException {
    List<T> values = new ArrayList<>();
    for (int count = in.readInt(); count > 0; count--) {
      values.add(decoder.read());
    }
    return values;
  }
}
