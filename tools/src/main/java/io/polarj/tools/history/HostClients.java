package io.polarj.tools.history;

import io.polarj.tools.history.ClientThreads.Client;
import io.polarj.tools.site.Site;
import io.polarj.tools.site.SiteHost;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** List-append clients on the proxy, the primary's port and the replica's port of every host. */
@NullMarked
final class HostClients {
  /** The longest time between two successes of a client. */
  record Pause(Client client, Duration length) {
    @Override
    public String toString() {
      return length.toMillis() + " ms";
    }
  }

  private final String password;
  private final ListAppendClients lists;
  private final List<Client> proxyWriters = new ArrayList<>();
  private final List<Client> proxyReaders = new ArrayList<>();
  private final List<Client> probes = new ArrayList<>();

  HostClients(Site site, Duration thinkTime, boolean lsm) {
    password = site.rootPassword();
    lists = new ListAppendClients(port(site.hosts().getFirst(), Site.PORT), lsm);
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

  ListAppendClients lists() {
    return lists;
  }

  /** Waits until the proxies of these hosts serve reads and writes. */
  void awaitService(List<SiteHost> hosts, boolean sharedRows) {
    List<Client> clients = new ArrayList<>(on(hosts, probes));
    clients.addAll(on(hosts, proxyReaders));
    if (sharedRows) {
      clients.addAll(on(hosts, proxyWriters));
    }
    lists.threads().awaitProgress(clients);
  }

  Pause longestWritePause(List<SiteHost> hosts) {
    return longestPause(on(hosts, probes));
  }

  Pause longestReadPause(List<SiteHost> hosts) {
    return longestPause(on(hosts, proxyReaders));
  }

  private static Pause longestPause(List<Client> clients) {
    return clients.stream()
        .map(client -> new Pause(client, client.progress().longestPause(System.nanoTime())))
        .max(Comparator.comparing(Pause::length))
        .orElseThrow();
  }

  private static List<Client> on(List<SiteHost> hosts, List<Client> clients) {
    List<String> addresses = hosts.stream().map(SiteHost::address).toList();
    return clients.stream().filter(client -> addresses.contains(client.port().host())).toList();
  }
}
