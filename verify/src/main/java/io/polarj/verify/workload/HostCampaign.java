package io.polarj.verify.workload;

import io.polarj.platform.random.RandomStream;
import io.polarj.server.config.ClientKeys;
import io.polarj.server.config.Settings;
import io.polarj.server.log.LogSetup;
import io.polarj.testbed.campaign.Archive;
import io.polarj.testbed.campaign.Campaign;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.FaultDeck;
import io.polarj.testbed.campaign.Round.Role;
import io.polarj.testbed.campaign.ThreeHosts;
import io.polarj.testbed.site.Sandbox;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SqlPort;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * A fault campaign on three hosts. In each round, the other hosts' proxies must serve while the
 * faults last, and the cluster must recover without help once they end. The history is checked
 * after every round. No check but that of the longest pause depends on the machine's speed.
 */
@NullMarked
final class HostCampaign implements Sandbox.Scenario {

  /** Small files make every few rounds cross a redo file and a checkpoint. */
  private static final String SETTINGS =
      """
      volume.size = 96M
      volume.size.max = 8G
      disk.size = 16G
      disk.wal.size = 32M
      buffer.pool.size = 32M
      redo.file.size = 4M
      redo.age.max = 16M
      backup.schedule = 1m
      backup.keep = 3
      backup.verify.period = 10m
      """;

  /** The command's options, which reach the sandbox in a file. */
  record Options(
      long seed,
      int firstRound,
      int lastRound,
      Set<Fault> faults,
      boolean processes,
      boolean xengine,
      boolean standby,
      int instances,
      int maxPauseSeconds,
      int thinkMillis,
      Map<String, String> settings) {}

  @Override
  public void run(Path root) throws IOException {
    LogSetup.omitEvents();
    Options options = Sandbox.readOptions(root, Options.class);
    Archive archive = Archive.in(root);
    String settings =
        SETTINGS
            + "chunk.size = %d\nbackup.archive = %s\n"
                .formatted(VolumeFiller.CHUNK_BYTES, archive.directory())
            + options.settings().entrySet().stream()
                .map(Object::toString)
                .collect(Collectors.joining("\n"));
    ThreeHosts hosts = new ThreeHosts(new Site(root), options.processes(), settings);
    Campaign.run(hosts, options.seed(), campaign -> play(campaign, hosts, archive, options));
  }

  private static void play(Campaign campaign, ThreeHosts hosts, Archive archive, Options options)
      throws IOException, SQLException {
    PauseLimit pauses =
        new PauseLimit(Duration.ofSeconds(options.maxPauseSeconds()), "--max-pause");
    VolumeFiller filler = campaign.add(new VolumeFiller(hosts));
    Site site = hosts.site();
    Duration think = Duration.ofMillis(options.thinkMillis());
    ListAppendClients lists =
        new ListAppendClients(
            SqlPort.on(site, site.hosts(), Site.PORT).getFirst(), options.xengine());
    ProxyClients clients =
        campaign.add(
            new ProxyClients(
                lists,
                SqlPort.on(site, site.hosts(), Site.PROXY_PORT),
                proxy -> hosts.isUnaffected(proxy.host()),
                ProxyClients.Pace.of(think),
                pauses,
                new RandomStream(options.seed())));
    Counters counters =
        clients.addCounters(
            Settings.read(site.hosts().getFirst().data()).get(ClientKeys.PROXY_PRIMARY_WAIT),
            proxy -> () -> hosts.mayEndProxy(proxy.host()));
    clients.addTransactions();
    clients.addIdleTransactions(/* mayFail= */ true);
    SqlPort.on(site, site.hosts(), Site.PORT).forEach(port -> lists.writeToPrimary(port, think));
    for (SqlPort replica : SqlPort.on(site, site.hosts(), Site.PORT + 1)) {
      lists.readFrom("a replica", replica, think);
      lists.readColumnsFrom("a replica", replica, think);
    }
    if (options.instances() > 0) {
      campaign.add(new HostInstances(campaign, hosts, options, pauses));
    }
    List<Role> roles = options.processes() ? List.of(Role.values()) : List.of(Role.SUPERVISOR);
    campaign.play(
        new FaultDeck(options.faults(), roles, options.seed())
            .overlapping()
            .limit(options.lastRound())
            .filter(round -> round.number() >= options.firstRound()));
    counters.print();
    new FinalChecks(site, lists, counters, filler, archive).run(options.standby());
    pauses.check();
    System.out.printf(
        "no anomalies in %d commits; the longest pause was %d ms%n",
        lists.commits(), pauses.longest().toMillis());
  }
}
