package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.SystemVariable.implemented;
import static io.polarj.sql.metadata.variable.VariableScope.BOTH;

import io.polarj.engine.api.NearestQuery;
import java.util.List;

/** The system variables for the resources of a query and the time that it reads. */
public final class QueryVariables {
  /** The bytes that one sort buffer, hash table or row buffer may hold before it spills. */
  public static final SystemVariable<Long> WORK_MEMORY =
      implemented("polarj_work_memory", BOTH, VariableTypes.UNSIGNED, 256L << 20).hintable();

  /** The threads that one scan may use, including the session's own. */
  public static final SystemVariable<Long> PARALLEL_DEGREE =
      implemented(
              "polarj_parallel_degree",
              BOTH,
              VariableTypes.integer(1, 64),
              (long) Math.min(8, Runtime.getRuntime().availableProcessors()))
          .hintable();

  /**
   * The time of every table without an AS OF clause, or empty for the present. SET adds the offset
   * from UTC, so that a later change of time_zone, which mysqldump makes, does not move it.
   */
  public static final SystemVariable<String> AS_OF_TIMESTAMP =
      implemented("polarj_as_of_timestamp", VariableScope.SESSION, VariableTypes.TEXT, "")
          .inPlanKey();

  public static final SystemVariable<BatchMode> BATCH_EXECUTION =
      implemented(
              "polarj_batch_execution",
              BOTH,
              VariableTypes.oneOf(List.of(BatchMode.values())),
              BatchMode.ON)
          .hintable()
          .newName()
          .inPlanKey();

  /** How far a search of a VECTOR index continues. The maximum makes it exact. */
  public static final SystemVariable<Long> VECTOR_SEARCH_EFFORT =
      implemented(
              "polarj_vector_search_effort",
              BOTH,
              VariableTypes.integer(1, NearestQuery.MAX_EFFORT),
              (long) NearestQuery.DEFAULT_EFFORT)
          .hintable()
          .newNameIn07();

  /** The size of the sample from which one statement builds its histograms. */
  public static final SystemVariable<Long> HISTOGRAM_MEMORY =
      implemented(
              "histogram_generation_max_mem_size",
              BOTH,
              VariableTypes.atLeast(1_000_000),
              20_000_000L)
          .restricted()
          .newName();

  static final List<SystemVariable<?>> ALL =
      List.of(
          HISTOGRAM_MEMORY,
          WORK_MEMORY,
          PARALLEL_DEGREE,
          BATCH_EXECUTION,
          AS_OF_TIMESTAMP,
          VECTOR_SEARCH_EFFORT);

  private QueryVariables() {}
}
