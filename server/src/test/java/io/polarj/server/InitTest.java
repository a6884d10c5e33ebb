package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.server.backup.RestoredDatabase;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Host;
import io.polarj.server.config.HostSizes;
import io.polarj.server.config.KnownDisks;
import io.polarj.server.config.Settings;
import io.polarj.server.config.TopologyFile;
import io.polarj.server.security.ClusterSecurity;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("slow")
final class InitTest {
  private static final String HOSTS = "b=127.0.0.1 a=127.0.0.2 c=127.0.0.3 ";

  @TempDir Path root;

  private Tool init(String line) {
    return Tool.run(("init --dir " + root + " " + line).strip().split(" "));
  }

  @Test
  void eachBundleIsADataDirectoryWithoutTheAuthoritysKey() throws IOException {
    String printed = init(HOSTS + "--port 4000 --set volume.size=2G").done().out();
    assertThat(Path.of(printed.replaceFirst("(?s).*verify the hosts with (\\S+)\\.\n.*", "$1")))
        .content()
        .contains("BEGIN CERTIFICATE")
        .doesNotContain("PRIVATE KEY");
    for (String host : List.of("a", "b", "c")) {
      Path bundle = root.resolve(host);
      ClusterIdentity cluster = ClusterIdentity.read(bundle);
      assertThat(cluster.hosts().self().name()).isEqualTo(host);
      assertThat(cluster.hosts().self().roles()).containsExactlyInAnyOrder(Host.Role.values());
      assertThat(cluster.hosts().founder().name()).isEqualTo("b");
      assertThat(cluster.primaryPort()).isEqualTo(4000);
      Settings settings = Settings.read(bundle);
      ClusterSecurity.requireClosed(settings);
      assertThat(settings.warnings()).isEmpty();
      assertThat(settings.volumeBytes()).isEqualTo(2L << 30);
      assertThat(bundle.resolve("security")).isDirectoryNotContaining("glob:**/authority.pem");
      assertThat(Files.getPosixFilePermissions(bundle))
          .isEqualTo(PrivateFiles.DIRECTORY_MODE.value());
      new RestoredDatabase(bundle).requireUnused();
    }
    new KnownDisks(root.resolve("b"), ClusterIdentity.read(root.resolve("b"))).markKnown(101);
    assertThatThrownBy(new RestoredDatabase(root.resolve("b"))::requireUnused)
        .hasMessageContaining("is not empty");
  }

  @Test
  void hostsOfANewClusterAreDedicatedAndAnOlderClusterKeepsItsSizes() throws IOException {
    init(HOSTS).done();
    init("d=127.0.0.4").done();
    List<Path> bundles = Stream.of("a", "b", "c", "d").map(root::resolve).toList();
    assertThat(bundles).allMatch(HostSizes::isDedicated);

    for (Path bundle : bundles) {
      HostSizes.remove(bundle);
    }
    init("e=127.0.0.5").done();

    assertThat(bundles).noneMatch(HostSizes::isDedicated);
    assertThat(HostSizes.isDedicated(root.resolve("e"))).isFalse();
  }

  @Test
  void theUnitWaitsForAndMayWriteExactlyTheHostsDirectories() throws Exception {
    init(HOSTS + "--data /srv/db --disk /mnt/a --disk /mnt/b --set backup.archive=/nfs/backups")
        .done();
    init("").done(); // A second run remembers --data.
    assertThat(Files.readAllLines(root.resolve("a/polarj.service")))
        .contains(
            "RequiresMountsFor=/opt/polarj /srv/db /mnt/a /mnt/b /nfs/backups",
            "ReadWritePaths=/srv/db /mnt/a /mnt/b /nfs/backups",
            "ExecStart=/opt/polarj/bin/polarj up --data /srv/db",
            "RestartPreventExitStatus=78",
            "ProtectSystem=strict");
    Program.run("sh", "-n", root.resolve("a/install").toString());
  }

  @Test
  void installAllowsEmptyDisksOnlyWithReplace(@TempDir Path data, @TempDir Path disk)
      throws Exception {
    init(HOSTS + "--home " + Path.of("..").toRealPath() + " --data " + data + " --disk " + disk)
        .done();
    install();
    KnownDisks disks = new KnownDisks(data, ClusterIdentity.read(data));
    disks.markKnown(101);
    assertThat(disks.refusal(101).orElseThrow()).contains("install --replace");

    for (int run = 0; run < 2; run++) {
      assertThat(install("--replace")).contains("try-restart polarj", "enable --now polarj");
      assertThat(disks.refusal(101)).isEmpty();
      assertThat(disks.missing(101)).as("waits for a majority").isTrue();
    }
    assertThatThrownBy(() -> install("--replcae")).hasMessageContaining("usage");
  }

  /** Runs b's script with stand-ins for the programs that would change this machine. */
  private String install(String... options) throws Exception {
    String script =
        """
        id() { :; }; install() { :; }; sync() { :; }
        runuser() { shift 3; "$@"; }; systemctl() { echo "$@"; }
        . "$0"
        """;
    ProcessBuilder shell = new ProcessBuilder("sh", "-c", script, root + "/b/install");
    shell.command().addAll(List.of(options));
    return Program.run(shell);
  }

  @Test
  void anAddedHostJoinsTheSameClusterUnderAnUnusedId() throws IOException {
    init(HOSTS + "d=127.0.0.4").done();
    long clusterId = ClusterIdentity.read(root.resolve("a")).clusterId();
    Path topology = root.resolve(TopologyFile.FILE);
    Files.writeString(topology, Files.readString(topology).replaceFirst("\\[host d][^\\[]*", ""));
    init("e=127.0.0.5").done();
    ClusterIdentity added = ClusterIdentity.read(root.resolve("e"));
    assertThat(added.clusterId()).isEqualTo(clusterId);
    assertThat(added.hosts().self().id()).isEqualTo(5);
    assertThat(added.polarCtrlInstances()).hasSize(3);
    assertThat(ClusterIdentity.read(root.resolve("a")).hosts().running(Host.Role.STORAGE))
        .hasSize(4);
    assertThat(Settings.read(root.resolve("e")).users())
        .isEqualTo(Settings.read(root.resolve("a")).users());

    assertThat(init("a=127.0.0.9").err()).contains("already has the host a");
    assertThat(init("--set volume.size=2G").err()).contains("edit " + topology);
    Files.writeString(topology, "port = 5000\n" + Files.readString(topology));
    assertThat(init("").err()).contains("on port 3406", "on port 5000");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''| name at least three hosts",
        "a=127.0.0.1 b=127.0.0.2| at least 3 hosts",
        "HOSTS d| does not have the form HOST=ADDRESS",
        "HOSTS d=| is not a host name or an IP address",
        "HOSTS d=127.0.0.1| two hosts have the address",
        "HOSTS a=127.0.0.4| two hosts have the name",
        "HOSTS ca=127.0.0.4| is reserved",
        "HOSTS ../d=127.0.0.4| does not have the form",
        "HOSTS --port 70000| port",
        "HOSTS --set bufer.pool.size=1G| unknown setting",
        "HOSTS --set volume.size=1100M| a multiple of",
        "HOSTS --disk relative| must be an absolute path",
        "HOSTS --data /srv/100%| must be an absolute path",
      })
  void aMistakeIsRefusedBeforeAnythingIsWritten(String line, String message) {
    Tool refused = init(line.replace("HOSTS ", HOSTS));
    assertThat(refused.code()).isOne();
    assertThat(refused.err()).contains(message);
    assertThat(root).isEmptyDirectory();
  }

  @Test
  void onlyAConfigurationErrorHasTheExitCodeThatEndsRestarts() throws Exception {
    int port = TestPorts.freeBase();
    init(HOSTS + "--port " + port).done();
    Path bundle = root.resolve("b");
    assertThat(up(bundle, "--port", "1")).isEqualTo(78);
    try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThat(up(bundle)).as("a port that is taken").isOne();
      Files.writeString(bundle.resolve(Settings.FILE), "buffer.pool.size = much\n");
      assertThat(up(bundle, "--detach")).isEqualTo(78);
    }
  }

  private static int up(Path data, String... options) {
    return Tool.run(new String[] {"up", "--data", data.toString()}, options).code();
  }
}
