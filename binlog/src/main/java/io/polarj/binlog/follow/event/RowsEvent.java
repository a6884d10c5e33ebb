package io.polarj.binlog.follow.event;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.expr.EvalContext;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** The rows that one statement has inserted, updated or deleted in one table. Single use. */
public final class RowsEvent {
  /**
   * One row's images, by column ordinal. {@code before} is null for an insert and {@code after} for
   * a delete. A value of {@code after} can be {@link JsonDiffs}.
   */
  public record Change(Object[] before, Object[] after) {}

  private static final int PARTIAL_UPDATE = 39;
  private static final int FIRST_COMPRESSED = 166;
  private static final int NO_FOREIGN_KEY_CHECKS = 2;
  private static final int PARTIAL_JSON = 1;
  private static final int MAX_COLUMNS = 4096;

  private final int type;
  private final EventReader in;
  private final long tableId;
  private final int flags;
  private final int columns;
  private final BitSet beforeColumns;
  private final BitSet afterColumns;

  public RowsEvent(Event event) {
    type = event.type();
    in = event.body();
    tableId = in.unsigned(TableMap.ID_BYTES);
    flags = in.u16();
    if ((type >= 30 && type <= PARTIAL_UPDATE) || type >= 169) {
      in.skip(in.u16() - 2L); // extra data, such as the partition
    }
    long count = in.packed();
    if (count < 0 || count > MAX_COLUMNS) {
      throw EventReader.invalid("a row event has " + count + " columns");
    }
    columns = (int) count;
    beforeColumns = Set.of(23, 30, 166, 169).contains(type) ? null : in.bits(columns);
    afterColumns = Set.of(25, 32, 168, 171).contains(type) ? null : in.bits(columns);
  }

  public long tableId() {
    return tableId;
  }

  /** A source can end a statement with an event that has no rows and names no table. */
  public boolean isEmpty() {
    return columns == 0;
  }

  public boolean checksForeignKeys() {
    return (flags & NO_FOREIGN_KEY_CHECKS) == 0;
  }

  /** The columns that the old images have. Null for inserts. */
  public BitSet beforeColumns() {
    return beforeColumns;
  }

  /** The columns that the new images have. Null for deletes. */
  public BitSet afterColumns() {
    return afterColumns;
  }

  /** Decodes the rows for the local table. */
  public List<Change> changes(TableMap map, TableDef table, EvalContext context) {
    List<ColumnDecoder> decoders = map.decoders(table, context);
    if (decoders.size() != columns) {
      throw EventReader.invalid("a row event and its table map differ in the number of columns");
    }
    EventReader rows = type >= FIRST_COMPRESSED ? in.inflated() : in;
    int width = table.columns().size();
    List<Change> changes = new ArrayList<>();
    // A minimal image of a row with only defaults is empty, so an event has one row at least.
    do {
      int remaining = rows.remaining();
      Object[] before = beforeColumns == null ? null : image(rows, beforeColumns, decoders, width);
      Object[] after =
          afterColumns == null
              ? null
              : image(rows, afterColumns, afterDecoders(rows, map, decoders), width);
      changes.add(new Change(before, after));
      if (remaining > 0 && rows.remaining() == remaining) {
        throw EventReader.invalid("a row event has data but no columns");
      }
    } while (rows.remaining() > 0);
    return changes;
  }

  /** A partial update begins with a bit for each JSON column, which is set if it has only diffs. */
  private List<ColumnDecoder> afterDecoders(
      EventReader rows, TableMap map, List<ColumnDecoder> decoders) {
    if (type != PARTIAL_UPDATE || (rows.packed() & PARTIAL_JSON) == 0) {
      return decoders;
    }
    int[] json = IntStream.range(0, columns).filter(map::isJson).toArray();
    List<ColumnDecoder> partial = new ArrayList<>(decoders);
    rows.bits(json.length).stream()
        .forEach(i -> partial.set(json[i], value -> new JsonDiffs(value.bytes(value.unsigned(4)))));
    return partial;
  }

  private static Object[] image(
      EventReader rows, BitSet present, List<ColumnDecoder> decoders, int width) {
    BitSet nulls = rows.bits(present.cardinality());
    Object[] values = new Object[width];
    int index = 0;
    for (int column = present.nextSetBit(0); column >= 0; column = present.nextSetBit(column + 1)) {
      values[column] = nulls.get(index++) ? null : decoders.get(column).read(rows);
    }
    return values;
  }
}
