package io.polarj.sql.metadata.variable;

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
  static final List<SystemVariable<?>> ALL = Stream.concat(engine(), process()).toList();

  private ServerFacts() {}

  private static Stream<SystemVariable<?>> engine() {
    EngineConfig defaults = EngineConfig.defaults();
    return Stream.of(
        number("innodb_autoinc_lock_mode", 2),
        number("innodb_buffer_pool_instances", 1),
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
