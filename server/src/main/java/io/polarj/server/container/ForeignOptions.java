package io.polarj.server.container;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/** Decides about the options of mysqld that PolarJ cannot set to the given value. */
@NullMarked
final class ForeignOptions {
  private static final String PERFORMANCE_SCHEMA = "performance_schema";

  /** Switches that are not variables here, each with the value that describes PolarJ. */
  private static final Map<String, String> FIXED =
      Map.of(
          "console", "ON",
          "external_locking", "OFF",
          "host_cache", "OFF",
          "innodb", "ON",
          "mysql_native_password", "ON",
          "mysqlx", "OFF",
          "symbolic_links", "OFF");

  /** Options that change no result and weaken no guarantee by being ignored, with the reason. */
  private static final Map<String, String> INEFFECTIVE = new HashMap<>();

  /** What to use instead of a refused option. */
  private static final Map<String, String> ALTERNATIVES =
      Map.of(
          "datadir", "the data is in the volume /var/lib/polarj, or in --data",
          "defaults_extra_file", "PolarJ reads the file of --settings instead",
          "defaults_file", "PolarJ reads the file of --settings instead",
          "init_file", "only the scripts in /docker-entrypoint-initdb.d are run",
          "skip_grant_tables", "MYSQL_ROOT_PASSWORD resets root's password instead");

  static {
    ineffective(
        "the settings redo.* size the redo log",
        "innodb_log_buffer_size innodb_log_file_size innodb_log_files_in_group innodb_redo_log_capacity");
    ineffective(
        "it tunes a part of MySQL that PolarJ lacks",
        """
        back_log innodb_buffer_pool_chunk_size innodb_buffer_pool_instances
        innodb_buffer_pool_load_at_startup innodb_data_file_path innodb_dedicated_server
        innodb_doublewrite innodb_flush_method innodb_max_dirty_pages_pct innodb_open_files
        innodb_page_cleaners innodb_purge_threads innodb_read_io_threads innodb_sort_buffer_size
        innodb_use_native_aio innodb_write_io_threads myisam_recover_options query_cache_limit
        relay_log_recovery table_open_cache_instances thread_stack
        """);
    ineffective("give the authorities for client certificates in one file, --ssl-ca", "ssl_capath");
    ineffective("the performance schema is always on, and has no options", PERFORMANCE_SCHEMA);
    ineffective("the container engine sets it", "open_files_limit user");
    ineffective("each node derives a unique ID from its cluster", "server_id");
    ineffective("PolarJ has no Unix socket", "socket");
    ineffective("the setting spill.directory places temporary files", "tmpdir");
    ineffective(
        "PolarJ names its own files and logs",
        "general_log_file log_bin_index log_error pid_file relay_log relay_log_index slow_query_log_file");
  }

  private ForeignOptions() {}

  private static void ineffective(String reason, String names) {
    for (String name : names.strip().split("\\s+", -1)) {
      INEFFECTIVE.put(name, reason);
    }
  }

  static boolean knows(String name) {
    return FIXED.containsKey(name)
        || INEFFECTIVE.containsKey(name)
        || ALTERNATIVES.containsKey(name);
  }

  /** Accepts the option, warns about it, or refuses it with {@code obstacle} as the reason. */
  static void handle(MysqldOption option, String obstacle, Consumer<String> out) {
    String name = option.name();
    Optional<String> fixed = Optional.ofNullable(FIXED.get(name));
    String reason =
        INEFFECTIVE.get(name.startsWith(PERFORMANCE_SCHEMA) ? PERFORMANCE_SCHEMA : name);
    if (reason != null) {
      option.warn("has no effect: " + reason, out);
    } else if (fixed.isEmpty()) {
      option.refuse(ALTERNATIVES.getOrDefault(name, obstacle), out);
    } else if (!option.has(fixed.get())) {
      option.refuse(name + " is always " + fixed.get(), out);
    }
  }
}
