package io.polarj.engine.schema;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The value of a {@link ColumnDef#multiValued} column: a sequence of {u16 length, bytes},
 * big-endian. Each element is the canonical text of a value in UTF-8, so an index can find equal
 * elements but does not order them.
 */
public final class ArrayValues {
  private ArrayValues() {}

  public static byte[] of(List<String> elements) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (String element : elements) {
      byte[] bytes = key(element);
      out.write(bytes.length >> Byte.SIZE);
      out.write(bytes.length);
      out.writeBytes(bytes);
    }
    return out.toByteArray();
  }

  /** An element as a value in the bounds of a range. */
  public static byte[] key(String element) {
    return element.getBytes(StandardCharsets.UTF_8);
  }

  /** The keys of the elements. SQL NULL has none. */
  public static List<byte[]> keys(byte[] value) {
    List<byte[]> keys = new ArrayList<>();
    for (ByteBuffer in = ByteBuffer.wrap(value == null ? new byte[0] : value);
        in.hasRemaining(); ) {
      keys.add(new byte[Short.toUnsignedInt(in.getShort())]);
      in.get(keys.getLast());
    }
    return keys;
  }

  /** The key parts of an index in their stored order, which has the array first. */
  public static List<IndexColumn> storedParts(TableDef table, IndexDef index) {
    return index.kind() != IndexKind.MULTI_VALUED
        ? index.columns()
        : index.columns().stream()
            .sorted(Comparator.comparing(part -> !table.columns().get(part.column()).multiValued()))
            .toList();
  }
}
