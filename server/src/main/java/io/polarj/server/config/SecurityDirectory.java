package io.polarj.server.config;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The directory with a host's certificates, and with the secrets that all hosts share. */
public final class SecurityDirectory {
  public static final String DEFAULT_NAME = "security";
  public static final String SECRETS_FILE = "secrets.conf";

  private SecurityDirectory() {}

  /** The directory that the settings name, or else the default one if it exists. */
  static Optional<Path> locate(Path dataDirectory, SettingValues values) {
    String named = values.get(ProcessKeys.SECURITY_DIRECTORY);
    Path directory = dataDirectory.resolve(named.isEmpty() ? DEFAULT_NAME : named);
    return Optional.of(directory.toAbsolutePath().normalize())
        .filter(path -> !named.isEmpty() || !Files.notExists(path));
  }

  /**
   * Adds the directory's absolute path and its secrets to the assignments of the settings file. An
   * empty value there does not override a secret.
   */
  static List<Assignment> merge(Path directory, List<Assignment> configured) throws IOException {
    List<Assignment> merged = new ArrayList<>(configured);
    String key = ProcessKeys.SECURITY_DIRECTORY.name();
    merged.removeIf(each -> each.key().equalsIgnoreCase(key));
    merged.add(new Assignment(directory.toString(), key, directory.toString(), ""));
    Path secrets = directory.resolve(SECRETS_FILE);
    if (Files.exists(secrets)) {
      for (Assignment secret : SettingsFile.read(secrets)) {
        merged.removeIf(each -> each.hasKeyOf(secret) && each.value().isEmpty());
        if (merged.stream().noneMatch(secret::hasKeyOf)) {
          merged.add(secret);
        }
      }
    }
    return merged;
  }
}
