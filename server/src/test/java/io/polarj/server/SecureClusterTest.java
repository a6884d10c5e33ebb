package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.tls.ClusterTrust;
import io.polarj.platform.net.tls.MutualTls;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.CtrlKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.security.CertificateAuthority;
import io.polarj.server.standby.StandbySetup;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** An embedded cluster with certificates, and a certificate of another authority for clients. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("heavy")
class SecureClusterTest {
  private static final Duration YEAR = Duration.ofDays(365);
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private Path root;
  private Path data;
  private CertificateAuthority authority;
  private CertificateAuthority foreign;
  private Cluster cluster;
  private int port;
  private String password;

  @BeforeAll
  void start(@TempDir Path directory) throws IOException {
    root = directory;
    authority = new CertificateAuthority(root.resolve("ca"));
    foreign = new CertificateAuthority(root.resolve("foreign"));
    Path forClients = foreign.issue("public", List.of(), YEAR).resolve("host.pem");
    data = site("east", authority, "tls.certificate = %1$s\ntls.key = %1$s".formatted(forClients));
    password = Settings.read(data).users().get("root");
    port = TestPorts.freeBase();
    cluster = new ClusterStart(data, 0, port, false).run(_ -> {});
    tool(data, "sql", "-e", "CREATE DATABASE app; CREATE TABLE app.t (note TEXT)").done();
    tool(data, "sql", "-e", "INSERT INTO app.t VALUES ('first')").done();
  }

  @AfterAll
  void stop() {
    cluster.close();
  }

  /** {@code issuer} is null for a site without certificates. */
  private Path site(String name, CertificateAuthority issuer, String settings) throws IOException {
    Path site = Files.createDirectory(root.resolve(name));
    String security =
        issuer == null ? "" : "security.directory = " + issuer.issue(name, List.of(), YEAR) + "\n";
    PrivateFiles.write(site.resolve(Settings.FILE), Tool.SMALL + security + settings);
    return site;
  }

  private static Tool tool(Path site, String... line) {
    return Tool.run(line, "--data", site.toString());
  }

  private SqlSession connect(int sqlPort, String options) throws SQLException {
    return SqlSession.open(
        "jdbc:mariadb://127.0.0.1:%d/?user=root&password=%s%s"
            .formatted(sqlPort, password, options));
  }

  private HttpResponse<String> get(String path, String token) throws Exception {
    URI uri = URI.create("https://127.0.0.1:" + ClusterIdentity.read(data).adminPort() + path);
    try (HttpClient https =
        HttpClient.newBuilder()
            .sslContext(MutualTls.context(null, ClusterTrust.of(root.resolve("ca/ca.pem"))))
            .build()) {
      return https.send(
          HttpRequest.newBuilder(uri).header("Authorization", "Bearer " + token).build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }

  private Cluster startStandby(Path site, int standbyPort) {
    // A host name makes the driver send a TLS server name of its own.
    StandbySetup setup = new StandbySetup(new Address("localhost", port), false, _ -> {});
    return new ClusterStart(site, 0, standbyPort, false, Optional.of(setup)).run(_ -> {});
  }

  @Test
  void theAdminPortNeedsHttpsAndTheToken() throws Exception {
    String token = Settings.read(data).get(CtrlKeys.CTRL_HTTP_TOKEN);
    for (String path : List.of("/", "/metrics", "/v1/cluster", "/v1/database")) {
      assertThat(get(path, "wrong").statusCode()).as(path).isEqualTo(401);
      assertThat(get(path, token).statusCode()).as(path).isEqualTo(200);
    }
    tool(data, "ctl", "nodes").done();
    String[] remote = {
      "ctl", "nodes", "--ctrl=127.0.0.1:" + ClusterIdentity.read(data).adminPort()
    };
    assertThat(Tool.run(remote).err()).contains("add --ca");
    assertThat(Tool.run(remote, "--ca=" + root.resolve("ca/ca.pem")).err())
        .contains("POLARJ_TOKEN");
    assertThat(Tool.run(remote, "--ca=" + root.resolve("foreign/ca.pem")).err())
        .contains("is not a host certificate of this cluster's authority");
  }

  @Test
  void rootNeedsItsPasswordAndClientsGetTheirOwnCertificate() throws Exception {
    assertThatThrownBy(() -> SqlSession.open("jdbc:mariadb://127.0.0.1:" + port + "/?user=root"))
        .hasMessageContaining("Access denied");
    String verified = "&sslMode=verify-full&serverSslCert=" + root.resolve("foreign/ca.pem");
    try (SqlSession plain = connect(port, "");
        SqlSession encrypted = connect(port, verified)) {
      assertThat(plain.run("SHOW STATUS LIKE 'Ssl_version'")).isEmpty();
      assertThat(encrypted.run("SHOW STATUS LIKE 'Ssl_version'")).isEqualTo("TLSv1.3");
      assertThat(plain.fails(1227, "STANDBY STATE")).contains("certificate");
      encrypted.fails(1227, "STANDBY STATE");
    }
  }

  @Test
  void aStandbyNeedsACertificateOfTheSameAuthority() throws Exception {
    int standbyPort = TestPorts.freeBase();
    String login = "standby.password = " + password;
    Path plain = site("plain", null, login);
    assertThatThrownBy(() -> startStandby(plain, standbyPort))
        .hasMessageContaining("needs a certificate");
    Path stranger = site("stranger", foreign, login);
    assertThatThrownBy(() -> startStandby(stranger, standbyPort))
        .hasMessageContaining("certificates of the same authority");

    Path west = site("west", authority, "");
    try (Cluster _ = startStandby(west, standbyPort)) {
      tool(data, "sql", "-e", "CREATE DATABASE shipped").done();
      await()
          .atMost(LIMIT)
          .until(() -> tool(west, "sql", "-e", "SHOW DATABASES").out().contains("shipped"));
      tool(west, "standby", "promote").done();
    }
  }

  @Test
  void aRenewalNeedsNoRestart() throws Exception {
    try (SqlSession open = connect(port, "")) {
      authority.issue("east", List.of(), Duration.ofDays(901).minusHours(12));
      foreign.issue("public", List.of(), Duration.ofDays(501).minusHours(12));
      awaitCertificateDays(500);
      foreign.issue("public", List.of(), Duration.ofDays(1000));
      awaitCertificateDays(900);
      assertThat(tool(data, "status").done().out()).contains("certificate days 900");
      assertThat(open.run("SELECT note FROM app.t")).isEqualTo("first");
    }
  }

  /** The metric covers the host's certificate and the clients', whichever expires first. */
  private void awaitCertificateDays(int days) {
    String token = Settings.read(data).get(CtrlKeys.CTRL_HTTP_TOKEN);
    await()
        .atMost(LIMIT)
        .until(() -> get("/metrics", token).body().contains("days{node=\"primary\"} " + days));
  }

  @Test
  void backupsAndBranchesUseTheCertificates() throws Exception {
    String branchPort = String.valueOf(port + 50);
    tool(data, "branch", "create", "trial", "--port", branchPort).done();
    String verified = "&sslMode=verify-full&serverSslCert=" + root.resolve("foreign/ca.pem");
    try (SqlSession branch = connect(port + 50, verified)) {
      assertThat(branch.run("SELECT note FROM app.t")).isEqualTo("first");
    }
    tool(data, "branch", "delete", "trial").done();

    Path target = root.resolve("target");
    tool(data, "backup", "create", "--to", target.toString()).done();
    Path restored = Files.createDirectory(root.resolve("restored"));
    Files.move(authority.issue("restored", List.of(), YEAR), restored.resolve("security"));
    tool(restored, "restore", "--from", target.toString()).done();
    assertThat(restored.resolve(Settings.FILE)).content().doesNotContain(password, "security");
    Directories.delete(target);
    try (Cluster _ = new ClusterStart(restored, 0, TestPorts.freeBase(), false).run(_ -> {})) {
      assertThat(tool(restored, "sql", "-e", "SELECT note FROM app.t").out()).contains("first");
    }
  }
}
