package io.polarj.binlog.codec;

import static io.polarj.engine.api.BinlogEvent.HEADER_BYTES;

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

  public static void forEach(LogEvent payload, Consumer<LogEvent> action) {
    FieldReader in = payload.body();
    long compression = UNCOMPRESSED;
    for (long field = in.packed(); field != END_OF_HEADER; field = in.packed()) {
      FieldReader value = in.slice(in.packed());
      compression = field == COMPRESSION_FIELD ? value.packed() : compression;
    }
    if (compression != ZSTD && compression != UNCOMPRESSED) {
      throw FieldReader.invalid("compression algorithm " + compression + " is unknown");
    }
    try (InputStream events =
        compression == ZSTD ? new ZstdInputStreamNoFinalizer(in.stream()) : in.stream()) {
      for (LogEvent event = next(events); event != null; event = next(events)) {
        action.accept(event);
      }
    } catch (IOException e) {
      throw FieldReader.invalid("a compressed transaction is damaged: " + e.getMessage());
    }
  }

  private static LogEvent next(InputStream events) throws IOException {
    byte[] header = events.readNBytes(HEADER_BYTES);
    if (header.length == 0) {
      return null;
    }
    FieldReader fields = new FieldReader(header);
    fields.skip(LogEvent.LENGTH_OFFSET);
    long size = fields.unsigned(4);
    if (size < HEADER_BYTES || size > LogEvent.MAX_BYTES) {
      throw new IOException("an event declares " + size + " bytes");
    }
    byte[] body = events.readNBytes((int) size - HEADER_BYTES);
    if (header.length + body.length != size) {
      throw new EOFException("its last event is truncated");
    }
    LogEvent event = LogEvent.of(ByteBuffer.allocate((int) size).put(header).put(body).array());
    if (event.kind() == LogEvent.Kind.PAYLOAD) {
      throw new IOException("it contains another one");
    }
    return event;
  }
}
