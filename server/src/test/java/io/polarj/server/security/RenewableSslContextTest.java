package io.polarj.server.security;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.platform.net.tls.MutualTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RenewableSslContextTest {
  @TempDir Path directory;

  @Test
  void aRenewalTakesEffectOnceBothFilesAreCopied() throws IOException {
    Path certificate = directory.resolve("certificate.pem");
    Path key = directory.resolve("key.pem");
    Files.copy(Files.copy(issue(10), certificate), key);
    RenewableSslContext context = new RenewableSslContext(certificate, key, null);
    Instant first = context.expiry();

    Path renewed = issue(100);
    Files.copy(renewed, certificate, REPLACE_EXISTING);
    assertThat(context.expiry()).as("the key is still the old one").isEqualTo(first);
    Files.copy(renewed, key, REPLACE_EXISTING);
    assertThat(context.expiry()).isAfter(first.plus(Duration.ofDays(89)));
  }

  private Path issue(int days) {
    return new CertificateAuthority(directory.resolve("ca"))
        .issue("host", List.of(), Duration.ofDays(days))
        .resolve(MutualTls.HOST_FILE);
  }
}
