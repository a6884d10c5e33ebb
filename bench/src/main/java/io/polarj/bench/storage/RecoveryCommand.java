package io.polarj.bench.storage;

import io.polarj.pfs.device.VolumeDevice;
import io.polarj.server.config.StartException;
import io.polarj.testbed.site.Workspace;
import io.polarj.testbed.storage.ClusterState;
import io.polarj.testbed.storage.Pause;
import io.polarj.testbed.storage.StorageCluster;
import io.polarj.testbed.storage.TrialVolume;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.HdrHistogram.ConcurrentHistogram;
import org.HdrHistogram.Histogram;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * {@code polarj bench recovery}: destroys the disk of one replica of a full 1 GiB chunk, and
 * measures the rebuild time and the effect on clients.
 */
@Command(
    name = "recovery",
    mixinStandardHelpOptions = true,
    description = "Measure the rebuild of a lost 1 GiB replica and the clients' p99 latency.")
public final class RecoveryCommand implements Callable<Integer> {
  private static final long CHUNK_BYTES = 1L << 30;
  private static final int PAGE_BYTES = 16 << 10;
  private static final int FILL_BYTES = 64 << 10;
  private static final int FILL_DEPTH = 16;
  private static final int LANES = 2;

  /** One spare server, so that the rebuild can start immediately. */
  private static final int SERVERS = 4;

  @Mixin private Workspace.OnLoopback workspace = new Workspace.OnLoopback();

  @Option(
      names = "--seconds",
      defaultValue = "10",
      paramLabel = "SECONDS",
      description = "Seconds to measure before the loss (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--pause",
      defaultValue = "2",
      paramLabel = "MILLIS",
      description = "Milliseconds between two requests of a client (default: ${DEFAULT-VALUE}).")
  private int pauseMillis;

  private final AtomicReference<Histogram> latencies = new AtomicReference<>();
  private volatile boolean stopping;

  @Override
  public Integer call() throws IOException, InterruptedException {
    StorageCluster.measure(
        workspace,
        new StorageCluster.Layout(SERVERS, CHUNK_BYTES, CHUNK_BYTES),
        Map.of("disk.size", "4G", "scrub.period", "0"),
        this::run);
    return 0;
  }

  private void run(StorageCluster cluster) throws IOException, InterruptedException {
    cluster.start();
    TrialVolume volume = cluster.volume();
    fill(volume.device());
    List<Thread> clients = new ArrayList<>();
    latencies.set(new ConcurrentHistogram(3));
    for (int lane = 0; lane < LANES; lane++) {
      int number = lane;
      clients.add(Thread.ofPlatform().start(() -> load(volume.device(), number)));
    }
    try {
      measure(cluster);
    } finally {
      stopping = true;
      for (Thread client : clients) {
        client.join();
      }
    }
  }

  private void fill(VolumeDevice device) throws InterruptedException {
    Semaphore permits = new Semaphore(FILL_DEPTH);
    AtomicReference<IOException> failure = new AtomicReference<>();
    MemorySegment page = Arena.global().allocate(FILL_BYTES, 4096).fill((byte) 7);
    for (long at = 0; at < CHUNK_BYTES; at += FILL_BYTES) {
      permits.acquire();
      device.write(
          at,
          page,
          error -> {
            if (error != null) {
              failure.set(error);
            }
            permits.release();
          });
    }
    permits.acquire(FILL_DEPTH);
    if (failure.get() != null) {
      throw new StartException("filling the chunk: " + failure.get().getMessage());
    }
  }

  private void measure(StorageCluster cluster) throws IOException {
    ClusterState state = cluster.state();
    state.await("the chunk is not healthy", state::healthy);
    Pause.millis(3_000);
    next(); // Discards the warm-up.
    Pause.millis(seconds * 1_000L);
    Histogram before = next();
    cluster.wipe(follower(state)).end();
    state.await("the chunk is not being repaired", () -> state.plans() > 0);
    next();
    long began = System.nanoTime();
    state.await("the chunk is not healthy", state::healthy);
    double took = (System.nanoTime() - began) / 1e9;
    Histogram during = next();
    System.out.printf(
        "1 GiB in %.1f s, %.0f MiB/s, %d clients with %d ms between requests%n",
        took, 1024 / took, LANES, pauseMillis);
    System.out.printf(
        "| %s | median %d us | p99 %d us | %d requests |%n",
        "before",
        before.getValueAtPercentile(50) / 1000,
        before.getValueAtPercentile(99) / 1000,
        before.getTotalCount());
    System.out.printf(
        "| %s | median %d us | p99 %d us | %d requests | p99 %.2f times |%n",
        "while it is copied",
        during.getValueAtPercentile(50) / 1000,
        during.getValueAtPercentile(99) / 1000,
        during.getTotalCount(),
        (double) during.getValueAtPercentile(99) / before.getValueAtPercentile(99));
  }

  /** Returns the latencies recorded since the previous call. */
  private Histogram next() {
    return latencies.getAndSet(new ConcurrentHistogram(3));
  }

  private static int follower(ClusterState state) {
    Map<Integer, Integer> leads = state.leads();
    return state.replicas().entrySet().stream()
        .filter(node -> node.getValue() > 0 && leads.getOrDefault(node.getKey(), 0) == 0)
        .findFirst()
        .orElseThrow(() -> new StartException("the chunk has no follower"))
        .getKey();
  }

  private void load(VolumeDevice device, int lane) {
    Random random = new Random(lane);
    try (Arena arena = Arena.ofShared()) {
      MemorySegment page = arena.allocate(PAGE_BYTES, 4096);
      while (!stopping) {
        long pages = CHUNK_BYTES / PAGE_BYTES / LANES;
        long offset = (random.nextLong(pages) * LANES + lane) * PAGE_BYTES;
        CompletableFuture<IOException> done = new CompletableFuture<>();
        long began = System.nanoTime();
        if (random.nextBoolean()) {
          device.write(offset, page, done::complete);
        } else {
          device.read(offset, page, done::complete);
        }
        IOException error = done.get(2, TimeUnit.MINUTES);
        if (error != null) {
          throw new StartException("a request failed: " + error.getMessage(), error);
        }
        latencies.get().recordValue(System.nanoTime() - began);
        Pause.millis(pauseMillis);
      }
    } catch (ExecutionException | TimeoutException e) {
      throw new StartException("a request did not complete: " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
