package io.polarj.server;

import com.zaxxer.hikari.HikariDataSource;
import io.polarj.bench.jdbc.Endpoint;
import io.polarj.bench.tpcc.PooledTpcc;
import io.polarj.bench.tpcc.PooledTpcc.Application;
import io.polarj.testbed.site.Sandbox;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Restarts three hosts in turn under TPC-C, whose pools have the addresses of all proxies. */
@Tag("system")
@Tag("exclusive")
@Tag("nightly")
@ExtendWith(JvmCaches.class)
@NullMarked
final class RollingRestartTest implements Sandbox.Scenario {
  /** The shortest that HikariCP accepts. */
  private static final Duration SHORT_LIFETIME = Duration.ofSeconds(30);

  /** Failures are detected late, so that a slow machine causes no failover. */
  private static final String SETTINGS =
      "drain.timeout = 35s\nraft.election = 3s\nfailover.timeout = 30s\nproxy.primary.wait = 5m\n";

  private static final List<String> URLS =
      List.of(
          "jdbc:mysql://%s/tpcc?failOverReadOnly=false&secondsBeforeRetrySource=0&queriesBeforeRetrySource=0&sslMode=DISABLED&allowPublicKeyRetrieval=true&cachePrepStmts=true&prepStmtCacheSize=100",
          "jdbc:mariadb://%s/tpcc?allowPublicKeyRetrieval=true");

  @Test
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void noTransactionFails(@TempDir Path root) throws Exception {
    Sandbox.run(RollingRestartTest.class, root);
  }

  @Override
  public void run(Path root) throws Exception {
    TestSite site = new TestSite(root);
    try {
      for (int i = 0; i < 3; i++) {
        site.addHost().useThreads();
      }
      site.init(SETTINGS);
      site.install(site.hosts());
      site.start(site.hosts());
      restartUnderLoad(site);
    } catch (Exception | AssertionError e) {
      site.printLogs();
      throw e;
    }
  }

  /** The first and the last host stop with the primary, and the second with a replica. */
  private static void restartUnderLoad(TestSite site) throws Exception {
    SiteHost first = site.hosts().getFirst();
    Endpoint endpoint =
        new Endpoint(
            "jdbc:mariadb://%s:%d/tpcc".formatted(first.address(), Site.PORT),
            "root",
            site.rootPassword(),
            true);
    PooledTpcc load = new PooledTpcc(endpoint, applications(site));
    try (load) {
      for (SiteHost host : site.hosts()) {
        site.makePrimary(host == first ? first : site.hosts().getLast());
        load.awaitProgress();
        host.stop();
        load.awaitProgress();
        host.start();
        host.awaitReady();
        site.awaitHealthy(host);
        site.log(host + " has restarted: " + load);
      }
    }
    load.verify(endpoint);
  }

  /**
   * Each driver has an application that tolerates no exception, with connections that live shorter
   * than the drain, and one with Spring's defaults. The pools begin on different proxies.
   */
  private static List<Application> applications(TestSite site) {
    List<String> proxies = new ArrayList<>();
    site.hosts().forEach(host -> proxies.add(host.address() + ":" + Site.PROXY_PORT));
    List<Application> applications = new ArrayList<>();
    for (String url : URLS) {
      for (boolean likeSpring : List.of(true, false)) {
        HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(url.formatted(String.join(",", proxies)) + "&useServerPrepStmts=true");
        pool.setUsername("root");
        pool.setPassword(site.rootPassword());
        pool.setMaximumPoolSize(3);
        if (!likeSpring) {
          pool.setMaxLifetime(SHORT_LIFETIME.toMillis());
        }
        applications.add(new Application(pool, likeSpring));
        proxies.add(proxies.removeFirst());
      }
    }
    return applications;
  }
}
