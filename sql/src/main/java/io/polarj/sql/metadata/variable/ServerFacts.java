package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.VariableScope.BOTH;
import static io.polarj.sql.metadata.variable.VariableScope.GLOBAL;

import com.sun.management.UnixOperatingSystemMXBean;
import io.polarj.engine.instance.EngineConfig;
import io.polarj.sql.lex.StatementLimits;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.stream.Stream;

/**
 * The system variables from which monitoring and tuning tools learn how the server works. Each
 * value is true of PolarJ. A node defines those that depend on its settings when it starts.
 */
final class ServerFacts {
  static final List<SystemVariable<?>> ALL =
      Stream.of(absentBuffers(), fixedBehavior(), engine(), process())
          .flatMap(group -> group)
          .toList();

  private ServerFacts() {}

  /** The sizes of buffers and caches that PolarJ lacks. They take no memory, whatever is set. */
  private static Stream<SystemVariable<?>> absentBuffers() {
    return Stream.concat(
        names(
                "bulk_insert_buffer_size myisam_sort_buffer_size read_buffer_size read_rnd_buffer_size")
            .map(name -> SystemVariable.harmless(name, BOTH, VariableTypes.UNSIGNED, 0L)),
        names("host_cache_size key_buffer_size key_cache_block_size thread_cache_size")
            .map(name -> SystemVariable.harmless(name, GLOBAL, VariableTypes.UNSIGNED, 0L)));
  }

  /** Options for which PolarJ has one behavior. SET accepts the value that describes it. */
  private static Stream<SystemVariable<?>> fixedBehavior() {
    return Stream.of(
            flags(
                GLOBAL,
                true,
                "innodb_deadlock_detect innodb_log_checksums innodb_stats_persistent log_slow_admin_statements"),
            flags(
                GLOBAL,
                false,
                """
                check_proxy_users general_log innodb_adaptive_hash_index innodb_doublewrite
                innodb_print_all_deadlocks innodb_redo_log_encrypt innodb_stats_on_metadata
                innodb_status_output innodb_status_output_locks innodb_undo_log_encrypt
                log_queries_not_using_indexes offline_mode partial_revokes password_require_current
                """),
            flags(
                BOTH,
                true,
                "innodb_table_locks show_gipk_in_create_table_and_information_schema windowing_use_high_precision"),
            flags(
                BOTH,
                false,
                "default_table_encryption low_priority_updates old_alter_table session_track_state_change sql_log_off"),
            names(
                    "default_password_lifetime innodb_max_purge_lag innodb_thread_concurrency password_history password_reuse_interval replica_parallel_workers")
                .<SystemVariable<?>>map(
                    name -> SystemVariable.defaultOnly(name, GLOBAL, VariableTypes.UNSIGNED, 0L)),
            Stream.<SystemVariable<?>>of(
                choice("innodb_default_row_format", GLOBAL, "dynamic"),
                choice("mandatory_roles", GLOBAL, ""),
                choice("explain_format", BOTH, "TRADITIONAL"),
                choice("gtid_next", VariableScope.SESSION, "AUTOMATIC"),
                choice("optimizer_trace", BOTH, "enabled=off,one_line=off"),
                choice("resultset_metadata", VariableScope.SESSION, "FULL"),
                choice("session_track_transaction_info", BOTH, "OFF"),
                choice("terminology_use_previous", BOTH, "NONE"),
                SystemVariable.harmless(
                    "show_create_table_skip_secondary_engine",
                    VariableScope.SESSION,
                    VariableTypes.BOOLEAN,
                    false)))
        .flatMap(group -> group);
  }

  private static Stream<SystemVariable<?>> engine() {
    EngineConfig defaults = EngineConfig.defaults();
    return Stream.of(
        number("innodb_autoinc_lock_mode", 2),
        number("innodb_buffer_pool_instances", 1),
        number("innodb_buffer_pool_size", defaults.bufferPoolBytes()),
        number("innodb_buffer_pool_chunk_size", defaults.bufferPoolBytes()),
        number("innodb_force_recovery", 0),
        number("innodb_log_buffer_size", defaults.logBufferBytes()),
        number("innodb_log_file_size", defaults.redoFileBytes()),
        number(
            "innodb_log_files_in_group",
            defaults.maxCheckpointAgeBytes() / defaults.redoFileBytes()),
        number("innodb_max_dirty_pages_pct", defaults.dirtyPercent()),
        number("innodb_redo_log_capacity", defaults.maxCheckpointAgeBytes()),
        flag("innodb_rollback_on_timeout", false),
        text("have_compress", "YES"),
        text("have_dynamic_loading", "NO"),
        text("have_geometry", "YES"),
        text("have_query_cache", "NO"),
        text("have_rtree_keys", "NO"),
        text("have_statement_timeout", "YES"),
        text("have_symlink", "DISABLED"));
  }

  private static Stream<SystemVariable<?>> process() {
    return Stream.of(
        text("bind_address", "127.0.0.1"),
        text("log_error", "stderr"),
        number("max_digest_length", 1024),
        number(
            "open_files_limit",
            ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? system.getMaxFileDescriptorCount()
                : 0),
        flag("persisted_globals_load", true),
        text("pid_file", ""),
        text("report_host", ""),
        flag("skip_name_resolve", true),
        flag("skip_networking", false),
        flag("skip_show_database", false),
        text("thread_handling", "one-thread-per-connection"),
        number("thread_stack", StatementLimits.STACK_BYTES),
        text("tls_version", "TLSv1.2,TLSv1.3"),
        text("tmpdir", System.getProperty("java.io.tmpdir")));
  }

  private static Stream<String> names(String list) {
    return Stream.of(list.strip().split("\\s+"));
  }

  private static Stream<SystemVariable<?>> flags(VariableScope scope, boolean value, String list) {
    return names(list)
        .map(name -> SystemVariable.defaultOnly(name, scope, VariableTypes.BOOLEAN, value));
  }

  private static SystemVariable<?> choice(String name, VariableScope scope, String only) {
    VariableType<String> anyCase =
        (variable, given, _) -> {
          String text = VariableTypes.toText(variable, given);
          return text.equalsIgnoreCase(only) ? only : text;
        };
    return SystemVariable.defaultOnly(name, scope, anyCase, only);
  }

  private static SystemVariable<?> flag(String name, boolean value) {
    return SystemVariable.readOnly(name, GLOBAL, VariableTypes.BOOLEAN, value);
  }

  private static SystemVariable<?> number(String name, long value) {
    return SystemVariable.readOnly(name, GLOBAL, VariableTypes.UNSIGNED, value);
  }

  private static SystemVariable<?> text(String name, String value) {
    return SystemVariable.readOnly(name, GLOBAL, VariableTypes.TEXT, value);
  }
}
