package io.polarj.server.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.net.tls.Pem;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@NullMarked
final class GeneratedCertificateTest {
  private static final List<String> NAMES = List.of("db.example", "10.0.0.1", "::1");

  @ParameterizedTest
  @CsvSource({
    "new, true, true",
    "new, false, false",
    "always, false, true",
    "never, true, false",
  })
  void anExistingClusterChangesOnlyOnRequest(
      String setting, boolean newCluster, boolean offered, @TempDir Path data) throws IOException {
    Files.writeString(data.resolve(Settings.FILE), "tls.generate = " + setting);
    GeneratedCertificate.prepare(Settings.read(data), newCluster);
    assertThat(SqlTls.forClients(Settings.read(data)) != null).isEqualTo(offered);
    assertThat(Files.exists(data.resolve("tls"))).isEqualTo(offered);
  }

  @Test
  void renewalsKeepTheAuthority(@TempDir Path tls) throws Exception {
    Instant now = Instant.now();
    X509Certificate first = update(tls, NAMES, now);
    String authority = Files.readString(tls.resolve("ca.pem"));
    assertThat(authority).doesNotContain("PRIVATE");
    assertThat(update(tls, NAMES, now.plus(Duration.ofDays(7 * 365)))).isEqualTo(first);

    X509Certificate aged = update(tls, NAMES, now.plus(Duration.ofDays(9 * 365)));
    assertThat(aged).isNotEqualTo(first);
    X509Certificate renamed = update(tls, List.of("other.example"), now);
    assertThat(renamed.getSubjectAlternativeNames()).contains(List.of(2, "other.example"));
    Files.writeString(tls.resolve("server.pem"), "damaged");
    assertThat(update(tls, List.of("other.example"), now)).isNotEqualTo(renamed);
    assertThat(tls.resolve("ca.pem")).hasContent(authority);

    Files.delete(tls.resolve("authority.pem"));
    update(tls, List.of("other.example"), now);
    assertThat(Files.readString(tls.resolve("ca.pem"))).isNotEqualTo(authority);
  }

  @Test
  void keysThatOthersCanReadAreClosedAgain(@TempDir Path tls) throws Exception {
    X509Certificate first = update(tls, NAMES, Instant.now());
    List<Path> keys = List.of(tls.resolve("server.pem"), tls.resolve("authority.pem"));
    for (Path key : keys) {
      Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-rw----"));
    }
    assertThat(update(tls, NAMES, Instant.now())).isEqualTo(first);
    for (Path key : keys) {
      assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(key)))
          .isEqualTo("rw-------");
    }
  }

  @Test
  void aDamagedAuthorityStopsOnlyAClusterWithoutCertificate(@TempDir Path tls) throws Exception {
    X509Certificate first = update(tls, NAMES, Instant.now());
    Files.writeString(tls.resolve("authority.pem"), "damaged");
    assertThat(update(tls, List.of("other.example"), Instant.now())).isEqualTo(first);
    Files.delete(tls.resolve("server.pem"));
    assertThatThrownBy(() -> update(tls, NAMES, Instant.now()))
        .isInstanceOf(StartException.class)
        .hasMessageContainingAll("authority.pem", "Delete the files");
  }

  /** Returns the server's certificate, which the published authority must have signed. */
  private static X509Certificate update(Path tls, List<String> names, Instant now)
      throws IOException, GeneralSecurityException {
    new GeneratedCertificate(tls).update(names, now);
    X509Certificate server = Pem.read(tls.resolve("server.pem")).certificates().getFirst();
    server.verify(Pem.read(tls.resolve("ca.pem")).certificates().getFirst().getPublicKey());
    return server;
  }
}
