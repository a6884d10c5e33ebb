package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.SystemVariable.defaultOnly;
import static io.polarj.sql.metadata.variable.SystemVariable.implemented;
import static io.polarj.sql.metadata.variable.SystemVariable.readOnly;
import static io.polarj.sql.metadata.variable.VariableScope.BOTH;
import static io.polarj.sql.metadata.variable.VariableScope.GLOBAL;
import static io.polarj.sql.metadata.variable.VariableScope.SESSION;
import static io.polarj.sql.metadata.variable.VariableTypes.BOOLEAN;
import static io.polarj.sql.metadata.variable.VariableTypes.TEXT;
import static io.polarj.sql.metadata.variable.VariableTypes.atLeast;
import static io.polarj.sql.metadata.variable.VariableTypes.integer;
import static io.polarj.sql.metadata.variable.VariableTypes.oneOf;

import io.polarj.engine.api.BinlogSettings;
import java.util.ArrayList;
import java.util.List;

/** The system variables of the binary log. */
public final class BinlogVariables {
  static final List<SystemVariable<?>> ALL = new ArrayList<>();

  public static final SystemVariable<Boolean> SQL_LOG_BIN =
      declare(implemented("sql_log_bin", SESSION, BOOLEAN, true));

  /** pt-table-checksum sets STATEMENT, under which only unlogged sessions can change rows. */
  public static final SystemVariable<String> FORMAT =
      declare(
          implemented("binlog_format", BOTH, oneOf(List.of("MIXED", "STATEMENT", "ROW")), "ROW"));

  /** 0 means that files do not expire by age. */
  public static final SystemVariable<Long> EXPIRE_SECONDS =
      declare(
          implemented("binlog_expire_logs_seconds", GLOBAL, integer(0, 0xffffffffL), 7 * 86_400L));

  public static final SystemVariable<Long> FILE_BYTES =
      declare(implemented("max_binlog_size", GLOBAL, integer(4096, 1 << 30), 128L << 20));

  public static final SystemVariable<Long> TOTAL_BYTES =
      declare(implemented("polarj_binlog_size_max", GLOBAL, atLeast(1 << 20), 1L << 30));

  // The session reports these from the state of the log.
  public static final SystemVariable<Boolean> LOG_BIN =
      declare(readOnly("log_bin", GLOBAL, BOOLEAN, false));
  public static final SystemVariable<String> GTID_MODE =
      declare(readOnly("gtid_mode", GLOBAL, TEXT, "OFF"));
  public static final SystemVariable<String> GTID_EXECUTED =
      declare(readOnly("gtid_executed", GLOBAL, TEXT, ""));
  public static final SystemVariable<String> GTID_PURGED =
      declare(readOnly("gtid_purged", GLOBAL, TEXT, ""));

  static {
    declare(defaultOnly("binlog_row_metadata", GLOBAL, oneOf(List.of("MINIMAL", "FULL")), "FULL"));
    declare(defaultOnly("binlog_checksum", GLOBAL, oneOf(List.of("NONE", "CRC32")), "CRC32"));
    declare(readOnly("enforce_gtid_consistency", GLOBAL, TEXT, "ON"));
    declare(readOnly("log_replica_updates", GLOBAL, BOOLEAN, true));
    declare(readOnly("log_slave_updates", GLOBAL, BOOLEAN, true));
  }

  private BinlogVariables() {}

  public static BinlogSettings limits(VariableValues globals) {
    return new BinlogSettings(
        globals.get(EXPIRE_SECONDS), globals.get(TOTAL_BYTES), globals.get(FILE_BYTES));
  }

  private static <T> SystemVariable<T> declare(SystemVariable<T> variable) {
    ALL.add(variable);
    return variable;
  }
}
