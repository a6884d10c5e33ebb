package io.polarj.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.server.config.Settings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PortsTest {
  @Test
  void aTakenProxyPortStopsTheStartOnlyIfItWasConfigured(@TempDir Path data) throws IOException {
    Ports ports = new Ports("127.0.0.1", TestPorts.freeBase(), 1);
    int port = ports.primary() + 99;
    assertThat(ports.proxy(Settings.read(data), true)).hasValue(port);
    try (ServerSocket _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
      assertThat(ports.proxy(Settings.read(data), true).orElseThrow())
          .isBetween(ports.readOnlyPrimary() + 1, port - 1);
      Files.writeString(data.resolve(Settings.FILE), "proxy.port = " + port);
      assertThatThrownBy(() -> ports.proxy(Settings.read(data), true))
          .hasMessageContaining("proxy.port");
      Files.writeString(data.resolve(Settings.FILE), "proxy = off");
      assertThat(ports.proxy(Settings.read(data), true)).isEmpty();
    }
  }
}
