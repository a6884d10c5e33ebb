package io.polarj.engine.dictionary;

import io.polarj.engine.api.CatalogObjects;
import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.btree.BTree;
import io.polarj.engine.btree.TreeCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.error.EngineException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The dictionary rows of {@link CatalogObjects}. A change commits with one batch row, which
 * supersedes the objects' own rows until it has been copied into them. Strings are encoded as in
 * {@link TableCodec}.
 *
 * <pre>
 * 'O' kind, schema, name    the definition, UTF-8
 * 'P'                       {kind, schema, name, definition or null}...: a committed batch
 * </pre>
 */
final class ObjectRows {
  static final byte[] BATCH = {'P'};
  private static final byte OBJECT = 'O';

  private final BTree tree;

  ObjectRows(BTree tree) {
    this.tree = tree;
  }

  Map<ObjectKey, String> load() {
    Map<ObjectKey, String> batch = pendingBatch();
    Map<ObjectKey, String> objects = new TreeMap<>();
    TreeCursor rows = tree.scan(KeyBounds.prefix(new byte[] {OBJECT}), false);
    while (rows.next()) {
      objects.put(key(decode(rows.key(), 1)), new String(rows.value(), StandardCharsets.UTF_8));
    }
    objects.putAll(batch);
    objects.values().removeIf(Objects::isNull);
    return objects;
  }

  /** The definitions of these objects, with null for one that does not exist. */
  Map<ObjectKey, String> load(Collection<ObjectKey> keys) {
    Map<ObjectKey, String> batch = pendingBatch();
    Map<ObjectKey, String> objects = new TreeMap<>();
    for (ObjectKey key : keys) {
      objects.put(key, batch.containsKey(key) ? batch.get(key) : stored(key));
    }
    return objects;
  }

  private String stored(ObjectKey key) {
    byte[] value = tree.get(rowKey(key.kind().name(), key.schema(), key.name()));
    return value == null ? null : new String(value, StandardCharsets.UTF_8);
  }

  /** The value of the batch row that gives these objects their definitions in {@code after}. */
  static byte[] batch(List<ObjectKey> keys, CatalogObjects after) {
    ByteArrayOutputStream batch = new ByteArrayOutputStream();
    keys.forEach(
        key -> encode(batch, key.kind().name(), key.schema(), key.name(), after.definition(key)));
    return batch.toByteArray();
  }

  static byte[] encodeKeys(List<ObjectKey> keys) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    keys.forEach(key -> encode(bytes, key.kind().name(), key.schema(), key.name()));
    return bytes.toByteArray();
  }

  static List<ObjectKey> decodeKeys(byte[] bytes, int offset) {
    List<String> fields = decode(bytes, offset);
    List<ObjectKey> keys = new ArrayList<>();
    for (int i = 0; i < fields.size(); i += 3) {
      keys.add(key(fields.subList(i, Math.min(i + 3, fields.size()))));
    }
    return keys;
  }

  /** Copies a committed batch into the objects' rows. It can be repeated after a crash. */
  void finishBatch() {
    pendingBatch().forEach(this::store);
    tree.remove(BATCH);
  }

  /** The objects of a schema. It finishes a pending batch first. */
  List<ObjectKey> keysIn(String schema) {
    finishBatch();
    List<ObjectKey> keys = new ArrayList<>();
    for (ObjectKey.Kind kind : ObjectKey.Kind.values()) {
      TreeCursor rows = tree.scan(KeyBounds.prefix(rowKey(kind.name(), schema)), false);
      while (rows.next()) {
        keys.add(key(decode(rows.key(), 1)));
      }
    }
    return keys;
  }

  void removeSchema(String schema) {
    keysIn(schema).forEach(key -> store(key, null));
  }

  private void store(ObjectKey key, String definition) {
    byte[] row = rowKey(key.kind().name(), key.schema(), key.name());
    if (definition == null) {
      tree.remove(row);
    } else {
      tree.put(row, definition.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static byte[] rowKey(String... fields) {
    ByteArrayOutputStream row = new ByteArrayOutputStream();
    row.write(OBJECT);
    encode(row, fields);
    return row.toByteArray();
  }

  private Map<ObjectKey, String> pendingBatch() {
    return decodeBatch(tree.get(BATCH));
  }

  static Map<ObjectKey, String> decodeBatch(byte[] row) {
    List<String> fields = row == null ? List.of() : decode(row, 0);
    if (fields.size() % 4 != 0) {
      throw new EngineException.Corruption("dictionary: truncated batch of catalog objects");
    }
    Map<ObjectKey, String> batch = new TreeMap<>();
    for (int i = 0; i < fields.size(); i += 4) {
      batch.put(key(fields.subList(i, i + 3)), fields.get(i + 3));
    }
    return batch;
  }

  private static ObjectKey key(List<String> fields) {
    for (ObjectKey.Kind kind : ObjectKey.Kind.values()) {
      if (fields.size() == 3 && kind.name().equals(fields.get(0))) {
        return new ObjectKey(kind, fields.get(1), fields.get(2));
      }
    }
    throw new EngineException.Corruption("dictionary: unknown catalog object " + fields);
  }

  private static void encode(ByteArrayOutputStream bytes, String... fields) {
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      for (String field : fields) {
        TableCodec.string(out, field);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> decode(byte[] bytes, int offset) {
    List<String> fields = new ArrayList<>();
    try (DataInputStream in =
        new DataInputStream(new ByteArrayInputStream(bytes, offset, bytes.length - offset))) {
      while (in.available() > 0) {
        fields.add(TableCodec.string(in));
      }
    } catch (IOException e) {
      throw new EngineException.Corruption("dictionary: unreadable catalog object: " + e);
    }
    return fields;
  }
}
