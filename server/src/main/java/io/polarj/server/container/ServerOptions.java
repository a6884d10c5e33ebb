package io.polarj.server.container;

import io.polarj.platform.disk.ByteSize;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.ConfigurationException;
import io.polarj.server.config.DatabaseKeys;
import io.polarj.server.config.Keys;
import io.polarj.server.config.Setting;
import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** A container's {@code --NAME=VALUE} arguments: settings, and global variables as for mysqld. */
@NullMarked
record ServerOptions(Map<String, String> settings, Map<String, String> variables) {
  private static final Pattern OPTION = Pattern.compile("(?s)--([\\w.-]+)(?:=(.*))?");

  private static final Map<String, Setting<?>> MYSQLD_NAMES =
      Map.of(
          "bind_address", ClientKeys.MYSQL_HOST,
          "default_authentication_plugin", ClientKeys.AUTHENTICATION,
          "innodb_buffer_pool_size", DatabaseKeys.BUFFER_POOL_SIZE,
          "max_connections", ClientKeys.MAX_CONNECTIONS,
          "secure_file_priv", ClientKeys.SECURE_FILE_PRIV);

  static ServerOptions parse(List<String> arguments) {
    ServerOptions options = new ServerOptions(new LinkedHashMap<>(), new LinkedHashMap<>());
    for (String argument : arguments) {
      Matcher option = OPTION.matcher(argument);
      if (!option.matches()) {
        throw new ConfigurationException("'" + argument + "' must have the form --NAME=VALUE");
      }
      String name = option.group(1);
      String value = option.group(2) == null ? "on" : option.group(2);
      String variable = name.replace('-', '_').replace("default_time_zone", "time_zone");
      if (name.contains(".") || Keys.all().stream().anyMatch(key -> key.name().equals(name))) {
        options.settings.put(name, value);
      } else if (MYSQLD_NAMES.containsKey(variable)) {
        options.settings.put(MYSQLD_NAMES.get(variable).name(), value);
      } else {
        options.variables.put(variable, value);
      }
    }
    return options;
  }

  void setVariables(Connection root) {
    variables.forEach((name, value) -> {
      try (PreparedStatement set = root.prepareStatement("SET GLOBAL `" + name + "` = ?")) {
        set.setObject(1, typed(value));
        set.execute();
      } catch (SQLException | IllegalArgumentException e) {
        throw new ConfigurationException(
            "cannot apply --%s: %s; remove it, or use one of `polarj settings`"
                .formatted(name, e.getMessage()));
      }
    });
  }

  private static Object typed(String value) {
    if (value.matches("(?i)\\d+[KMGT]")) {
      return ByteSize.parse(value);
    }
    return value.matches("-?\\d+(\\.\\d+)?") ? new BigDecimal(value) : value;
  }
}
