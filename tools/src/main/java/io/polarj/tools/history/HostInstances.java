package io.polarj.tools.history;

import io.polarj.server.config.StartException;
import io.polarj.tools.campaign.Fault;
import io.polarj.tools.campaign.Round;
import io.polarj.tools.campaign.ThreeHosts;
import io.polarj.tools.campaign.Workload;
import io.polarj.tools.history.ClientThreads.Client;
import io.polarj.tools.site.Site;
import io.polarj.tools.site.SiteHost;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Further instances in a {@link HostCampaign}, each with a history of its own. Each runs on two
 * hosts, so the third relays its clients. Every second one is a clone of the one before.
 */
@NullMarked
final class HostInstances implements Workload {
  /** The markers are read this many times less often than the lists. */
  private static final int MARKER_SLOWDOWN = 5;

  private record Tenant(MarkedInstance instance, ListAppendClients lists, List<Client> probes) {}

  private final ThreeHosts hosts;
  private final PauseLimit pauses;
  private final List<Tenant> tenants = new ArrayList<>();

  /** The default instance is the last. */
  private final List<MarkedInstance> instances = new ArrayList<>();

  private final int killable;
  private final ClientThreads markers = new ClientThreads();
  private final Set<String> findings = new ConcurrentSkipListSet<>();

  HostInstances(ThreeHosts hosts, HostCampaign.Options options, PauseLimit pauses) {
    this.hosts = hosts;
    this.pauses = pauses;
    Site site = hosts.site();
    for (int i = 0; i < options.instances(); i++) {
      List<SiteHost> two = site.others(site.hosts().get(i % site.hosts().size()));
      Optional<String> parent =
          i % 2 == 1 ? Optional.of(instances.getLast().name()) : Optional.empty();
      instances.add(MarkedInstance.create(site, "i" + (i + 1), two, parent));
      site.log("instance " + instances.getLast().name() + " serves on " + two);
    }
    Duration thinkTime = Duration.ofMillis(options.thinkMillis());
    instances.forEach(instance -> tenants.add(start(instance, thinkTime, options.xengine())));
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

  private static Tenant start(MarkedInstance instance, Duration thinkTime, boolean lsm) {
    ListAppendClients lists = new ListAppendClients(instance.primaryPorts().getFirst(), lsm);
    instance.primaryPorts().forEach(port -> lists.writeToPrimary(port, thinkTime));
    lists.readFrom("a replica", instance.readPorts().getFirst(), thinkTime);
    List<Client> probes = new ArrayList<>();
    for (SqlPort proxy : instance.proxies()) {
      lists.writeToProxy(proxy, thinkTime);
      probes.add(lists.probe(proxy, thinkTime));
      probes.addAll(lists.readFrom("a proxy", proxy, thinkTime));
    }
    return new Tenant(instance, lists, probes);
  }

  private void checkMarker(MarkedInstance instance, SqlPort port, Statement statement)
      throws SQLException {
    String marker = MarkedInstance.marker(statement);
    if (!marker.equals(instance.name())) {
      findings.add("%s belongs to %s, but has led to %s".formatted(port, instance.name(), marker));
    }
  }

  private Stream<ClientThreads> threads() {
    return Stream.concat(Stream.of(markers), tenants.stream().map(each -> each.lists.threads()));
  }

  @Override
  public void beforeFaults(Round round) {
    threads().forEach(round.has(Fault.IDLE) ? ClientThreads::suspend : ClientThreads::resume);
  }

  @Override
  public void injected(Round round, Fault fault) {
    if (round.has(Fault.IDLE) && fault == round.faults().getLast()) {
      threads().forEach(ClientThreads::resume);
    }
  }

  @Override
  public void duringFaults(Round round) {
    tenants.forEach(tenant -> tenant.lists.threads().awaitProgress(unaffected(tenant)));
  }

  private List<Client> unaffected(Tenant tenant) {
    List<String> addresses = hosts.bystanders().stream().map(SiteHost::address).toList();
    return tenant.probes.stream()
        .filter(client -> addresses.contains(client.port().host()))
        .toList();
  }

  @Override
  public void awaitProgress() {
    instances.forEach(MarkedInstance::awaitHealthy);
    threads().forEach(threads -> threads.awaitProgress(threads.all()));
  }

  @Override
  public void checkRound(Round round) {
    for (Tenant tenant : tenants) {
      for (Client client : unaffected(tenant)) {
        pauses.record(
            round.number(), client.progress().longestPause(System.nanoTime()), client.toString());
      }
    }
    MarkedInstance victim = instances.get((round.number() - 1) % killable);
    killPrimaryBesideWitnesses(victim);
    awaitProgress();
    threads().forEach(ClientThreads::suspend);
    tenants.forEach(tenant -> tenant.lists.check());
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
    threads().forEach(ClientThreads::close);
  }

  @Override
  public void finish() {
    for (Tenant tenant : tenants) {
      Map<Long, List<Long>> lists = tenant.lists.check();
      for (SqlPort port : tenant.instance.ports()) {
        FinalChecks.checkPort(port, tenant.instance.readPorts().contains(port), lists);
      }
      FinalChecks.checkSnapshot(tenant.instance.data());
      tenant.lists.printErrors();
      System.out.printf(
          "instance %s: no anomalies in %d commits%n",
          tenant.instance.name(), tenant.lists.commits());
    }
  }
}
