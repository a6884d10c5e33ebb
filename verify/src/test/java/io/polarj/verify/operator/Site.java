package io.polarj.verify.operator;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.platform.net.Address;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.RoleHosting;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.standby.SiteClient;
import io.polarj.server.standby.SiteState;
import io.polarj.server.standby.StandbySetup;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.Predicate;
import org.awaitility.Awaitility;
import org.awaitility.pollinterval.IterativePollInterval;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A one-host cluster in this JVM, with the state that it is expected to have. */
@NullMarked
final class Site {
  /** Generous, because histories run concurrently and on busy machines. */
  private static final Duration LIMIT = Duration.ofMinutes(3);

  final Path data;
  final Address address;
  final NavigableMap<String, Volume> volumes = new TreeMap<>();
  final Volume database = new Volume(ClusterIdentity.VOLUME, Content.NONE.with(Rows.EMPTY));

  /** Null unless this is a standby. */
  @Nullable Site source;

  /** The backup that a direct restore needs until its first start. */
  @Nullable Backup loadsFrom;

  private final Map<Integer, Connection> sessions = new HashMap<>();
  private @Nullable Cluster cluster;
  private @Nullable CtlClient admin;

  Site(Path data, Address address) {
    this.data = data;
    this.address = address;
    volumes.put(database.name, database);
  }

  static void await(String what, Callable<Boolean> condition) {
    Awaitility.await(what)
        .pollInSameThread()
        .dontCatchUncaughtExceptions()
        .pollDelay(Duration.ZERO)
        .pollInterval(
            IterativePollInterval.iterative(
                last -> Duration.ofMillis(Math.min(500, last.toMillis() * 3 / 2 + 10))))
        .atMost(LIMIT)
        .until(condition);
  }

  /** What {@code polarj up} does once it has parsed its options. */
  void start(int readers, Optional<StandbySetup> standby) {
    cluster =
        new ClusterStart(data, readers, address.port(), false, standby)
            .run(_ -> {}, Optional.empty(), RoleHosting.THREADS);
    admin = CtlClient.local(data);
    loadsFrom = null;
  }

  /** What {@code polarj down} makes the cluster's process do. */
  void stop() {
    try (Cluster _ = cluster;
        CtlClient _ = admin) {
      cluster = null;
      admin = null;
    }
  }

  boolean running() {
    return cluster != null;
  }

  CtlClient admin() {
    return Objects.requireNonNull(admin, "the cluster is stopped");
  }

  List<JsonNode> list(String path) {
    return admin().get(path).valueStream().toList();
  }

  List<JsonNode> snapshots(String volume) {
    return list(CtlClient.volumePath(volume) + "/snapshots");
  }

  JsonNode describe(String volume) {
    return list("/v1/volumes").stream()
        .filter(each -> each.path("name").asText().equals(volume))
        .findAny()
        .orElseThrow(() -> new AssertionError("volume " + volume + " of " + this + " is gone"));
  }

  /** Waits until the volume has its size, and no snapshot operation. */
  void settle(String volume) {
    await(
        "volume " + volume,
        () -> {
          JsonNode view = describe(volume);
          return view.path("sizeBytes").equals(view.path("targetBytes"))
              && snapshots(volume).stream()
                  .allMatch(each -> each.path("state").asText().equals("READY"));
        });
  }

  /** Waits until a writer serves in the expected role. */
  SiteState awaitWriter() throws IOException, InterruptedException {
    return awaitWriter(_ -> true);
  }

  SiteState awaitWriter(Predicate<SiteState> condition) throws IOException, InterruptedException {
    try (SiteClient client = SiteClient.local(data)) {
      return client.await(
          state ->
              !state.changing() && state.primary() == (source == null) && condition.test(state),
          LIMIT);
    }
  }

  /** The further instances, including the branches. */
  List<InstanceRecord> instances() {
    return InstanceDirectory.records(data);
  }

  boolean hasInstance(String name) {
    return instances().stream().anyMatch(instance -> instance.name().equals(name));
  }

  boolean serves(InstanceRecord instance) {
    return new InstanceDirectory(data, instance.name()).serving();
  }

  Volume volume(String name) {
    return Objects.requireNonNull(volumes.get(name), name);
  }

  /** The SQL port of each database that a node serves. */
  Map<Volume, Integer> served() throws IOException {
    Map<Volume, Integer> ports = new LinkedHashMap<>(Map.of(database, address.port()));
    for (InstanceRecord instance : instances()) {
      if (serves(instance)) {
        ports.put(volume(instance.name()), instance.spec().primaryPort());
      }
    }
    return ports;
  }

  Connection connect(int port) throws SQLException {
    return DriverManager.getConnection(
        "jdbc:mariadb://%s:%d/?user=root&connectTimeout=180000".formatted(address.host(), port));
  }

  /** A statement of a shared session, which ends with its node. */
  Statement statement(int port) throws SQLException {
    Connection session = sessions.get(port);
    if (session == null || !session.isValid(0)) {
      session = connect(port);
      sessions.put(port, session);
    }
    return session.createStatement();
  }

  /** Ends the shared session, which would keep an instance awake. */
  void disconnect(int port) throws SQLException {
    Connection session = sessions.remove(port);
    if (session != null) {
      session.close();
    }
  }

  /** What a snapshot of the volume would hold now. */
  Content snapshotOf(Volume volume) {
    return volume == database && ClusterIdentity.require(data).usesLog()
        ? Content.NONE
        : volume.content;
  }

  @Override
  public String toString() {
    return data.getFileName().toString();
  }
}
