package io.polarj.polarctrl.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.state.Operator;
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
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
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
  private static final int BACKLOG = 16;
  private static final long TIMEOUT_SECONDS = 10;
  private static final ObjectMapper JSON = new ObjectMapper();

  private final PolarCtrlServer ctrl;
  private final StoreRoutes store;
  private final HttpServer http;
  private final SameOrigin sameOrigin;
  private final TokenPolicy tokens;
  private final AdminExtension extension;
  private final Map<String, AdminExtension.Route> routes;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
  private final CtrlMetrics metrics = new CtrlMetrics();
  private final ReentrantLock scraping = new ReentrantLock();

  private AdminServer(
      PolarCtrlServer ctrl,
      HttpServer http,
      SameOrigin sameOrigin,
      TokenPolicy tokens,
      AdminExtension extension) {
    this.ctrl = ctrl;
    this.store = new StoreRoutes(ctrl);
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
    HttpServer http =
        tls.isEmpty() ? HttpServer.create(address, BACKLOG) : https(address, tls.get());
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

  private static HttpServer https(InetSocketAddress address, SSLContext tls) throws IOException {
    HttpsServer https = HttpsServer.create(address, BACKLOG);
    https.setHttpsConfigurator(new HttpsConfigurator(tls));
    return https;
  }

  public InetSocketAddress address() {
    return http.getAddress();
  }

  @Override
  public void close() {
    http.stop(0);
    threads.shutdownNow();
    metrics.close();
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
              : get(path, query(exchange.getRequestURI().getRawQuery()));
      case "POST" -> {
        String type = exchange.getRequestHeaders().getFirst("Content-Type");
        if (type == null || !type.startsWith("application/json")) {
          yield error(415, CtrlStatus.INVALID, "send Content-Type: application/json");
        }
        yield route != null ? route.answer(body(exchange)) : post(path, body(exchange));
      }
      default -> error(405, CtrlStatus.INVALID, "use GET to read and POST to change");
    };
  }

  private Answer get(String[] path, Map<String, String> query) throws IOException {
    if (path.length == 4 && path[1].equals("volumes") && path[3].equals("snapshots")) {
      return json(operator -> operator.snapshots(path[2]));
    }
    String what = path.length == 2 && path[0].equals("v1") ? path[1] : String.join("/", path);
    return switch (what) {
      case "cluster" -> json(Operator::cluster);
      case "nodes" -> json(Operator::nodes);
      case "volumes" -> json(Operator::volumes);
      case "chunks" -> {
        String volume = query.getOrDefault("volume", "");
        yield json(operator -> operator.chunks(volume));
      }
      case "plans" -> {
        boolean all = query.getOrDefault("all", "false").equals("true");
        yield json(operator -> operator.plans(all));
      }
      case "recovery" -> json(operator -> operator.recover(false, Map.of()));
      case "store" -> Answer.json(200, store.view());
      case "metrics" ->
          new Answer(
              200,
              "text/plain; version=0.0.4; charset=utf-8",
              (scrape() + extension.metrics()).getBytes(StandardCharsets.UTF_8));
      default -> error(404, CtrlStatus.NOT_FOUND, "there is no /" + String.join("/", path));
    };
  }

  private Answer post(String[] path, JsonNode body) throws IOException {
    String what = path.length > 1 && path[0].equals("v1") ? path[1] : "";
    if (what.equals("store") && path.length == 3) {
      return Answer.json(200, store.post(path[2], body));
    }
    if (what.equals("nodes") && path.length == 4) {
      int node = intNumber(path[2]);
      boolean force = body.path("force").asBoolean(false);
      return switch (path[3]) {
        case "decommission" -> done(operator -> operator.decommission(node));
        case "recommission" -> done(operator -> operator.recommission(node));
        case "scrub" -> done(operator -> operator.scrub(node));
        case "lost" -> done(operator -> operator.lost(node, force));
        default -> error(404, CtrlStatus.NOT_FOUND, "nodes have no operation " + path[3]);
      };
    }
    if (what.equals("volumes") && path.length == 2) {
      String name = body.path("name").asText("");
      long size = body.path("sizeBytes").asLong();
      long chunk = body.path("chunkBytes").asLong();
      int replicas = intNumber(body, "replicas");
      return json(operator -> operator.createVolume(name, size, chunk, replicas));
    }
    if (what.equals("volumes") && path.length == 4) {
      switch (path[3]) {
        case "grow" -> {
          long size = body.path("sizeBytes").asLong();
          return json(operator -> operator.growVolume(path[2], size));
        }
        case "delete" -> {
          boolean force = body.path("force").asBoolean(false);
          return json(operator -> operator.deleteVolume(path[2], force));
        }
        case "detach" -> {
          return json(operator -> operator.detach(path[2]));
        }
        default -> {}
      }
    }
    if (what.equals("volumes") && path.length >= 4 && path[3].equals("snapshots")) {
      return postSnapshots(path, body.path("name").asText(""));
    }
    if (what.equals("merge-survivors") && path.length == 2) {
      return json(Operator::mergeSurvivors);
    }
    if (what.equals("chunks") && path.length == 4 && path[3].equals("accept-loss")) {
      return json(operator -> operator.acceptLoss(path[2]));
    }
    if (what.equals("chunks") && path.length == 4 && path[3].matches("rebuild|remake")) {
      int node = intNumber(body, "node");
      return json(operator -> operator.rebuild(path[2], node));
    }
    if (what.equals("plans") && path.length == 2) {
      String chunk = body.path("chunk").asText("");
      int from = intNumber(body, "from");
      int to = intNumber(body, "to");
      return json(operator -> operator.move(chunk, from, to));
    }
    if (what.equals("plans") && path.length == 4 && path[3].equals("cancel")) {
      long plan = number(path[2]);
      return json(operator -> operator.cancel(plan));
    }
    if (what.equals("recovery") && path.length == 2) {
      Map<Long, String> names = new TreeMap<>();
      for (Map.Entry<String, JsonNode> name : body.path("names").properties()) {
        names.put(number(name.getKey()), name.getValue().asText());
      }
      Set<Long> incomplete = new TreeSet<>();
      body.path("incomplete").forEach(volume -> incomplete.add(volume.asLong()));
      boolean apply = body.path("apply").asBoolean(false);
      return json(operator -> operator.recover(apply, names, incomplete));
    }
    if (what.equals("recovery") && path.length == 4 && path[3].equals("forget")) {
      long volume = number(path[2]);
      return json(operator -> operator.forget(volume));
    }
    return error(404, CtrlStatus.NOT_FOUND, "there is no /" + String.join("/", path));
  }

  /** Handles {@code volumes/NAME/snapshots}, and the operations on a single snapshot. */
  private Answer postSnapshots(String[] path, String name) throws IOException {
    String volume = path[2];
    if (path.length == 4) {
      return json(operator -> operator.createSnapshot(volume, name));
    }
    if (path.length == 6) {
      int number = intNumber(path[4]);
      switch (path[5]) {
        case "delete" -> {
          return json(operator -> operator.deleteSnapshot(volume, number));
        }
        case "restore" -> {
          return json(operator -> operator.restoreSnapshot(volume, number));
        }
        case "clone" -> {
          return json(operator -> operator.cloneSnapshot(volume, number, name));
        }
        default -> {}
      }
    }
    return error(404, CtrlStatus.NOT_FOUND, "there is no /" + String.join("/", path));
  }

  private interface Command {
    void run(Operator operator);
  }

  private Answer done(Command command) throws IOException {
    return json(operator -> {
      command.run(operator);
      return operator.nodes();
    });
  }

  private Answer json(Function<Operator, ?> question) throws IOException {
    return Answer.json(200, await(question));
  }

  private <T> T await(Function<Operator, T> question) throws IOException {
    try {
      return ctrl.ask(question).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RefusedException refused) {
        throw refused;
      }
      throw new IOException(e.getCause().getMessage(), e.getCause());
    } catch (TimeoutException e) {
      throw new IOException("PolarCtrl is busy: no answer in " + TIMEOUT_SECONDS + " s", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("PolarCtrl is being stopped", e);
    }
  }

  private String scrape() throws IOException {
    CtrlMetrics.Snapshot now =
        await(operator ->
            new CtrlMetrics.Snapshot(
                operator.cluster(),
                operator.nodes(),
                operator.volumes(),
                operator.plans(false),
                operator.storeFailing(),
                store.view(),
                operator.logMembers(),
                operator.proxies()));
    scraping.lock();
    try {
      return metrics.scrape(now);
    } finally {
      scraping.unlock();
    }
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

  private static long number(String text) {
    try {
      return Long.parseLong(text);
    } catch (NumberFormatException e) {
      LOG.debug("not a number: {}", text, e);
      throw new RefusedException(CtrlStatus.INVALID, "'" + text + "' is not a number");
    }
  }

  /** Refuses a number that an int would truncate. */
  private static int intNumber(String text) {
    long number = number(text);
    if (number != (int) number) {
      throw outOfRange(text);
    }
    return (int) number;
  }

  private static int intNumber(JsonNode body, String field) {
    JsonNode value = body.path(field);
    if (value.isNumber() && !value.canConvertToInt()) {
      throw outOfRange(value.asText());
    }
    return value.asInt();
  }

  private static RefusedException outOfRange(String number) {
    return new RefusedException(CtrlStatus.INVALID, number + " is out of range");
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
