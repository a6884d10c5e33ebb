package io.polarj.polarctrl.admin;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.state.Operator;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The table of PolarCtrl's own admin routes. Thread-safe. */
@NullMarked
final class StorageRoutes implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(StorageRoutes.class);
  private static final long TIMEOUT_SECONDS = 10;

  /** By method and path. A segment in capitals is a parameter. */
  private static final Map<String, Handler> ROUTES = new HashMap<>();

  /** The body of a GET is an object of its query parameters. */
  private record Request(List<String> parameters, JsonNode body) {
    String text(int parameter) {
      return parameters.get(parameter);
    }

    int integer(int parameter) {
      return intNumber(text(parameter));
    }

    String text(String field) {
      return body.path(field).asText("");
    }

    int integer(String field) {
      return intNumber(body, field);
    }

    long bytes(String field) {
      return body.path(field).asLong();
    }

    boolean flag(String field) {
      return body.path(field).asBoolean(false);
    }
  }

  private interface Handler {
    Answer answer(StorageRoutes routes, Request request) throws IOException;
  }

  /** Runs on PolarCtrl's loop. */
  private interface Question {
    Object ask(Operator operator, Request request);
  }

  private interface NodeCommand {
    void run(Operator operator, int node, Request request);
  }

  static {
    ROUTES.put("GET /metrics", (routes, _) -> routes.metrics());
    ROUTES.put("GET /v1/metrics", (routes, _) -> routes.metrics());
    add("GET /v1/cluster", (operator, _) -> operator.cluster());
    add("GET /v1/nodes", (operator, _) -> operator.nodes());
    add("GET /v1/redundancy", (operator, _) -> operator.redundancy());
    add("GET /v1/volumes", (operator, _) -> operator.volumes());
    add("GET /v1/volumes/NAME/snapshots", (operator, in) -> operator.snapshots(in.text(0)));
    add("GET /v1/chunks", (operator, in) -> operator.chunks(in.text("volume")));
    add("GET /v1/plans", (operator, in) -> operator.plans(in.text("all").equals("true")));
    add("GET /v1/recovery", (operator, _) -> operator.recover(false, Map.of()));
    ROUTES.put("GET " + StoreRoutes.PATH, (routes, _) -> Answer.json(200, routes.store.view()));
    addStore("add", StoreRoutes::add);
    addStore("remove", StoreRoutes::remove);
    addStore("migrate", (store, _) -> store.migrate());

    addNode("decommission", (operator, node, _) -> operator.decommission(node));
    addNode("recommission", (operator, node, _) -> operator.recommission(node));
    addNode("scrub", (operator, node, _) -> operator.scrub(node));
    addNode("lost", (operator, node, in) -> operator.lost(node, in.flag("force")));

    add(
        "POST /v1/volumes",
        (operator, in) ->
            operator.createVolume(
                in.text("name"),
                in.bytes("sizeBytes"),
                in.bytes("chunkBytes"),
                in.integer("replicas")));
    add(
        "POST /v1/volumes/NAME/grow",
        (operator, in) -> operator.growVolume(in.text(0), in.bytes("sizeBytes")));
    add(
        "POST /v1/volumes/NAME/delete",
        (operator, in) -> operator.deleteVolume(in.text(0), in.flag("force")));
    add("POST /v1/volumes/NAME/detach", (operator, in) -> operator.detach(in.text(0)));
    add(
        "POST /v1/volumes/NAME/snapshots",
        (operator, in) -> operator.createSnapshot(in.text(0), in.text("name")));
    add(
        "POST /v1/volumes/NAME/snapshots/N/delete",
        (operator, in) -> operator.deleteSnapshot(in.text(0), in.integer(1)));
    add(
        "POST /v1/volumes/NAME/snapshots/N/restore",
        (operator, in) -> operator.restoreSnapshot(in.text(0), in.integer(1)));
    add(
        "POST /v1/volumes/NAME/snapshots/N/clone",
        (operator, in) -> operator.cloneSnapshot(in.text(0), in.integer(1), in.text("name")));

    add("POST /v1/merge-survivors", (operator, _) -> operator.mergeSurvivors());
    add("POST /v1/chunks/ID/accept-loss", (operator, in) -> operator.acceptLoss(in.text(0)));
    for (String operation : List.of("rebuild", "remake")) {
      add(
          "POST /v1/chunks/ID/" + operation,
          (operator, in) -> operator.rebuild(in.text(0), in.integer("node")));
    }
    add(
        "POST /v1/plans",
        (operator, in) -> operator.move(in.text("chunk"), in.integer("from"), in.integer("to")));
    add("POST /v1/plans/N/cancel", (operator, in) -> operator.cancel(number(in.text(0))));
    add("POST /v1/recovery", StorageRoutes::recover);
    add("POST /v1/recovery/ID/forget", (operator, in) -> operator.forget(number(in.text(0))));
  }

  private final PolarCtrlServer ctrl;
  private final StoreRoutes store;
  private final AdminExtension extension;
  private final CtrlMetrics metrics = new CtrlMetrics();
  private final ReentrantLock scraping = new ReentrantLock();

  StorageRoutes(PolarCtrlServer ctrl, AdminExtension extension) {
    this.ctrl = ctrl;
    this.store = new StoreRoutes(ctrl);
    this.extension = extension;
  }

  private static void add(String route, Question question) {
    ROUTES.put(
        route,
        (routes, in) -> Answer.json(200, routes.await(operator -> question.ask(operator, in))));
  }

  private static void addNode(String operation, NodeCommand command) {
    add(
        "POST /v1/nodes/N/" + operation,
        (operator, in) -> {
          command.run(operator, in.integer(0), in);
          return operator.nodes();
        });
  }

  private static void addStore(String operation, StoreRoutes.Change change) {
    ROUTES.put(
        "POST " + StoreRoutes.PATH + "/" + operation,
        (routes, in) -> {
          change.apply(routes.store, in.body);
          return Answer.json(200, routes.store.view());
        });
  }

  static Set<String> names() {
    return Set.copyOf(ROUTES.keySet());
  }

  Answer answer(String method, String[] path, JsonNode body) throws IOException {
    for (Map.Entry<String, Handler> route : ROUTES.entrySet()) {
      Optional<List<String>> parameters = match(route.getKey(), method, path);
      if (parameters.isPresent()) {
        return route.getValue().answer(this, new Request(parameters.get(), body));
      }
    }
    throw new RefusedException(CtrlStatus.NOT_FOUND, "there is no /" + String.join("/", path));
  }

  /** The parameters of the request, if it has that route. */
  private static Optional<List<String>> match(String route, String method, String[] path) {
    String[] segments = route.split(" ?/", -1);
    if (!segments[0].equals(method) || segments.length != path.length + 1) {
      return Optional.empty();
    }
    List<String> parameters = new ArrayList<>();
    for (int i = 0; i < path.length; i++) {
      if (Character.isUpperCase(segments[i + 1].charAt(0))) {
        parameters.add(path[i]);
      } else if (!segments[i + 1].equals(path[i])) {
        return Optional.empty();
      }
    }
    return Optional.of(parameters);
  }

  private static Object recover(Operator operator, Request in) {
    Map<Long, String> names = new TreeMap<>();
    for (Map.Entry<String, JsonNode> name : in.body.path("names").properties()) {
      names.put(number(name.getKey()), name.getValue().asText());
    }
    Set<Long> incomplete = new TreeSet<>();
    in.body.path("incomplete").forEach(volume -> incomplete.add(volume.asLong()));
    return operator.recover(in.flag("apply"), names, incomplete);
  }

  private Answer metrics() throws IOException {
    return new Answer(
        200,
        "text/plain; version=0.0.4; charset=utf-8",
        (scrape() + extension.metrics()).getBytes(StandardCharsets.UTF_8));
  }

  private <T> T await(Function<Operator, T> question) throws IOException {
    try {
      return ctrl.ask(question).get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof RefusedException refused) {
        throw refused;
      }
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw new IOException(cause.getMessage(), cause);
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

  @Override
  public void close() {
    metrics.close();
  }
}
