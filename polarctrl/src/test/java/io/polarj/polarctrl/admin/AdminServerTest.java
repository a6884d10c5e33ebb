package io.polarj.polarctrl.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.InProcessHub;
import io.polarj.platform.net.InProcessNetwork;
import io.polarj.platform.net.Message;
import io.polarj.polarctrl.config.CtrlSettings;
import io.polarj.polarctrl.server.PolarCtrlServer;
import io.polarj.polarctrl.store.MemoryCtrlStore;
import io.polarj.storage.protocol.DiskState;
import io.polarj.storage.protocol.NodeHeartbeat;
import io.polarj.storage.protocol.NodeHeartbeatReply;
import io.polarj.storage.protocol.NodeMetrics;
import io.polarj.storage.protocol.ScrubDisk;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The admin API over a real socket, on a control plane with one ChunkServer that only reports. */
@Tag("slow")
final class AdminServerTest {
  private static final Address CTRL = new Address("ctrl", 1);
  private static final Address NODE = new Address("h", 5);
  private final HttpClient http = HttpClient.newHttpClient();
  private final ThreadLoop loop = ThreadLoop.start("ctrl");
  private InProcessNetwork network;
  private PolarCtrlServer ctrl;
  private AdminServer admin;

  @BeforeEach
  void start() throws Exception {
    network = new InProcessNetwork(new InProcessHub(), loop);
    ctrl =
        PolarCtrlServer.start(
                loop, network, CTRL, new MemoryCtrlStore(), CtrlSettings.forCluster(1))
            .get(60, TimeUnit.SECONDS);
    admin =
        AdminServer.start(
            ctrl,
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            List.of("ctrl.example"),
            "",
            AdminExtension.NONE,
            Optional.empty());
    report(1, DiskState.HEALTHY);
  }

  /** Sends the ChunkServer's heartbeat, and returns when PolarCtrl has processed it. */
  private void report(long beat, DiskState disk) throws Exception {
    report(beat, disk, NodeMetrics.NONE);
  }

  private void report(long beat, DiskState disk, NodeMetrics metrics) throws Exception {
    CompletableFuture<Void> known = new CompletableFuture<>();
    loop.execute(() ->
        network
            .connect(
                CTRL,
                (from, message) -> {
                  assertThat(message).isInstanceOf(NodeHeartbeatReply.class);
                  known.complete(null);
                })
            .send(
                new NodeHeartbeat(
                    1, 5, 1, beat, NODE, "rack/h", disk, "", 90, 80, 0, 100, List.of(), metrics)));
    known.get(60, TimeUnit.SECONDS);
  }

  @AfterEach
  void stop() {
    admin.close();
    ctrl.close();
    http.close();
    network.close();
    loop.close();
  }

  private HttpResponse<String> send(String method, String path, String type, String body)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + admin.address().getPort() + path));
    if (type != null) {
      request.header("Content-Type", type);
    }
    return http.send(
        request.method(method, HttpRequest.BodyPublishers.ofString(body)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private JsonNode get(String path, int code) throws IOException, InterruptedException {
    HttpResponse<String> response = send("GET", path, null, "");
    assertThat(response.statusCode()).as(response.body()).isEqualTo(code);
    return new ObjectMapper().readTree(response.body());
  }

  private JsonNode post(String path, String body, int code)
      throws IOException, InterruptedException {
    HttpResponse<String> response = send("POST", path, "application/json", body);
    assertThat(response.statusCode()).as(response.body()).isEqualTo(code);
    return new ObjectMapper().readTree(response.body());
  }

  @Test
  void foreignHostsAndOriginsAreRefused() throws IOException {
    assertThat(statusLine("Host: LocalHost:80")).contains("200");
    assertThat(statusLine("Host: ctrl.example\r\nOrigin: https://ctrl.example")).contains("200");
    assertThat(statusLine("Host: other.example")).contains("403");
    assertThat(statusLine("Host: 127.0.0.1.other.example")).contains("403");
    assertThat(statusLine("Host: localhost\r\nOrigin: http://other.example")).contains("403");
    assertThat(statusLine("Host: localhost:80\r\nOrigin: http://localhost:81")).contains("403");
    assertThat(statusLine("Host: localhost\r\nOrigin: null")).contains("403");
  }

  private String statusLine(String headers) throws IOException {
    try (Socket socket = new Socket(admin.address().getAddress(), admin.address().getPort())) {
      String request = "GET /v1/cluster HTTP/1.1\r\nConnection: close\r\n" + headers + "\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8)
          .lines()
          .findFirst()
          .orElseThrow();
    }
  }

  @Test
  void everyViewIsServed() throws Exception {
    assertThat(get("/v1/cluster", 200).path("up").asInt()).isEqualTo(1);
    assertThat(get("/v1/nodes", 200).path(0).path("failureDomain").asText()).isEqualTo("rack/h");
    assertThat(get("/v1/volumes", 200)).isEmpty();
    assertThat(get("/v1/chunks", 200)).isEmpty();
    assertThat(get("/v1/plans?all=true", 200)).isEmpty();
    assertThat(get("/v1/recovery", 200).path("applied").asBoolean()).isFalse();
    assertThat(get("/v1/chunks?volume=x", 404).path("error").asText()).contains("no volume 'x'");
    assertThat(get("/v1/nothing", 404).path("error").asText()).contains("/v1/nothing");
  }

  @Test
  void metricsUseThePrometheusFormat() throws Exception {
    HttpResponse<String> response = send("GET", "/metrics", null, "");
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(response.body())
        .contains("polarj_node_up{domain=\"rack/h\",node=\"5\"} 1.0")
        .contains("# TYPE polarj_node_disk_free_bytes gauge")
        .contains("polarj_ctrl_promised_bytes 0.0");
  }

  @Test
  void serverEventsAreMetrics() throws Exception {
    NodeMetrics.Latency none = NodeMetrics.Latency.NONE;
    Map<String, Long> events = Map.of("leader_serves", 7L);
    report(
        2,
        DiskState.HEALTHY,
        new NodeMetrics(
            0, 0, 0, 0, 0, 0, 0, 0, 0, none, none, none, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, events));
    assertThat(send("GET", "/metrics", null, "").body())
        .contains("polarj_node_events{domain=\"rack/h\",event=\"leader_serves\",node=\"5\"} 7.0");
    assertThat(get("/v1/nodes", 200).at("/0/metrics/events/leader_serves").asInt()).isEqualTo(7);
  }

  @Test
  void everyStateOfADiskIsAMetric() throws Exception {
    long beat = 1;
    for (DiskState disk : DiskState.values()) {
      beat++;
      report(beat, disk);
      String metrics = send("GET", "/metrics", null, "").body();
      for (DiskState state : DiskState.values()) {
        assertThat(metrics)
            .contains(
                "polarj_disk_state{domain=\"rack/h\",node=\"5\",state=\"%s\"} %d.0"
                    .formatted(state.name().toLowerCase(Locale.ROOT), state == disk ? 1 : 0));
      }
    }
  }

  @Test
  void commandsChangeTheStateAndInvalidOnesGiveAReason() throws Exception {
    assertThat(post("/v1/nodes/5/decommission", "", 200).path(0).path("admin").asText())
        .isEqualTo("DRAINING");
    assertThat(post("/v1/nodes/5/recommission", "{}", 200).path(0).path("admin").asText())
        .isEqualTo("IN_SERVICE");
    assertThat(post("/v1/nodes/5/lost", "{}", 400).path("error").asText()).contains("is up");
    assertThat(post("/v1/nodes/5/lost", "{\"force\":true}", 200).path(0).path("state").asText())
        .isEqualTo("LOST");
    assertThat(post("/v1/nodes/9/decommission", "", 404).path("error").asText())
        .contains("no node 9");
    assertThat(post("/v1/nodes/x/decommission", "", 400).path("error").asText()).contains("'x'");
    assertThat(post("/v1/plans", "{\"chunk\":\"1.0\",\"from\":5}", 404).path("error").asText())
        .contains("no chunk '1.0'");
    assertThat(post("/v1/chunks/1.0/accept-loss", "", 404).path("error").asText())
        .contains("no chunk '1.0'");
    assertThat(post("/v1/chunks/1.0/remake", "{\"node\":5}", 404).path("error").asText())
        .contains("no chunk '1.0'");
    assertThat(post("/v1/plans/3/cancel", "", 404).path("error").asText()).contains("plan 3");
    assertThat(post("/v1/recovery", "{\"apply\":true}", 200).path("applied").asBoolean())
        .as("nothing to rebuild")
        .isFalse();
    assertThat(post("/v1/nodes/5/dance", "", 404).path("error").asText()).contains("dance");
    assertThat(post("/v1/plans", "{", 400).path("error").asText()).contains("not JSON");
  }

  @Test
  void volumesAreCreatedAndGrown() throws Exception {
    String wanted = "{\"name\":\"%s\",\"sizeBytes\":%d,\"chunkBytes\":65536,\"replicas\":%d}";
    JsonNode made = post("/v1/volumes", wanted.formatted("a", 65537, 1), 200);
    assertThat(made.path("name").asText()).isEqualTo("a");
    assertThat(made.path("targetBytes").asLong()).isEqualTo(2 * 65536);
    assertThat(made.required("pendingReplicas")).isEqualTo(made.required("toMake"));
    assertThat(made.required("delayReason")).isEqualTo(made.required("trouble"));
    assertThat(post("/v1/volumes/a/grow", "{\"sizeBytes\":200000}", 200).path("targetBytes"))
        .hasToString("262144");
    assertThat(post("/v1/volumes/a/grow", "{\"sizeBytes\":65536}", 400).path("error").asText())
        .contains("'a' has 262144 bytes and cannot shrink");
    assertThat(post("/v1/volumes/b/grow", "{\"sizeBytes\":65536}", 404).path("error").asText())
        .contains("no volume 'b'");
    assertThat(post("/v1/volumes", wanted.formatted("a", 65536, 1), 409).path("error").asText())
        .contains("exists already: 262144 bytes");
    assertThat(post("/v1/volumes", wanted.formatted("c", 65536, 2), 409).path("error").asText())
        .isNotEmpty();
    assertThat(post("/v1/volumes", "", 400).path("error").asText()).contains("name");
    assertThat(get("/v1/volumes", 200)).hasSize(1);
  }

  @Test
  void volumesAreFoundWhateverTheirNamesAre() throws Exception {
    for (String name : List.of("a/b", "a&volume=c", "a b+c%2F")) {
      post(
          "/v1/volumes",
          "{\"name\":\"%s\",\"sizeBytes\":65536,\"chunkBytes\":65536,\"replicas\":1}"
              .formatted(name),
          200);
      String encoded = URLEncoder.encode(name, StandardCharsets.UTF_8);
      assertThat(get("/v1/chunks?volume=" + encoded, 200)).as(name).hasSize(1);
      post("/v1/volumes/" + encoded.replace("+", "%20") + "/delete", "", 200);
      assertThat(get("/v1/volumes", 200)).as(name).isEmpty();
    }
  }

  @Test
  void outOfRangeNodeNumbersAreNotTruncated() throws Exception {
    long other = (1L << 32) + 5;
    assertThat(post("/v1/nodes/" + other + "/decommission", "", 400).path("error").asText())
        .isEqualTo("4294967301 is out of range");
    String move = "{\"chunk\":\"1.0\",\"from\":" + other + "}";
    assertThat(post("/v1/plans", move, 400).path("error").asText()).contains("out of range");
    assertThat(get("/v1/nodes", 200).path(0).path("admin").asText()).isEqualTo("IN_SERVICE");
  }

  @Test
  void scrubCommandReachesTheChunkServer() throws Exception {
    CompletableFuture<Message> told = new CompletableFuture<>();
    loop.execute(() -> network.listen(NODE, (from, message) -> told.complete(message)));
    assertThat(post("/v1/nodes/5/scrub", "", 200).path(0).path("node").asInt()).isEqualTo(5);
    assertThat(told.get(60, TimeUnit.SECONDS)).isEqualTo(new ScrubDisk(5));
    assertThat(post("/v1/nodes/9/scrub", "", 404).path("error").asText()).contains("no node 9");
  }

  @Test
  void crossSiteRequestsAreRefused() throws Exception {
    assertThat(send("POST", "/v1/nodes/5/decommission", "text/plain", "").statusCode())
        .isEqualTo(415);
    assertThat(send("PUT", "/v1/nodes", "application/json", "").statusCode()).isEqualTo(405);
    assertThat(get("/v1/nodes", 200).path(0).path("admin").asText()).isEqualTo("IN_SERVICE");
  }
}
