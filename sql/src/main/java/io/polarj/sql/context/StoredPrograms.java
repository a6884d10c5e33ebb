package io.polarj.sql.context;

import io.polarj.engine.schema.TableDef;
import io.polarj.sql.metadata.program.ProgramOperator;
import io.polarj.sql.metadata.program.ProgramVariable;
import io.polarj.sql.metadata.program.Trigger;
import java.util.List;
import java.util.function.Predicate;

/**
 * The interpreter of stored programs, as plans use it. It takes values as {@code StoreConversion}
 * does and returns them as rows hold them.
 */
public interface StoredPrograms {
  /** The body of a trigger. It may change {@code newRow}. A row that the event lacks is null. */
  interface TriggerAction {
    void run(Object[] oldRow, Object[] newRow);
  }

  boolean running();

  Object read(int slot);

  void assign(ProgramVariable variable, Object value);

  Object call(ProgramOperator.FunctionCall call, Object[] arguments);

  TriggerAction prepare(Trigger trigger, TableDef table);

  /**
   * Records the tables of a plan that starts. Functions and triggers must not change them, and
   * their own reads lock if the plan's do.
   */
  void enterPlan(List<TableDef> tables, Predicate<TableDef> changed, boolean locksReads);

  void leavePlan();
}
