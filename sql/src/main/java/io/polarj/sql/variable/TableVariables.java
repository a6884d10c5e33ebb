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

  public static final SystemVariable<Boolean> LOCAL_INFILE =
      implemented("local_infile", GLOBAL, VariableTypes.BOOLEAN, true);

  /** As in MySQL, this text as secure_file_priv disables server-side files. */
  public static final String NO_DIRECTORY = "NULL";

  public static final SystemVariable<String> SECURE_FILE_PRIV =
      SystemVariable.readOnly("secure_file_priv", GLOBAL, VariableTypes.TEXT, NO_DIRECTORY);

  static final List<SystemVariable<?>> ALL =
      List.of(TEMPORARY_TABLE_MEMORY, LOCAL_INFILE, SECURE_FILE_PRIV);

  private TableVariables() {}
}
