package io.polarj.verify.workload;

import io.polarj.platform.random.RandomStream;
import io.polarj.server.config.StartException;
import io.polarj.testbed.campaign.Campaign;
import io.polarj.testbed.campaign.Fault;
import io.polarj.testbed.campaign.Round;
import io.polarj.testbed.campaign.ThreeHosts;
import io.polarj.testbed.campaign.Workload;
import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import io.polarj.testbed.site.SqlPort;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.NullMarked;

/**
 * Further instances in a {@link HostCampaign}, each with a history of its own. Each runs on two
 * hosts, so the third relays its clients. Every second one is a clone of the one before.
 */
@NullMarked
final class HostInstances implements Workload {
  /** The markers are read this many times less often than the lists. */
  private static final int MARKER_SLOWDOWN = 5;

  private record Tenant(MarkedInstance instance, ProxyClients clients) {}

  private final List<Tenant> tenants = new ArrayList<>();

  /** The default instance is the last. */
  private final List<MarkedInstance> instances = new ArrayList<>();

  private final int killable;
  private final ClientThreads markers = new ClientThreads();
  private final Set<String> findings = new ConcurrentSkipListSet<>();

  /** Adds the clients of each instance to the campaign. */
  HostInstances(
      Campaign campaign, ThreeHosts hosts, HostCampaign.Options options, PauseLimit pauses) {
    Site site = hosts.site();
    for (int i = 0; i < options.instances(); i++) {
      List<SiteHost> two = site.others(site.hosts().get(i % site.hosts().size()));
      Optional<String> parent =
          i % 2 == 1 ? Optional.of(instances.getLast().name()) : Optional.empty();
      instances.add(MarkedInstance.create(site, "i" + (i + 1), two, parent));
      site.log("instance " + instances.getLast().name() + " serves on " + two);
    }
    Duration thinkTime = Duration.ofMillis(options.thinkMillis());
    for (MarkedInstance instance : instances) {
      ListAppendClients lists =
          new ListAppendClients(instance.primaryPorts().getFirst(), options.xengine());
      ProxyClients clients =
          campaign.add(
              new ProxyClients(
                  lists,
                  instance.proxies(),
                  proxy -> hosts.isUnaffected(proxy.host()),
                  ProxyClients.Pace.of(thinkTime),
                  pauses,
                  new RandomStream(options.seed()).split(instance.name())));
      instance.primaryPorts().forEach(port -> lists.writeToPrimary(port, thinkTime));
      lists.readFrom("a replica", instance.readPorts().getFirst(), thinkTime);
      tenants.add(new Tenant(instance, clients));
    }
    instances.add(MarkedInstance.ofDefault(site));
    killable = options.processes() ? instances.size() : tenants.size();
    for (MarkedInstance instance : instances) {
      for (SqlPort port : instance.ports()) {
        markers.start(
            "marker of " + instance.name(),
            port,
            thinkTime.multipliedBy(MARKER_SLOWDOWN),
            statement -> () -> checkMarker(instance, port, statement));
      }
    }
  }

  private void checkMarker(MarkedInstance instance, SqlPort port, Statement statement)
      throws SQLException {
    String marker = MarkedInstance.marker(statement);
    if (!marker.equals(instance.name())) {
      findings.add("%s belongs to %s, but has led to %s".formatted(port, instance.name(), marker));
    }
  }

  @Override
  public void beforeFaults(Round round) {
    if (round.has(Fault.IDLE)) {
      markers.suspend();
    }
  }

  @Override
  public void injected(Round round, Fault fault) {
    if (fault == round.faults().getLast()) {
      markers.resume();
    }
  }

  @Override
  public void awaitProgress() {
    instances.forEach(MarkedInstance::awaitHealthy);
    markers.awaitProgress(markers.all());
  }

  @Override
  public void checkRound(Round round) {
    MarkedInstance victim = instances.get((round.number() - 1) % killable);
    killPrimaryBesideWitnesses(victim);
    awaitProgress();
    tenants.forEach(tenant -> tenant.clients.check());
    if (!findings.isEmpty()) {
      throw new StartException(String.join("\n", findings));
    }
    System.out.printf(
        "  killing the primary of %s closed no client of another instance%n", victim.name());
  }

  /** A witness is an idle connection to each port of the other instances. */
  private void killPrimaryBesideWitnesses(MarkedInstance victim) {
    try (ClientThreads witnesses = new ClientThreads()) {
      for (MarkedInstance instance : instances) {
        for (SqlPort port : instance == victim ? List.<SqlPort>of() : instance.ports()) {
          witnesses.start(
              instance.name() + " at " + port,
              port,
              Duration.ofSeconds(1),
              statement -> () -> checkMarker(instance, port, statement));
        }
      }
      witnesses.awaitProgress(witnesses.all());
      witnesses.suspend();
      witnesses.errors().clear();
      victim.killPrimary();
      witnesses.resume();
      witnesses.awaitProgress(witnesses.all());
      witnesses
          .errors()
          .keySet()
          .forEach(error ->
              findings.add(
                  "after the primary of %s was killed: %s".formatted(victim.name(), error)));
    }
  }

  @Override
  public void close() {
    markers.close();
  }

  @Override
  public void finish() {
    for (Tenant tenant : tenants) {
      Map<Long, List<Long>> lists = tenant.clients.lists().check();
      for (SqlPort port : tenant.instance.ports()) {
        FinalChecks.checkPort(port, tenant.instance.readPorts().contains(port), lists);
      }
      FinalChecks.checkSnapshot(tenant.instance.data());
      System.out.printf(
          "instance %s: no anomalies in %d commits%n",
          tenant.instance.name(), tenant.clients.lists().commits());
    }
  }
}
