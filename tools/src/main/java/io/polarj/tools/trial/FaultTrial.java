package io.polarj.tools.trial;

import io.polarj.server.ctl.CtlCommand;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import picocli.CommandLine;

/**
 * A fault-injection run: verified I/O against real processes that are killed, paused and lose their
 * disks. Faults are injected one at a time, and every kind occurs once before any repeats. After
 * each fault, the run waits until every chunk accepts writes. A disk is destroyed only when all
 * chunks are healthy, because three replicas are not guaranteed to survive two lost disks. At the
 * end, with all processes running, every page is read and a scrub compares the replicas.
 */
final class FaultTrial {
  private static final long PROGRESS_MILLIS = 60_000;
  private static final long HEALTHY_MILLIS = 240_000;
  private static final int PASSES = 2;

  /** Longer than PolarCtrl needs to detect that a node has returned without its replicas. */
  private static final long DETECTION_MILLIS = 15_000;

  /** The parameters of a run. */
  record Plan(
      Path data, int servers, int port, long millis, long seed, int pages, List<Fault> faults) {}

  private final Plan plan;
  private final Consumer<String> out;
  private final SplittableRandom random;
  private final List<String> findings = new ArrayList<>();
  private final TreeMap<Fault, List<Long>> stalls = new TreeMap<>();
  private StorageProcesses processes;
  private VerifiedIo io;
  private ClusterState state;
  private long beganNanos;

  FaultTrial(Plan plan, Consumer<String> out) {
    this.plan = plan;
    this.out = out;
    this.random = new SplittableRandom(plan.seed());
  }

  private static Map<String, String> settings() {
    Map<String, String> settings = new TreeMap<>();
    settings.put("volume.size", "128M");
    settings.put("chunk.size", "16M");
    settings.put("disk.size", "1G");
    settings.put("disk.wal.size", "32M");
    settings.put("scrub.period", "5s");
    settings.put("scrub.rate", "64M");
    return settings;
  }

  /** Runs the test and returns the violations found. */
  List<String> run() throws InterruptedException {
    List<String> jvm = List.of("-Xmx256m", "-XX:+UseSerialGC", "-XX:MaxDirectMemorySize=512m");
    try (StorageProcesses started =
            StorageProcesses.start(plan.data(), plan.servers(), plan.port(), settings(), jvm);
        TrialVolume volume = TrialVolume.create(started, 128L << 20, 16L << 20);
        ClusterState clusterState = new ClusterState(started.cluster())) {
      processes = started;
      state = clusterState;
      io = new VerifiedIo(volume, plan.pages(), 4, 4, 0);
      beganNanos = System.nanoTime();
      report(
          "%d ChunkServers, 8 chunks of 16 MiB, %d pages of 16 KiB, 4 writers, 4 readers, seed %d",
          plan.servers(), plan.pages(), plan.seed());
      io.start(plan.seed());
      try {
        waitForWrites(io.writtenPerChunk(), "at the start");
        faults();
      } finally {
        io.stop();
      }
      verify(volume);
    }
    return List.copyOf(findings);
  }

  private void faults() {
    List<Fault> deck = new ArrayList<>();
    do {
      if (deck.isEmpty()) {
        deck.addAll(plan.faults());
      }
      runFault(deck.remove(random.nextInt(deck.size())));
      Pause.millis(200 + random.nextInt(1_000));
    } while (elapsedMillis() < plan.millis() && findings.isEmpty() && io.findings().isEmpty());
  }

  private void runFault(Fault fault) {
    boolean needsHealthyChunks = fault == Fault.WIPE_DISK || fault == Fault.DECOMMISSION;
    if (needsHealthyChunks && !await(HEALTHY_MILLIS, state::healthy)) {
      finding("chunks are not healthy after " + HEALTHY_MILLIS / 1000 + " s: " + state.describe());
      return;
    }
    io.writes().startInterval();
    io.reads().startInterval();
    Map<Integer, Integer> leads = state.leads();
    Map<Integer, Integer> replicas = state.replicas();
    List<RoleJvm> victims = victims(fault);
    long failedBefore = io.writes().failed() + io.reads().failed();
    long began = System.nanoTime();
    long[] before = io.writtenPerChunk();
    long lastedMillis = inject(fault, victims);
    victims.forEach(RoleJvm::awaitReady);
    boolean served = waitForWrites(before, "after " + fault);
    long servedMillis = (System.nanoTime() - began) / 1_000_000;
    long servedNanos = System.nanoTime();
    await(
        PROGRESS_MILLIS,
        () -> settled(servedNanos)); // wait for the requests that the fault delayed
    long write = io.writes().longestNanos() / 1_000_000;
    long read = io.reads().longestNanos() / 1_000_000;
    stalls.computeIfAbsent(fault, f -> new ArrayList<>()).add(Math.max(write, read));
    report(
        "%-24s %-34s %5d ms; longest write %5d ms, read %5d ms; every chunk written after %5d ms%s",
        fault.label,
        names(victims, leads),
        lastedMillis,
        write,
        read,
        servedMillis,
        served ? "" : " NOT");
    long failed = io.writes().failed() + io.reads().failed() - failedBefore;
    if (failed > 0 && !fault.losesMajority) {
      finding(failed + " requests failed although a majority was available: " + io.lastError());
    }
    if (fault == Fault.WIPE_DISK) {
      if (replicas.getOrDefault(node(victims.getFirst()), 0) > 0) {
        await(DETECTION_MILLIS, state::repairing);
      }
      boolean healthy = await(HEALTHY_MILLIS, state::healthy);
      report("  all chunks healthy again %d ms after the loss", sinceMillis(began));
      if (!healthy) {
        finding("the replicas of a destroyed disk were not rebuilt: " + state.describe());
      }
    }
  }

  private boolean settled(long sinceNanos) {
    long age = System.nanoTime() - sinceNanos;
    return io.writes().pendingNanos() < age && io.reads().pendingNanos() < age;
  }

  private static String names(List<RoleJvm> victims, Map<Integer, Integer> leads) {
    if (victims.size() > 2) {
      return "all ChunkServers";
    }
    StringBuilder text = new StringBuilder();
    for (RoleJvm victim : victims) {
      text.append(text.isEmpty() ? "" : ", ").append(victim.name());
      if (victim.name().startsWith("chunkserver-")) {
        text.append(" (leads ").append(leads.getOrDefault(node(victim), 0)).append(')');
      }
    }
    return text.toString();
  }

  private static int node(RoleJvm server) {
    return Integer.parseInt(server.name().substring("chunkserver-".length()));
  }

  private List<RoleJvm> victims(Fault fault) {
    List<Integer> nodes = new ArrayList<>(processes.nodes());
    RoleJvm one = processes.server(nodes.remove(/* index */ random.nextInt(nodes.size())));
    RoleJvm two = processes.server(nodes.remove(/* index */ random.nextInt(nodes.size())));
    return switch (fault) {
      case KILL_SERVER, STOP_SHORTLY, STOP_LONG, WIPE_DISK, DECOMMISSION -> List.of(one);
      case KILL_TWO_SERVERS -> List.of(one, two);
      case KILL_ALL_SERVERS -> processes.nodes().stream().map(processes::server).toList();
      case KILL_POLARCTRL -> List.of(processes.polarCtrl());
    };
  }

  /** Injects the fault and returns its duration in milliseconds. */
  private long inject(Fault fault, List<RoleJvm> victims) {
    long began = System.nanoTime();
    switch (fault) {
      case STOP_SHORTLY, STOP_LONG -> {
        int millis = fault == Fault.STOP_LONG ? 3_000 + random.nextInt(5_000) : random.nextInt(700);
        victims.forEach(RoleJvm::stop);
        Pause.millis(millis);
        victims.forEach(RoleJvm::resume);
      }
      case DECOMMISSION -> drain(node(victims.getFirst()));
      case WIPE_DISK -> {
        for (RoleJvm victim : victims) {
          victim.kill();
          processes.wipe(node(victim));
          victim.start();
        }
      }
      default -> {
        victims.forEach(RoleJvm::kill);
        Pause.millis(random.nextInt(3_000));
        victims.forEach(RoleJvm::start);
      }
    }
    return sinceMillis(began);
  }

  /** Decommissions the node with the operator's command, then recommissions it. */
  private void drain(int node) {
    String number = String.valueOf(node);
    int before = state.replicas().getOrDefault(node, 0);
    boolean accepted = ctl("decommission", number);
    boolean empty = accepted && await(HEALTHY_MILLIS, () -> state.left(node) == 0);
    if (!empty || !ctl("decommission", number, "--watch")) {
      finding("node " + node + " was decommissioned and is not empty: " + state.describe());
    }
    report("  node %d had %d replicas, %d are left", node, before, state.left(node));
    if (!ctl("recommission", number)) {
      finding("node " + node + " could not be recommissioned");
    }
  }

  private boolean ctl(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.addAll(List.of("--data", plan.data().toString()));
    return new CommandLine(new CtlCommand()).execute(all.toArray(String[]::new)) == 0;
  }

  private boolean waitForWrites(long[] before, String when) {
    boolean all =
        await(
            PROGRESS_MILLIS,
            () -> {
              long[] now = io.writtenPerChunk();
              for (int chunk = 0; chunk < now.length; chunk++) {
                if (now[chunk] == before[chunk]) {
                  return false;
                }
              }
              return true;
            });
    if (!all) {
      finding(
          "a chunk accepted no writes "
              + when
              + " within "
              + PROGRESS_MILLIS / 1000
              + " s; last error: "
              + io.lastError());
    }
    return all;
  }

  private void verify(TrialVolume volume) {
    findings.addAll(io.findings());
    int unread = io.sweep();
    report("read every page: %d could not be read", unread);
    if (unread > 0) {
      finding(unread + " pages could not be read: " + io.lastError());
    }
    if (volume.deposed()) {
      finding("the writer was deposed");
    }
    compareReplicas();
    io.findings().stream().filter(f -> !findings.contains(f)).forEach(findings::add);
    searchLogs();
    stalls.forEach((fault, millis) -> {
      List<Long> sorted = millis.stream().sorted().toList();
      report(
          "%-18s %3d times; longest I/O: median %d ms, max %d ms",
          fault, sorted.size(), sorted.get(sorted.size() / 2), sorted.getLast());
    });
    report(
        "%d writes and %d reads checked in %d s; %d and %d failed with EIO for lack of a majority",
        io.writes().done(),
        io.reads().done(),
        elapsedMillis() / 1000,
        io.writes().failed(),
        io.reads().failed());
    findings.forEach(finding -> report("WRONG: %s", finding));
    report(findings.isEmpty() ? "PASS" : "FAIL");
  }

  /** Waits for two full scrub passes, which compare every block with the leader's copy. */
  private void compareReplicas() {
    boolean healthy = await(HEALTHY_MILLIS, () -> state.healthy() && state.behind() == 0);
    Map<Integer, Integer> before = state.scrubPasses();
    boolean compared =
        healthy
            && await(
                HEALTHY_MILLIS,
                () -> {
                  Map<Integer, Integer> now = state.scrubPasses();
                  return !now.isEmpty()
                      && before.entrySet().stream()
                          .allMatch(e -> now.getOrDefault(e.getKey(), 0) > e.getValue() + PASSES);
                });
    Map<Integer, Integer> wrong = state.wrongBlocks();
    report("replicas compared: wrong blocks per node %s", wrong);
    if (!compared) {
      finding("the replicas could not be compared: " + state.describe());
    }
    if (wrong.isEmpty() || wrong.values().stream().anyMatch(count -> count > 0)) {
      finding("blocks that are damaged or differ between replicas, per node: " + wrong);
    }
  }

  private void searchLogs() {
    for (RoleJvm role : processes.all()) {
      try (var lines = Files.lines(role.log(), StandardCharsets.UTF_8)) {
        lines
            .filter(line -> line.contains("INV-") || line.contains("differs from the leader"))
            .limit(3)
            .forEach(line -> finding(role.name() + " logged: " + line));
      } catch (IOException e) {
        finding("the log of " + role.name() + " cannot be read: " + e);
      }
    }
  }

  private static boolean await(long millis, BooleanSupplier condition) {
    long end = System.nanoTime() + millis * 1_000_000;
    while (!condition.getAsBoolean()) {
      if (System.nanoTime() > end) {
        return false;
      }
      Pause.millis(20);
    }
    return true;
  }

  private long elapsedMillis() {
    return sinceMillis(beganNanos);
  }

  private static long sinceMillis(long nanos) {
    return (System.nanoTime() - nanos) / 1_000_000;
  }

  private void finding(String text) {
    findings.add(text);
  }

  @SuppressWarnings("AnnotateFormatMethod") // The annotation would add a dependency.
  private void report(String format, Object... values) {
    long seconds = elapsedMillis() / 1000;
    out.accept(
        String.format("%02d:%02d  ", seconds / 60, seconds % 60) + String.format(format, values));
  }
}
