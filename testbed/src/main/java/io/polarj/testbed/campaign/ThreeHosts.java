package io.polarj.testbed.campaign;

import io.polarj.testbed.site.Site;
import io.polarj.testbed.site.SiteHost;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** A cluster on a {@link Site}, which ends with its sandbox. */
@NullMarked
public final class ThreeHosts implements Testbed {
  public static final Set<Fault> FAULTS = Set.copyOf(EnumSet.range(Fault.IDLE, Fault.REPLACE));

  private static final int HOSTS = 3;

  private final Site site;
  private final boolean processes;
  private final String settings;
  private List<SiteHost> bystanders = List.of();
  private volatile Optional<String> doomedProxy = Optional.empty();

  /** {@code settings} has one on each line. */
  public ThreeHosts(Site site, boolean processes, String settings) {
    this.site = site;
    this.processes = processes;
    this.settings = settings;
  }

  /** Where a host is one process, killing two nodes would leave no majority. */
  public static Set<Fault> faults(boolean processes) {
    return FAULTS.stream()
        .filter(fault -> processes || fault != Fault.KILL_SUCCESSOR)
        .collect(Collectors.toSet());
  }

  @Override
  public void start() throws IOException {
    for (int i = 0; i < HOSTS; i++) {
      site.addHost().receiveAll(); // fails now if nftables is missing
    }
    if (!processes) {
      site.hosts().forEach(SiteHost::useThreads);
    }
    site.initCluster(settings);
    site.install(site.hosts());
    site.start(site.hosts());
    site.log("three hosts serve");
  }

  public Site site() {
    return site;
  }

  /** The hosts that the current round's faults do not affect. */
  public List<SiteHost> bystanders() {
    return bystanders;
  }

  /** Whether the address is that of a bystander. */
  public boolean isUnaffected(String address) {
    return bystanders.stream().anyMatch(host -> host.address().equals(address));
  }

  /** Whether the current round's faults can end the proxy at this address. Thread-safe. */
  public boolean mayEndProxy(String address) {
    return doomedProxy.filter(address::equals).isPresent();
  }

  @Override
  public Injector chooseVictims(Round round) {
    SiteFaults faults = new SiteFaults(site, round);
    bystanders = faults.bystanders();
    doomedProxy = Optional.of(faults.victim().address()).filter(_ -> round.mayEndProxy());
    return faults;
  }

  @Override
  public void dumpThreads(Throwable failure) {
    Testbed.dumpThreadsOf(
        site.hosts().stream().flatMap(host -> host.processes().stream()).toList());
  }
}
