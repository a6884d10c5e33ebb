package io.polarj.verify.workload;

import io.polarj.platform.disk.PrivateFiles;
import io.polarj.platform.net.Address;
import io.polarj.server.cluster.Cluster;
import io.polarj.server.cluster.ClusterStart;
import io.polarj.server.command.StandbyCommand;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.standby.SiteClient;
import io.polarj.server.standby.SiteState;
import io.polarj.server.standby.StandbySetup;
import io.polarj.testbed.campaign.OneHost;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import io.polarj.testbed.site.SqlPort;
import io.polarj.testbed.site.Workspace;
import io.polarj.testbed.support.Commands;
import io.polarj.testbed.support.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Loses all hosts while their counters run, and promotes a synchronous standby. That must have each
 * acknowledged increment, and its proxy must keep a connection from before the promotion.
 */
@NullMarked
record StandbyPromotion(Site site, Counters counters) {
  private static final Duration THINK_TIME = Duration.ofMillis(1);

  /** Returns the lists of the promoted standby. */
  Map<Long, List<Long>> run() throws IOException, SQLException {
    Map<String, String> settings = new HashMap<>(OneHost.SETTINGS);
    SiteHost relay = site.others(site.primary(site.hosts().getFirst())).getFirst();
    settings.put("security.directory", relay.data().resolve("security").toString());
    settings.put("user.root.password", site.rootPassword());
    settings.put("standby.sync", "on");
    Path data = Workspace.configure(site.root().resolve("standby"), settings);
    Files.setPosixFilePermissions(data.resolve(Settings.FILE), PrivateFiles.FILE_MODE.value());
    Address source = new Address(relay.address(), Site.PORT);
    StandbySetup setup = new StandbySetup(source, false, _ -> {});
    SqlPort proxy = new SqlPort("127.0.0.1", Site.PROXY_PORT, site.rootPassword());
    try (Cluster _ = new ClusterStart(data, 0, Site.PORT, false, Optional.of(setup)).run(_ -> {});
        Connection connection = proxy.connectWithDeadline();
        Statement statement = connection.createStatement()) {
      awaitSynchronous(data);
      loseAllHosts();
      Commands.run(new StandbyCommand(), "promote", "--data=" + data);
      counters.continueOn(statement);
      counters.check(proxy);
      site.log("the promoted standby has every acknowledged increment");
      return ListAppendClients.contents(proxy);
    }
  }

  private static void awaitSynchronous(Path data) throws IOException {
    try (SiteClient standby = SiteClient.local(data)) {
      standby.await(SiteState::caughtUp, Waits.LIMIT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted while the standby was catching up", e);
    }
  }

  private void loseAllHosts() {
    try (ClientThreads threads = new ClientThreads()) {
      counters.start(threads, THINK_TIME, _ -> () -> true);
      threads.awaitProgress(threads.all());
      site.hosts().forEach(SiteHost::lose);
      site.hosts().forEach(SiteHost::plugIn); // Otherwise a client would retransmit for minutes.
    }
  }
}
