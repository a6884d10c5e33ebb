package io.polarj.polarctrl.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.server.PolarCtrlServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.SSLContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The HTTP server of the admin API; docs/reference/ADMIN_API.md lists its routes. A GET changes
 * nothing. A POST requires {@code Content-Type: application/json}, which a foreign web page cannot
 * send without a preflight request. {@link TokenPolicy} authenticates requests.
 */
public final class AdminServer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AdminServer.class);
  private static final int MAX_BODY_BYTES = 64 << 10;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final PolarCtrlServer ctrl;
  private final StorageRoutes storage;
  private final HttpServer http;
  private final SameOrigin sameOrigin;
  private final TokenPolicy tokens;
  private final AdminExtension extension;
  private final Map<String, AdminExtension.Route> routes;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  private AdminServer(
      PolarCtrlServer ctrl,
      HttpServer http,
      SameOrigin sameOrigin,
      TokenPolicy tokens,
      AdminExtension extension) {
    this.ctrl = ctrl;
    this.storage = new StorageRoutes(ctrl, extension);
    this.http = http;
    this.sameOrigin = sameOrigin;
    this.tokens = tokens;
    this.extension = extension;
    this.routes = extension.routes();
  }

  /**
   * Listens at that address; port 0 chooses one. {@code aliases} are further host names. Requires
   * {@code token} unless it is empty, and serves HTTPS instead of HTTP if {@code tls} is present.
   */
  public static AdminServer start(
      PolarCtrlServer ctrl,
      InetSocketAddress address,
      List<String> aliases,
      String token,
      AdminExtension extension,
      Optional<SSLContext> tls)
      throws IOException {
    HttpServer http = HttpListeners.open(address, tls);
    AdminServer server =
        new AdminServer(
            ctrl,
            http,
            new SameOrigin(address, aliases, tls.isPresent()),
            new TokenPolicy(token, address.getAddress()),
            extension);
    http.setExecutor(server.threads);
    http.createContext("/", server::serve);
    extension.start(ctrl);
    http.start();
    return server;
  }

  /** Every route of a server with that extension, such as {@code POST /v1/plans/ID/cancel}. */
  public static Set<String> routes(AdminExtension extension) {
    Set<String> all = new TreeSet<>(StorageRoutes.names());
    all.addAll(extension.routes().keySet());
    return all;
  }

  public InetSocketAddress address() {
    return http.getAddress();
  }

  @Override
  public void close() {
    http.stop(0);
    threads.shutdownNow();
    storage.close();
    extension.close();
  }

  private void serve(HttpExchange exchange) throws IOException {
    Answer answer;
    try {
      answer = answer(exchange);
    } catch (RefusedException e) {
      answer = error(code(e.status()), e.status(), e.getMessage());
    } catch (IOException | RuntimeException e) {
      LOG.warn("{} {} failed", exchange.getRequestMethod(), exchange.getRequestURI(), e);
      answer = error(500, CtrlStatus.ERROR, String.valueOf(e.getMessage()));
    }
    try (exchange) {
      exchange.getResponseHeaders().set("Content-Type", answer.type());
      exchange
          .getResponseHeaders()
          .set(
              "Content-Security-Policy",
              "default-src 'self'; base-uri 'none'; frame-ancestors 'none'");
      exchange.getResponseHeaders().set("X-Content-Type-Options", "nosniff");
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      exchange.sendResponseHeaders(answer.code(), answer.body().length);
      exchange.getResponseBody().write(answer.body());
    }
  }

  private Answer answer(HttpExchange exchange) throws IOException {
    Optional<String> refusal = sameOrigin.refusal(exchange.getRequestHeaders());
    if (refusal.isPresent()) {
      return error(403, CtrlStatus.INVALID, refusal.get());
    }
    // Without an active instance, the state of the store is what an operator needs to see.
    boolean diagnosis =
        ctrl.activeHost().isEmpty()
            && exchange.getRequestURI().getRawPath().equals(StoreRoutes.PATH);
    if (!ctrl.active() && !diagnosis) {
      return standBy(exchange);
    }
    AdminExtension.Route route =
        routes.get(exchange.getRequestMethod() + " " + exchange.getRequestURI().getRawPath());
    return switch (tokens.check(
        exchange.getRequestHeaders().getFirst("Authorization"), route != null)) {
      case ALLOWED -> dispatch(exchange, route);
      case TOKEN_NOT_CONFIGURED ->
          error(
              403,
              CtrlStatus.INVALID,
              "the console needs a token off loopback; set ctrl.http.token and restart");
      case WRONG_TOKEN -> {
        exchange.getResponseHeaders().set("WWW-Authenticate", "Basic realm=\"PolarJ\"");
        yield error(
            401,
            CtrlStatus.INVALID,
            "the token is missing or wrong; send ctrl.http.token as a Bearer token or as the"
                + " password, or set POLARJ_TOKEN for `polarj ctl --ctrl`");
      }
    };
  }

  /** An instance that is not active redirects to the one that is. Neither answer changes state. */
  private Answer standBy(HttpExchange exchange) throws IOException {
    String host = ctrl.activeHost().orElse(null);
    if (host == null) {
      return error(
          503,
          CtrlStatus.ERROR,
          "this PolarCtrl instance is not active and knows no active one; retry, or see `polarj ctl store`");
    }
    URI request = exchange.getRequestURI();
    String query = request.getRawQuery() == null ? "" : "?" + request.getRawQuery();
    String authority = (host.contains(":") ? "[" + host + "]" : host) + ":" + address().getPort();
    exchange.getResponseHeaders().set("Location", "//" + authority + request.getRawPath() + query);
    return error(307, CtrlStatus.ERROR, "the active PolarCtrl instance is at " + authority);
  }

  /** {@code route} is null unless the extension serves the request. */
  private Answer dispatch(HttpExchange exchange, AdminExtension.Route route) throws IOException {
    String[] path = path(exchange.getRequestURI().getRawPath());
    return switch (exchange.getRequestMethod()) {
      case "GET" ->
          route != null
              ? route.answer(JSON.valueToTree(query(exchange.getRequestURI().getRawQuery())))
              : storage.answer(
                  "GET", path, JSON.valueToTree(query(exchange.getRequestURI().getRawQuery())));
      case "POST" -> {
        String type = exchange.getRequestHeaders().getFirst("Content-Type");
        if (type == null || !type.startsWith("application/json")) {
          yield error(415, CtrlStatus.INVALID, "send Content-Type: application/json");
        }
        if (query(exchange.getRequestURI().getRawQuery()).containsKey("instance")) {
          // Ignoring it would apply the change to db.
          yield error(400, CtrlStatus.INVALID, "a POST takes instance in its body, not in its URL");
        }
        yield route != null
            ? route.answer(body(exchange))
            : storage.answer("POST", path, body(exchange));
      }
      default -> error(405, CtrlStatus.INVALID, "use GET to read and POST to change");
    };
  }

  private static JsonNode body(HttpExchange exchange) throws IOException {
    byte[] bytes = exchange.getRequestBody().readNBytes(MAX_BODY_BYTES + 1);
    if (bytes.length > MAX_BODY_BYTES) {
      throw new RefusedException(CtrlStatus.INVALID, "the body is longer than 64 KiB");
    }
    if (bytes.length == 0) {
      return JSON.createObjectNode();
    }
    try {
      return JSON.readTree(bytes);
    } catch (IOException e) {
      LOG.debug("body refused", e);
      throw new RefusedException(CtrlStatus.INVALID, "the body is not JSON");
    }
  }

  /** Splits before decoding, because a volume's name may contain a slash. */
  private static String[] path(String raw) {
    String[] parts = raw.substring(1).split("/");
    for (int i = 0; i < parts.length; i++) {
      parts[i] = decode(parts[i].replace("+", "%2B")); // A plus means a space only in a query.
    }
    return parts;
  }

  private static String decode(String part) {
    return URLDecoder.decode(part, StandardCharsets.UTF_8);
  }

  private static Map<String, String> query(String query) {
    Map<String, String> values = new TreeMap<>();
    for (String pair : query == null ? List.<String>of() : List.of(query.split("&"))) {
      int equals = pair.indexOf('=');
      if (equals > 0) {
        values.put(decode(pair.substring(0, equals)), decode(pair.substring(equals + 1)));
      }
    }
    return values;
  }

  private static int code(CtrlStatus status) {
    return switch (status) {
      case NOT_FOUND -> 404;
      case INVALID -> 400;
      case ERROR, TIMED_OUT -> 500;
      default -> 409;
    };
  }

  private static Answer error(int code, CtrlStatus status, String message) throws IOException {
    return Answer.json(code, Map.of("status", status.name(), "error", message));
  }
}
