package io.polarj.backup.store;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The S3 client against a scripted server on the loopback address. */
class S3StoreTest {
  private static final InetSocketAddress ANY_PORT =
      new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
  private static final Duration AMPLE = Duration.ofMinutes(2);
  private static final Map<String, String> KEYS =
      Map.of("AWS_ACCESS_KEY_ID", "a", "AWS_SECRET_ACCESS_KEY", "b");

  private final Queue<HttpHandler> replies = new ConcurrentLinkedQueue<>();
  private final List<Headers> requests = new CopyOnWriteArrayList<>();
  private String endpoint;
  private String credentialsCommand = "";
  private String proxy = "";
  private HttpServer server;

  @AfterEach
  void stop() {
    if (server != null) {
      server.stop(0);
    }
  }

  @Test
  void anUploadCarriesItsChecksumAndOutlastsUnavailability() throws IOException {
    serve();
    replies.addAll(List.of(error(503, "SlowDown", "0"), error(500, "InternalError", "0")));
    try (ObjectStore store = open(AMPLE)) {
      store.put("k", "abc".getBytes(UTF_8));
    }
    assertThat(requests)
        .hasSize(3)
        .allMatch(request -> request.getFirst("Content-MD5").equals("kAFQmDzST7DWlj99KOF/cg=="));
  }

  @Test
  void throttlingIsRetriedWhateverItsStatus() throws IOException {
    serve();
    for (String code : List.of("ThrottlingException", "SlowDown", "KMS.ThrottlingException")) {
      replies.add(error(400, code, "0"));
    }
    try (ObjectStore store = open(AMPLE)) {
      store.delete("k");
    }
    assertThat(requests).hasSize(4);
  }

  @Test
  void deletingAMissingObjectSucceedsButAMissingBucketDoesNot() throws IOException {
    serve();
    replies.addAll(List.of(error(404, "NoSuchKey", "0"), error(404, "NoSuchBucket", "0")));
    try (ObjectStore store = open(AMPLE)) {
      store.delete("k");
      assertThatThrownBy(() -> store.delete("k")).hasMessageContaining("create the bucket first");
    }
    assertThat(requests).hasSize(2);
  }

  @Test
  void requestsGoThroughTheProxyWithItsPassword() throws IOException {
    serve();
    proxy = endpoint.replace("//", "//me:p@ss@");
    replies.add(exchange -> {
      exchange.getResponseHeaders().add("Proxy-Authenticate", "Basic realm=\"proxy\"");
      exchange.sendResponseHeaders(407, -1);
    });
    try (ServerSocket deaf = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      endpoint = "http://127.0.0.1:" + deaf.getLocalPort();
      try (ObjectStore store = open(AMPLE)) {
        store.put("k", new byte[100]);
      }
    }
    assertThat(endpoint).endsWith(requests.getLast().getFirst("Host"));
    assertThat(requests.getLast().getFirst("Proxy-Authorization")).isEqualTo("Basic bWU6cEBzcw==");
  }

  @Test
  void errorsQuoteTheServerAndARetryAfterPastTheLimitEndsTheRequest() throws IOException {
    serve();
    replies.addAll(List.of(error(403, "AccessDenied", "0"), error(503, "SlowDown", "3600")));
    try (ObjectStore store = open(AMPLE)) {
      assertThatThrownBy(() -> store.get("k")).hasMessageContaining("403 AccessDenied: the reason");
      assertThatThrownBy(() -> store.get("k")).hasMessageContaining("503 SlowDown: the reason");
    }
    assertThat(requests).hasSize(2);
  }

  @Test
  void pausesAreJitteredAndContinueForMoreThanAMinute() {
    Backoff backoff = new Backoff(AMPLE, new Random(1));
    Backoff other = new Backoff(AMPLE, new Random(2));
    Duration elapsed = Duration.ZERO;
    int differing = 0;
    Optional<Duration> pause = backoff.next(elapsed, Duration.ZERO);
    while (pause.isPresent()) {
      differing += pause.equals(other.next(elapsed, Duration.ZERO)) ? 0 : 1;
      elapsed = elapsed.plus(pause.get());
      pause = backoff.next(elapsed, Duration.ZERO);
    }
    assertThat(elapsed).isBetween(AMPLE.minusSeconds(10), AMPLE);
    assertThat(differing).isPositive();
    assertThat(other.next(Duration.ZERO, Duration.ofSeconds(30)).orElseThrow())
        .isGreaterThan(Duration.ofSeconds(30));
  }

  @Test
  void anUploadThatTheServerDoesNotReadEndsAtItsDeadline() throws IOException {
    try (ServerSocket deaf = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
      endpoint = "http://127.0.0.1:" + deaf.getLocalPort();
      try (ObjectStore store = open(Duration.ofSeconds(1))) {
        assertThatThrownBy(() -> store.put("k", new byte[32 << 20]))
            .hasMessageContaining("timed out");
      }
    }
  }

  @Test
  void expiringCredentialsAreReplaced(@TempDir Path directory) throws IOException {
    serve();
    Path file = directory.resolve("credentials");
    credentialsCommand = "cat '" + file + "'";
    try (ObjectStore store = open(AMPLE)) {
      for (String token : List.of("first", "second")) {
        Files.writeString(
            file,
            """
            {"Version": 1, "AccessKeyId": "a", "SecretAccessKey": "b", "SessionToken": "%s",
             "Expiration": "%s"}
            """
                .formatted(token, Instant.now()));
        store.delete("k");
      }
    }
    assertThat(requests)
        .map(request -> request.getFirst("X-Amz-Security-Token"))
        .containsExactly("first", "second");
  }

  private ObjectStore open(Duration retryLimit) {
    S3Settings settings =
        new S3Settings(endpoint, "", "", "", credentialsCommand, "off", "", "", proxy);
    return new S3Store("s3://bucket", S3Access.of(settings, KEYS), retryLimit);
  }

  /** Answers with the queued replies, and then with 200. */
  private void serve() throws IOException {
    server = HttpServer.create(ANY_PORT, 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.getRequestBody().readAllBytes();
            requests.add(exchange.getRequestHeaders());
            HttpHandler reply = replies.poll();
            if (reply == null) {
              exchange.sendResponseHeaders(200, -1);
            } else {
              reply.handle(exchange);
            }
          }
        });
    server.start();
    endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
  }

  private static HttpHandler error(int status, String code, String retryAfter) {
    byte[] body =
        ("<Error><Code>" + code + "</Code><Message>the reason</Message></Error>").getBytes(UTF_8);
    return exchange -> {
      exchange.getResponseHeaders().add("Retry-After", retryAfter);
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    };
  }
}
