package io.polarj.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One server on the loopback address plays S3, STS, a container's agent and instance metadata. */
@NullMarked
final class AwsRoleTest {
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final String url = "http://127.0.0.1:" + server.getAddress().getPort();
  private final List<String> proofs = new CopyOnWriteArrayList<>();
  private final List<String> sessionTokens = new CopyOnWriteArrayList<>();
  private final Queue<String> stsErrors = new ConcurrentLinkedQueue<>();
  private volatile Duration validity = Duration.ofHours(6);

  AwsRoleTest() throws IOException {
    server.createContext("/", this::answer);
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aWebIdentityIsRenewedWithTheCurrentToken(@TempDir Path directory) throws IOException {
    Path token = Files.writeString(directory.resolve("token"), "first\n");
    try (ObjectStore store = webIdentity(token)) {
      validity = Duration.ZERO;
      store.delete("k");
      validity = Duration.ofHours(1);
      Files.writeString(token, "second");
      store.delete("k");
      store.delete("k");
    }
    assertThat(proofs.getFirst()).contains("RoleArn=backups", "WebIdentityToken=first");
    assertThat(proofs.getLast()).contains("WebIdentityToken=second");
    assertThat(sessionTokens).containsExactly("issued-1", "issued-2", "issued-2");
  }

  @Test
  void stsIsAskedAgainAfterThrottlingButNotAfterARefusal(@TempDir Path directory)
      throws IOException {
    stsErrors.addAll(
        List.of("InvalidIdentityToken", "Throttling", "IDPCommunicationError", "AccessDenied"));
    try (ObjectStore store = webIdentity(Files.writeString(directory.resolve("token"), "xyzzy"))) {
      assertThatThrownBy(() -> store.delete("k"))
          .hasMessageContaining("no credentials from " + url + ": HTTP 400 AccessDenied")
          .hasMessageContaining("check backup.s3.role")
          .hasMessageNotContaining("xyzzy");
    }
    assertThat(sessionTokens).isEmpty();
  }

  @Test
  void anInstanceRoleUsesAMetadataSession() throws IOException {
    try (ObjectStore store = open("instance", url, Map.of())) {
      store.delete("k");
      store.delete("k");
    }
    assertThat(proofs).containsExactly("session");
    assertThat(sessionTokens).containsExactly("issued-1", "issued-1");
  }

  /** The SDK prefers these properties to the environment, so no real agent can be reached. */
  @Test
  void aContainerRolePresentsItsToken() throws IOException {
    Map<String, String> properties =
        Map.of(
            "aws.containerServiceEndpoint",
            url,
            "aws.containerCredentialsFullUri",
            url + "/agent",
            "aws.containerAuthorizationToken",
            "pod");
    properties.forEach(System::setProperty);
    try (ObjectStore store =
        open("container", "", Map.of("AWS_CONTAINER_CREDENTIALS_FULL_URI", url + "/agent"))) {
      store.delete("k");
    } finally {
      properties.keySet().forEach(System::clearProperty);
    }
    assertThat(proofs).containsExactly("pod");
    assertThat(sessionTokens).containsExactly("issued-1");
  }

  private ObjectStore webIdentity(Path token) {
    return open(
        "web-identity",
        url,
        Map.of("AWS_ROLE_ARN", "backups", "AWS_WEB_IDENTITY_TOKEN_FILE", token.toString()));
  }

  private ObjectStore open(String role, String roleEndpoint, Map<String, String> environment) {
    S3Settings settings = new S3Settings(url, "", "", "", "", role, roleEndpoint, "", "");
    return new S3Store("s3://bucket", S3Access.of(settings, environment), Duration.ofMinutes(2));
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String body = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      switch (exchange.getRequestURI().getPath()) {
        case "/" -> assumeRole(exchange, body);
        case "/latest/api/token" -> reply(exchange, 200, "session");
        case "/latest/meta-data/iam/security-credentials/" -> reply(exchange, 200, "backups");
        case "/latest/meta-data/iam/security-credentials/backups" ->
            issueJson(exchange, "X-aws-ec2-metadata-token");
        case "/agent" -> issueJson(exchange, "Authorization");
        case "/bucket/k" -> {
          sessionTokens.add(exchange.getRequestHeaders().getFirst("X-Amz-Security-Token"));
          exchange.sendResponseHeaders(204, -1);
        }
        default -> exchange.sendResponseHeaders(404, -1);
      }
    }
  }

  private void assumeRole(HttpExchange exchange, String request) throws IOException {
    String error = stsErrors.poll();
    if (error != null) {
      reply(
          exchange,
          400,
          "<ErrorResponse><Error><Code>" + error + "</Code></Error></ErrorResponse>");
      return;
    }
    proofs.add(request);
    reply(
        exchange,
        200,
        """
        <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
          <AccessKeyId>a</AccessKeyId><SecretAccessKey>b</SecretAccessKey>
          <SessionToken>issued-%d</SessionToken><Expiration>%s</Expiration>
        </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
        """
            .formatted(proofs.size(), expiration()));
  }

  private void issueJson(HttpExchange exchange, String proofHeader) throws IOException {
    proofs.add(exchange.getRequestHeaders().getFirst(proofHeader));
    reply(
        exchange,
        200,
        """
        {"AccessKeyId": "a", "SecretAccessKey": "b", "Token": "issued-%d", "Expiration": "%s"}
        """
            .formatted(proofs.size(), expiration()));
  }

  private Instant expiration() {
    return Instant.now().plus(validity).truncatedTo(ChronoUnit.SECONDS);
  }

  private static void reply(HttpExchange exchange, int status, String text) throws IOException {
    byte[] body = text.getBytes(UTF_8);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
  }
}
