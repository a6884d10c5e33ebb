package io.polarj.sql.variable;

import static io.polarj.sql.variable.SystemVariable.implemented;
import static io.polarj.sql.variable.VariableScope.GLOBAL;

import java.util.List;

/** The system variables of temporary tables and LOAD DATA. */
public final class TableVariables {
  public static final SystemVariable<Long> TEMPORARY_TABLE_MEMORY =
      implemented(
          "polarj_temporary_table_memory",
          GLOBAL,
          VariableTypes.UNSIGNED,
          Runtime.getRuntime().maxMemory() / 4);

  static final List<SystemVariable<?>> ALL = List.of(TEMPORARY_TABLE_MEMORY);

  private TableVariables() {}
}
