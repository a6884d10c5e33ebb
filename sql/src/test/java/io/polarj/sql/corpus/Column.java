package io.polarj.sql.corpus;

import io.netty.buffer.ByteBuf;
import io.polarj.sql.protocol.packet.PacketReader;
import org.jspecify.annotations.NullMarked;

/**
 * A column definition as a server sends it.
 *
 * @param table the table's own name, not its alias
 * @param derived whether it names a table that is in no database
 * @param expression whether it names no table
 * @param bytes whether its character set is binary
 */
@NullMarked
record Column(
    String name,
    String table,
    boolean derived,
    boolean expression,
    int type,
    int flags,
    boolean bytes) {
  private static final int BINARY_COLLATION = 63;

  static Column read(ByteBuf packet) {
    PacketReader in = new PacketReader(packet);
    in.readLengthEncodedBytes(); // the catalog
    boolean hasSchema = in.readLengthEncodedBytes().length > 0;
    boolean hasTable = in.readLengthEncodedBytes().length > 0;
    String table = in.readLengthEncodedString();
    String name = in.readLengthEncodedString();
    in.readLengthEncodedBytes(); // the original name
    in.skip(1);
    boolean bytes = in.readShort() == BINARY_COLLATION;
    in.skip(4); // the length
    return new Column(
        name, table, hasTable && !hasSchema, !hasTable, in.readByte(), in.readShort(), bytes);
  }

  Column withTypeOf(Column other) {
    return new Column(name, table, derived, expression, other.type, flags, other.bytes);
  }

  @Override
  public String toString() {
    return "%.40s (type %d, flags 0x%x%s)".formatted(name, type, flags, bytes ? ", binary" : "");
  }
}
