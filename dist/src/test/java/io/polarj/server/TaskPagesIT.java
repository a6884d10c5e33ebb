package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.polarj.reference.PrivateMysql;
import io.polarj.server.cluster.PortBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Follows the task pages of the package's manual. Each test's display name is its page. */
@NullMarked
final class TaskPagesIT {
  private static final String INDEX = "README.md";

  /** Their commands need a container runtime, or the loss of hosts. */
  private static final List<String> NOT_RUN =
      List.of("operators/CONTAINERS.md", "operators/KUBERNETES.md", "operators/RECOVERY.md");

  private static final String[] ORDERS = {
    "CREATE TABLE orders (id INT PRIMARY KEY, customer INT, total INT, status CHAR(9), state INT,"
        + " created DATETIME, day DATE, KEY by_customer (customer))",
    "INSERT INTO orders (id, customer, total, status) VALUES (7, 7, 10, 'paid'), (8, 7, 20, 'paid')"
  };

  @TempDir private static Path installation;
  @AutoClose private static PortBlock secondPorts;
  @AutoClose private TaskPage page;

  @BeforeAll
  static void install() throws Exception {
    secondPorts = PortBlock.reserve();
    String archive = System.getProperty("polarj.package");
    Program.run("tar", "-xzf", archive, "--strip-components=1", "-C", installation.toString());
  }

  @BeforeEach
  void open(TestInfo test, @TempDir Path home) throws IOException {
    page = new TaskPage(installation, test.getDisplayName(), home, secondPorts.base());
  }

  private void startWithOrders(int replicas, String settings) throws Exception {
    page.start(replicas, settings);
    page.sql(ORDERS);
  }

  private void startInShell(String directory) throws Exception {
    page.prepare(directory);
    page.shell("polarj up --readers 0 --data " + directory);
  }

  @Test
  @DisplayName(INDEX)
  void everyPageWithCommandsHasATest() throws IOException {
    Path docs = installation.resolve("docs");
    List<String> withCommands = new ArrayList<>();
    try (Stream<Path> files = Files.walk(docs)) {
      for (Path file :
          files
              .filter(each -> docs.relativize(each).toString().matches("(users|operators)/.*\\.md"))
              .toList()) {
        List<CodeBlock> blocks = CodeBlock.of(file);
        assertThat(blocks)
            .as("%s, whose blocks must name a language", file)
            .noneMatch(block -> block.language().isEmpty());
        if (blocks.stream().anyMatch(CodeBlock::isRunnable)) {
          withCommands.add(docs.relativize(file).toString());
        }
      }
    }
    withCommands.removeAll(NOT_RUN);
    assertThat(Stream.of(getClass().getDeclaredMethods()))
        .map(method -> method.getAnnotation(DisplayName.class))
        .filteredOn(Objects::nonNull)
        .map(DisplayName::value)
        .containsAll(withCommands);
  }

  @Test
  @DisplayName("users/ACCOUNTS.md")
  void accounts() throws Exception {
    startWithOrders(0, "");
    page.runRest();
    assertThat(page.sql("SHOW CREATE USER app@'10.0.0.0/8'")).contains("MAX_USER_CONNECTIONS 50");
  }

  @Test
  @DisplayName("users/ADMINISTRATION.md")
  void administration() throws Exception {
    page.start(0, "");
    page.runRest();
    assertThat(page.sql("SELECT @@global.super_read_only")).isEqualTo("1");
  }

  @Test
  @DisplayName("users/CHANGE_CAPTURE.md")
  void changeCapture() throws Exception {
    startWithOrders(0, "binlog = on\n");
    try (PrivateMysql mysql =
        PrivateMysql.startWithBinlog(99, "--gtid-mode=ON", "--enforce-gtid-consistency=ON")) {
      page.replace("POLARJ", "127.0.0.1");
      page.replace("MYSQL", "127.0.0.1 -u root -P " + mysql.port());
      page.runRest();
      page.sql("UPDATE orders SET total = 50");
      page.connect(mysql.port(), "shop?user=root");
      LongWait.until(
          "MySQL follows", () -> page.sql("SELECT SUM(total) FROM orders").equals("100"));
    }
  }

  @Test
  @DisplayName("users/CONNECTING.md")
  void connecting() throws Exception {
    page.start(0, "");
    page.sql("DROP DATABASE shop", "CREATE USER app IDENTIFIED BY 'secret'");
    page.write("schema.sql", "CREATE TABLE created (id INT);");
    page.replace("db.example", "localhost -P " + page.port(3505));
    page.replace("-p --ssl-ca ca.pem", "--password=secret --ssl-ca polarj-data/tls/ca.pem");
    page.runRest();
    assertThat(page.sql("SHOW TABLES FROM shop")).isEqualTo("created");
  }

  @Test
  @DisplayName("users/LOAD_DATA.md")
  void loadData(@TempDir Path exports) throws Exception {
    page.start(0, "secure.file.priv = " + exports + "\n");
    page.sql("CREATE TABLE sale (id INT, customer TEXT, price DECIMAL(5, 2))");
    Path file = page.write("sales.csv", "id;customer;price\n1;\"A; B\";2,50\n");
    page.replace("INFILE 'sales.csv'", "INFILE '" + file + "'");
    page.runRest();
    assertThat(exports.resolve("sales.csv")).hasContent("1,A; B,2.50");
  }

  @Test
  @DisplayName("users/MIGRATION.md")
  void migration() throws Exception {
    page.start(0, "");
    page.sql("DROP DATABASE shop");
    try (PrivateMysql mysql = PrivateMysql.startWithBinlog(99)) {
      page.connect(mysql.port(), "?user=root");
      page.sql("CREATE DATABASE crm", "CREATE DATABASE shop", "USE shop");
      page.sql(ORDERS);
      page.replace("...", "secret");
      page.replace("db1:3306", "127.0.0.1:" + mysql.port());
      page.runOnly("CREATE USER mover");
      page.runRest();
    }
    page.connect(page.port(3505), "shop?user=root");
    assertThat(page.sql("DELETE FROM orders WHERE id = 7", "SELECT SUM(total) FROM orders"))
        .isEqualTo("20");
  }

  @Test
  @DisplayName("users/ONLINE_DDL.md")
  void onlineDdl() throws Exception {
    startWithOrders(0, "");
    page.runRest();
    assertThat(page.sql("SHOW CREATE TABLE orders")).contains("`note`", "`by_day`");
  }

  @Test
  @DisplayName("users/PROXY.md")
  void proxy() throws Exception {
    startWithOrders(1, "");
    page.replace("SELECT *", "SELECT @@read_only");
    assertThat(page.runThrough("FORCE_PRIMARY")).isEqualTo("0");
    page.runRest();
  }

  @Test
  @DisplayName("users/READ_REPLICAS.md")
  void readReplicas() throws Exception {
    page.start(1, "");
    page.sql("CREATE TABLE account SELECT 1234 AS balance");
    assertThat(page.runThrough("strict")).contains("1234");
    page.connect(page.port(3406), "shop?user=root");
    page.sql("UPDATE account SET balance = 5");
    page.replace("000000000004d2a8-5f0c9e31b7a24d66", page.runThrough("SELECT @@"));
    page.connect(page.port(3407), "shop?user=root");
    page.runRest();
    assertThat(page.sql("SELECT balance FROM account")).isEqualTo("5");
  }

  @Test
  @DisplayName("users/REPORTS.md")
  void reports() throws Exception {
    startWithOrders(0, "");
    assertThat(page.runThrough("SUM(total)")).isEqualTo("30");
    page.replace("...", "SUM(total) FROM orders");
    page.runRest();
  }

  @Test
  @DisplayName("users/TRANSACTIONS.md")
  void transactions() throws Exception {
    page.start(0, "");
    page.sql(
        "CREATE TABLE job (id INT PRIMARY KEY, worker BIGINT)",
        "INSERT INTO job (id) VALUES (1), (2)");
    page.runRest();
    assertThat(page.sql("SELECT id FROM job WHERE worker IS NULL")).isEqualTo("2");
  }

  @Test
  @DisplayName("users/TUNING.md")
  void tuning() throws Exception {
    startWithOrders(0, "");
    try (SqlSession other = SqlSession.open(ProxiedCluster.url("mariadb", page.port(3505), ""))) {
      page.replace("42", other.run("SELECT CONNECTION_ID()"));
      page.replace("...", "* FROM orders WHERE customer = 1");
      assertThat(page.runRest()).contains("orders");
    }
  }

  @Test
  @DisplayName("users/UNDO.md")
  void undo() throws Exception {
    startWithOrders(0, "");
    page.runThrough("SET PERSIST");
    page.sql("CREATE DATABASE other", "CREATE TABLE other.lost (id INT)", "DROP TABLE other.lost");
    page.replace("__innodb_1063", recycled("lost"));
    page.sql("DROP DATABASE shop");
    page.runThrough("restore_db");
    page.sql("USE shop", "TABLE other.lost", "TRUNCATE TABLE orders");
    page.replace("__innodb_1063", recycled("orders"));
    page.runThrough("orders_old");

    page.sql("INSERT INTO orders TABLE orders_old", "CREATE TABLE items (id INT PRIMARY KEY)");
    page.replace("2030-01-31 14:05:00", laterTime());
    page.sql("UPDATE orders SET total = 0", "DELETE FROM orders WHERE id = 7");
    page.runThrough("UPDATE orders");
    assertThat(page.sql("SELECT SUM(total) FROM orders")).isEqualTo("30");
    page.sql("DELETE FROM orders");
    page.runRest();
    assertThat(page.sql("SELECT SUM(total) FROM orders")).isEqualTo("30");
  }

  private String recycled(String table) throws Exception {
    return page.shell(
            "polarj sql -e 'CALL dbms_recycle.show_tables()' | grep -w %s | grep -o '__innodb_[0-9]*'"
                .formatted(table))
        .strip();
  }

  /** A time after all earlier commits, and before all later ones. */
  private String laterTime() {
    return page.sql("DO SLEEP(0.01)", "SET @now = NOW(6)", "DO SLEEP(0.01)", "SELECT @now");
  }

  @Test
  @DisplayName("users/VECTOR_SEARCH.md")
  void vectorSearch() throws Exception {
    page.start(0, "");
    page.runRest();
    assertThat(page.sql("SHOW CREATE TABLE note")).contains("VECTOR KEY");
  }

  @Test
  @DisplayName("users/XENGINE.md")
  void xengine() throws Exception {
    startWithOrders(0, "cold.target = /mnt/cold\n");
    page.sql(
        "CREATE TABLE sales (y INT PRIMARY KEY) PARTITION BY RANGE (y) (PARTITION y2024 VALUES LESS THAN (2025),"
            + " PARTITION y2025 VALUES LESS THAN (2026), PARTITION y2026 VALUES LESS THAN (2027))");
    page.runRest();
    assertThat(page.sql("SHOW CREATE TABLE sales")).contains("COLD_STORAGE");
  }

  @Test
  @DisplayName("operators/BACKUP.md")
  void backup() throws Exception {
    startInShell("shop");
    page.runRest();
    assertThat(page.shell("polarj backup verify --data shop"))
        .contains("where its redo archive ends");
  }

  @Test
  @DisplayName("operators/BENCHMARKING.md")
  void benchmarking() throws Exception {
    page.start(0, "volume.size = 1G\ndisk.size = 4G\nbuffer.pool.size = 256M\n");
    String url = " --url jdbc:mariadb://127.0.0.1:%d/bench".formatted(page.port(3406));
    page.replace("100000", "100");
    page.replace("--warehouses 2", "--warehouses 1");
    page.replace("--warmup 30 --time 60", "--time 1");
    page.replace("--threads 16", "--threads 16 --time 1");
    page.replace("bench sysbench", "bench sysbench" + url);
    page.replace("bench tpcc", "bench tpcc" + url);
    page.runThrough("tpcc check");

    page.sql("DROP DATABASE bench");
    page.replace("apt-get install", "dpkg --status");
    Path peer = Path.of("../bench/mariadb-peer.sh").toAbsolutePath();
    page.replace("bench/mariadb-peer.sh", peer);
    page.replace("3310", secondPorts.base());
    page.replace("compare", "compare --workloads oltp_read_write --rounds 1 --warmup 0 --time 1");
    try {
      assertThat(page.runRest()).contains("oltp_read_write");
    } finally {
      page.shell(
          "[ ! -e /var/tmp/mariadb-peer/pid ] || %s stop /var/tmp/mariadb-peer".formatted(peer));
    }
  }

  @Test
  @DisplayName("operators/CTRL_STORE.md")
  void ctrlStore() throws Exception {
    page.start(0, "");
    page.replace(" /var/lib/polarj", " polarj-data");
    page.skip("store migrate"); // Only a cluster on several hosts has the built-in store.
    assertThat(page.runThrough("ctl store")).contains("H2");
    page.runRest();
  }

  @Test
  @DisplayName("operators/DISK_SPACE.md")
  void diskSpace() throws Exception {
    page.start(0, "");
    long gibibytes = (Files.getFileStore(installation).getTotalSpace() >> 30) + 2;
    page.replace("2T", gibibytes + "G");
    assertThat(page.runRest()).contains("to " + gibibytes + " GiB");
  }

  @Test
  @DisplayName("operators/ENCRYPTION.md")
  void encryption() throws Exception {
    page.prepare("shop");
    page.shell("mkdir -p /etc/polarj");
    page.skip("cryptsetup"); // It erases a device.
    page.runRest();
    page.shell("polarj up --data shop --readers 0; polarj backup create --data shop --to target");
    assertThat(page.shell("polarj backup list --from target || true")).contains("encrypted");
  }

  @Test
  @DisplayName("operators/HOSTS.md")
  void hosts() throws Exception {
    page.skip("ssh db1");
    page.skip("sudo -u polarj");
    page.skip("ssh db4");
    page.runRest();
    assertThat(page.shell("ls cluster/*/install").lines()).hasSize(4);
  }

  @Test
  @DisplayName("operators/INSTALL.md")
  void installThePackage() throws Exception {
    Path archive = Path.of(System.getProperty("polarj.package"));
    page.shell(
        "mkdir -p /opt /usr/local/bin server; ln -s %s server/target"
            .formatted(archive.getParent()));
    page.replace("mvn package -DskipTests", ""); // This build has done that.
    page.replace("sudo ", "");
    page.replace("polarj-VERSION", archive.getFileName().toString().replace(".tar.gz", ""));
    page.runRest();
    assertThat(page.shell("exec /usr/local/bin/polarj --version")).containsIgnoringCase("polarj");
  }

  @Test
  @DisplayName("operators/INSTANCES.md")
  void instances() throws Exception {
    startInShell("polarj-data");
    page.replace("1G", "32M");
    page.runThrough("instance list");
    page.shell("polarj backup create --instance shop --to /backups/shop");
    page.replace("2027-01-02T09:30:00Z", Instant.now());
    assertThat(page.runRest()).contains("trial");
  }

  @Test
  @DisplayName("operators/LOG_MODE.md")
  void logMode() throws Exception {
    page.prepare("data");
    page.replace("mkdir data", "");
    page.replace("> data", ">> data");
    page.runRest();
    assertThat(page.shell("ls data")).contains("lognode-6", "pageserver-3");
  }

  @Test
  @DisplayName("operators/MONITORING.md")
  void monitoring() throws Exception {
    page.start(0, "");
    page.runRest();
    assertThat(page.sql("SELECT @@global.long_query_time")).startsWith("0.25");
  }

  @Test
  @DisplayName("operators/OPERATING.md")
  void operating() throws Exception {
    page.prepare("polarj-data");
    page.replace("DIR", "polarj-data");
    assertThat(page.runThrough("polarj status")).contains("primary");
    page.runRest();
  }

  @Test
  @DisplayName("operators/POLARFS.md")
  void polarFs() throws Exception {
    page.start(0, "disk.size = 4G\n");
    page.write("notes.txt", "remember");
    page.replace("polarj pfs mount", "#"); // It needs root and blocks. FuseMountTest covers it.
    page.runRest();
    assertThat(page.shell("polarj pfs cat /notes.txt --volume data")).isEqualTo("remember");
  }

  @Test
  @DisplayName("operators/RESTORE.md")
  void restore() throws Exception {
    startWithOrders(0, "backup.archive = /mnt/backups/shop\n");
    page.shell("polarj backup create");
    page.sql("UPDATE orders SET total = 50");
    page.replace("2030-01-31 14:05:00", laterTime());
    page.sql("DROP TABLE orders");
    LongWait.until(
        "the archive has the DROP", () -> page.shell("polarj backup list --ddl").contains("DROP"));
    page.sql(ORDERS[0], "INSERT INTO orders (id, total) VALUES (7, 1)");
    page.prepare("shop2");
    page.runRest();
    assertThat(page.sql("SELECT SUM(total) FROM orders")).isEqualTo("51");
    page.connect(page.port(4406), "shop?user=root");
    assertThat(page.sql("SELECT SUM(total) FROM orders")).isEqualTo("100");
  }

  @Test
  @DisplayName("operators/SECURITY.md")
  void security() throws Exception {
    page.prepare("polarj-data");
    page.replace("10.0.0.1", "127.0.0.1");
    page.replace("scp -rp ca/db1 db1:/var/lib/polarj", "cp -rp ca/db1 polarj-data");
    page.runThrough("scp");
    page.shell("polarj up --readers 0; cp ca/db1/ca.pem .");
    String password = secret("user.root.password");
    page.replace("-h db1", "-h 127.0.0.1");
    page.replace("-p --ssl", "-p" + password + " --ssl");
    page.replace("db1:", "127.0.0.1:");
    page.replace("...", secret("ctrl.http.token"));
    assertThat(page.runThrough("curl")).contains("polarj_");
    page.connect(page.port(3406), "?user=root&password=" + password);
    page.sql("CREATE USER app");
    page.runRest();
    assertThat(page.sql("SHOW CREATE USER app")).contains("/O=Shop/CN=app");
  }

  private String secret(String setting) throws Exception {
    return page.shell("sed -n 's/^%s *= *//p' ca/secrets.conf".formatted(setting)).strip();
  }

  @Test
  @DisplayName("operators/SIZING.md")
  void sizing() throws Exception {
    page.prepare("polarj-data");
    page.runThrough("--dedicated");
    page.connect(page.port(3505), "?user=root");
    page.replace("= 4 * 1024", "= 128");
    page.runRest();
    assertThat(page.sql("SELECT @@innodb_buffer_pool_size >> 20")).isEqualTo("128");
  }

  @Test
  @DisplayName("operators/SLOW_QUERIES.md")
  void slowQueries() throws Exception {
    startWithOrders(0, "");
    page.sql("ALTER TABLE orders ADD note TEXT");
    page.runRest();
    assertThat(page.sql("SELECT COUNT(*) FROM information_schema.polarj_statement_rules"))
        .isEqualTo("1");
  }

  @Test
  @DisplayName("operators/STANDBY.md")
  void standby() throws Exception {
    page.prepare("east");
    page.prepare("west");
    page.runThrough("--standby-of");
    awaitStreaming("west");
    page.runThrough("switchover");
    awaitStreaming("east");
    page.shell("polarj standby switchover --data east");
    awaitStreaming("west");
    page.shell("polarj down --data east");
    page.runRest();
    awaitStreaming("east");
  }

  private void awaitStreaming(String standby) {
    LongWait.until(
        standby + " is streaming",
        () ->
            page.shell("polarj status --data %s || true".formatted(standby)).contains("streaming"));
  }

  @Test
  @DisplayName("operators/SWITCHOVER.md")
  void switchover() throws Exception {
    page.start(1, "");
    page.replace("[--to NODE]", "--to replica-1");
    page.replace("remove NODE", "remove primary");
    page.runRest();
    assertThat(page.shell("polarj status"))
        .containsPattern("replica-1 .*role primary")
        .contains("replica-2");
  }

  @Test
  @DisplayName("operators/TROUBLESHOOTING.md")
  void troubleshooting() throws Exception {
    page.start(0, "");
    assertThat(page.runRest()).contains("primary");
  }
}
