package io.polarj.server.console;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.polarj.polarctrl.admin.AdminExtension;
import io.polarj.polarctrl.admin.Answer;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.state.Operator;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.CtrlKeys;
import io.polarj.server.config.Instance;
import io.polarj.server.config.Settings;
import io.polarj.server.health.ClusterFacts;
import io.polarj.server.health.ClusterHealth;
import io.polarj.server.role.Await;
import io.polarj.server.role.Networks;
import io.polarj.server.security.AdminPort;
import io.polarj.sql.session.monitor.LatencyHistogram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The console's routes on the admin server, and the recorder of its history. A handler gets the one
 * instance that its request names. Thread-safe.
 */
public final class WebConsole implements AdminExtension {
  private static final int MAX_REPORTED_CHARS = 1000;
  private static final Duration CTRL_LIMIT = Duration.ofSeconds(10);

  private interface InstanceRoute {
    Answer answer(WatchedInstance instance, JsonNode parameters) throws IOException;
  }

  private final Path data;
  private final ClusterIdentity cluster;
  private final WatchedInstances instances;
  private volatile PolarCtrlServer ctrl;
  private volatile PoolRecorder recorder;

  /** {@code commandLine} turns the arguments of {@code polarj} into a command that runs them. */
  public WebConsole(
      Path data,
      ClusterIdentity cluster,
      Settings settings,
      Networks networks,
      UnaryOperator<List<String>> commandLine) {
    this.data = data;
    this.cluster = cluster;
    instances =
        new WatchedInstances(
            new WatchedInstance.Pool(
                data, cluster, settings, networks, commandLine, () -> ctrl.active()),
            () -> Await.done("PolarCtrl", ctrl.ask(Operator::instances), CTRL_LIMIT));
  }

  /** The line that {@code polarj up} prints. */
  public static String describe(ClusterIdentity cluster, Settings settings) {
    if (!settings.adminApi()) {
      return "console              disabled: ctrl.http.host is off";
    }
    String host = settings.get(CtrlKeys.CTRL_HTTP_HOST);
    String line = "console              " + AdminPort.url(cluster, settings) + "/";
    if (AdminPort.isOpen(host, settings)) {
      return line
          + "   (disabled until ctrl.http.token is set)\nwarning: "
          + AdminPort.OPEN_WARNING;
    }
    return settings.get(CtrlKeys.CTRL_HTTP_TOKEN).isEmpty()
        ? line
        : line + "   (the password is ctrl.http.token)";
  }

  @Override
  public void start(PolarCtrlServer ctrl) {
    this.ctrl = ctrl;
    instances.db().follow(Instance.DEFAULT);
    recorder = new PoolRecorder(data, cluster.host(), ctrl, instances);
    recorder.start();
  }

  @Override
  public Map<String, Route> routes() {
    Map<String, Route> routes = new HashMap<>(Assets.routes());
    routes.put(
        "GET /v1/instances",
        _ ->
            Answer.json(
                200,
                InstanceReading.of(instances.refresh()).stream()
                    .map(InstanceReading::toJson)
                    .toList()));
    instanceRoutes()
        .forEach((name, route) -> routes.put(name, request -> dispatch(route, request)));
    return routes;
  }

  private Map<String, InstanceRoute> instanceRoutes() {
    Map<String, InstanceRoute> routes = new HashMap<>();
    routes.put("GET /v1/database", (instance, _) -> database(instance));
    routes.put("GET /v1/health", (instance, _) -> health(instance));
    routes.put("GET /v1/history", this::history);
    routes.put("POST /v1/history/backups", WebConsole::logBackup);
    routes.put("GET /v1/sessions", (instance, _) -> new SessionRoutes(instance).list());
    routes.put(
        "POST /v1/sessions/kill", (instance, body) -> new SessionRoutes(instance).kill(body));
    routes.put("GET /v1/rules", (instance, _) -> new RuleRoutes(instance).list());
    routes.put("GET /v1/rules/plan", (instance, query) -> new RuleRoutes(instance).plan(query));
    routes.put("POST /v1/rules", (instance, body) -> new RuleRoutes(instance).set(body));
    routes.put(
        "GET /v1/backups",
        (instance, _) -> Answer.json(200, BackupListing.read(instance.settings())));
    routes.put("GET /v1/actions", (instance, _) -> Answer.json(200, instance.runs()));
    routes.put("POST /v1/actions/switchover", ActionRoutes::switchOver);
    routes.put("POST /v1/actions/add-reader", (instance, _) -> ActionRoutes.addReader(instance));
    routes.put("POST /v1/actions/backup", ActionRoutes::backUp);
    return routes;
  }

  /** Only a request without the parameter defaults to {@code db}. */
  private Answer dispatch(InstanceRoute route, JsonNode request) throws IOException {
    JsonNode name = request instanceof ObjectNode object ? object.remove("instance") : null;
    if (name != null && !name.isTextual()) {
      throw new RefusedException(CtrlStatus.INVALID, "send instance as the string NAME or NAME@ID");
    }
    return route.answer(name == null ? instances.db() : instances.named(name.asText()), request);
  }

  @Override
  public String metrics() throws IOException {
    WatchedInstance db = instances.db();
    return DatabaseMetrics.render(
        db.nodes(), db.backupFailed(), InstanceReading.of(instances.refresh()));
  }

  private Answer health(WatchedInstance instance) throws IOException {
    ClusterFacts facts = instances.db().requireAwake().facts(ctrl);
    return Answer.json(
        200,
        instance
            .record()
            .map(record ->
                ClusterHealth.findings(
                    facts, record, instance.probe().flatMap(DatabaseProbe::view)))
            .orElseGet(() -> ClusterHealth.findings(facts)));
  }

  private Answer history(WatchedInstance instance, JsonNode query) throws IOException {
    ObjectNode answer = instance.history().after(query.path("after").asText());
    instance.unloadUnlessAwake();
    if (query.path("cursors").asBoolean()) {
      answer.putPOJO(WatchedInstances.CURSORS, instances.cursors());
    }
    return Answer.json(200, answer);
  }

  private static Answer logBackup(WatchedInstance instance, JsonNode body) throws IOException {
    if (!body.path("target").isTextual() || !body.path("succeeded").isBoolean()) {
      throw new RefusedException(CtrlStatus.INVALID, "send target, succeeded and detail");
    }
    boolean succeeded = body.get("succeeded").asBoolean();
    Event event =
        Event.unique(
            System.currentTimeMillis(),
            Event.Kind.BACKUP,
            succeeded ? Event.Severity.INFO : Event.Severity.ERROR,
            "Backup to " + shortened(body.get("target")) + (succeeded ? " succeeded" : " failed"),
            shortened(body.path("detail")));
    instance.history().add(History.Part.BACKUPS, event);
    return Answer.json(200, event);
  }

  private static String shortened(JsonNode value) {
    String text = value.asText();
    return text.substring(0, Math.min(text.length(), MAX_REPORTED_CHARS));
  }

  private static Answer database(WatchedInstance instance) throws IOException {
    List<DatabaseProbe.Node> nodes = instance.nodes();
    ObjectNode root =
        JsonNodeFactory.instance
            .objectNode()
            .put("writable", nodes.stream().anyMatch(node -> node.row().takesWrites()));
    root.putPOJO(
        "latencyBoundsSeconds",
        LatencyHistogram.boundsSeconds().stream().filter(Double::isFinite).toList());
    ArrayNode rows = root.putArray("nodes");
    ObjectNode statistics = root.putObject("statistics");
    for (DatabaseProbe.Node node : nodes) {
      node.row().addTo(rows);
      node.snapshot().ifPresent(snapshot -> statistics.putPOJO(node.row().name(), snapshot));
    }
    return Answer.json(200, root);
  }

  @Override
  public void close() {
    if (recorder != null) {
      recorder.close();
    }
    instances.close();
  }
}
