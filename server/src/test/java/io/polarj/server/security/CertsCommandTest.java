package io.polarj.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.platform.net.tls.Pem;
import io.polarj.server.config.CtrlKeys;
import io.polarj.server.config.Settings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** {@code polarj certs}, and the settings that its files give a host. */
final class CertsCommandTest {
  @TempDir Path root;

  private void certs(String... arguments) {
    CertsCommand command = new CertsCommand();
    new CommandLine(command)
        .setOut(new PrintWriter(Writer.nullWriter()))
        .parseArgs(
            Stream.concat(Stream.of("--dir", root.resolve("ca").toString()), Stream.of(arguments))
                .toArray(String[]::new));
    command.run();
  }

  private X509Certificate certificate(String host) throws IOException {
    return Pem.read(root.resolve("ca").resolve(host).resolve("host.pem")).certificates().getFirst();
  }

  private Settings settings(String text) throws IOException {
    PrivateFiles.write(root.resolve(Settings.FILE), text);
    return Settings.read(root);
  }

  @Test
  void everyFileIsPrivateAndNoHostGetsTheKeyOfTheAuthority() throws IOException {
    certs("a", "b");
    try (Stream<Path> files = Files.walk(root.resolve("ca"))) {
      for (Path file : files.toList()) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
            .as("%s", file)
            .endsWith("------");
      }
    }
    assertThat(root.resolve("ca/a").toFile().list())
        .containsExactlyInAnyOrder("ca.pem", "host.pem", "secrets.conf");
    assertThat(root.resolve("ca/a/ca.pem")).content().doesNotContain("PRIVATE");
  }

  @Test
  void aRenewalChangesOnlyTheKeysAndTheValidity() throws Exception {
    certs("--days", "2", "a=10.0.0.1,db.example,fd00::1", "b");
    X509Certificate before = certificate("a");
    String secrets = Files.readString(root.resolve("ca/b/secrets.conf"));
    certs();
    assertThat(certificate("a").getSubjectAlternativeNames())
        .contains(
            List.of(7, "10.0.0.1"), List.of(2, "db.example"), List.of(2, "a"), List.of(2, "b"))
        .containsExactlyElementsOf(before.getSubjectAlternativeNames());
    assertThat(certificate("a").getPublicKey()).isNotEqualTo(before.getPublicKey());
    assertThat(certificate("a").getNotAfter()).isAfter(before.getNotAfter());
    assertThat(root.resolve("ca/a/secrets.conf")).hasContent(secrets);
    new MutualTls(root.resolve("ca/b"))
        .trust()
        .checkClientTrusted(new X509Certificate[] {before}, "UNKNOWN");
  }

  @Test
  void invalidArgumentsCreateNothing() {
    assertThatThrownBy(this::certs).hasMessageContaining("there is no authority");
    assertThatThrownBy(() -> certs("a", "../b")).hasMessageContaining("not a host name");
    assertThatThrownBy(() -> certs("ca.pem")).hasMessageContaining("not a host name");
    assertThatThrownBy(() -> certs("a=10.0.0.1:3406")).hasMessageContaining("IP address");
    assertThatThrownBy(() -> certs("a", "a=b")).hasMessageContaining("named twice");
    assertThatThrownBy(() -> certs("--days", "0", "a")).hasMessageContaining("--days");
    assertThat(root).isEmptyDirectory();
  }

  @Test
  void aLostKeyDoesNotSilentlyStartANewAuthority() throws IOException {
    certs("a");
    Files.delete(root.resolve("ca/authority.pem"));
    assertThatThrownBy(() -> certs("a")).hasMessageContaining("authority.pem is missing");
  }

  @Test
  void theFilesCloseAClusterUnlessItsSettingsOpenItAgain() throws IOException {
    assertThatThrownBy(() -> ClusterSecurity.requireClosed(settings("")))
        .hasMessageContaining("needs certificates");
    certs("a");
    Files.move(root.resolve("ca/a"), root.resolve("security"));
    Settings closed = settings("user.root.password =\nctrl.http.token =");
    ClusterSecurity.requireClosed(closed);
    assertThat(closed.users().get("root")).hasSize(32);
    assertThat(closed.listing()).doesNotContain(closed.get(CtrlKeys.CTRL_HTTP_TOKEN));
    assertThat(settings("user.root.password = own").users()).containsEntry("root", "own");
    assertThatThrownBy(() -> ClusterSecurity.requireClosed(settings("user.app.password =")))
        .hasMessageContaining("a password for app");

    Files.delete(root.resolve("security/secrets.conf"));
    assertThatThrownBy(() -> ClusterSecurity.requireClosed(settings("user.root.password = own")))
        .hasMessageContaining("ctrl.http.token");
    assertThatThrownBy(() -> ClusterSecurity.requireClosed(settings("ctrl.http.token = 12345678")))
        .hasMessageContaining("a password for root");
    assertThatThrownBy(() -> AdminPort.requireToken("0.0.0.0", settings("")))
        .hasMessageContaining("needs a token off loopback");
    assertThatThrownBy(() -> ClusterSecurity.tls(settings("security.directory = elsewhere")))
        .hasMessageContaining("elsewhere/host.pem is missing");
  }
}
