package io.polarj.server.config;

import io.polarj.platform.disk.PrivateFiles;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Properties;

/**
 * The options of the last {@code polarj up} that succeeded on one host. They are the next one's
 * defaults.
 */
public record UpOptions(int port, int readers, boolean processes) {
  public static final UpOptions DEFAULTS = new UpOptions(3406, 2, false);

  private static final String FILE = "up.properties";

  public static UpOptions read(Path data) {
    Path file = data.resolve(FILE);
    Properties stored = new Properties();
    if (!Files.isDirectory(data)) {
      return DEFAULTS;
    }
    try (Reader in = Files.newBufferedReader(file)) {
      stored.load(in);
      return new UpOptions(
          Integer.parseInt(stored.getProperty("port")),
          Integer.parseInt(stored.getProperty("readers")),
          Boolean.parseBoolean(stored.getProperty("processes")));
    } catch (NoSuchFileException _) {
      return DEFAULTS;
    } catch (IOException | IllegalArgumentException e) {
      throw new StartException(
          "cannot read " + file + " (" + e + "); delete it to use the default options", e);
    }
  }

  /** Writes nothing if the options are unchanged, so that a full disk does not matter then. */
  public void remember(Path data) throws IOException {
    if (!equals(read(data))) {
      PrivateFiles.write(
          data.resolve(FILE),
          "port=" + port + "\nreaders=" + readers + "\nprocesses=" + processes + "\n");
    }
  }
}
