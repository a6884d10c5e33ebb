package io.polarj.server.setup;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.server.config.BackupKeys;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.ConfigurationException;
import io.polarj.server.config.Host;
import io.polarj.server.config.HostSizes;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.SecurityDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.TopologyFile;
import io.polarj.server.config.VolumeKeys;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A host's data directory before its first start, with its systemd unit and the script that
 * installs both.
 *
 * @param files the text of the unit and the script, by name
 */
record Bundle(Path directory, TopologyFile topology, Host host, Map<String, String> files) {
  private static final String UNIT = "polarj.service";
  private static final String SCRIPT = "install";

  /** Validates the host's settings and paths, and writes nothing. */
  static Bundle of(Path directory, TopologyFile topology, Host host, Installation installation) {
    topology.identity(host.name()).requireMatches(directory);
    Settings settings = Settings.read(directory, topology, host.name());
    Path data = installation.data();
    List<Path> local = new ArrayList<>(host.disks().values());
    local.add(Path.of(settings.get(VolumeKeys.DISK_WAL_DIRECTORY)));
    local.add(settings.spillDirectory(data));
    local.add(settings.switchSocket(data).getParent());
    Stream.of(BackupKeys.BACKUP_ARCHIVE, BackupKeys.BACKUP_TARGET)
        .map(settings::get)
        .filter(target -> !target.contains("://"))
        .forEach(target -> local.add(Path.of(target)));
    String outside =
        local.stream()
            .filter(Objects::nonNull)
            .map(path -> data.resolve(path).normalize())
            .filter(path -> !path.startsWith(data))
            .map(Installation::plain)
            .distinct()
            .collect(Collectors.joining(" "));
    String writable = (Installation.plain(data) + " " + outside).strip();
    String home = Installation.plain(installation.home());
    Map<String, String> values =
        Map.of(
            "@HOST@",
            host.name(),
            "@HOME@",
            home,
            "@DATA@",
            Installation.plain(data),
            "@DIRECTORIES@",
            outside,
            "@DISKS@",
            diskDirectories(host, data),
            "@WRITABLE@",
            writable,
            "@MOUNTS@",
            home + " " + writable,
            "@CONFIGURATION_ERROR@",
            "" + ConfigurationException.EXIT_CODE);
    return new Bundle(
        directory, topology, host, Map.of(UNIT, fill(UNIT, values), SCRIPT, fill(SCRIPT, values)));
  }

  private static String diskDirectories(Host host, Path data) {
    return host.disks().entrySet().stream()
        .map(disk -> KnownDisks.diskFile(data.resolve(disk.getValue()), disk.getKey()).getParent())
        .map(Installation::plain)
        .collect(Collectors.joining(" "));
  }

  private static String fill(String template, Map<String, String> values) {
    try (InputStream in = Bundle.class.getResourceAsStream(template)) {
      return Pattern.compile("@[A-Z_]+@")
          .matcher(new String(in.readAllBytes(), StandardCharsets.UTF_8))
          .replaceAll(name -> Matcher.quoteReplacement(values.get(name.group())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** {@code certificates} is the directory that the authority has issued for the host. */
  void write(Path certificates, boolean dedicated) throws IOException {
    Path security =
        PrivateFiles.createDirectories(directory.resolve(SecurityDirectory.DEFAULT_NAME));
    for (String name :
        List.of(MutualTls.AUTHORITY_FILE, MutualTls.HOST_FILE, SecurityDirectory.SECRETS_FILE)) {
      PrivateFiles.write(security.resolve(name), Files.readString(certificates.resolve(name)));
    }
    for (Map.Entry<String, String> file : files.entrySet()) {
      PrivateFiles.write(directory.resolve(file.getKey()), file.getValue());
    }
    Files.setPosixFilePermissions(directory.resolve(SCRIPT), PrivateFiles.DIRECTORY_MODE.value());
    if (dedicated && Files.notExists(directory.resolve(ClusterIdentity.FILE))) {
      HostSizes.NONE.store(directory); // The host's start chooses them.
    }
    topology.copyTo(directory);
    ClusterIdentity identity = topology.identity(host.name());
    // An identity without this record would mean that the host has had disks.
    new KnownDisks(directory, identity).startRecord(List.of());
    identity.write(directory);
  }
}
