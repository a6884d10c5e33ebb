package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.platform.disk.Directories;
import io.polarj.platform.disk.PrivateFiles;
import io.polarj.polarctrl.instance.InstanceRecord;
import io.polarj.polarctrl.instance.InstanceSpec;
import io.polarj.polarctrl.instance.InstanceState;
import io.polarj.polarctrl.protocol.InstanceRequest;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.admin.VolumeAdmin;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.RoleHosting;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.command.RemoteCtrl;
import io.polarj.server.config.Instance;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.standby.SiteClient;
import io.polarj.server.standby.StandbyVerb;
import io.polarj.server.standby.UnprotectedInstances;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Instances of a one-host cluster, through SQL and the command line. Each has a marker row. */
@Tag("heavy")
@NullMarked
final class InstanceClusterTest {
  private static final String MARKER = "SELECT name FROM app.marker";

  private final Path root;
  private final Path data;
  private final int port;

  InstanceClusterTest(@TempDir Path root) throws IOException {
    this.root = root;
    data = Files.createDirectory(root.resolve("data"));
    port = TestPorts.freeBase();
    PrivateFiles.write(
        data.resolve(Settings.FILE),
        Tool.SMALL
            + "replica.buffer.pool.size = 8M\nloop.idle = block\ntls.generate = never\nproxy = off\ncold.target = "
            + root.resolve("cold"));
  }

  private Cluster start(RoleHosting instances) {
    return new ClusterStart(data, 0, port, false).run(_ -> {}, Optional.empty(), instances);
  }

  private Tool tool(String line) {
    return Tool.run(line.split(" ", -1), "--data", data.toString());
  }

  private String run(String line) {
    return tool(line).done().out();
  }

  private void refused(String line, String reason) {
    Tool result = tool(line);
    assertThat(result.err()).as(line).contains(reason).doesNotContain("INVALID");
    assertThat(result.code()).isNotZero();
  }

  private InstanceSpec spec(String name) {
    return new InstanceDirectory(data, name).read().orElseThrow().spec();
  }

  private static SqlSession connect(int port, String user) throws SQLException {
    return SqlSession.open(
        "jdbc:mariadb://127.0.0.1:%d/?user=%s&connectTimeout=%d"
            .formatted(port, user, LongWait.LIMIT.toMillis()));
  }

  private String sql(String instance, String statements) {
    return Tool.run(
            "sql", "--data", data.toString(), "--instance", instance, "-N", "-e", statements)
        .done()
        .out()
        .strip();
  }

  private void mark(String instance) {
    sql(
        instance,
        "CREATE DATABASE IF NOT EXISTS app; CREATE TABLE IF NOT EXISTS app.marker (id INT PRIMARY KEY, name TEXT); REPLACE INTO app.marker VALUES (1, '"
            + instance
            + "')");
  }

  private void assertEveryPortLeadsTo(String name) throws SQLException {
    for (int each :
        List.of(spec(name).primaryPort(), spec(name).readPort(), spec(name).proxyPort())) {
      try (SqlSession sql = connect(each, "root")) {
        assertThat(sql.run("SET polarj_read_consistency = strict", MARKER)).isEqualTo(name);
      }
    }
  }

  @Test
  void instancesAreIndependentAndHardToDelete() throws Exception {
    try (Cluster _ = start(RoleHosting.THREADS);
        SqlSession bystander = connect(port, "root");
        CtlClient admin = CtlClient.local(data)) {
      mark("db");
      run("instance create shop --replicas 1 --protect --set proxy=on --set max.connections=77");
      mark("shop");
      run("instance create copy --from shop");
      assertThat(sql("copy", MARKER + "; SELECT @@max_connections")).isEqualTo("shop\n77");
      mark("copy");
      sql("shop", "CREATE USER owner");
      connect(spec("shop").primaryPort(), "owner").close();
      assertThatThrownBy(() -> connect(spec("copy").primaryPort(), "owner"))
          .hasMessageContaining("Access denied");
      assertThat(Stream.of("db", "shop", "copy").map(name -> sql(name, "SELECT @@server_uuid")))
          .doesNotHaveDuplicates();

      run("switchover --instance shop");
      assertEveryPortLeadsTo("shop");
      assertEveryPortLeadsTo("copy");
      assertThat(run("status")).doesNotContain("proxy");
      assertThat(admin.text("/metrics"))
          .contains(
              "polarj_db_role{database=\"shop\",node=\"replica-1\",role=\"primary\"} 1",
              "polarj_db_proxy_commands_total{database=\"shop\",proxy=\"proxy\",target=\"primary\"}",
              "polarj_db_role{node=\"primary\",role=\"primary\"} 1");
      assertThat(admin.get("/v1/instances").findValuesAsText("parent")).containsExactly("shop", "");

      try (SqlSession _ = connect(spec("shop").primaryPort(), "owner");
          SiteClient source = SiteClient.local(data)) {
        assertThat(admin.get("/v1/sessions?instance=shop").findValuesAsText("user"))
            .contains("owner");
        assertThat(admin.get("/v1/sessions").findValuesAsText("user")).doesNotContain("owner");
        assertThat(UnprotectedInstances.askSource(source).orElseThrow())
            .contains("instances copy, shop;");
      }
      mistakesAreRefused();
      aDeletedInstanceReturnsUntilItIsPurged();
      assertThat(bystander.run(MARKER)).isEqualTo("db");
    }
    assertThatThrownBy(() ->
            new ClusterStart(data, 0, spec("shop").primaryPort() - 1, false).run(_ -> {}).close())
        .hasMessageContaining("belongs to instance shop");
  }

  private void mistakesAreRefused() throws IOException {
    Path foreign = Files.createDirectory(data.resolve("instances/notes"));
    refused("instance create notes", "move it away");
    Files.delete(foreign);
    refused("instance create shop", "already exists");
    refused("instance create x --port " + spec("shop").readPort(), "instance shop has it");
    refused("instance create x --from nothing", "no instance nothing");
    refused("instance create x --set chunkservers=5", "whole pool");
    refused("instance create x --set max.connections=many", "must be");
    refused("instance create x --set volume.size=1T", "refused by the storage");
    refused("sql --instance x -e DO(1)", "no complete instance");
    refused("instance set copy --set cold.target=/elsewhere", "oldest relative, shop");
    refused("instance delete db", "default instance");
    refused("instance delete shop", "protected");
    run("instance set shop --no-protect");
    refused("instance delete shop --purge", "clones that need it");
    assertThat(Tool.run("reader", "add", "--data", data.resolve("instances/shop").toString()).err())
        .contains("belongs to one instance");
    try (SiteClient standby = SiteClient.local(data.resolve("instances/shop"))) {
      assertThatThrownBy(() -> standby.send(StandbyVerb.SHIP, ""))
          .hasMessageContaining("only the default instance");
    }
  }

  private void aDeletedInstanceReturnsUntilItIsPurged() throws IOException {
    run("instance delete copy");
    assertThat(run("instance list")).contains("purged in 24 h");
    refused("sql --instance copy -e DO(1)", "does not serve");
    for (String line :
        List.of(
            "ctl volume delete copy --yes --force",
            "pfs mkfs --volume copy --size 64M",
            "pfs mkdir --volume copy /x")) {
      refused(line, "belongs to the instance");
    }
    refused("branch create b --port " + spec("copy").primaryPort(), "taken by instance copy");
    run("instance set copy --set instance.sleep.after=1s");
    try (ServerSocket _ =
        new ServerSocket(spec("copy").primaryPort(), 1, InetAddress.getLoopbackAddress())) {
      refused("instance start copy", "cannot listen");
      LongWait.until(
          "host wait names it",
          () -> tool("host wait --timeout 0").err().contains("of instance copy does not serve"));
    }
    run("instance start copy");
    awaitState("copy", InstanceState.SLEEPING);
    assertThat(sql("copy", MARKER)).isEqualTo("copy");
    run("instance delete copy --purge");
    assertThat(run("instance list") + run("ctl volumes") + run("ctl snapshot list shop"))
        .doesNotContain("copy");
    assertThat(data.resolve("instances").toFile().list()).containsExactly("shop");
  }

  @Test
  @Tag("nightly")
  void aKilledPrimaryIsReplacedWithoutDisturbingTheNeighbours() throws Exception {
    try (Cluster _ = start(RoleHosting.PROCESSES)) {
      run("instance create shop --replicas 1 --set proxy=on");
      run("instance create other");
      mark("shop");
      mark("other");
      try (SqlSession neighbour = connect(spec("other").primaryPort(), "root")) {
        ProcessHandle.of(primaryOfShop().path("pid").asLong()).orElseThrow().destroyForcibly();
        LongWait.until(
            "the failover", () -> primaryOfShop().path("name").asText().equals("replica-1"));
        assertEveryPortLeadsTo("shop");
        run("instance set shop --replicas 0");
        // The killed node may still be starting, and a port holds a client for only 15 s.
        ProxiedCluster.await()
            .atMost(LongWait.LIMIT)
            .ignoreExceptionsMatching(
                e -> e instanceof SQLException sql && sql.getErrorCode() == 1053)
            .untilAsserted(() -> assertEveryPortLeadsTo("shop"));
        assertThat(neighbour.run(MARKER)).isEqualTo("other");
      }
    }
  }

  private InstanceRecord awaitState(String name, InstanceState state) {
    InstanceDirectory directory = new InstanceDirectory(data, name);
    LongWait.until(name + " " + state, () -> directory.read().orElseThrow().state() == state);
    return directory.read().orElseThrow();
  }

  @Test
  @Tag("nightly")
  void aSleepingInstanceHasNoProcessAndWakesOnEachPort() throws Exception {
    Files.writeString(
        data.resolve(Settings.FILE), "\ninstance.spare = on", StandardOpenOption.APPEND);
    try (Cluster _ = start(RoleHosting.PROCESSES)) {
      run("instance create shop --set instance.sleep.after=1s --set proxy=on");
      mark("shop");
      for (int each :
          List.of(spec("shop").proxyPort(), spec("shop").primaryPort(), spec("shop").readPort())) {
        awaitState("shop", InstanceState.SLEEPING);
        LongWait.until("the spare", () -> children().size() == 1);
        long spare = children().getFirst().pid();
        assertThat(run("status --instance shop")).startsWith("sleeping");
        try (SqlSession sql = connect(each, "root")) {
          assertThat(sql.run(MARKER)).isEqualTo("shop");
          assertThat(primaryOfShop().path("pid").asLong()).isEqualTo(spare);
        }
      }
    }
  }

  @Test
  @Tag("nightly")
  void sleepMissesNoClientEventOrBackup() throws Exception {
    try (Cluster _ = start(RoleHosting.THREADS);
        CtlClient admin = CtlClient.local(data)) {
      run(
          "instance create shop --set instance.sleep.after=1s --set backup.archive="
              + root.resolve("backups"));
      mark("shop");
      for (String state : List.of("QUIESCING|SLEEPING", "SLEEPING")) {
        // PolarCtrl has each state before the host has acted on it.
        try (RemoteCtrl ctrl = RemoteCtrl.open(data)) {
          LongWait.until(
              state,
              () ->
                  ctrl.ctrl()
                      .instances(InstanceRequest.Read::new)
                      .records()
                      .getFirst()
                      .state()
                      .name()
                      .matches(state));
        }
        assertThat(sql("shop", "DO SLEEP(2); " + MARKER)).isEqualTo("shop");
      }

      sql(
          "shop",
          "CREATE EVENT app.e ON SCHEDULE AT NOW() + INTERVAL 6 SECOND DO UPDATE app.marker SET name = 'event'");
      long generation = awaitState("shop", InstanceState.SLEEPING).generation();
      assertThat(admin.text("/metrics"))
          .contains("polarj_db_instance_sleeping{database=\"shop\"} 1");
      refused("ctl volume delete shop --yes --force", "belongs to the instance");
      run("instance create copy --from shop");
      assertThat(sql("copy", MARKER)).isEqualTo("event");
      assertThat(awaitState("shop", InstanceState.SLEEPING).generation()).isEqualTo(generation);

      run("instance set shop --set backup.schedule=1h --set backup.verify.period=off");
      assertThat(awaitState("shop", InstanceState.SLEEPING).wakeMillis())
          .isBetween(System.currentTimeMillis(), System.currentTimeMillis() + 3_600_000);
    }
    try (Cluster _ = start(RoleHosting.THREADS)) {
      assertThat(run("instance list")).containsPattern("shop +sleeping");
      assertThat(sql("shop", MARKER)).isEqualTo("event");
    }
  }

  private static List<ProcessHandle> children() {
    return ProcessHandle.current().children().toList();
  }

  private JsonNode primaryOfShop() throws IOException {
    return CtlClient.JSON
        .readTree(tool("status --json --instance shop").out())
        .path("nodes")
        .path(0);
  }

  @Test
  @Tag("nightly")
  void eachInstanceHasItsOwnBackupsAndColdStore() throws Exception {
    Path target = root.resolve("backups");
    try (Cluster _ = start(RoleHosting.THREADS)) {
      run(
          "instance create shop --set backup.archive=%s --set cold.target=%s"
              .formatted(target, root.resolve("cold-shop")));
      for (String name : List.of("db", "shop")) {
        mark(name);
        sql(
            name,
            "ALTER TABLE app.marker ENGINE=XENGINE COLD_STORAGE=1; UPDATE app.marker SET id = 2; OPTIMIZE TABLE app.marker");
        LongWait.until(
            "a prune of " + name,
            () -> !run("cold prune --instance " + name).contains("deleted 0"));
      }
      run("backup create --instance shop");
      refused("backup create --to " + target, "target of instance shop");
      refused(
          "instance create copy --from shop --set backup.target=" + target,
          "target of instance shop");
      sql("shop", "UPDATE app.marker SET name = 'archived'");
      long lsn;
      try (SiteClient writer = SiteClient.local(data.resolve("instances/shop"))) {
        lsn = writer.state().lsn();
      }
      sql("shop", "DROP DATABASE app");
      run("cold prune --instance shop");
      run("instance stop shop");
      run("backup verify --instance shop");
      run("instance create earlier --restore %s --until %d".formatted(target, lsn));
      assertThat(sql("earlier", MARKER)).isEqualTo("archived");
      assertThat(run("check --instance earlier")).contains("all is well");
      assertThat(sql("db", MARKER)).isEqualTo("db");
    }
  }

  @Test
  @Tag("nightly")
  void aCloneKeepsTheColdStoreOfItsPurgedParent() throws Exception {
    String store = " --set cold.target=" + root.resolve("cold");
    try (Cluster _ = start(RoleHosting.THREADS)) {
      run("instance create blue");
      run("instance create green --from blue");
      refused("instance set green" + store, "oldest relative, blue");
      run("instance set blue" + store);
      run("instance set green" + store);
      mark("green");
      sql(
          "green",
          "ALTER TABLE app.marker ENGINE=XENGINE COLD_STORAGE=1; OPTIMIZE TABLE app.marker");
      refused("cold prune --instance green", "cold store of blue");
      InstanceRecord blue = awaitState("blue", InstanceState.RUNNING);
      run("ctl volume detach green");
      run("instance delete blue --purge");
      refused("cold forget --cluster " + Instance.of(blue).tag(), "green still uses");

      run("instance create child --from green");
      assertThat(spec("child").firstPort()).isNotEqualTo(blue.spec().firstPort());
      refused("cold prune --instance child", "cold store of green");
      sql("green", "UPDATE app.marker SET id = 2; OPTIMIZE TABLE app.marker");
      run("cold prune");
      LongWait.until(
          "an unused object", () -> run("cold prune --instance green").contains("child"));
      assertThat(run("check --instance child")).contains("all is well");
      run("instance delete child --purge");
      LongWait.until("a prune", () -> !run("cold prune --instance green").contains("deleted 0"));
      assertThat(run("check --instance green")).contains("all is well");
      run("instance stop green");
      run("instance start green");
      assertThat(sql("green", MARKER)).isEqualTo("green");
    }
  }

  @Test
  @Tag("nightly")
  void anOlderBranchIsImportedAndALostStoreLosesNoInstance() throws Exception {
    try (Cluster _ = start(RoleHosting.THREADS);
        VolumeAdmin volumes = new VolumeAdmin(data)) {
      mark("db");
      volumes.cloneSnapshot(volumes.takeSnapshot("branch-old").number(), "branch-old");
      run("instance create shop --set max.connections=77");
      mark("shop");
      run("instance delete shop");
    }
    Files.writeString(
        Files.createDirectories(data.resolve("branches/old")).resolve("port"), (port + 50) + "\n");
    try (Cluster _ = start(RoleHosting.THREADS);
        SqlSession branch = connect(port + 50, "root")) {
      assertThat(branch.run(MARKER)).isEqualTo("db");
      mark("branch-old");
      assertThat(spec("branch-old").hasBlock()).isFalse();
      run("instance set branch-old --replicas 1 --set proxy=on");
      assertEveryPortLeadsTo("branch-old");
      run("instance create child --from branch-old");
    }
    Directories.delete(data.resolve("polarctrl"));
    run("ctl recover --yes");
    try (Cluster _ = start(RoleHosting.THREADS)) {
      assertThat(sql("child", MARKER)).isEqualTo("branch-old");
      assertThat(run("instance list")).containsPattern("shop +stopped");
      run("instance start shop");
      assertThat(sql("shop", MARKER + "; SELECT @@max_connections")).isEqualTo("shop\n77");
      run("instance delete child --purge");
      run("branch delete old");
      assertThat(run("ctl snapshot list db")).doesNotContain("branch-old");
    }
  }
}
