package io.polarj.sql.metadata.variable;

import io.polarj.sql.error.SqlError;
import io.polarj.sql.error.SqlException;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Classifies the variables that the server reads: in a team's instance, each is either bounded by a
 * setting of the operator, or free. A variable that is missing here cannot be changed in such an
 * instance, and fails {@code OperatorLimitsTest}.
 */
@NullMarked
final class OperatorLimits {
  /** {@code permits} takes a value and the limit. */
  private record Bound(String setting, BiPredicate<Object, Object> permits) {}

  private static final Map<SystemVariable<?>, Bound> BOUNDED =
      Map.ofEntries(
          bound(CacheVariables.PRIMARY_POOL, "buffer.pool.size", OperatorLimits::atMost),
          bound(CacheVariables.REPLICA_POOL, "replica.buffer.pool.size", OperatorLimits::atMost),
          bound(CacheVariables.COLUMN_CACHE, "column.cache.size", OperatorLimits::atMost),
          bound(Variables.MAX_CONNECTIONS, "max.connections", OperatorLimits::atMost),
          bound(QueryVariables.PARALLEL_DEGREE, "parallel.degree", OperatorLimits::atMost),
          bound(BinlogVariables.TOTAL_BYTES, "binlog.size.max", OperatorLimits::atMost),
          bound(
              RetentionVariables.FLASHBACK_BYTES,
              "flashback.size.max",
              (bytes, limit) -> limit == 0 || (bytes != 0 && atMost(bytes, limit))),
          bound(TableVariables.LOCAL_INFILE, "local.infile", (on, allowed) -> allowed || !on),
          bound(
              Variables.REQUIRE_SECURE_TRANSPORT,
              "require.secure.transport",
              (on, required) -> on || !required));

  /** These divide the memory of the instance's own processes, which process.heap bounds. */
  private static final String WITHIN_THE_HEAP =
      """
      connection_memory_limit global_connection_memory_limit group_concat_max_len
      histogram_generation_max_mem_size max_allowed_packet max_error_count max_prepared_stmt_count
      max_sp_recursion_depth polarj_catalog_memory_limit polarj_temporary_table_memory
      polarj_work_memory
      """;

  /** These use space that volume.size.max, spill.limit and the share of the disks bound. */
  private static final String WITHIN_THE_DISK_SHARE =
      """
      binlog_expire_logs_seconds cte_max_recursion_depth long_query_time max_binlog_size
      min_examined_row_limit polarj_flashback_window polarj_purge_replica_policy
      polarj_purge_replica_timeout polarj_recycle_retention slow_query_log sql_buffer_result
      """;

  /** These admit, delay or end only the instance's own sessions. */
  private static final String OWN_SESSIONS =
      """
      activate_all_roles_on_login connect_timeout default_password_lifetime event_scheduler
      init_connect innodb_lock_wait_timeout interactive_timeout lock_wait_timeout max_execution_time
      max_join_size max_user_connections net_read_timeout net_write_timeout
      polarj_ddl_replica_policy polarj_ddl_replica_timeout polarj_idle_transaction_timeout
      polarj_read_consistency_timeout protocol_compression_algorithms read_only sql_big_selects
      super_read_only wait_timeout
      """;

  /** These select the meaning, the plan or the reply of a statement. */
  private static final String OWN_STATEMENTS =
      """
      auto_increment_increment auto_increment_offset autocommit binlog_format block_encryption_mode
      character_set_client character_set_connection character_set_database character_set_results
      character_set_server collation_connection collation_database collation_server completion_type
      default_storage_engine default_week_format div_precision_increment explain_format
      explicit_defaults_for_timestamp foreign_key_checks innodb_ft_enable_stopword
      innodb_stats_auto_recalc insert_id last_insert_id lc_time_names polarj_as_of_timestamp
      polarj_batch_execution polarj_commit_position polarj_read_consistency
      polarj_vector_search_effort pseudo_thread_id
      restrict_fk_on_non_standard_key session_track_gtids session_track_schema
      session_track_state_change session_track_system_variables session_track_transaction_info
      sql_auto_is_null sql_generate_invisible_primary_key sql_log_bin sql_mode sql_notes
      sql_quote_show_create sql_require_primary_key sql_safe_updates sql_select_limit time_zone
      timestamp transaction_isolation transaction_read_only
      """;

  private static final Set<SystemVariable<?>> FREE =
      Stream.of(WITHIN_THE_HEAP, WITHIN_THE_DISK_SHARE, OWN_SESSIONS, OWN_STATEMENTS)
          .flatMap(names -> Stream.of(names.split("\\s+")))
          .map(VariableCatalog::require)
          .collect(Collectors.toUnmodifiableSet());

  private OperatorLimits() {}

  @SuppressWarnings("unchecked") // A bound receives only the values of its own variable.
  private static <T> Map.Entry<SystemVariable<?>, Bound> bound(
      SystemVariable<T> variable, String setting, BiPredicate<T, T> permits) {
    return Map.entry(variable, new Bound(setting, (BiPredicate<Object, Object>) permits));
  }

  private static boolean atMost(long value, long limit) {
    return Long.compareUnsigned(value, limit) <= 0;
  }

  static boolean classifies(SystemVariable<?> variable) {
    return isFree(variable) != BOUNDED.containsKey(variable);
  }

  private static boolean isFree(SystemVariable<?> variable) {
    return variable.support() != SystemVariable.Support.IMPLEMENTED || FREE.contains(variable);
  }

  static <T> boolean permit(SystemVariable<T> variable, T value, VariableValues limits) {
    Bound bound = BOUNDED.get(variable);
    return bound == null
        ? isFree(variable) || Objects.equals(value, limits.get(variable))
        : bound.permits().test(value, limits.get(variable));
  }

  static <T> SqlException refusal(SystemVariable<T> variable, T value, VariableValues limits) {
    Bound bound = BOUNDED.get(variable);
    return new SqlException(
        SqlError.WRONG_VALUE_FOR_VAR,
        "Variable '%s' can't be set to the value of '%s': this instance is limited to %s"
                .formatted(variable, variable.type().show(value), limits.show(variable))
            + (bound == null
                ? ""
                : "; the operator can change " + bound.setting() + " with `polarj instance set`"));
  }
}
