package io.polarj.binlog.follow.event;

import com.github.luben.zstd.ZstdInputStreamNoFinalizer;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.Consumer;

/** The events of a compressed transaction, which are decompressed one at a time. */
public final class PayloadEvents {
  private static final int END_OF_HEADER = 0;
  private static final int COMPRESSION_FIELD = 2;
  private static final int ZSTD = 0;
  private static final int UNCOMPRESSED = 255;

  private PayloadEvents() {}

  public static void forEach(Event payload, Consumer<Event> action) {
    EventReader in = payload.body();
    long compression = UNCOMPRESSED;
    for (long field = in.packed(); field != END_OF_HEADER; field = in.packed()) {
      EventReader value = in.slice(in.packed());
      compression = field == COMPRESSION_FIELD ? value.packed() : compression;
    }
    if (compression != ZSTD && compression != UNCOMPRESSED) {
      throw EventReader.invalid("compression algorithm " + compression + " is unknown");
    }
    try (InputStream events =
        compression == ZSTD ? new ZstdInputStreamNoFinalizer(in.stream()) : in.stream()) {
      for (Event event = next(events); event != null; event = next(events)) {
        action.accept(event);
      }
    } catch (IOException e) {
      throw EventReader.invalid("a compressed transaction is damaged: " + e.getMessage());
    }
  }

  private static Event next(InputStream events) throws IOException {
    byte[] header = events.readNBytes(Event.HEADER_BYTES);
    if (header.length == 0) {
      return null;
    }
    EventReader fields = new EventReader(header);
    fields.skip(Event.LENGTH_OFFSET);
    long size = fields.unsigned(4);
    if (size < Event.HEADER_BYTES || size > Event.MAX_BYTES) {
      throw new IOException("an event declares " + size + " bytes");
    }
    byte[] body = events.readNBytes((int) size - Event.HEADER_BYTES);
    if (header.length + body.length != size) {
      throw new EOFException("its last event is truncated");
    }
    Event event = Event.of(ByteBuffer.allocate((int) size).put(header).put(body).array());
    if (event.kind() == Event.Kind.PAYLOAD) {
      throw new IOException("it contains another one");
    }
    return event;
  }
}
