package io.polarj.sql.metadata.variable;

import static io.polarj.sql.metadata.variable.SystemVariable.defaultOnly;
import static io.polarj.sql.metadata.variable.SystemVariable.harmless;
import static io.polarj.sql.metadata.variable.SystemVariable.readOnly;
import static io.polarj.sql.metadata.variable.VariableScope.BOTH;
import static io.polarj.sql.metadata.variable.VariableScope.GLOBAL;
import static io.polarj.sql.metadata.variable.VariableTypes.BOOLEAN;
import static io.polarj.sql.metadata.variable.VariableTypes.TEXT;
import static io.polarj.sql.metadata.variable.VariableTypes.UNSIGNED;
import static io.polarj.sql.metadata.variable.VariableTypes.atLeast;
import static io.polarj.sql.metadata.variable.VariableTypes.integer;
import static io.polarj.sql.metadata.variable.VariableTypes.oneOf;

import io.polarj.engine.codec.Tokenizer;
import java.util.List;
import java.util.Locale;
import java.util.TimeZone;

/** System variables that drivers, dumps and tools read or set, but that the server never reads. */
final class CompatibilityVariables {

  /** Another value would change results in MySQL. */
  static final List<SystemVariable<?>> DEFAULT_ONLY =
      List.of(
          defaultOnly("xa_detach_on_prepare", BOTH, BOOLEAN, true),
          defaultOnly("block_encryption_mode", BOTH, TEXT, "aes-128-ecb"),
          defaultOnly("default_tmp_storage_engine", BOTH, VariableTypes.ENGINE, "InnoDB"),
          defaultOnly("explicit_defaults_for_timestamp", BOTH, BOOLEAN, true),
          defaultOnly("init_connect", GLOBAL, TEXT, ""),
          defaultOnly("lc_messages", BOTH, TEXT, "en_US"),
          defaultOnly("sql_auto_is_null", BOTH, BOOLEAN, false),
          defaultOnly("sql_generate_invisible_primary_key", BOTH, BOOLEAN, false),
          defaultOnly("sql_require_primary_key", BOTH, BOOLEAN, false),
          defaultOnly("storage_engine", BOTH, VariableTypes.ENGINE, "InnoDB"));

  static final List<SystemVariable<?>> HARMLESS =
      List.of(

          // These permit a shortcut without requiring it.
          harmless("unique_checks", BOTH, BOOLEAN, true),
          harmless("max_sort_length", BOTH, integer(4, 8 << 20), 1024L),
          harmless("information_schema_stats_expiry", BOTH, integer(0, 31_536_000), 0L),
          // These tune MySQL's optimizer and buffers.
          harmless("optimizer_switch", BOTH, TEXT, ""),
          harmless("optimizer_search_depth", BOTH, integer(0, 62), 62L),
          harmless("concurrent_insert", GLOBAL, oneOf(List.of("NEVER", "AUTO", "ALWAYS")), "AUTO"),
          harmless("big_tables", BOTH, BOOLEAN, false),
          harmless("join_buffer_size", BOTH, atLeast(128), 256L << 10),
          harmless("sort_buffer_size", BOTH, atLeast(32 << 10), 256L << 10),
          harmless("tmp_table_size", BOTH, atLeast(1024), 16L << 20),
          harmless("max_heap_table_size", BOTH, atLeast(16 << 10), 16L << 20),
          harmless("net_buffer_length", BOTH, integer(1024, 1 << 20), 16L << 10),
          harmless("innodb_flush_method", GLOBAL, integer(0, 0), 0L),
          harmless("query_cache_size", GLOBAL, integer(0, 0), 0L),
          harmless("query_cache_type", GLOBAL, oneOf(List.of("OFF", "ON", "DEMAND")), "OFF"),
          // These control features that PolarJ does not offer: the binary log, profiles,
          // session tracking and InnoDB's row formats.
          harmless("log_bin_trust_function_creators", GLOBAL, BOOLEAN, false),
          defaultOnly("automatic_sp_privileges", GLOBAL, BOOLEAN, true),
          harmless("profiling", BOTH, BOOLEAN, false),
          harmless("innodb_strict_mode", BOTH, BOOLEAN, true),
          // This repeats the warning count of a single-row INSERT in the OK packet's message.
          harmless("sql_warnings", BOTH, BOOLEAN, false));

  static final List<SystemVariable<?>> FACTS =
      List.of(
          readOnly("version_comment", GLOBAL, TEXT, "PolarJ"),
          readOnly("version_compile_os", GLOBAL, TEXT, "Linux"),
          readOnly(
              "version_compile_machine",
              GLOBAL,
              TEXT,
              System.getProperty("os.arch").replace("amd64", "x86_64")),
          readOnly("ft_min_word_len", GLOBAL, UNSIGNED, (long) Tokenizer.MIN_WORD_LENGTH),
          readOnly("ft_max_word_len", GLOBAL, UNSIGNED, (long) Tokenizer.MAX_WORD_LENGTH),
          readOnly("innodb_ft_min_token_size", GLOBAL, UNSIGNED, (long) Tokenizer.MIN_WORD_LENGTH),
          readOnly("innodb_ft_max_token_size", GLOBAL, UNSIGNED, (long) Tokenizer.MAX_WORD_LENGTH),
          readOnly("protocol_version", GLOBAL, UNSIGNED, 10L),
          readOnly("license", GLOBAL, TEXT, "Apache-2.0"),
          readOnly("hostname", GLOBAL, TEXT, "localhost"),
          readOnly("port", GLOBAL, UNSIGNED, 3306L),
          readOnly("datadir", GLOBAL, TEXT, "/"),
          readOnly("server_id", GLOBAL, UNSIGNED, 1L),
          readOnly("server_uuid", GLOBAL, TEXT, "00000000-0000-0000-0000-000000000000"),
          readOnly("lower_case_table_names", GLOBAL, UNSIGNED, 0L),
          readOnly("lower_case_file_system", GLOBAL, TEXT, "OFF"),
          readOnly("system_time_zone", GLOBAL, TEXT, systemTimeZone()),
          readOnly("performance_schema", GLOBAL, BOOLEAN, true),
          readOnly("disabled_storage_engines", GLOBAL, TEXT, ""),
          readOnly("have_ssl", GLOBAL, TEXT, "DISABLED"),
          readOnly("have_openssl", GLOBAL, TEXT, "DISABLED"),
          readOnly("have_profiling", GLOBAL, TEXT, "NO"),
          readOnly("default_authentication_plugin", GLOBAL, TEXT, "mysql_native_password"),
          readOnly("innodb_version", GLOBAL, TEXT, Variables.VERSION.initial()),
          readOnly("innodb_page_size", GLOBAL, UNSIGNED, 16384L),
          readOnly("innodb_file_per_table", GLOBAL, BOOLEAN, true),
          readOnly("innodb_flush_log_at_trx_commit", GLOBAL, UNSIGNED, 1L),
          readOnly("sync_binlog", GLOBAL, UNSIGNED, 1L),
          readOnly("basedir", GLOBAL, TEXT, "/"),
          readOnly("socket", GLOBAL, TEXT, ""));

  private CompatibilityVariables() {}

  private static String systemTimeZone() {
    return TimeZone.getDefault().getDisplayName(false, TimeZone.SHORT, Locale.ROOT);
  }
}
