package io.polarj.pfs.mount;

import io.polarj.pfs.file.Errno;
import io.polarj.pfs.file.PfsException;
import io.polarj.pfs.polarswitch.ring.SwitchDaemon;
import io.polarj.platform.net.Address;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;

/**
 * Locates a cluster: its ID, its PolarCtrl, and the socket of this host's PolarSwitch daemon, which
 * is null if there is none.
 */
public record ClusterAddress(long clusterId, Address polarCtrl, Path polarSwitch) {
  private static final String FILE = "cluster.properties";
  private static final Path SOCKET = Path.of("polarswitch", "socket");

  public ClusterAddress(long clusterId, Address polarCtrl) {
    this(clusterId, polarCtrl, null);
  }

  /** Reads the address from a data directory that {@code polarj up} has created. */
  public static ClusterAddress ofDataDirectory(Path directory) throws IOException {
    Path file = directory.resolve(FILE);
    if (!Files.exists(file)) {
      throw new PfsException(
          Errno.ENOENT, "there is no cluster in " + directory + "; `polarj up` creates one");
    }
    Properties properties = new Properties();
    try (Reader reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
      properties.load(reader);
      return new ClusterAddress(
          Long.parseUnsignedLong(properties.getProperty("cluster.id"), 16),
          new Address(
              properties.getProperty("internal.host"),
              Integer.parseInt(properties.getProperty("internal.port"))),
          SwitchDaemon.alive(directory.resolve(SOCKET)) ? directory.resolve(SOCKET) : null);
    } catch (IllegalArgumentException | NullPointerException e) {
      throw new PfsException(Errno.EINVAL, file + " is damaged: " + e.getMessage(), e);
    }
  }
}
