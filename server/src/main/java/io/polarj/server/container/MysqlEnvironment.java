package io.polarj.server.container;

import io.polarj.server.config.ConfigurationException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The MySQL image's environment variables. An empty variable counts as unset. */
@NullMarked
final class MysqlEnvironment {
  /** With the suffix {@code _FILE}, each names a file that holds its value. */
  enum Variable {
    MYSQL_ROOT_PASSWORD,
    MYSQL_RANDOM_ROOT_PASSWORD,
    MYSQL_ALLOW_EMPTY_PASSWORD,
    MYSQL_ONETIME_PASSWORD,
    MYSQL_ROOT_HOST,
    MYSQL_DATABASE,
    MYSQL_USER,
    MYSQL_PASSWORD
  }

  private final Map<Variable, String> values = new EnumMap<>(Variable.class);

  MysqlEnvironment(Map<String, String> environment) {
    for (Variable variable : Variable.values()) {
      values.put(variable, resolve(variable.name(), environment));
    }
    if (!get(Variable.MYSQL_ROOT_HOST).matches("%?")) {
      throw new ConfigurationException(
          "MYSQL_ROOT_HOST must be %, because root can log in from any host;"
              + " use MYSQL_RANDOM_ROOT_PASSWORD and a restricted account instead");
    }
    if (isOn(Variable.MYSQL_ONETIME_PASSWORD)) {
      throw new ConfigurationException(
          "MYSQL_ONETIME_PASSWORD is not supported, because passwords do not expire; unset it");
    }
  }

  private static String resolve(String name, Map<String, String> environment) {
    String value = environment.getOrDefault(name, "");
    String file = environment.getOrDefault(name + "_FILE", "");
    if (file.isEmpty()) {
      return value;
    }
    if (!value.isEmpty()) {
      throw new ConfigurationException(
          "both %1$s and %1$s_FILE are set; unset one".formatted(name));
    }
    try {
      return Files.readString(Path.of(file)).replaceFirst("[\r\n]+\\z", "");
    } catch (IOException e) {
      throw new ConfigurationException(
          name + "_FILE must name a UTF-8 file that the container's user can read: " + e);
    }
  }

  String get(Variable variable) {
    return values.getOrDefault(variable, "");
  }

  /** The MySQL image takes even "no" for yes, which would open a database by mistake. */
  boolean isOn(Variable variable) {
    return !get(variable).matches("(?i)|0|no|false|off");
  }

  /** Gives a script the values, including those from files, which it must not read again. */
  void exportTo(Map<String, String> environment) {
    values.forEach((variable, value) -> {
      environment.put(variable.name(), value);
      environment.put(variable.name() + "_FILE", "");
    });
  }
}
