package io.polarj.engine.dictionary;

import io.polarj.engine.api.ObjectKey;
import io.polarj.engine.mtr.LogicalPayload;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * What a DICTIONARY record without a table has changed. It is an optional suffix of the payload,
 * and a record without one can have changed every schema and object.
 *
 * <pre>
 * u64 1 if a schema has changed, else 0; {kind, schema, name}...: the changed objects
 * </pre>
 *
 * @param objects null if any object can have changed
 */
record ChangeScope(boolean schemas, List<ObjectKey> objects) {
  static final ChangeScope EVERYTHING = new ChangeScope(true, null);
  static final ChangeScope SCHEMAS = new ChangeScope(true, List.of());

  /** The fields of every DICTIONARY record. */
  private static final int FIXED_FIELDS = 3;

  /** A longer list is omitted, to keep the redo group small. */
  private static final int MAX_KEY_BYTES = 16 * 1024;

  byte[] appendTo(byte[] fixedFields) {
    byte[] keys = objects == null ? null : ObjectRows.encodeKeys(objects);
    if (keys == null || keys.length > MAX_KEY_BYTES) {
      return fixedFields;
    }
    return ByteBuffer.allocate(fixedFields.length + Long.BYTES + keys.length)
        .put(fixedFields)
        .put(LogicalPayload.of(schemas ? 1 : 0))
        .put(keys)
        .array();
  }

  static ChangeScope of(byte[] payload) {
    return payload.length <= FIXED_FIELDS * Long.BYTES
        ? EVERYTHING
        : new ChangeScope(
            LogicalPayload.field(payload, FIXED_FIELDS) != 0,
            ObjectRows.decodeKeys(payload, (FIXED_FIELDS + 1) * Long.BYTES));
  }
}
