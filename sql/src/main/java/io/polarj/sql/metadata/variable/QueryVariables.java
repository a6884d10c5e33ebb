package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.SystemVariable.implemented;
import static io.polarj.sql.metadata.variable.VariableScope.BOTH;

import java.util.List;

/** The system variables that limit the resources of a query. */
public final class QueryVariables {
  /** The bytes that one sort buffer, hash table or row buffer may hold before it spills. */
  public static final SystemVariable<Long> WORK_MEMORY =
      implemented("polarj_work_memory", BOTH, VariableTypes.UNSIGNED, 256L << 20);

  /** The threads that one scan may use, including the session's own. */
  public static final SystemVariable<Long> PARALLEL_DEGREE =
      implemented(
          "polarj_parallel_degree",
          BOTH,
          VariableTypes.integer(1, 64),
          (long) Math.min(8, Runtime.getRuntime().availableProcessors()));

  static final List<SystemVariable<?>> ALL = List.of(WORK_MEMORY, PARALLEL_DEGREE);

  private QueryVariables() {}
}
