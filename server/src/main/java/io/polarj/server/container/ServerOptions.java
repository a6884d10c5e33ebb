package io.polarj.server.container;

import io.polarj.server.config.BinlogKeys;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ConfigurationException;
import io.polarj.server.config.DatabaseKeys;
import io.polarj.server.config.Keys;
import io.polarj.sql.metadata.variable.VariableCatalog;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * A container's arguments, divided into settings and global variables. Only the order of an
 * option's repetitions matters.
 */
@NullMarked
record ServerOptions(Map<String, MysqldOption> settings, VariableOptions variables) {
  static ServerOptions parse(List<String> arguments, Consumer<String> out) {
    Map<String, MysqldOption> settings = new TreeMap<>();
    Map<String, MysqldOption> variables = new TreeMap<>();
    for (MysqldOption given : MysqldOption.parse(arguments, ServerOptions::isKnown)) {
      MysqldOption option = translate(given, out);
      if (isSetting(option.name()) || (option.name().contains(".") && !option.loose())) {
        add(option, settings);
      } else if (VariableCatalog.find(option.name()).isPresent()) {
        add(option, variables);
      } else {
        ForeignOptions.handle(option, "it is no variable, and not in `polarj settings`", out);
      }
    }
    MysqldOption tls = settings.get(ClientKeys.TLS_GENERATE.name());
    if (tls != null
        && tls.has("never")
        && settings.containsKey(ClientKeys.TLS_CERTIFICATE.name())) {
      tls.warn("has no effect: the given certificate turns TLS on", out);
    }
    // mysqld has its binary log on by default, and PolarJ has GTIDs only with the log.
    MysqldOption gtids = variables.get("gtid_mode");
    if (gtids != null && gtids.has("ON")) {
      settings.putIfAbsent(BinlogKeys.BINLOG.name(), gtids.as(BinlogKeys.BINLOG.name(), "ON"));
    }
    return new ServerOptions(settings, new VariableOptions(List.copyOf(variables.values()), out));
  }

  private static boolean isKnown(String name) {
    return isSetting(name) || VariableCatalog.find(name).isPresent() || ForeignOptions.knows(name);
  }

  private static boolean isSetting(String name) {
    return name.startsWith("user.")
        || Keys.all().stream().anyMatch(key -> key.name().equalsIgnoreCase(name));
  }

  /** Two names of one option, such as --binlog and --log-bin, must agree. */
  private static void add(MysqldOption option, Map<String, MysqldOption> options) {
    MysqldOption other = options.put(option.name(), option);
    if (other != null && !other.has(option.value())) {
      throw new ConfigurationException(
          "%s contradicts %s; remove one".formatted(option.spelling(), other.spelling()));
    }
  }

  /** Replaces an option of mysqld by the setting or variable that has its effect. */
  private static MysqldOption translate(MysqldOption option, Consumer<String> out) {
    String value = option.value();
    return switch (option.name()) {
      case "authentication_policy" ->
          option.as(ClientKeys.AUTHENTICATION.name(), value.replaceAll("^\\*:|,+$", ""));
      case "bind_address" ->
          option.as(ClientKeys.MYSQL_HOST.name(), value.equals("*") ? "0.0.0.0" : value);
      case "default_authentication_plugin" -> option.as(ClientKeys.AUTHENTICATION.name(), value);
      case "default_time_zone" -> option.as("time_zone", value);
      case "expire_logs_days" ->
          option.as(
              "binlog_expire_logs_seconds",
              value.matches("\\d{1,9}") ? String.valueOf(Long.parseLong(value) * 86_400) : value);
      case "innodb_buffer_pool_size" -> option.as(DatabaseKeys.BUFFER_POOL_SIZE.name(), value);
      case "log_bin" -> {
        if (Stream.of("", "ON", "OFF").noneMatch(option::has)) {
          option.warn("turns the binary log on, but does not name its files", out);
        }
        yield option.as(BinlogKeys.BINLOG.name(), option.has("OFF") ? "OFF" : "ON");
      }
      case "max_connections" -> option.as(ClientKeys.MAX_CONNECTIONS.name(), value);
      case "secure_file_priv" ->
          option.as(ClientKeys.SECURE_FILE_PRIV.name(), option.has("NULL") ? "off" : value);
      case "ssl", "auto_generate_certs" ->
          option.as(
              ClientKeys.TLS_GENERATE.name(),
              option.has("ON") ? "always" : option.has("OFF") ? "never" : value);
      case "ssl_ca" -> option.as(ClientKeys.TLS_CLIENT_CA.name(), value);
      case "ssl_cert" -> option.as(ClientKeys.TLS_CERTIFICATE.name(), value);
      case "ssl_key" -> option.as(ClientKeys.TLS_KEY.name(), value);
      default -> option;
    };
  }
}
