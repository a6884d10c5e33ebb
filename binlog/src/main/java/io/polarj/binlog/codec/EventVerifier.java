package io.polarj.binlog.codec;

import static io.polarj.engine.api.BinlogEvent.CHECKSUM_BYTES;
import static io.polarj.engine.api.BinlogEvent.FORMAT_DESCRIPTION;
import static io.polarj.engine.api.BinlogEvent.HEADER_BYTES;

import java.util.zip.CRC32;

/** Checks the length and the checksum of each event of one stream. Not thread-safe. */
public final class EventVerifier {
  private static final int BINLOG_VERSION = 4;

  private final CRC32 crc = new CRC32();
  private boolean checksums;

  /** {@code checksums} applies until the first format description, which describes its own file. */
  public EventVerifier(boolean checksums) {
    this.checksums = checksums;
  }

  /** Returns the event that fills the packet from {@code start} on. */
  public LogEvent verify(byte[] packet, int start) {
    int size = packet.length - start;
    if (size < HEADER_BYTES) {
      throw FieldReader.invalid("an event of " + size + " bytes has no complete header");
    }
    long declared =
        new FieldReader(packet, start + LogEvent.LENGTH_OFFSET, packet.length).unsigned(4);
    if (declared != size) {
      throw FieldReader.invalid("an event declares " + declared + " bytes, but has " + size);
    }
    LogEvent whole = new LogEvent(packet, start, packet.length);
    if (whole.type() == FORMAT_DESCRIPTION) {
      describeFormat(whole.body());
    }
    if (!checksums) {
      return whole;
    }
    int end = packet.length - CHECKSUM_BYTES;
    crc.reset();
    crc.update(packet, start, end - start);
    if (size < HEADER_BYTES + CHECKSUM_BYTES
        || crc.getValue() != new FieldReader(packet, end, packet.length).unsigned(CHECKSUM_BYTES)) {
      throw FieldReader.invalid(
          "the event that ends at " + whole.endOffset() + " has a wrong checksum");
    }
    return new LogEvent(packet, start, end);
  }

  private void describeFormat(FieldReader in) {
    int version = in.u16();
    in.skip(in.remaining() - 1L - CHECKSUM_BYTES);
    int algorithm = in.u8();
    if (version != BINLOG_VERSION || algorithm > 1) {
      throw FieldReader.invalid(
          "binlog version " + version + " with checksum algorithm " + algorithm + " is unknown");
    }
    checksums = algorithm == 1;
  }
}
