package io.polarj.server.config;

import static java.util.stream.Collectors.joining;

import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * The settings that a container gets from outside its volume. Each start stores them in the data
 * directory, where they override {@link Settings#FILE}, so that tools and branches see them too.
 */
@NullMarked
public final class ContainerSettings {
  public static final String FILE = "container.conf";

  private static final Pattern SYNTAX = Pattern.compile("[\\p{Cntrl} \\\\\"'#;!=:]");

  private final Path data;
  private final Path file;
  private final List<Assignment> ofVolume;
  private final List<Assignment> own = new ArrayList<>();

  /** Begins with the content of {@code mounted}, if that file exists. */
  public ContainerSettings(Path data, Path mounted) throws IOException {
    this.data = data;
    file = data.resolve(FILE);
    ofVolume = SettingsFile.readIfPresent(data.resolve(Settings.FILE));
    own.addAll(SettingsFile.readIfPresent(mounted));
  }

  /** {@code origin} names the variable or option in messages. */
  public void set(String origin, String key, String value) {
    if (!value.equals(value.strip())) {
      throw new StartException(origin + " begins or ends with white space; remove it");
    }
    Assignment next = new Assignment(origin, key, value, escape(key) + " = " + escape(value));
    own.removeIf(next::hasKeyOf);
    own.add(next);
  }

  private static String escape(String text) {
    return SYNTAX.matcher(text).replaceAll(c -> "\\\\u%04x".formatted((int) c.group().charAt(0)));
  }

  public void setDefault(Setting<?> setting, String value) {
    if (!new SettingValues(all()).isGiven(setting)) {
      set("the image", setting.name(), value);
    }
  }

  /** Root's password in the previous start's file, or an empty string. */
  public String storedRootPassword() throws IOException {
    return SettingsFile.readIfPresent(file).stream()
        .filter(stored -> SettingValues.canonical(stored.key()).equals("user.root.password"))
        .map(Assignment::value)
        .reduce("", (_, last) -> last);
  }

  /** Validates and returns what {@link Settings#read} will return after {@link #store}. */
  public Settings effective() throws IOException {
    return Settings.withSecrets(data, all(), new ArrayList<>());
  }

  private List<Assignment> all() {
    return Stream.concat(ofVolume.stream(), own.stream()).toList();
  }

  /** Writes nothing if the settings are unchanged, so that a full disk does not matter then. */
  public void store() throws IOException {
    String header = "# Replaced at every start of the container.\n";
    String text = own.stream().map(Assignment::source).collect(joining("\n\n", header, "\n"));
    if (Files.notExists(file) || !SettingsFile.text(file).equals(text)) {
      PrivateFiles.write(file, text);
    }
  }
}
