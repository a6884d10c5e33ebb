package io.polarj.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.polarj.platform.disk.Directories;
import io.polarj.server.admin.CtlClient;
import io.polarj.testbed.site.Sandbox;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * The hardest losses of hosts, on real processes and by the manual's steps. Each takes the primary,
 * the host that created the database, and PolarCtrl's majority. {@code HostLossSimulationTest}
 * covers all the others.
 */
@Tag("system")
@Tag("exclusive")
@Tag("nightly")
@ExtendWith(JvmCaches.class)
@NullMarked
final class LossProceduresTest {
  @Test
  void aZoneAndAPolarCtrlHostAreLostAndReturn(@TempDir Path root) throws Exception {
    Sandbox.run(ZoneAndHost.class, root);
  }

  @Test
  void logNodesSpreadOutAgainAndThenSurviveTheSameLoss(@TempDir Path root) throws Exception {
    Sandbox.run(ZoneAndHostInLogMode.class, root);
  }

  @Test
  void theLastOfThreeHostsContinuesOnceTheLossIsAccepted(@TempDir Path root) throws Exception {
    Sandbox.run(TwoOfThreeHosts.class, root);
  }

  static final class ZoneAndHost implements Sandbox.Scenario {
    @Override
    public void run(Path root) throws Exception {
      Operation cluster = new Operation(root, 6, "");
      cluster.loseZoneAndHost();
      cluster.host(1).start();
      assertThatThrownBy(cluster.host(1)::awaitReady)
          .hasMessageContaining("a store that was rebuilt without this host");
      cluster.returnHosts(1, 2, 3);

      // RECOVERY.md, "Bring the lost hosts back".
      cluster.setRoles(1, "polarctrl, storage, database");
      cluster.setRoles(3, "polarctrl, storage");
      cluster.restartInTurn();
      cluster.tool("ctl store migrate").done();
      cluster.awaitVerdict("the cluster is healthy");
      cluster.verify();
    }
  }

  static final class ZoneAndHostInLogMode implements Sandbox.Scenario {
    @Override
    public void run(Path root) throws Exception {
      Operation cluster =
          new Operation(root, 6, "storage.mode = log\nlognode.size = 64M\nlognode.loss = 10");
      cluster.host(4).lose();
      LongWait.until("h3 has both log nodes", () -> cluster.logNodesOn(3) == 2);
      cluster.host(4).start();
      cluster.awaitVerdict("the cluster is healthy");
      assertThat(cluster.logNodesOn(3)).isEqualTo(1);

      cluster.loseZoneAndHost();
      cluster.returnHosts(1, 2, 3);
      assertThat(IntStream.rangeClosed(1, 6).mapToLong(cluster::logNodesOn)).containsOnly(1L);
    }
  }

  static final class TwoOfThreeHosts implements Sandbox.Scenario {
    @Override
    public void run(Path root) throws Exception {
      Operation cluster = new Operation(root, 3, "");
      cluster.load.stop(); // The last copy would lack the newest writes.
      cluster.awaitVerdict("the cluster is healthy");
      cluster.host(1).lose();
      cluster.host(2).lose();

      cluster.rebuildStore(1, 2);
      cluster.follow("ctl recover --yes --incomplete 1");
      for (int chunk = 0; chunk < 2; chunk++) {
        cluster.follow("ctl accept-loss 1.%d --yes-lose-data".formatted(chunk));
      }
      cluster.awaitNextStep("start or replace h1, h2");
      cluster.verify();
    }
  }

  /** A cluster under load. Its first host and {@link #survivor} run the database. */
  private static final class Operation {
    final TestSite site;
    final SiteHost survivor;
    final TransferLoad load;

    /** Six hosts are in three zones. */
    Operation(Path root, int hosts, String settings) throws Exception {
      site = new TestSite(root);
      List<String> line = new ArrayList<>();
      for (int i = 0; i < hosts; i++) {
        SiteHost host = site.addHost();
        host.useThreads();
        line.add(
            host.name() + "=" + host.address() + (hosts == 6 ? "@" + "abc".charAt(i / 2) : ""));
      }
      String small = Tool.SMALL_SIZES.replace("chunk.size = 64M", "chunk.size = 128M");
      line.addAll(
          List.of(
              Tool.asOptions(
                  Site.SHARED_MACHINE + small + "storage.copies = " + hosts + "\n" + settings)));
      site.init(List.of(), line.toArray(String[]::new));
      survivor = host(hosts == 6 ? 5 : 3);
      for (SiteHost host : site.hosts()) {
        String database = host.id() == 1 || host == survivor ? ", database" : "";
        setRoles(
            host.id(),
            (hosts == 3 || host.id() % 2 == 1 ? "polarctrl, " : "") + "storage" + database);
      }
      site.install(site.hosts());
      site.start(site.hosts());
      site.makePrimary(host(1));
      load = new TransferLoad(List.of(site.url(survivor, Site.PORT)));
      load.awaitEveryWriter();
    }

    SiteHost host(int id) {
      return site.hosts().get(id - 1);
    }

    Tool tool(String line) {
      return site.tool(survivor, line.split(" "));
    }

    void setRoles(int id, String roles) throws IOException {
      site.editTopology("(\\[host h%d][^\\[]*roles = ).*".formatted(id), "$1" + roles);
    }

    long logNodesOn(int id) {
      String pattern = "lognode-%d0. .* serving, .*".formatted(id);
      return tool("status").out().lines().filter(line -> line.matches(pattern)).count();
    }

    /** RECOVERY.md, "Recover from a loss". */
    void loseZoneAndHost() throws Exception {
      IntStream.rangeClosed(1, 3).forEach(id -> host(id).lose());
      rebuildStore(1, 3);
      awaitNextStep("next: run `polarj ctl recover --yes`");
      assertThat(tool("ctl merge-survivors").err()).contains("first run `polarj ctl recover");
      follow("ctl recover --yes");
      follow("ctl merge-survivors");
      load.awaitEveryWriter();
      verify();
    }

    /** RECOVERY.md, "Rebuild PolarCtrl's store". */
    void rebuildStore(int first, int second) throws IOException {
      awaitNextStep("take the role polarctrl from h%d, h%d".formatted(first, second));
      setRoles(first, "storage, database");
      setRoles(second, "storage");
      List<SiteHost> running =
          site.hosts().stream().filter(host -> host.supervisor().isAlive()).toList();
      running.forEach(host -> host.supervisor().destroy());
      running.forEach(SiteHost::stop);
      site.install(running);
      Directories.delete(survivor.data().resolve("polarctrl-store"));
      for (SiteHost host : running) {
        host.start();
      }
    }

    void awaitNextStep(String text) {
      AtomicReference<String> shown = new AtomicReference<>("");
      LongWait.until(
          "status names " + text,
          () -> {
            Tool status = tool("status");
            String next =
                (status.out() + status.err())
                    .lines()
                    .filter(it -> it.startsWith("next: "))
                    .findFirst()
                    .orElse("");
            if (!next.equals(shown.getAndSet(next))) {
              site.log(next);
            }
            return next.contains(text);
          });
    }

    void follow(String command) {
      awaitNextStep("`polarj " + command + "`");
      site.log(tool(command).done().out().strip());
    }

    /** With one PolarCtrl instance, the cluster is complete but not healthy. */
    void returnHosts(int... ids) throws Exception {
      for (int id : ids) {
        site.install(List.of(host(id)));
        Directories.delete(host(id).data().resolve("polarctrl-store"));
        host(id).start();
      }
      awaitVerdict("the loss of host " + survivor.name() + " would stop PolarCtrl");
      try (CtlClient console = CtlClient.local(survivor.data())) {
        assertThat(console.text("/v1/health")).contains("would stop PolarCtrl");
      }
      verify();
    }

    /** HOSTS.md, "Rolling restart". */
    void restartInTurn() throws IOException {
      for (SiteHost host : site.hosts()) {
        host.stop();
        site.install(List.of(host));
        site.start(List.of(host));
      }
    }

    void awaitVerdict(String text) {
      site.awaitHealthy(survivor);
      String verdict = tool("host wait").done().out();
      site.log(verdict.strip());
      assertThat(verdict).contains(text);
    }

    void verify() throws Exception {
      LongWait.until("a primary serves", () -> tool("status").code() == 0);
      try (SqlSession sql = site.sql(survivor)) {
        site.log("all " + load.verify(sql) + " acknowledged commits are present");
      }
    }
  }
}
