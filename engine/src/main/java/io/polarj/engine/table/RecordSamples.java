package io.polarj.engine.table;

import io.polarj.engine.api.Row;
import io.polarj.engine.btree.TreeSample;
import java.util.List;

/** Samples the newest versions of a table's records, committed or not, without locks. */
public final class RecordSamples {
  private RecordSamples() {}

  /** Up to {@code count} leaves of an index, without their delete-marked records. */
  public static List<TreeSample.Leaf> leaves(IndexTree index, int count) {
    return index.tree().sample(count).stream()
        .map(leaf ->
            new TreeSample.Leaf(
                leaf.weight(),
                leaf.entries().stream()
                    .filter(entry -> entry.value() == null || !index.deleted(entry.value()))
                    .toList()))
        .toList();
  }

  /** The value of a clustered record with these columns. */
  public static byte[] record(TableData table, Row row) {
    return table.rows().encode(row.toArray(), Version.HEADER);
  }

  /** The columns of a clustered record's value. */
  public static Row row(TableData table, byte[] value) {
    return table.rows().row(value, Version.HEADER);
  }
}
