package io.polarj.server.setup;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.Properties;

/** Where the hosts keep the package and their data. Later runs of {@code init} remember it. */
record Installation(Path home, Path data) {
  static final String FILE = "init.properties";

  static Installation read(Path directory, Optional<Path> home, Optional<Path> data)
      throws IOException {
    Properties stored = new Properties();
    if (Files.exists(directory.resolve(FILE))) {
      stored.load(new StringReader(Files.readString(directory.resolve(FILE))));
    }
    return new Installation(
        home.orElse(Path.of(stored.getProperty("home", "/opt/polarj"))),
        data.orElse(Path.of(stored.getProperty("data", "/var/lib/polarj"))));
  }

  void write(Path directory) throws IOException {
    PrivateFiles.write(
        directory.resolve(FILE), "home=" + plain(home) + "\ndata=" + plain(data) + "\n");
  }

  /** Returns a path that needs no quoting in a unit, a shell script or a properties file. */
  static String plain(Path path) {
    if (!path.toString().matches("/[\\w./+:,=-]+")) {
      throw new StartException(
          "'" + path + "' must be an absolute path of letters, digits and . _ - + : , =");
    }
    return path.normalize().toString();
  }
}
