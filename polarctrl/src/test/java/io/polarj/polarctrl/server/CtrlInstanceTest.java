package io.polarj.polarctrl.server;

import static io.polarj.polarctrl.raft.StoreCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.InProcessHub;
import io.polarj.platform.net.InProcessNetwork;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.admin.AdminExtension;
import io.polarj.polarctrl.admin.AdminServer;
import io.polarj.polarctrl.client.CtrlGroupNetwork;
import io.polarj.polarctrl.client.TopologyClient;
import io.polarj.polarctrl.config.CtrlSettings;
import io.polarj.polarctrl.jdbc.JdbcCtrlStore;
import io.polarj.polarctrl.jdbc.StoreMigratedException;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.raft.ReplicatedStore;
import io.polarj.polarctrl.raft.StoreCluster;
import io.polarj.polarctrl.server.CtrlInstance.ExternalDatabase;
import io.polarj.polarctrl.topology.TopologyAction;
import io.polarj.polarctrl.view.StoreView;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Three instances, as their clients see them. */
@Execution(ExecutionMode.CONCURRENT)
@Tag("heavy")
final class CtrlInstanceTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final List<String> HOSTS = List.of("a", "b", "c");

  private record Running(
      ThreadLoop loop, Network network, PolarCtrlServer server, CtrlInstance instance) {}

  private final String url = "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1";
  private final InProcessHub hub = new InProcessHub();
  private final ThreadLoop clientLoop = ThreadLoop.start("client");
  private final Map<String, Running> running = new ConcurrentHashMap<>();
  private volatile boolean finalized = true;
  private StoreCluster stores;
  private TopologyClient client;

  @BeforeEach
  void connect(@TempDir Path root) {
    stores = new StoreCluster(root, "a", "b", "c");
    Network network =
        new CtrlGroupNetwork(
            new InProcessNetwork(hub, clientLoop),
            HOSTS.stream().map(CtrlInstanceTest::address).toList());
    client = new TopologyClient(clientLoop, network, address("a"), "db", 1, _ -> {});
  }

  @AfterEach
  void stopAll() {
    client.close();
    List.copyOf(running.keySet()).forEach(this::stop);
    stores.close();
    clientLoop.close();
  }

  @Test
  void aClientContinuesWithTheStandbyOfADatabase() throws Exception {
    start("a", true);
    addNode("n");
    start("b", true);
    try (AdminServer admin = admin("b")) {
      eventually().until(() -> running.get("b").server().activeHost().isPresent());
      assertThat(get(admin, "/v1/plans?all=true").headers().firstValue("Location"))
          .contains("//a:" + admin.address().getPort() + "/v1/plans?all=true");
      assertThat(client.answeredBy()).isEqualTo(address("a"));

      stop("a");
      assertNodeExists("n");
      eventually().until(() -> address("b").equals(client.answeredBy()));
      eventually().until(() -> get(admin, "/v1/plans").statusCode() == 200);
    }
  }

  @Test
  void theBuiltInStoreExplainsWhyItDoesNotServeAndThenSurvivesItsOwner() throws Exception {
    start("a", false);
    start("b", false);
    try (AdminServer admin = admin("a")) {
      assertThat(get(admin, "/v1/plans").statusCode()).isEqualTo(503);
      assertThat(get(admin, "/v1/store").body())
          .contains(
              "\"active\":false", "\"host\":\"c\",\"member\":false,\"state\":\"UNREACHABLE\"");
    }
    start("c", false);
    addNode("n");
    String owner = active();
    eventually().until(() -> HOSTS.stream().allMatch(this::replicates));
    stop(owner);
    assertNodeExists("n");
  }

  @Test
  void aMigrationKeepsTheStateAndRetiresTheDatabase() {
    HOSTS.forEach(host -> start(host, true));
    addNode("before");
    finalized = false;
    assertThatThrownBy(() -> instance(active()).migrate()).hasMessage("not finalized");
    assertThatThrownBy(() -> instance(active()).addMember("a")).hasMessageContaining("no members");

    finalized = true;
    eventually()
        .ignoreException(RefusedException.class)
        .untilAsserted(() -> instance(active()).migrate());
    addNode("after");
    assertNodeExists("before");
    assertThat(instance(active()).store().kind()).isEqualTo(StoreView.Kind.BUILT_IN);

    // A restart with the setting still in place must not import the old state again.
    eventually()
        .until(() ->
            ReplicatedStore.holdsState(stores.directory("b"))
                && ReplicatedStore.holdsState(stores.directory("c")));
    HOSTS.forEach(this::stop);
    assertThatThrownBy(() -> JdbcCtrlStore.open(url, 1)).isInstanceOf(StoreMigratedException.class);
    stores.wipe("a");
    HOSTS.forEach(host -> start(host, true));
    assertNodeExists("after");
    eventually().until(() -> replicates("a"));
  }

  @Test
  void aMigrationThatWasInterruptedOnEitherSideOfTheSwitchLosesNothing() throws Exception {
    HOSTS.forEach(host -> start(host, true));
    addNode("first");
    eventually()
        .ignoreException(RefusedException.class)
        .untilAsserted(() -> stores.store("a").prepareImport());
    addNode("second");
    assertThat(instance(active()).store().kind()).isEqualTo(StoreView.Kind.DATABASE);

    HOSTS.forEach(this::stop);
    try (JdbcCtrlStore database = JdbcCtrlStore.open(url, 1)) {
      database.markMigrated();
    }
    start("b", true);
    start("c", false);
    assertNodeExists("first");
    assertNodeExists("second");
  }

  private void start(String host, boolean withDatabase) {
    ThreadLoop loop = ThreadLoop.start("ctrl-" + host);
    Network network = new InProcessNetwork(hub, loop);
    PolarCtrlServer server =
        PolarCtrlServer.startStandby(loop, network, address(host), CtrlSettings.forCluster(1))
            .join();
    Optional<ExternalDatabase> database =
        Optional.of(new ExternalDatabase(url, 1, this::requireFinalized)).filter(_ -> withDatabase);
    // With a negative number of storage hosts, an instance never counts as isolated.
    CtrlInstance instance =
        CtrlInstance.start(server, host, -1, stores.start(host, withDatabase), database);
    running.put(host, new Running(loop, network, server, instance));
  }

  private void requireFinalized() {
    if (!finalized) {
      throw new RefusedException(CtrlStatus.INVALID, "not finalized");
    }
  }

  private void stop(String host) {
    Running stopped = running.remove(host);
    stopped.instance().close();
    stores.stop(host);
    stopped.network().close();
    stopped.loop().close();
  }

  private CtrlInstance instance(String host) {
    return running.get(host).instance();
  }

  private String active() {
    return eventually()
        .until(
            () ->
                running.keySet().stream()
                    .filter(host -> running.get(host).server().active())
                    .findAny(),
            Optional::isPresent)
        .orElseThrow();
  }

  private boolean replicates(String host) {
    return instance(host).store().instances().stream()
        .anyMatch(it -> it.host().equals(host) && it.member() && it.appliedIndex() > 0);
  }

  /** The request is repeated across a takeover, and may then find its own node. */
  private void addNode(String name) {
    assertThat(client.send(TopologyAction.ADD, name, 0))
        .succeedsWithin(LIMIT)
        .matches(error -> error.isEmpty() || error.contains("already exists"));
  }

  private void assertNodeExists(String name) {
    assertThat(client.send(TopologyAction.ADD, name, 0))
        .succeedsWithin(LIMIT)
        .asString()
        .contains("already exists");
  }

  private static Address address(String host) {
    return new Address(host, 1);
  }

  private AdminServer admin(String host) throws IOException {
    return AdminServer.start(
        running.get(host).server(),
        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
        List.of(),
        "",
        AdminExtension.NONE,
        Optional.empty());
  }

  private static HttpResponse<String> get(AdminServer admin, String path)
      throws IOException, InterruptedException {
    URI uri = URI.create("http://127.0.0.1:" + admin.address().getPort() + path);
    try (HttpClient http = HttpClient.newHttpClient()) {
      return http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString());
    }
  }
}
