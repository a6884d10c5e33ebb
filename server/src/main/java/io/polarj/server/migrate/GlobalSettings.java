package io.polarj.server.migrate;

import com.google.common.base.Splitter;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Reports the global variables with which an application behaves differently in PolarJ. It changes
 * none of them, because they also affect the cluster's other databases.
 */
final class GlobalSettings {
  private static final List<String> SETTABLE =
      List.of(
          "activate_all_roles_on_login",
          "auto_increment_increment",
          "auto_increment_offset",
          "autocommit",
          "block_encryption_mode",
          "character_set_server",
          "collation_server",
          "completion_type",
          "default_password_lifetime",
          "default_week_format",
          "div_precision_increment",
          "event_scheduler",
          "explicit_defaults_for_timestamp",
          "foreign_key_checks",
          "group_concat_max_len",
          "init_connect",
          "innodb_ft_enable_stopword",
          "innodb_lock_wait_timeout",
          "interactive_timeout",
          "lc_time_names",
          "lock_wait_timeout",
          "max_execution_time",
          "max_join_size",
          "max_user_connections",
          "require_secure_transport",
          "restrict_fk_on_non_standard_key",
          "sql_auto_is_null",
          "sql_generate_invisible_primary_key",
          "sql_notes",
          "sql_require_primary_key",
          "sql_safe_updates",
          "sql_select_limit",
          "transaction_isolation",
          "transaction_read_only",
          "wait_timeout");

  /** Settable too, and harmless where PolarJ's value is higher. */
  private static final List<String> LIMITS =
      List.of(
          "cte_max_recursion_depth",
          "max_allowed_packet",
          "max_connections",
          "max_prepared_stmt_count",
          "max_sp_recursion_depth",
          "net_read_timeout",
          "net_write_timeout");

  /** PolarJ accepts only its own value. */
  private static final List<String> FIXED =
      List.of(
          "automatic_sp_privileges",
          "check_proxy_users",
          "default_collation_for_utf8mb4",
          "default_table_encryption",
          "innodb_autoinc_lock_mode",
          "innodb_ft_max_token_size",
          "innodb_ft_min_token_size",
          "innodb_ft_server_stopword_table",
          "innodb_ft_user_stopword_table",
          "innodb_rollback_on_timeout",
          "innodb_snapshot_isolation",
          "idle_transaction_timeout",
          "lc_messages",
          "ngram_token_size",
          "default_regex_flags",
          "partial_revokes",
          "password_history",
          "password_require_current",
          "password_reuse_interval",
          "xa_detach_on_prepare");

  private static final Map<String, String> MARIADB_NAMES =
      Map.of(
          "tx_isolation",
          "transaction_isolation",
          "tx_read_only",
          "transaction_read_only",
          "max_recursive_iterations",
          "cte_max_recursion_depth");

  private final Client source;
  private final Client target;
  private final Findings findings;
  private final Map<String, String> there;
  private final Map<String, String> here;

  GlobalSettings(Client source, Client target, Findings findings) {
    this.source = source;
    this.target = target;
    this.findings = findings;
    there = read(source);
    here = read(target);
  }

  /** The variables under MySQL's names, with values that PolarJ would print. */
  static Map<String, String> read(Client server) {
    Map<String, String> values = new HashMap<>();
    for (Map<String, String> row : server.query("SHOW GLOBAL VARIABLES")) {
      String name = row.get("Variable_name");
      String value = Objects.toString(row.get("Value"), "");
      values.put(
          MARIADB_NAMES.getOrDefault(name, name),
          value.equals(Long.toUnsignedString(-1)) ? Long.toString(Long.MAX_VALUE) : value);
    }
    values.replace("event_scheduler", "DISABLED", "OFF");
    if (values.containsKey("max_statement_time")) {
      values.put(
          "max_execution_time",
          new BigDecimal(values.get("max_statement_time"))
              .movePointRight(3)
              .toBigInteger()
              .toString());
    }
    return values;
  }

  /** MariaDB's ANSI lacks ONLY_FULL_GROUP_BY. The other modes that it implies are listed too. */
  static String portableModes(String modes) {
    return modes.contains("ONLY_FULL_GROUP_BY") ? modes : modes.replaceFirst(",ANSI\\b", "");
  }

  void report() {
    reportTimeZone();
    reportSqlMode();
    Stream.concat(
            SETTABLE.stream().filter(this::differs),
            LIMITS.stream()
                .filter(this::differs)
                .filter(name -> Long.parseLong(there.get(name)) > Long.parseLong(here.get(name))))
        .forEach(name -> suggest(name, there.get(name)));
    FIXED.stream()
        .filter(this::differs)
        .forEach(name -> unsupported(name + " = " + Client.quote(there.get(name))));
  }

  /** A variable that PolarJ lacks is off there. */
  private boolean differs(String name) {
    String value = there.get(name);
    return value != null
        && !(here.containsKey(name) ? value.equals(here.get(name)) : value.matches("|0|OFF"));
  }

  private void reportTimeZone() {
    String zone = there.get("time_zone");
    ZoneSamples offsets = ZoneSamples.of(source, zone);
    if (!offsets.equals(ZoneSamples.of(target, here.get("time_zone")))) {
      suggest("time_zone", zone.equals("SYSTEM") ? offsets.nearestZone() : zone);
    }
  }

  private void reportSqlMode() {
    List<String> accepted = new ArrayList<>();
    for (String mode :
        Splitter.on(',').omitEmptyStrings().split(portableModes(there.get("sql_mode")))) {
      if (target.refusal("SET sql_mode = " + Client.quote(mode)).isEmpty()) {
        accepted.add(mode);
      } else {
        unsupported("the sql_mode " + mode);
      }
    }
    target.execute("SET sql_mode = " + Client.quote(String.join(",", accepted)));
    String modes = target.value("SELECT @@sql_mode");
    target.execute(SchemaCopy.DEFAULT_SETTINGS);
    suggest("sql_mode", modes);
  }

  private void suggest(String name, String value) {
    if (!value.equals(here.get(name))) {
      findings.warning(
          "%1$s differs from the source's; in PolarJ, run SET PERSIST %1$s = %2$s"
              .formatted(name, value.matches("\\d+") ? value : Client.quote(value)));
    }
  }

  private void unsupported(String setting) {
    findings.warning(
        "the source has "
            + setting
            + ", which PolarJ cannot take over; check that the application works without it");
  }
}
