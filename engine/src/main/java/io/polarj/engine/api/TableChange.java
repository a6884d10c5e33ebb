package io.polarj.engine.api;

import io.polarj.engine.schema.IndexDef;
import io.polarj.engine.schema.TableDef;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A new definition for an existing table.
 *
 * @param table the table's current name
 * @param definition the new name and definition. An AUTO_INCREMENT option sets the counter, but not
 *     to an existing value or below.
 * @param conversion converts each row while the table is copied. If it is null, the rows stay in
 *     place and their format and primary key must not change. Indexes with id 0 are then built,
 *     indexes with an existing id are kept, and the others are dropped.
 */
public record TableChange(
    ObjectName table, TableDef definition, UnaryOperator<Object[]> conversion) {
  /** The rows that a table will have after the change. Writers are locked out. */
  public interface Contents {
    TableDef def();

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
