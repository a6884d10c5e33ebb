package io.polarj.bench.scale;

import com.fasterxml.jackson.databind.JsonNode;
import io.polarj.pfs.file.OpenMode;
import io.polarj.pfs.file.PolarFile;
import io.polarj.pfs.volume.PfsVolume;
import io.polarj.server.admin.CtlClient;
import io.polarj.server.cluster.OfflineCtrl;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.log.LogSetup;
import io.polarj.server.role.VolumeAccess;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/** A volume that is filled by an unwritten file, so that a small table lies at its far end. */
final class ThinVolumeScenario {
  private static final long FREE_BYTES = 2L << 30;
  private static final long USED_BYTES = 4L << 30;
  private static final int TABLE_MIB = 32;
  private static final long ROWS = TABLE_MIB * 1024L;
  private static final Duration IDLE = Duration.ofSeconds(20);
  private static final Duration POLL = Duration.ofMillis(500);

  private ThinVolumeScenario() {}

  /** The fourth ChunkServer makes a repair possible. A disk is a sparse file of at most 4 TiB. */
  static Map<String, String> settings(Map<String, String> base, int volumeGib) {
    Map<String, String> settings = new TreeMap<>(base);
    settings.put("volume.size", volumeGib + "G");
    settings.put("disk.size", Math.min(2L * volumeGib, 4096) + "G");
    settings.put("disk.wal.size", "192M");
    settings.put("chunkservers", "4");
    return settings;
  }

  static void run(Operations operations) throws IOException, SQLException, InterruptedException {
    ScaleCluster cluster = operations.cluster();
    Figures figures = operations.figures();
    operations.createCluster();
    cluster.command("down");
    fill(cluster.data());
    figures.time("Start", cluster::start);
    LargeTableScenario.load(cluster, TABLE_MIB);
    operations.memory();
    figures.put("Idle CPU of all processes, % of a core", idlePercent(cluster));
    operations.failover();
    try (CtlClient ctrl = CtlClient.local(cluster.data())) {
      figures.put("Chunks", ctrl.get("/v1/cluster").path("chunks").asInt());
      figures.time("Repair of a lost ChunkServer", () -> repair(ctrl));
    }
    cluster.expect(ROWS, "SELECT COUNT(body) FROM large");
  }

  private static void fill(Path data) throws IOException {
    LogSetup.omitEvents();
    ClusterIdentity identity = ClusterIdentity.read(data);
    Settings settings = Settings.read(data);
    try (DataDirectory _ = DataDirectory.open(data);
        OfflineCtrl storage = OfflineCtrl.start(data, identity, settings);
        VolumeAccess access =
            VolumeAccess.readWrite(
                "scale", identity, storage.networks(), storage.loop(), settings, () -> {});
        PolarFile filler =
            access.fileSystem().open("/filler", Set.of(OpenMode.WRITE, OpenMode.CREATE))) {
      PfsVolume volume = access.fileSystem();
      volume.awaitQuarantine();
      // An allocation is zeroed as a whole if it includes a block that was used before.
      filler.allocate(0, USED_BYTES);
      filler.allocate(filler.size(), volume.space().freeBytes() - FREE_BYTES);
    }
  }

  /** The first period lets the page writes and most of the compilation end. */
  private static double idlePercent(ScaleCluster cluster) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(IDLE.toNanos());
    long before = cpuNanos(cluster);
    TimeUnit.NANOSECONDS.sleep(IDLE.toNanos());
    return 100.0 * (cpuNanos(cluster) - before) / IDLE.toNanos();
  }

  private static long cpuNanos(ScaleCluster cluster) {
    return cluster.processes().stream()
        .mapToLong(process -> process.info().totalCpuDuration().orElseThrow().toNanos())
        .sum();
  }

  private static void repair(CtlClient ctrl)
      throws IOException, SQLException, InterruptedException {
    ctrl.post("/v1/nodes/1/lost", Map.of("force", true));
    ScaleCluster.await(() -> {
      TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
      JsonNode state = ctrl.get("/v1/cluster");
      if (state.path("healthy").asInt() < state.path("chunks").asInt()) {
        throw new IOException("the repair has not ended: " + state);
      }
    });
  }
}
