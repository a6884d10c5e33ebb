package io.polarj.engine.table;

import io.polarj.engine.api.Row;
import io.polarj.engine.btree.IndexStore;
import io.polarj.engine.btree.LeafChange;
import io.polarj.engine.changebuffer.ChangeBuffer;
import io.polarj.engine.codec.KeyCodec;
import io.polarj.engine.lock.LockTarget;
import io.polarj.engine.lock.LockedIndex;
import io.polarj.engine.schema.IndexColumn;
import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.IndexKind;
import io.polarj.engine.schema.TableDef;
import java.util.Arrays;
import java.util.Objects;

/**
 * An index and its tree. Snapshots below {@code builtLsn} cannot read it. {@code buffer} is null on
 * a replica and for an LSM tree. Immutable.
 */
public record IndexTree(
    IndexDef def, KeyCodec codec, IndexStore tree, long builtLsn, ChangeBuffer buffer)
    implements LockedIndex {
  public IndexTree(IndexDef def, KeyCodec codec, IndexStore tree, long builtLsn) {
    this(def, codec, tree, builtLsn, null);
  }

  /** Whether changes should be offered to the change buffer. A unique index reads its leaves. */
  boolean buffersChanges() {
    return buffer != null && !def.unique() && !def.primary() && buffer.accepting();
  }

  /** Returns false if the caller must make the change itself. */
  boolean offer(LeafChange.Kind kind, byte[] key, byte[] entry) {
    return buffersChanges() && buffer.offer(tree, new LeafChange(kind, key, entry));
  }

  /** Writes an entry without reading the index. Returns false if the caller must read it. */
  boolean putBlindly(byte[] key, byte[] entry) {
    return !def.unique()
        && (tree.putIfUnlocked(key, entry) || offer(LeafChange.Kind.PUT, key, entry));
  }

  long id() {
    return def.id();
  }

  /** Whether scans return the entries as postings, instead of rows. */
  boolean hasPostings() {
    return def.kind() == IndexKind.FULLTEXT;
  }

  /** Whether a column of this index differs between the row and the values. */
  boolean changes(Row row, Object[] values) {
    for (IndexColumn part : def.columns()) {
      Object before = row.get(part.column());
      Object after = values[part.column()];
      boolean same =
          (before instanceof byte[] a && after instanceof byte[] b)
              ? Arrays.equals(a, b)
              : Objects.equals(before, after);
      if (!same) {
        return true;
      }
    }
    return false;
  }

  boolean hasAny(int[] columns) {
    for (IndexColumn part : def.columns()) {
      for (int column : columns) {
        if (part.column() == column) {
          return true;
        }
      }
    }
    return false;
  }

  /** Whether a stored value of this index is delete-marked. */
  boolean deleted(byte[] value) {
    return def.primary() ? Version.deleted(Version.checked(value)) : Version.entryDeleted(value);
  }

  @Override
  public TableDef table() {
    return codec.table();
  }

  @Override
  public String describeKey(byte[] key) {
    return codec.describe(key);
  }

  @Override
  public LockTarget target(long pageId, int slot, byte[] key, byte[] value) {
    return new LockTarget(this, pageId, slot, key, Version.trx(value));
  }
}
