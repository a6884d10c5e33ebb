package io.polarj.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.polarj.backup.store.ObjectStore;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.security.CertificateAuthority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupTargetsTest {
  @Test
  void aMalformedTargetIsRefused() {
    assertThatThrownBy(() -> BackupTargets.open("ftp://host/x", Settings.defaults()))
        .isInstanceOf(StartException.class)
        .hasMessageContaining("s3://BUCKET/PREFIX");
  }

  @Test
  void aPrivateCaIsTrustedOnlyIfItIsConfigured(@TempDir Path directory) throws IOException {
    Path host = new CertificateAuthority(directory).issue("s3", List.of(), Duration.ofDays(1));
    AtomicInteger requests = new AtomicInteger();
    HttpsServer server =
        HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(new MutualTls(host).context()));
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            requests.incrementAndGet();
            exchange.sendResponseHeaders(200, -1);
          }
        });
    server.start();
    try {
      Properties values = new Properties();
      values.setProperty(
          "backup.s3.endpoint", "https://127.0.0.1:" + server.getAddress().getPort());
      values.setProperty("backup.s3.access.key", "own");
      values.setProperty("backup.s3.secret.key", "xyzzy");
      assertThat(Settings.of(values).listing()).doesNotContain("xyzzy");
      try (ObjectStore store = BackupTargets.open("s3://bucket", Settings.of(values))) {
        assertThatThrownBy(() -> store.delete("k")).hasMessageContaining("backup.s3.ca");
      }

      values.setProperty("backup.s3.ca", host.resolve(MutualTls.AUTHORITY_FILE).toString());
      try (ObjectStore store = BackupTargets.open("s3://bucket", Settings.of(values))) {
        store.delete("k");
      }
      assertThat(requests).hasValue(1);
    } finally {
      server.stop(0);
    }
  }
}
