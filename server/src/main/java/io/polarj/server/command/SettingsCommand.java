package io.polarj.server.command;

import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code polarj settings}: all settings, in the form of the settings file. */
@Command(
    name = "settings",
    mixinStandardHelpOptions = true,
    description = "Print all settings with their defaults, or check a settings file.")
public final class SettingsCommand implements Runnable {
  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Check DIR/polarj.conf and print its values instead of the defaults.")
  private Path data;

  @Override
  public void run() {
    if (data != null && !Files.isDirectory(data)) {
      throw new StartException(data + " is not a directory; --data names the data directory");
    }
    Settings settings = data == null ? Settings.defaults() : Settings.read(data);
    System.out.print(settings.listing());
    settings.warnings().forEach(warning -> System.err.println("warning: " + warning));
  }
}
