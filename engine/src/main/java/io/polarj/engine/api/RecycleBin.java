package io.polarj.engine.api;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.Collation;
import io.polarj.engine.schema.Partitioning;
import io.polarj.engine.schema.TableDef;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The primary's recycle bin. With a retention, DROP and TRUNCATE turn tables, partitions and
 * schemas into {@link BinEntry entries} instead of deleting them. No row is copied, and each change
 * is atomic. A missing entry causes {@code NoSuchTable}. Thread-safe.
 */
@NullMarked
public interface RecycleBin {
  /** What a schema had apart from its tables. */
  record SchemaContents(Collation collation, CatalogObjects objects) {}

  /** What became of the data that a DROP or TRUNCATE removed. */
  @Internal
  enum Outcome {
    /** The bin is off, or nothing was removed. */
    NOT_OFFERED,
    KEPT,
    /** The bin has the data, but is purging entries to free space. */
    KEPT_AT_LOW_SPACE,
    /** The data is gone, because full storage refuses writes. */
    DELETED
  }

  /** The outcome of the latest removal in the enclosing {@link DdlEngine#runDdl}. */
  @Internal
  default Outcome outcome() {
    throw new EngineException.NotSupported("reporting what the recycle bin kept");
  }

  /** Zero turns the bin off. Any other value needs format level 0.4. It is not stored. */
  void retention(Duration value);

  /** How much can be written before retention gives way. Negative while space is low. */
  long spareBytes();

  /** The size of the entry's files. */
  long bytes(BinEntry entry);

  SchemaContents contents(BinEntry schema);

  /**
   * The latest rows of a table or leaf, in the order of the index at that position. The enclosing
   * {@link DdlEngine#runDdl} must have blocked its writers.
   */
  Stream<Object[]> rows(long tableId, int index, int waitSeconds);

  /**
   * False if the leaf took over the range below the bound from a recycled partition, and no row has
   * been written there since. It reads no rows.
   */
  boolean mayHaveRowsBelow(long leafId, Partitioning.Value bound);

  /**
   * Takes a whole table out. Only the name, constraints and options may differ from the entry's.
   */
  void restore(BinEntry entry, TableDef definition, int waitSeconds);

  /**
   * Takes an entry out by giving its files to an existing table with the same columns and indexes.
   *
   * @param replacements for the id of each empty table or leaf of the target, the id of the
   *     recycled one that replaces it
   * @param logRows writes events that commit with the change; null if it is not logged
   */
  void refill(
      BinEntry entry,
      ObjectName target,
      Map<Long, Long> replacements,
      @Nullable Consumer<RowEvents> logRows,
      int waitSeconds);

  /** Deletes those of the entries that still exist. It works on a full volume. */
  void purge(List<BinEntry> entries, int waitSeconds);
}
