package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.SystemVariable.implemented;
import static io.polarj.sql.metadata.variable.VariableScope.GLOBAL;
import static io.polarj.sql.metadata.variable.VariableTypes.integer;

import io.polarj.engine.api.Engine;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** The sizes of a node's caches, in bytes. The node applies them in the background. */
@NullMarked
public final class CacheVariables {
  private static final long MIN_POOL_BYTES = 1 << 20;

  public static final SystemVariable<Long> PRIMARY_POOL =
      implemented(
          "innodb_buffer_pool_size", GLOBAL, integer(MIN_POOL_BYTES, Long.MAX_VALUE), 512L << 20);
  public static final SystemVariable<Long> REPLICA_POOL =
      implemented(
          "polarj_replica_buffer_pool_size",
          GLOBAL,
          integer(MIN_POOL_BYTES, Long.MAX_VALUE),
          256L << 20);
  public static final SystemVariable<Long> COLUMN_CACHE =
      implemented("polarj_column_cache_size", GLOBAL, integer(0, Long.MAX_VALUE), 256L << 20);

  public static final List<SystemVariable<?>> ALL =
      List.of(PRIMARY_POOL, REPLICA_POOL, COLUMN_CACHE);

  /** Release 0.5 does not know these names. */
  public static final List<SystemVariable<?>> NEW_IN_0_6 = List.of(REPLICA_POOL, COLUMN_CACHE);

  public record Sizes(long primaryPool, long replicaPool, long columnCache) {
    static Sizes of(VariableValues values) {
      return new Sizes(
          values.get(PRIMARY_POOL), values.get(REPLICA_POOL), values.get(COLUMN_CACHE));
    }
  }

  /** Decides whether a node has the memory for a change. */
  public interface Limit {
    /** Returns the cause and the remedy if it has not. Must not block. */
    Optional<String> refusal(Sizes current, Sizes wanted);
  }

  private CacheVariables() {}

  /** The variable that sizes this engine's buffer pool. */
  public static SystemVariable<Long> poolOf(Engine engine) {
    return engine.readOnly() ? REPLICA_POOL : PRIMARY_POOL;
  }
}
