package io.polarj.engine.dictionary;

import io.polarj.engine.codec.RowCodec;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.temporary.TemporaryTables;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** Serializes a session's temporary tables, so that the session can move to another node. */
public final class TemporaryTableCodec {
  private TemporaryTableCodec() {}

  public static byte[] encode(TemporaryTables tables) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      for (TemporaryTables.Image table : tables.images()) {
        List<StoredTable.StoredIndex> noTrees =
            table.def().indexes().stream()
                .map(index -> new StoredTable.StoredIndex(index.id(), 0, 0))
                .toList();
        write(out, TableCodec.encode(new StoredTable(table.def(), noTrees)));
        out.writeLong(table.nextAutoIncrement());
        out.writeInt(table.rows().size());
        RowCodec codec = new RowCodec(table.def());
        for (Object[] row : table.rows()) {
          write(out, codec.encode(row, 0));
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return bytes.toByteArray();
  }

  /** Adds the encoded tables. Throws {@code NoSpace} if they exceed the node's limit. */
  public static void decode(byte[] bytes, TemporaryTables target) {
    ByteBuffer in = ByteBuffer.wrap(bytes);
    while (in.hasRemaining()) {
      TableDef def = TableCodec.decode(read(in)).def();
      long nextAutoIncrement = in.getLong();
      RowCodec codec = new RowCodec(def);
      List<Object[]> rows = new ArrayList<>();
      for (int left = in.getInt(); left > 0; left--) {
        rows.add(codec.decode(read(in), 0));
      }
      target.restore(new TemporaryTables.Image(def, nextAutoIncrement, rows));
    }
  }

  private static void write(DataOutputStream out, byte[] bytes) throws IOException {
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static byte[] read(ByteBuffer in) {
    byte[] bytes = new byte[in.getInt()];
    in.get(bytes);
    return bytes;
  }
}
