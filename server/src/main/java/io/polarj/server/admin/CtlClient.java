package io.polarj.server.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.security.AdminPort;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;

/**
 * The tools' client of PolarCtrl's admin API. Every failure becomes a one-sentence error for the
 * user.
 */
public final class CtlClient implements AutoCloseable {
  public static final ObjectMapper JSON = new ObjectMapper();
  private static final Duration TIMEOUT = Duration.ofSeconds(15);
  private static final Duration CONNECT_LIMIT = Duration.ofSeconds(5);
  private static final int REDIRECT = 307;
  private static final int NOT_FOUND = 404;
  private static final int NOT_ACTIVE = 503;
  private static final long RETRY_MILLIS = 200;
  public static final String UNREACHABLE_ADVICE =
      "reads and writes continue without it. Is the cluster up, and its setting ctrl.http.host"
          + " not off? Give another address with --ctrl HOST:PORT, and add --ca if the cluster"
          + " has certificates";
  private final HttpClient http;
  private final String scheme;
  private final List<String> instances;

  /** The server that answered last, and so is asked first. */
  private volatile String base;

  private final String advice;
  private final String token;

  /** {@code base} is HOST:PORT. The credentials come from the environment. */
  public CtlClient(String base) {
    this(base, AdminCredentials.ofEnvironment(Optional.empty()), UNREACHABLE_ADVICE);
  }

  /** A client with the token and certificates of a cluster's settings. */
  public static CtlClient of(String base, Settings settings) {
    return new CtlClient(base, AdminCredentials.of(settings), UNREACHABLE_ADVICE);
  }

  /** A client of the cluster in a data directory. */
  public static CtlClient local(Path data) {
    ClusterIdentity cluster = ClusterIdentity.read(data);
    if (cluster == null) {
      throw new StartException(
          "there is no cluster in " + data + "; name it with --data DIR or --ctrl HOST:PORT");
    }
    Settings settings = Settings.read(data);
    if (!settings.adminApi()) {
      throw new StartException("the setting ctrl.http.host is off: PolarCtrl has no admin API");
    }
    return new CtlClient(
        cluster.hosts().adminHosts(settings).stream()
            .map(host -> host.equals("0.0.0.0") ? "127.0.0.1" : host)
            .map(host -> AdminPort.authority(host, cluster.adminPort()))
            .toList(),
        AdminCredentials.of(settings),
        cluster.hosts().startAdvice(InstanceDirectory.poolOf(data)).orElse(UNREACHABLE_ADVICE));
  }

  /** {@code advice} ends the error message if the server does not answer. */
  public CtlClient(String base, AdminCredentials credentials, String advice) {
    this(List.of(base), credentials, advice);
  }

  /** A client of whichever of these PolarCtrl instances is active. */
  CtlClient(List<String> instances, AdminCredentials credentials, String advice) {
    HttpClient.Builder builder =
        HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT_LIMIT);
    credentials.tls().ifPresent(builder::sslContext);
    this.scheme = credentials.tls().isPresent() ? "https://" : "http://";
    this.http = builder.build();
    this.token = credentials.token();
    this.instances = instances;
    this.base = scheme + instances.getFirst();
    this.advice = advice;
  }

  /** A volume's path in the admin API. */
  public static String volumePath(String name) {
    return "/v1/volumes/" + URLEncoder.encode(name, StandardCharsets.UTF_8).replace("+", "%20");
  }

  public JsonNode get(String path) {
    return json(send(path, HttpRequest.newBuilder().timeout(TIMEOUT).GET()));
  }

  /** Empty if the server has no such route. */
  public Optional<JsonNode> find(String path) {
    HttpResponse<String> response = exchange(path, HttpRequest.newBuilder().timeout(TIMEOUT).GET());
    return response.statusCode() == NOT_FOUND
        ? Optional.empty()
        : Optional.of(json(requireSuccess(response)));
  }

  public String text(String path) {
    return send(path, HttpRequest.newBuilder().timeout(TIMEOUT).GET()).body();
  }

  public JsonNode post(String path, Object body) {
    return post(path, body, TIMEOUT);
  }

  public JsonNode post(String path, Object body, Duration timeout) {
    try {
      String text = JSON.writeValueAsString(body);
      return json(
          send(
              path,
              HttpRequest.newBuilder()
                  .timeout(timeout)
                  .header("Content-Type", "application/json")
                  .POST(HttpRequest.BodyPublishers.ofString(text))));
    } catch (IOException e) {
      throw new StartException("cannot encode the request: " + e.getMessage(), e);
    }
  }

  private URI uri(String path) {
    try {
      return URI.create(base + path);
    } catch (IllegalArgumentException e) {
      throw new StartException("'" + base + "' is not HOST:PORT: " + e.getMessage(), e);
    }
  }

  private JsonNode json(HttpResponse<String> response) {
    try {
      return JSON.readTree(response.body());
    } catch (IOException e) {
      throw new StartException(base + " does not answer like a PolarCtrl: " + e.getMessage(), e);
    }
  }

  private HttpResponse<String> send(String path, HttpRequest.Builder request) {
    return requireSuccess(exchange(path, request));
  }

  private HttpResponse<String> exchange(String path, HttpRequest.Builder request) {
    if (!token.isEmpty()) {
      request.header("Authorization", "Bearer " + token);
    }
    try {
      return sendToActive(path, request);
    } catch (SSLException e) {
      throw new StartException(
          "no TLS connection to %s (%s); see docs/operators/SECURITY.md"
              .formatted(base, e.getMessage()),
          e);
    } catch (IOException e) {
      throw new StartException(
          "polarctrl cannot be reached at "
              + base
              + " ("
              + (e.getMessage() == null ? e.getClass().getSimpleName() : e.getMessage())
              + "); "
              + advice,
          e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted", e);
    }
  }

  private HttpResponse<String> requireSuccess(HttpResponse<String> response) {
    if (response.statusCode() != 200) {
      throw new StartException(error(response));
    }
    return response;
  }

  /**
   * Follows redirects and outlasts a takeover. A change is never sent twice to an active server.
   */
  private HttpResponse<String> sendToActive(String path, HttpRequest.Builder builder)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    for (int attempt = 1; ; attempt++) {
      HttpRequest request = builder.uri(uri(path)).build();
      String next = instances.get(attempt % instances.size());
      boolean late = System.nanoTime() - deadline > 0;
      try {
        HttpResponse<String> response = http.send(request, HttpResponse.BodyHandlers.ofString());
        if (late || (response.statusCode() != REDIRECT && response.statusCode() != NOT_ACTIVE)) {
          return response;
        }
        next =
            response
                .headers()
                .firstValue("Location")
                .map(to -> URI.create(to).getAuthority())
                .orElse(next);
      } catch (IOException e) {
        boolean unsent = e instanceof ConnectException || e instanceof HttpConnectTimeoutException;
        if (late || instances.size() == 1 || !(unsent || request.method().equals("GET"))) {
          throw e;
        }
      }
      base = scheme + next;
      if (attempt > instances.size()) {
        TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
      }
    }
  }

  private String error(HttpResponse<String> response) {
    try {
      String error = JSON.readTree(response.body()).path("error").asText("");
      if (!error.isEmpty()) {
        return error;
      }
    } catch (IOException e) {
      return base + " answers HTTP " + response.statusCode() + ", not as a PolarCtrl does";
    }
    return base + " answers HTTP " + response.statusCode();
  }

  @Override
  public void close() {
    http.close();
  }
}
