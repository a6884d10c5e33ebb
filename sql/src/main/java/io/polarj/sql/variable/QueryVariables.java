package io.polarj.sql.variable;

import static io.polarj.sql.variable.SystemVariable.implemented;
import static io.polarj.sql.variable.VariableScope.BOTH;

import java.util.List;

/** The system variables that limit the resources of a query. */
public final class QueryVariables {
  /** The bytes that one sort buffer, hash table or row buffer may hold before it spills. */
  public static final SystemVariable<Long> WORK_MEMORY =
      implemented("polarj_work_memory", BOTH, VariableTypes.UNSIGNED, 256L << 20);

  static final List<SystemVariable<?>> ALL = List.of(WORK_MEMORY);

  private QueryVariables() {}
}
