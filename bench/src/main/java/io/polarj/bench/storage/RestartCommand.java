package io.polarj.bench.storage;

import io.polarj.server.config.StartException;
import io.polarj.storage.chunkserver.ChunkServer;
import io.polarj.testbed.site.RoleJvm;
import io.polarj.testbed.site.Workspace;
import io.polarj.testbed.storage.ClusterState;
import io.polarj.testbed.storage.Pause;
import io.polarj.testbed.storage.StorageCluster;
import io.polarj.testbed.storage.TrialVolume;
import io.polarj.testbed.storage.VerifiedIo;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.ToLongFunction;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code polarj bench restart}: measures the downtime of a ChunkServer with many chunks that is
 * killed and restarted immediately.
 */
@Command(
    name = "restart",
    mixinStandardHelpOptions = true,
    description =
        "Measure the time from kill -9 of a ChunkServer until it listens, and until it serves all its chunks.")
public final class RestartCommand implements Callable<Integer> {
  private static final long CHUNK_BYTES = 16L << 20;
  private static final int PAGES_PER_CHUNK = 256;
  private static final int WRITERS = 32;

  /** No round starts after this much time. */
  private static final long ROUNDS_MILLIS = 110_000;

  private static final String INFO_LOGGING = "-DPOLARJ_LOG_LEVEL=INFO";

  @Mixin private Workspace.OnLoopback workspace = new Workspace.OnLoopback();

  @Option(
      names = "--rounds",
      defaultValue = "5",
      paramLabel = "N",
      description = "Restarts per configuration (default: ${DEFAULT-VALUE}).")
  private int rounds;

  @Option(
      names = "--chunks",
      defaultValue = "100",
      paramLabel = "N",
      description = "Number of chunks, with three replicas each (default: ${DEFAULT-VALUE}).")
  private int chunks;

  @Option(
      names = "--jvm",
      paramLabel = "OPTION",
      description = "JVM option for every other restart; repeatable.")
  private List<String> jvmOptions = new ArrayList<>();

  /** Milliseconds since the kill, and the CPU time that the new process used until it listened. */
  private record Restart(long listens, long serves, long cpu) {}

  private final List<Restart> plain = new ArrayList<>();
  private final List<Restart> other = new ArrayList<>();

  @Override
  public Integer call() throws IOException, InterruptedException {
    long bytes = chunks * CHUNK_BYTES;
    StorageCluster.measure(
        workspace,
        new StorageCluster.Layout(StorageCluster.MIN_SERVERS, bytes, CHUNK_BYTES),
        Map.of("disk.size", (((2 * bytes) >> 20) + 256) + "M"),
        this::run);
    return 0;
  }

  private void run(StorageCluster cluster) throws IOException {
    cluster.start();
    TrialVolume volume = cluster.volume();
    write(volume, 5_000);
    long end = System.nanoTime() + ROUNDS_MILLIS * 1_000_000;
    for (int round = 0; round < rounds && System.nanoTime() < end; round++) {
      RoleJvm victim = cluster.server(1 + round % StorageCluster.MIN_SERVERS);
      // The first restart has more log to replay, so alternate the order.
      for (int turn = 0; turn < 2; turn++) {
        boolean baseline = round % 2 == turn;
        if (baseline || !jvmOptions.isEmpty()) {
          (baseline ? plain : other)
              .add(restart(victim, cluster.state(), baseline ? List.of() : jvmOptions));
          write(volume, 500);
        }
      }
    }
    print("as it is", plain);
    if (!other.isEmpty()) {
      print("with " + String.join(" ", jvmOptions), other);
    }
  }

  private static void write(TrialVolume volume, long millis) {
    int pages = volume.info().chunks() * PAGES_PER_CHUNK;
    VerifiedIo io = new VerifiedIo(volume, pages, WRITERS, 0, 0);
    io.start(System.nanoTime());
    Pause.millis(millis);
    io.stop();
    if (io.writes().failed() > 0) {
      throw new StartException("a write failed: " + io.lastError());
    }
  }

  private static Restart restart(RoleJvm victim, ClusterState state, List<String> jvmOptions)
      throws IOException {
    List<String> options = new ArrayList<>(jvmOptions);
    options.add(INFO_LOGGING);
    state.awaitCaughtUp();
    long began = System.nanoTime();
    victim.kill();
    victim.start(options.toArray(String[]::new));
    victim.awaitReady();
    long cpu = victim.cpuNanos();
    long listens = System.nanoTime() - began;
    victim.awaitOutput(ChunkServer.REJOINED);
    long serves = System.nanoTime() - began;
    return new Restart(listens / 1_000_000, serves / 1_000_000, cpu / 1_000_000);
  }

  private static void print(String what, List<Restart> restarts) {
    System.out.printf(
        "| %s | %d times | listens after %s | serves all after %s | CPU until it listens %s |%n",
        what,
        restarts.size(),
        figures(restarts, Restart::listens),
        figures(restarts, Restart::serves),
        figures(restarts, Restart::cpu));
  }

  private static String figures(List<Restart> restarts, ToLongFunction<Restart> figure) {
    List<Long> sorted = restarts.stream().mapToLong(figure).sorted().boxed().toList();
    return "%d ms (%d to %d)"
        .formatted(sorted.get(sorted.size() / 2), sorted.getFirst(), sorted.getLast());
  }
}
