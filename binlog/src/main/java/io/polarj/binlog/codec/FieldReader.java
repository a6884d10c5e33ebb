package io.polarj.binlog.codec;

import io.polarj.sql.error.ReplicationError;
import io.polarj.sql.error.SqlException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.BitSet;
import java.util.zip.InflaterInputStream;

/** Reads the fields of an event and checks their bounds. Integers are little-endian. */
final class FieldReader {
  private final byte[] bytes;
  private final int end;
  private int position;

  FieldReader(byte[] bytes) {
    this(bytes, 0, bytes.length);
  }

  FieldReader(byte[] bytes, int from, int end) {
    this.bytes = bytes;
    this.position = from;
    this.end = end;
  }

  static SqlException invalid(String problem) {
    return ReplicationError.CORRUPT_EVENT.with(problem);
  }

  int remaining() {
    return end - position;
  }

  /** Returns the position of the skipped bytes. */
  int skip(long count) {
    if (count < 0 || count > remaining()) {
      throw invalid("a field of " + count + " bytes exceeds the event");
    }
    int start = position;
    position += (int) count;
    return start;
  }

  int u8() {
    return bytes[skip(1)] & 0xff;
  }

  int u16() {
    return (int) unsigned(2);
  }

  long unsigned(int width) {
    int start = skip(width);
    long value = 0;
    for (int i = width - 1; i >= 0; i--) {
      value = value << 8 | (bytes[start + i] & 0xff);
    }
    return value;
  }

  long bigEndian(int width) {
    int start = skip(width);
    long value = 0;
    for (int i = 0; i < width; i++) {
      value = value << 8 | (bytes[start + i] & 0xff);
    }
    return value;
  }

  /** A length-encoded integer of the client protocol. */
  long packed() {
    int first = u8();
    return switch (first) {
      case 0xfc -> unsigned(2);
      case 0xfd -> unsigned(3);
      case 0xfe -> unsigned(8);
      default -> first;
    };
  }

  /** An integer of MySQL's serialization library, whose low one-bits count its further bytes. */
  long variable() {
    int first = u8();
    int further = Integer.numberOfTrailingZeros(~first);
    return further == Long.BYTES
        ? unsigned(Long.BYTES)
        : (unsigned(further) << 8 | first) >>> (further + 1);
  }

  byte[] bytes(long count) {
    int start = skip(count);
    return Arrays.copyOfRange(bytes, start, position);
  }

  String text(long count) {
    int start = skip(count);
    return new String(bytes, start, position - start, StandardCharsets.UTF_8);
  }

  BitSet bits(int count) {
    BitSet bits = BitSet.valueOf(bytes(Math.ceilDiv(count, Byte.SIZE)));
    bits.clear(count, count + Byte.SIZE);
    return bits;
  }

  FieldReader slice(long count) {
    int start = skip(count);
    return new FieldReader(bytes, start, position);
  }

  InputStream stream() {
    return new ByteArrayInputStream(bytes, position, remaining());
  }

  /** Inflates the rest of an event that MariaDB has written with log_bin_compress. */
  FieldReader inflated() {
    long length = bigEndian(u8() & 7);
    try (InputStream in = new InflaterInputStream(stream())) {
      byte[] plain = in.readNBytes((int) Math.min(length, LogEvent.MAX_BYTES));
      if (plain.length != length) {
        throw invalid("the compressed data is shorter than its header says");
      }
      return new FieldReader(plain);
    } catch (IOException e) {
      throw invalid("the compressed data is damaged: " + e.getMessage());
    }
  }
}
