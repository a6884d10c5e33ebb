package io.polarj.engine.dictionary;

import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.TreeCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.TableDef;
import io.polarj.platform.Hashes;
import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The dictionary's rows for the checkpoints of unfinished builds, from format level 0.7. The key is
 * 'U' and the u64 id of the source table. The value has the other fields of a {@link Row} in order.
 * Thread-safe.
 */
@NullMarked
public record BuildRows(BTree tree) {
  private static final byte KIND = 'U';

  /**
   * The checkpoint of one build.
   *
   * @param request see {@link #request}
   * @param target the copy, or the source with its new indexes
   * @param newIndexIds the trees that the build has added to the source's own file
   * @param newLeaves the partitions into which the build moves rows
   * @param state the encoded progress
   */
  public record Row(
      long sourceId,
      String request,
      StoredTable target,
      List<Long> newIndexIds,
      List<StoredTable> newLeaves,
      byte[] state) {}

  /** Equal for two attempts only if they make the same change to the same table. */
  public static String request(StoredTable source, TableDef wanted, String conversion) {
    List<StoredTable.StoredIndex> noTrees =
        Collections.nCopies(wanted.indexes().size(), new StoredTable.StoredIndex(0, 0, 0));
    MessageDigest digest = Hashes.sha256();
    digest.update(TableCodec.encode(source));
    digest.update(TableCodec.encode(new StoredTable(wanted, noTrees)));
    return HexFormat.of().formatHex(digest.digest(conversion.getBytes(StandardCharsets.UTF_8)));
  }

  private static byte[] key(long sourceId) {
    return ByteBuffer.allocate(1 + Long.BYTES).put(KIND).putLong(sourceId).array();
  }

  public void put(Row row) {
    MessageWriter out = new MessageWriter();
    out.putString(row.request).putBytes(TableCodec.encode(row.target));
    out.putInt(row.newIndexIds.size());
    row.newIndexIds.forEach(out::putLong);
    out.putInt(row.newLeaves.size());
    row.newLeaves.forEach(leaf -> out.putBytes(TableCodec.encode(leaf)));
    tree.put(key(row.sourceId), out.putBytes(row.state).toByteArray());
  }

  public void remove(long sourceId) {
    tree.remove(key(sourceId));
  }

  public List<Row> all() {
    List<Row> rows = new ArrayList<>();
    TreeCursor cursor = tree.scan(KeyBounds.prefix(new byte[] {KIND}), false);
    while (cursor.next()) {
      rows.add(decode(ByteBuffer.wrap(cursor.key()).getLong(1), cursor.value()));
    }
    return rows;
  }

  private static Row decode(long sourceId, byte[] value) {
    MessageReader in = new MessageReader(value, 0, value.length);
    try {
      return new Row(
          sourceId,
          in.getString(),
          TableCodec.decode(in.getBytes()),
          Stream.generate(in::getLong).limit(in.getCount(Long.BYTES)).toList(),
          Stream.generate(in::getBytes)
              .limit(in.getCount(Integer.BYTES))
              .map(TableCodec::decode)
              .toList(),
          in.getBytes());
    } catch (MalformedMessageException e) {
      throw new EngineException.Corruption(
          "dictionary: the checkpoint of a build on table " + sourceId + ": " + e.getMessage());
    }
  }
}
