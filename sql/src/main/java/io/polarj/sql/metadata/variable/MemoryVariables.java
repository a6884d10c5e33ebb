package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.SystemVariable.implemented;

import io.polarj.sql.memory.MemoryPool;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** The system variables that limit the memory of connections. */
@NullMarked
public final class MemoryVariables {
  public static final SystemVariable<Long> CONNECTION_LIMIT =
      implemented(
              "connection_memory_limit",
              VariableScope.BOTH,
              VariableTypes.atLeast(2 << 20),
              Long.MAX_VALUE)
          .restricted();

  /** The heap bounds it, so that SET can only lower it. */
  public static final SystemVariable<Long> GLOBAL_LIMIT =
      implemented(
          "global_connection_memory_limit",
          VariableScope.GLOBAL,
          VariableTypes.atLeast(16 << 20),
          MemoryPool.HEAP.limitBytes());

  public static final SystemVariable<Long> CATALOG_LIMIT =
      implemented(
          "polarj_catalog_memory_limit",
          VariableScope.GLOBAL,
          VariableTypes.UNSIGNED,
          Runtime.getRuntime().maxMemory() / 2);

  static final List<SystemVariable<?>> ALL = List.of(CONNECTION_LIMIT, GLOBAL_LIMIT, CATALOG_LIMIT);

  private MemoryVariables() {}
}
