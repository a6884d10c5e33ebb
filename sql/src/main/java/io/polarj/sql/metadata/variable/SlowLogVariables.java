package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.SystemVariable.implemented;

import java.math.BigDecimal;
import java.util.List;

/** The system variables of the slow query log. */
public final class SlowLogVariables {
  private static final BigDecimal MAX_SECONDS = BigDecimal.valueOf(31_536_000);

  public static final SystemVariable<Boolean> ENABLED =
      implemented("slow_query_log", VariableScope.GLOBAL, VariableTypes.BOOLEAN, false);
  public static final SystemVariable<BigDecimal> LONG_QUERY_TIME =
      implemented(
          "long_query_time",
          VariableScope.BOTH,
          VariableTypes.decimal(MAX_SECONDS),
          new BigDecimal("10.000000"));
  public static final SystemVariable<Long> MIN_EXAMINED_ROWS =
      implemented("min_examined_row_limit", VariableScope.BOTH, VariableTypes.UNSIGNED, 0L)
          .restricted();

  /** Read-only, so that a client cannot make the server write to a file of its choice. */
  public static final SystemVariable<String> FILE =
      SystemVariable.readOnly(
          "slow_query_log_file", VariableScope.GLOBAL, VariableTypes.TEXT, "slow.log");

  static final List<SystemVariable<?>> ALL =
      List.of(
          ENABLED,
          LONG_QUERY_TIME,
          MIN_EXAMINED_ROWS,
          FILE,
          SystemVariable.readOnly("log_output", VariableScope.GLOBAL, VariableTypes.TEXT, "FILE"));

  private SlowLogVariables() {}
}
