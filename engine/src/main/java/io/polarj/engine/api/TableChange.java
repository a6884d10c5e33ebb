package io.polarj.engine.api;

import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * A new definition for an existing table.
 *
 * @param table the table's current name
 * @param definition the new name and definition. An AUTO_INCREMENT option sets the counter, but not
 *     to an existing value or below.
 * @param conversion converts each row while the table is copied. Unless writers are blocked, it can
 *     see a row again and must then return the same values. If it is null, the rows stay in place
 *     and the primary key must not change. Indexes with id 0 are then built, indexes with an
 *     existing id are kept, and the others are dropped.
 * @param columns how the columns of rows that stay in place change; null if they do not
 * @param partitions where rows go if the definition adds, removes or changes partitions
 */
public record TableChange(
    ObjectName table,
    TableDef definition,
    UnaryOperator<Object[]> conversion,
    Columns columns,
    PartitionChange partitions) {

  /** The conversion of a copy that changes no row. */
  public static final UnaryOperator<Object[]> SAME_ROWS =
      new OrderedConversion() {
        @Override
        public Object[] apply(Object[] row) {
          return row;
        }

        @Override
        public IndexDef order(TableDef source) {
          return source.primary();
        }

        @Override
        public Optional<String> inputs() {
          return Optional.of("");
        }
      };

  public TableChange(
      ObjectName table, TableDef definition, UnaryOperator<Object[]> conversion, Columns columns) {
    this(table, definition, conversion, columns, PartitionChange.NONE);
  }

  public TableChange(ObjectName table, TableDef definition, UnaryOperator<Object[]> conversion) {
    this(table, definition, conversion, null);
  }

  /** Whether it adds, drops or moves a column of that table without rewriting the rows. */
  public boolean movesColumns(TableDef old) {
    return columns != null
        && !columns.sources().equals(IntStream.range(0, old.columns().size()).boxed().toList());
  }

  public TableChange withDefinition(TableDef value) {
    return new TableChange(table, value, conversion, columns, partitions);
  }

  public TableChange withPartitions(PartitionChange value) {
    return new TableChange(table, definition, conversion, columns, value);
  }

  /**
   * Adds, drops and moves columns without rewriting rows. The remaining columns must keep the
   * encoding of their values, and of their keys in the indexes that are kept.
   *
   * @param sources the old ordinal of each new column, or -1 for an added one
   * @param addedValues the value of each added column in the existing rows, by its new ordinal
   */
  public record Columns(List<Integer> sources, Map<Integer, Object> addedValues) {}

  /** A conversion whose results can depend on the order in which it sees the rows. */
  public interface OrderedConversion extends UnaryOperator<Object[]> {
    /** The index through which the old table, or one of its partitions, must be read. */
    IndexDef order(TableDef source);

    /**
     * All that the results depend on, besides the row and the two definitions. An interrupted copy
     * continues only with equal inputs. Empty if they are unknown, if a row's primary key may
     * change, or if the conversion may give a row other values the next time.
     */
    @Internal
    default Optional<String> inputs() {
      return Optional.empty();
    }

    /** The order for any conversion, or for null. */
    static IndexDef orderOf(UnaryOperator<Object[]> conversion, TableDef source) {
      return conversion instanceof OrderedConversion ordered
          ? ordered.order(source)
          : source.primary();
    }
  }

  /** The rows that a table will have after the change. Writers are locked out. */
  public interface Contents {
    TableDef def();

    /** Exact for a table that the change has copied. */
    long rowCountEstimate();

    void forEachRow(Consumer<Object[]> action);

    /** Whether any row has these values in the leading columns of the index. */
    boolean contains(IndexDef index, Object[] prefix);
  }

  /** Inspects the data before a change commits, and cancels the change by throwing. */
  public interface Verifier {
    Verifier NONE = _ -> {};

    /** {@code tables} resolves the name that any table will have after the change. */
    void verify(Function<ObjectName, Contents> tables);
  }
}
