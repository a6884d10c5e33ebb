package io.polarj.server.migrate;

import io.polarj.platform.Hashes;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A sum of the hashes of rows, which does not depend on their order. It covers what a client
 * receives, and shares no expression or conversion with the copy.
 */
record RowChecksum(long rows, long low, long high) {
  private record Field(String expression, boolean floating) {}

  /** The session must have {@link Client#UNCONVERTED_RESULTS}. */
  static RowChecksum of(Client server, SourceTable.Chunk chunk) {
    List<Field> fields = chunk.table().columns().stream().flatMap(RowChecksum::fields).toList();
    MessageDigest digest = Hashes.sha256();
    long[] sum = new long[3];
    ByteBuffer length = ByteBuffer.allocate(Integer.BYTES);
    server.scan(
        fields.stream()
            .map(Field::expression)
            .collect(Collectors.joining(", ", "SELECT ", chunk.from())),
        row -> {
          for (int i = 0; i < fields.size(); i++) {
            byte[] value =
                fields.get(i).floating() ? bits(row.getString(i + 1)) : row.getBytes(i + 1);
            digest.update(length.putInt(0, value == null ? -1 : value.length).array());
            if (value != null) {
              digest.update(value);
            }
          }
          ByteBuffer hash = ByteBuffer.wrap(digest.digest());
          sum[0]++;
          sum[1] += hash.getLong();
          sum[2] += hash.getLong();
        });
    return new RowChecksum(sum[0], sum[1], sum[2]);
  }

  private static Stream<Field> fields(SourceTable.Column column) {
    String name = Client.name(column.name());
    Field plain = new Field(name, false);
    return switch (column.type()) {
      case "float", "double" -> Stream.of(new Field("CAST(" + name + " AS DOUBLE)", true));
      case "enum", "set" -> Stream.of(plain, new Field("CONCAT(" + name + " | 0)", false));
      case "vector" -> Stream.of(new Field("HEX(" + name + ")", false));
      // A function would return NULL for a value above max_allowed_packet.
      case String type when type.matches(".*(char|text|binary|blob)|bit") -> Stream.of(plain);
      default -> Stream.of(new Field("CONCAT(" + name + ")", false));
    };
  }

  /** Servers print the same number in different ways, and MariaDB prints -0 as 0. */
  private static byte[] bits(String number) {
    return number == null
        ? null
        : ByteBuffer.allocate(Double.BYTES).putDouble(Double.parseDouble(number) + 0d).array();
  }
}
