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
import io.polarj.server.backup.BackupTargets;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.CtrlKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.health.ClusterHealth;
import io.polarj.server.node.NodeRow;
import io.polarj.server.role.Networks;
import io.polarj.server.security.AdminPort;
import io.polarj.sql.session.monitor.LatencyHistogram;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The console's routes on the admin server, and the recorder of its history. Thread-safe. */
public final class WebConsole implements AdminExtension {
  private static final int MAX_REPORTED_CHARS = 1000;

  private final Path data;
  private final ClusterIdentity cluster;
  private final Settings settings;
  private final Networks networks;
  private final Actions actions;
  private final InstanceProbes instances;
  private volatile PolarCtrlServer ctrl;
  private volatile DatabaseProbe probe;
  private volatile History history;

  private volatile Recorder recorder;

  /** {@code commandLine} turns the arguments of {@code polarj} into a command that runs them. */
  public WebConsole(
      Path data,
      ClusterIdentity cluster,
      Settings settings,
      Networks networks,
      UnaryOperator<List<String>> commandLine) {
    this.data = data;
    this.cluster = cluster;
    this.settings = settings;
    this.networks = networks;
    this.actions = new Actions(commandLine);
    this.instances = new InstanceProbes(cluster, settings);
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
    probe = new DatabaseProbe(cluster, networks);
    history = new History(data.resolve("console"), System::currentTimeMillis);

    recorder = new Recorder(data, cluster.host(), ctrl, probe, history);
    recorder.start();
  }

  @Override
  public Map<String, Route> routes() {
    Map<String, Route> routes = new HashMap<>(Assets.routes());
    routes.put("GET /v1/database", query -> database(probeFor(query)));
    routes.put(
        "GET /v1/instances",
        _ ->
            Answer.json(
                200, instances.read(ctrl).stream().map(InstanceProbes.Reading::toJson).toList()));
    routes.put("GET /v1/health", _ -> Answer.json(200, ClusterHealth.findings(probe.facts(ctrl))));
    routes.put(
        "GET /v1/history", query -> Answer.json(200, history.after(query.path("after").asText())));
    routes.put("POST /v1/history/backups", this::logBackup);
    routes.put("GET /v1/sessions", query -> new SessionRoutes(probeFor(query), history).list());
    routes.put(
        "POST /v1/sessions/kill", body -> new SessionRoutes(probeFor(body), history).kill(body));
    routes.put("GET /v1/backups", _ -> Answer.json(200, BackupListing.read(settings)));
    routes.put("GET /v1/actions", _ -> Answer.json(200, actions.runs()));
    routes.put("POST /v1/actions/switchover", this::switchOver);
    routes.put("POST /v1/actions/add-reader", _ -> start("add-reader", "reader", "add"));
    routes.put("POST /v1/actions/backup", this::backUp);
    return routes;
  }

  @Override
  public String metrics() throws IOException {
    boolean backupFailed =
        history
            .newest(History.Part.BACKUPS)
            .filter(event -> event.path("severity").asText().equals(Event.Severity.ERROR.name()))
            .isPresent();
    return DatabaseMetrics.render(probe.nodes(), backupFailed, instances.read(ctrl));
  }

  private Answer logBackup(JsonNode body) throws IOException {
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
    history.add(History.Part.BACKUPS, event);
    return Answer.json(200, event);
  }

  private static String shortened(JsonNode value) {
    String text = value.asText();
    return text.substring(0, Math.min(text.length(), MAX_REPORTED_CHARS));
  }

  private DatabaseProbe probeFor(JsonNode request) {
    String name = request.path("instance").asText(ClusterIdentity.VOLUME);
    return name.equals(ClusterIdentity.VOLUME) ? probe : instances.named(ctrl, name);
  }

  private static Answer database(DatabaseProbe probe) throws IOException {
    List<DatabaseProbe.Node> nodes = probe.nodes();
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

  private Answer switchOver(JsonNode body) throws IOException {
    if (body.isObject() && body.isEmpty()) {
      return start("switchover", "switchover");
    }
    String to = body.path("to").asText();
    List<String> replicas =
        probe.nodes().stream()
            .map(DatabaseProbe.Node::row)
            .filter(row -> row.role().equals("replica"))
            .map(NodeRow::name)
            .toList();
    if (!replicas.contains(to)) {
      throw new RefusedException(
          CtrlStatus.INVALID, "\"to\" must name a serving replica: one of " + replicas);
    }
    return start("switchover", "switchover", "--to=" + to);
  }

  private Answer backUp(JsonNode body) throws IOException {
    String target = BackupTargets.defaultTarget(settings);
    if (target.isEmpty() || !body.isEmpty()) {
      throw new RefusedException(
          CtrlStatus.INVALID,
          "a backup takes no parameters and needs the setting backup.target in polarj.conf");
    }
    return start("backup", "backup", "create", "--to=" + target);
  }

  private Answer start(String action, String... command) throws IOException {
    return Answer.json(
        202,
        actions.start(
            action, Stream.concat(Stream.of(command), Stream.of("--data=" + data)).toList()));
  }

  @Override
  public void close() {
    actions.close();
    instances.close();
    if (recorder != null) {
      recorder.close();
      probe.close();
    }
  }
}
