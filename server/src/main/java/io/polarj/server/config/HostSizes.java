package io.polarj.server.config;

import static java.util.stream.Collectors.joining;

import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/**
 * The defaults that a start has chosen for a dedicated host. They are stored in the data directory
 * for the roles and tools, and that file also marks the host as dedicated.
 *
 * @param texts the values by key, spelled as in the settings file
 */
@NullMarked
public record HostSizes(Map<String, String> texts) {
  public static final String FILE = "sizes.conf";
  public static final HostSizes NONE = new HostSizes(Map.of());

  private static final String HEADER =
      "# Defaults for this dedicated host, replaced at every start. Settings override them.\n";

  public static boolean isDedicated(Path data) {
    return Files.exists(data.resolve(FILE));
  }

  /** Whether a new host of a multi-host cluster is dedicated. A container has its own sizing. */
  public static boolean dedicatesNewHosts() {
    return !MemoryLimit.REQUESTED;
  }

  static HostSizes read(Path data) {
    try {
      List<Assignment> stored = SettingsFile.readIfPresent(data.resolve(FILE));
      SettingValues values = new SettingValues(stored);
      Map<String, String> texts = new LinkedHashMap<>();
      Keys.all().stream()
          .filter(values::isGiven)
          .forEach(setting -> texts.put(setting.name(), values.text(setting)));
      return new HostSizes(texts);
    } catch (IOException | StartException e) {
      throw new StartException(
          "%s is damaged (%s); empty the file, and the next start chooses the sizes again"
              .formatted(data.resolve(FILE), e.getMessage()),
          e);
    }
  }

  /** Writes nothing if the sizes are unchanged, so that a full disk does not matter then. */
  public void store(Path data) throws IOException {
    if (!isDedicated(data) || !equals(read(data))) {
      PrivateFiles.write(data.resolve(FILE), HEADER + lines(""));
    }
  }

  public static void remove(Path data) throws IOException {
    Files.deleteIfExists(data.resolve(FILE));
  }

  /** One assignment per line. */
  public String lines(String indent) {
    return texts.entrySet().stream()
        .map(size -> indent + size.getKey() + " = " + size.getValue() + "\n")
        .collect(joining());
  }
}
