package io.polarj.tools.history;

import io.polarj.tools.campaign.Fault;
import io.polarj.tools.campaign.Round;
import io.polarj.tools.campaign.ThreeHosts;
import io.polarj.tools.campaign.Workload;
import io.polarj.tools.history.ClientThreads.Client;
import io.polarj.tools.site.Site;
import io.polarj.tools.site.SiteHost;
import io.polarj.tools.support.Waits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * List-append clients on the proxy, the primary's port and the replica's port of every host, and a
 * counter on each proxy.
 */
@NullMarked
final class HostClients implements Workload {
  /** The longest time between two successes of a client. */
  private record Pause(Client client, Duration length) {
    @Override
    public String toString() {
      return length.toMillis() + " ms";
    }
  }

  private final ThreeHosts hosts;
  private final PauseLimit pauses;
  private final String password;
  private final ListAppendClients lists;
  private final List<Client> proxyWriters = new ArrayList<>();
  private final List<Client> proxyReaders = new ArrayList<>();
  private final List<Client> probes = new ArrayList<>();
  private final HostCounters counters;

  HostClients(ThreeHosts hosts, Duration thinkTime, boolean lsm, PauseLimit pauses) {
    this.hosts = hosts;
    this.pauses = pauses;
    Site site = hosts.site();
    password = site.rootPassword();
    lists = new ListAppendClients(port(site.hosts().getFirst(), Site.PORT), lsm);
    counters = new HostCounters(site);
    counters.start(lists.threads(), thinkTime);
    for (SiteHost host : site.hosts()) {
      SqlPort proxy = port(host, Site.PROXY_PORT);
      probes.add(lists.probe(proxy, thinkTime.dividedBy(2)));
      proxyWriters.add(lists.writeToProxy(proxy, thinkTime));
      proxyReaders.addAll(lists.readFrom("a proxy", proxy, thinkTime));
      lists.writeToPrimary(port(host, Site.PORT), thinkTime);
      lists.readFrom("a replica", port(host, Site.PORT + 1), thinkTime);
      lists.readColumnsFrom("a replica", port(host, Site.PORT + 1), thinkTime);
    }
  }

  SqlPort port(SiteHost host, int port) {
    return new SqlPort(host.address(), port, password);
  }

  HostCounters counters() {
    return counters;
  }

  ListAppendClients lists() {
    return lists;
  }

  @Override
  public void beforeFaults(Round round) {
    lists.threads().suspend();
    counters.excuse(
        hosts.site().hosts().stream()
            .filter(host -> hosts.isVictim(host) && round.mayEndProxy())
            .toList());
    if (round.has(Fault.IDLE)) {
      Waits.pause(round.idle());
    } else {
      lists.threads().resume();
      Waits.pause(round.lead());
    }
  }

  @Override
  public void injected(Round round, Fault fault) {
    if (round.has(Fault.IDLE) && fault == round.faults().getLast()) {
      lists.threads().resume();
    }
  }

  /** Waits until the proxies of the unaffected hosts serve reads and writes. */
  @Override
  public void duringFaults(Round round) {
    List<Client> clients = new ArrayList<>(unaffected(probes));
    clients.addAll(unaffected(proxyReaders));
    if (!round.mayKeepLocks()) {
      clients.addAll(unaffected(proxyWriters));
    }
    lists.threads().awaitProgress(clients);
  }

  @Override
  public void awaitProgress() {
    lists.threads().awaitProgress(lists.threads().all());
  }

  @Override
  public void checkRound(Round round) {
    Pause writes = longestPause(unaffected(probes));
    Pause reads = longestPause(unaffected(proxyReaders));
    lists.threads().suspend();
    lists.check();
    counters.check(port(hosts.bystanders().getFirst(), Site.PORT));
    for (Pause pause : List.of(writes, reads)) {
      pauses.record(round.number(), pause.length(), pause.client().toString());
    }
    System.out.printf("  writes paused for %s, reads for %s%n", writes, reads);
  }

  @Override
  public void close() {
    lists.close();
  }

  @Override
  public void finish() {
    lists.printErrors();
    counters.print();
  }

  private static Pause longestPause(List<Client> clients) {
    return clients.stream()
        .map(client -> new Pause(client, client.progress().longestPause(System.nanoTime())))
        .max(Comparator.comparing(Pause::length))
        .orElseThrow();
  }

  private List<Client> unaffected(List<Client> clients) {
    List<String> addresses = hosts.bystanders().stream().map(SiteHost::address).toList();
    return clients.stream().filter(client -> addresses.contains(client.port().host())).toList();
  }
}
