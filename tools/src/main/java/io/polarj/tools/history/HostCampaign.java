package io.polarj.tools.history;

import io.polarj.server.config.StartException;
import io.polarj.server.log.LogSetup;
import io.polarj.tools.history.HostClients.Pause;
import io.polarj.tools.history.HostRound.Role;
import io.polarj.tools.site.Sandbox;
import io.polarj.tools.site.Site;
import io.polarj.tools.site.SiteHost;
import io.polarj.tools.support.ProcessorUse;
import io.polarj.tools.support.Programs;
import io.polarj.tools.support.Waits;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/**
 * A fault campaign on three hosts. In each round, the other hosts' proxies must serve while the
 * faults last, and the cluster must recover without help once they end. The history is checked
 * after every round. No check but that of the longest pause depends on the machine's speed.
 */
@NullMarked
final class HostCampaign {
  private static final int HOSTS = 3;
  private static final String ARCHIVE = "archive";
  private static final Duration THREAD_DUMP_TIME = Duration.ofSeconds(3);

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
      Set<HostFault> faults,
      boolean processes,
      boolean xengine,
      int maxPauseSeconds,
      int thinkMillis,
      Map<String, String> settings) {}

  static final class Entry implements Sandbox.Scenario {
    @Override
    public void run(Path root) throws IOException {
      LogSetup.omitEvents();
      new HostCampaign(Sandbox.readOptions(root, Options.class), new Site(root)).runAndReport();
    }
  }

  private final Options options;
  private final Site site;
  private final CampaignLog log;
  private ProcessorUse phaseStart = ProcessorUse.now();

  private HostCampaign(Options options, Site site) {
    this.options = options;
    this.site = site;
    log =
        new CampaignLog(options.seed(), site.root(), Duration.ofSeconds(options.maxPauseSeconds()));
  }

  private void runAndReport() {
    try {
      run();
    } catch (IOException | SQLException | RuntimeException e) {
      Throwable failure =
          e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
      String cause =
          Sandbox.describe(failure) + "\nMeanwhile: " + ProcessorUse.now().since(phaseStart);
      dumpThreads();
      throw new StartException(log.report(cause), e);
    }
  }

  private void run() throws IOException, SQLException {
    startCluster();
    HostClients clients =
        new HostClients(site, Duration.ofMillis(options.thinkMillis()), options.xengine());
    VolumeFiller filler = new VolumeFiller(clients.port(site.hosts().getFirst(), Site.PORT));
    ClientThreads threads = clients.lists().threads();
    threads.awaitProgress(threads.all());
    site.log("three hosts serve");
    List<HostRound> plan =
        HostRound.plan(
            options.faults(),
            options.processes() ? List.of(Role.values()) : List.of(Role.SUPERVISOR),
            options.lastRound(),
            options.seed());
    threads.suspend();
    for (HostRound round : plan.subList(options.firstRound() - 1, plan.size())) {
      play(round, clients, filler);
    }
    log.beginPhase("the final checks");
    phaseStart = ProcessorUse.now();
    threads.close();
    clients.lists().printErrors();
    new FinalChecks(site, clients, filler, new Archive(site.root().resolve(ARCHIVE))).run();
    log.requireShortPauses();
    site.log(
        "no anomalies in %d commits; the longest pause was %d ms"
            .formatted(clients.lists().commits(), log.longestPause().toMillis()));
  }

  private void startCluster() throws IOException {
    for (int i = 0; i < HOSTS; i++) {
      site.addHost().receiveAll(); // fails now if nftables is missing
    }
    if (!options.processes()) {
      site.hosts().forEach(SiteHost::useThreads);
    }
    site.initCluster(
        SETTINGS
            + "chunk.size = %d\nbackup.archive = %s\n"
                .formatted(VolumeFiller.CHUNK_BYTES, site.root().resolve(ARCHIVE))
            + options.settings().entrySet().stream()
                .map(Object::toString)
                .collect(Collectors.joining("\n")));
    site.install(site.hosts());
    site.start(site.hosts());
  }

  /** The clients are suspended before and after. */
  private void play(HostRound round, HostClients clients, VolumeFiller filler)
      throws IOException, SQLException {
    long start = System.nanoTime();
    phaseStart = ProcessorUse.now();
    ClientThreads threads = clients.lists().threads();
    HostFaults faults = new HostFaults(site, round);
    List<SiteHost> bystanders = faults.bystanders();
    SiteHost via = bystanders.getFirst();
    site.log(log.beginRound(round.number(), faults.toString()));

    CompletableFuture<Void> growth =
        round.has(HostFault.GROWTH)
            ? filler.start(via.data(), clients.port(via, Site.PROXY_PORT))
            : CompletableFuture.completedFuture(null);
    if (round.has(HostFault.IDLE)) {
      Waits.pause(round.idle());
      faults.inject();
      threads.resume();
    } else {
      threads.resume();
      Waits.pause(round.lead());
      faults.inject();
    }
    Waits.pause(round.hold());
    clients.awaitService(bystanders, /* sharedRows= */ !round.mayKeepLocks());

    faults.end();
    faults.victim().awaitReady();
    growth.join();
    site.awaitHealthy(via);
    threads.awaitProgress(threads.all());
    Pause writes = clients.longestWritePause(bystanders);
    Pause reads = clients.longestReadPause(bystanders);
    threads.suspend();
    clients.lists().check();

    ProcessorUse.Shares processors = ProcessorUse.now().since(phaseStart);
    for (Pause pause : List.of(writes, reads)) {
      log.recordPause(pause.length(), pause.client() + "; " + processors);
    }
    site.log(
        "  took %d s; writes paused for %s, reads for %s; %s"
            .formatted(
                Duration.ofNanos(System.nanoTime() - start).toSeconds(),
                writes,
                reads,
                processors));
  }

  /** Each JVM prints its threads into its log, which shows where a stuck cluster waits. */
  private void dumpThreads() {
    List<ProcessHandle> processes =
        site.hosts().stream().flatMap(host -> host.processes().stream()).toList();
    Programs.signal("QUIT", processes);
    Waits.pause(THREAD_DUMP_TIME);
  }
}
