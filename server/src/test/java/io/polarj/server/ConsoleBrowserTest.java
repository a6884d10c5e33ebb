package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.cluster.RoleHosting;
import io.polarj.server.cluster.TestPorts;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.embedded.EmbeddedPolarJ;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;

/** Operates the console of a cluster of processes in headless Chromium. */
@Tag("system")
@Tag("nightly")
class ConsoleBrowserTest {
  private static final String TOKEN = "0123456789abcdef";
  private static final String MARKUP = "<img src=x onerror=alert(1)>";
  private static final Duration LIMIT = Duration.ofMinutes(3);

  @TempDir Path data;
  @TempDir Path backups;
  private ChromeDriver browser;

  @BeforeEach
  void startBrowser() {
    ChromeOptions options =
        new ChromeOptions()
            .setBinary(onPath("chromium"))
            .addArguments(
                "--headless",
                "--disable-gpu",
                "--disable-quic",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--disable-dev-shm-usage",
                "--window-size=1440,1200");
    if (System.getProperty("user.name").equals("root")) {
      options.addArguments("--no-sandbox");
    }
    browser =
        new ChromeDriver(
            new ChromeDriverService.Builder()
                .usingDriverExecutable(onPath("chromedriver"))
                .withTimeout(LIMIT)
                .build(),
            options);
  }

  private void run(String line) {
    Tool.run(line.split(" ", -1), "--data", data.toString()).done();
  }

  private void choose(String instance) {
    click("#instance option[value^='" + instance + "']");
    awaitScript("location.search.startsWith('?instance=" + instance + "')");
  }

  @Test
  void viewsAndButtonsFollowTheSelectedInstance() throws Exception {
    Files.writeString(
        data.resolve(Settings.FILE),
        Tool.SMALL
            + "replica.buffer.pool.size = 16M\nproxy = off\nloop.idle = block\nctrl.http.token = "
            + TOKEN);
    try (Cluster _ =
        new ClusterStart(data, 0, TestPorts.freeBase(), false)
            .run(_ -> {}, Optional.empty(), RoleHosting.THREADS)) {
      run("instance create team --set backup.target=" + backups);
      String console =
          "http://admin:" + TOKEN + "@127.0.0.1:" + ClusterIdentity.read(data).adminPort() + "/";
      browser.get(console + "?instance=team");
      int port = new InstanceDirectory(data, "team").read().orElseThrow().spec().primaryPort();
      try (SqlSession _ =
          SqlSession.open(
              "jdbc:mariadb://127.0.0.1:"
                  + port
                  + "/of_team?user=root&createDatabaseIfNotExist=true")) {
        awaitText("#events", "of_team");
        click("a[href='#sessions']");
        awaitText("#session-list", "of_team");
      }
      click("a[href='#overview']");
      List.of("add-reader", "backup", "switchover").forEach(this::confirm);
      awaitText("#nodes .node.primary", "replica-1");
      awaitText("#events", "Switchover from primary to replica-1");
      awaitText("#events", "Backup to");
      awaitScript("Chart.getChart('connections').data.datasets.length === 2");

      choose("db");
      awaitText("#events", "PolarCtrl on");
      assertThat(browser.findElements(By.cssSelector(".node, .run"))).hasSize(1);
      assertThat(browser.getPageSource()).doesNotContain("of_team", "Switchover from", "Backup to");

      choose("team");
      click("#add-reader");
      awaitText("#dialog-title", "on team");
      run("instance stop team");
      awaitText("#health", "Stopped");
      run("instance delete team --purge");
      run("instance create team");
      awaitText("#health", "Not found");
      click("#confirm");
      awaitText("#dialog-error", "purged");
    }
  }

  private static File onPath(String program) {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .map(directory -> new File(directory, program))
        .filter(File::canExecute)
        .findFirst()
        .orElseThrow(() ->
            new AssertionError(program + " is not on PATH; install chromium and chromium-driver"));
  }

  @AfterEach
  void stopBrowser() {
    if (browser != null) {
      browser.quit();
    }
  }

  @Test
  void operatorWatchesAndChangesTheCluster() throws Exception {
    Files.writeString(
        data.resolve(Settings.FILE),
        Tool.SMALL
            + "replica.buffer.pool.size = 16M\nlock.wait.timeout = 600\nslow.query.time = 1\nctrl.http.token = "
            + TOKEN
            + "\nbackup.target = "
            + backups);
    int port = TestPorts.freeBase();
    try (Cluster _ = new ClusterStart(data, 0, port, true).run(_ -> {})) {
      browser.get(
          "http://admin:" + TOKEN + "@127.0.0.1:" + ClusterIdentity.read(data).adminPort() + "/");
      awaitText("#health", "Healthy");
      awaitText("#placement", "ChunkServer 3");
      watchWorkload(
          "jdbc:mariadb://127.0.0.1:" + port + "/shop?user=root&createDatabaseIfNotExist=true");

      click("#backup");
      click("#cancel");
      confirm("add-reader");
      assertThat(browser.findElements(By.id("run-backup"))).as("the cancelled backup").isEmpty();
      confirm("backup");
      awaitScript("document.querySelectorAll('#backups tbody tr').length === 1");
      confirm("switchover");
      awaitText("#nodes .node.primary", "replica-1");

      // The server keeps the history, so a page that opens later shows it too.
      click("a[href='#overview']");
      browser.navigate().refresh();
      for (String event :
          List.of("Switchover from primary to replica-1", "Backup to", "KILL of", MARKUP)) {
        awaitText("#events", event);
      }
      awaitScript(
          "[...document.querySelectorAll('[data-tab=overview] canvas')].every(canvas => Chart.getChart(canvas).data.datasets.length > 0)");
      click("#event-kind option[value=DDL]");
      assertThat(browser.findElement(By.id("events")).getText())
          .contains("CREATE TABLE")
          .doesNotContain("Switchover");
      assertShowsNoMarkupOrValue();
    }
    awaitText("#health", "Unreachable");
  }

  @Test
  void slowStatementGetsARuleInOneStep() throws Exception {
    Files.writeString(
        data.resolve(Settings.FILE),
        Tool.SMALL + "replica.buffer.pool.size = 16M\nctrl.http.token = " + TOKEN);
    try (EmbeddedPolarJ cluster = EmbeddedPolarJ.start(data, 1);
        SqlSession app = SqlSession.open(cluster.jdbcUrl("shop"))) {
      String query = "SELECT SLEEP(0.6) AS `" + MARKUP + "` FROM orders WHERE k = 'private'";
      app.run(
          "CREATE TABLE orders (id INT PRIMARY KEY, k VARCHAR(20), KEY by_k (k))",
          "INSERT orders VALUES (1, 'private'), (2, 'b'), (3, 'c'), (4, 'd'), (5, 'e'), (6, 'f')",
          "SET long_query_time = 0.5",
          query);
      browser.get(
          "http://admin:"
              + TOKEN
              + "@127.0.0.1:"
              + ClusterIdentity.read(data).adminPort()
              + "/#queries");
      awaitText("#statements", "CPU ");
      awaitText("#slow", "FROM orders");
      String button =
          "#slow button[value^='" + app.run("SELECT STATEMENT_DIGEST(\"" + query + "\")") + "']";
      click(button);
      click("#rule-pin");
      awaitScript(
          "['rule-note', 'rule-error'].some(id => document.getElementById(id).textContent)");
      assertThat(browser.findElement(By.id("rule-error")).getText()).isEmpty();
      browser.findElement(By.id("rule-running")).sendKeys("1");
      click("#rule-save");
      awaitText("#rules", "1 at a time");
      assertThat(app.run("SELECT HINTS FROM information_schema.POLARJ_STATEMENT_RULES"))
          .contains("by_k");
      assertShowsNoMarkupOrValue();

      click("#rules button");
      browser.findElement(By.id("rule-hints")).sendKeys(" NONSENSE(");
      click("#rule-save");
      awaitText("#rule-error", "syntax error");
      browser.findElement(By.id("rule-hints")).clear();
      click("#rule-refused");
      click("#rule-save");
      awaitText("#rules", "refused");
      app.fails(1227, query);

      click(button);
      click("#rule-drop");
      awaitText("#rules", "No statement has a rule");
      app.run(query);
    }
  }

  private void watchWorkload(String url) throws SQLException {
    try (SqlSession holder = SqlSession.open(url);
        SqlSession waiter = SqlSession.open(url)) {
      String table = "`" + MARKUP + "`";
      String holderId = holder.run("SELECT CONNECTION_ID()");
      holder.run(
          "CREATE USER ann IDENTIFIED BY 'private'",
          "CREATE TABLE " + table + " (k VARCHAR(20) PRIMARY KEY)",
          "BEGIN",
          "INSERT " + table + " VALUES ('private')");
      CompletableFuture<String> delete =
          waiter.start("DELETE FROM " + table + " WHERE k = 'private'");
      awaitText("#statements", MARKUP);
      awaitText("#locks", MARKUP);
      click("a[href='#sessions']");
      awaitText("#session-list", "idle in transaction");
      awaitText("#session-list", MARKUP);
      assertShowsNoMarkupOrValue();
      awaitScript(
          "[...document.querySelectorAll('#locks td')].some(cell => /^[0-9.]+ (s|min)$/.test(cell.textContent))");
      click("button[name=kill][value$=' " + holderId + "']");
      click("#confirm");
      delete.join();

      click("a[href='#queries']");
      awaitText("#slow", "DELETE FROM");
      browser.executeScript(
          "document.querySelectorAll('#slow summary').forEach(row => row.click())");
      assertThat(browser.findElement(By.id("slow")).getText()).contains("lookup on " + MARKUP);
      assertShowsNoMarkupOrValue();
      await()
          .atMost(LIMIT)
          .until(() -> {
            waiter.run("SELECT 1");
            return holds(
                "['throughput', 'latency'].every(id => Chart.getChart(id).data.datasets.some(line => line.data.some(point => point.y > 0)))");
          });
    }
  }

  private void confirm(String action) {
    click("#" + action);
    click("#confirm");
    awaitText("#run-" + action, "succeeded");
  }

  private void assertShowsNoMarkupOrValue() {
    assertThat(browser.findElements(By.cssSelector("main img"))).isEmpty();
    assertThat(browser.getPageSource()).doesNotContain("private");
  }

  /** A refresh of the page may replace the element at any time. */
  private void click(String selector) {
    awaitScript(
        "document.querySelector(\"" + selector + "\")?.matches(':not(:disabled)') === true");
    await(selector)
        .atMost(LIMIT)
        .ignoreException(StaleElementReferenceException.class)
        .untilAsserted(() -> browser.findElement(By.cssSelector(selector)).click());
  }

  private boolean holds(String condition) {
    return (Boolean) browser.executeScript("return " + condition);
  }

  private void awaitScript(String condition) {
    await(condition).atMost(LIMIT).until(() -> holds(condition));
  }

  private void awaitText(String selector, String expected) {
    await(selector)
        .atMost(LIMIT)
        .pollInterval(Duration.ofMillis(500))
        .untilAsserted(() ->
            assertThat(
                    (String)
                        browser.executeScript(
                            "return document.querySelector(arguments[0])?.textContent", selector))
                .contains(expected));
  }
}
