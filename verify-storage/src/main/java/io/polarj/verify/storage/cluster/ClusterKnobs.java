package io.polarj.verify.storage.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.storage.chunkserver.ChunkServerConfig;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.raft.RaftSettings;
import io.polarj.storage.repair.ScrubSettings;
import io.polarj.storage.store.DiskOptions;
import io.polarj.verify.storage.cluster.ClusterOptions.Trait;
import java.util.List;

/** The ChunkServer settings and disk geometry of a run, drawn from its seed. */
final class ClusterKnobs {
  /** The maximum number of the volume's blocks that do not fit on a full disk. */
  static final int MAX_MISSING_BLOCKS = 7;

  /** Far above the latency of a healthy disk, which would otherwise lose its leaders at random. */
  static final int SLOW_MILLIS_WITH_MOVING_WRITER = 20;

  private final RandomStream random;
  private final ChunkServerConfig common;
  private final DiskGeometry ample;
  private final DiskGeometry scarce;
  private final int onlyScarce;
  private final long logBytes;
  private final double hotShare;

  ClusterKnobs(RandomStream random, ClusterOptions options) {
    this.random = random;
    RandomStream rng = random.split("knobs");
    boolean tight = tightLog(random, options);
    // A full disk could not rebuild a divergent replica.
    boolean needsSpace =
        options.has(Trait.SNAPSHOTS)
            || options.has(Trait.LOST_WRITE)
            || options.has(Trait.MOVING_WRITER);
    boolean full = !needsSpace && random.split("full disk").chance(0.2);
    ChunkServerConfig drawn =
        draw(rng, options, tight).with(builder -> fit(random.split("fit"), builder, full));
    if (options.has(Trait.MOVING_WRITER)) {
      drawn =
          drawn.with(builder ->
              builder.disk = builder.disk.withSlowMillis(SLOW_MILLIS_WITH_MOVING_WRITER));
    }
    this.common = options.has(Trait.CTRL_AWAY) ? drawn.with(ClusterKnobs::slow) : drawn;
    long walBytes = tight ? 1 << 20 : 8 << 20;
    long deviceBytes =
        walBytes
            + (1 << 20)
            + (18 + rng.nextInt(14))
                * (options.has(Trait.SNAPSHOTS) ? 8L : 1L)
                * DiskGeometry.BLOCK_BYTES;
    // With a fast WAL disk, a slow data disk is reported only now and then.
    this.logBytes =
        rng.chance(0.3) && !options.has(Trait.MOVING_WRITER) ? walBytes + (64 << 10) : 0;
    this.ample = geometry(deviceBytes, walBytes, logBytes);
    DiskGeometry shrunk = ample;
    long needed = ClusterScenario.CHUNKS * ClusterScenario.CHUNK_BLOCKS;
    // The replicas of a lost node move to a spare, which must have space for them.
    long maxBlocks =
        needed
            - (options.has(Trait.LOST_NODE)
                ? 0
                : random.split("scarce").nextInt(MAX_MISSING_BLOCKS + 1));
    while (full && shrunk.blockCount() > maxBlocks) {
      deviceBytes -= DiskGeometry.BLOCK_BYTES;
      shrunk = geometry(deviceBytes, walBytes, logBytes);
    }
    this.scarce = shrunk;
    // If only one disk is full, the leader continues without it and it must recover on its own.
    RandomStream one = random.split("one full disk");
    boolean others = !options.has(Trait.LOST_NODE) && !options.has(Trait.CTRL_AWAY);
    this.onlyScarce = others && one.chance(0.5) ? 1 + one.nextInt(ClusterScenario.REPLICAS) : 0;
    this.hotShare = 0.5 + 0.5 * rng.nextDouble();
  }

  /** All disks are identical, except that sometimes only one is too small. */
  DiskGeometry geometry(int id) {
    return onlyScarce == 0 || onlyScarce == id ? scarce : ample;
  }

  /** Returns the only node whose disk is too small, or 0. */
  int fullDisk() {
    return scarce.blockCount() < ample.blockCount() ? onlyScarce : 0;
  }

  /** Returns the size of the separate WAL disk, or 0 if there is none. */
  long logBytes() {
    return logBytes;
  }

  /** Returns the fraction of requests that go to the hot sectors. */
  double hotShare() {
    return hotShare;
  }

  ChunkServerConfig config(int id) {
    boolean paced = random.split("copies").chance(0.5);
    return common.with(builder -> {
      builder.node = id;
      builder.address = ServerNode.address(id);
      builder.failureDomain = "host" + id;
      builder.copyBytesPerSecond = paced ? 1 << 20 : 0;
    });
  }

  /** Some snapshot runs use a tight log, so that full copies include snapshots. */
  private static boolean tightLog(RandomStream random, ClusterOptions options) {
    return options.has(Trait.TIGHT_LOG)
        || (options.has(Trait.SNAPSHOTS) && random.split("snapshot log").chance(0.5));
  }

  private static ChunkServerConfig draw(RandomStream rng, ClusterOptions options, boolean tight) {
    int[] lookBehinds = {0, 1, 2, 4, 16, 64};
    int[] electionMaxima = {304, 600, 1_200}; // a narrow range causes split votes
    int window = 1 << (2 + rng.nextInt(5));
    int retained = (tight ? 2 : 64) << rng.nextInt(3);
    RaftSettings raft =
        RaftSettings.DEFAULT.with(builder -> {
          builder.heartbeatMillis = 50;
          builder.electionMinMillis = 300;
          builder.electionMaxMillis = electionMaxima[rng.nextInt(electionMaxima.length)];
          builder.leaseReads = rng.chance(0.7);
          builder.lookBehind = lookBehinds[rng.nextInt(lookBehinds.length)];
          builder.window = window;
          builder.acceptWindow = window * 2;
          builder.inOrder = rng.chance(0.2);
          builder.retainedEntries = retained;
          builder.trimBatch = 1 + rng.nextInt(16);
          builder.copyBytes = 4096 << rng.nextInt(5);
          builder.queueLimit = 64;
        });
    DiskOptions disk = new DiskOptions(rng.nextInt(128 << 10), rng.nextInt(256 << 10));
    return ChunkServerConfig.of(
            ServerNode.CLUSTER, 1, ServerNode.address(1), "host", List.of(CtrlHost.ADDRESS))
        .with(builder -> {
          builder.heartbeatMillis = 100;
          builder.bundleMicros = rng.nextInt(3_000);
          builder.reserveBlocks = 2 + rng.nextInt(3);
          builder.maxDirtyBytes = 1 << 20;
          builder.quiesceMillis = options.has(Trait.IDLE) ? 1 + rng.nextInt(100) : 0;
          builder.raft = raft;
          builder.disk = disk;
          builder.scrub = new ScrubSettings(300 + rng.nextInt(2_000), 8 << 20);
        });
  }

  /**
   * Varies the reserve of full disks, the slow-disk threshold, and how soon free blocks are
   * released.
   */
  private static void fit(RandomStream rng, ChunkServerConfig.Builder builder, boolean full) {
    if (full) {
      builder.reserveBlocks = 3 + rng.nextInt(6);
    }
    if (rng.chance(0.5)) {
      builder.disk = builder.disk.withSlowMillis(4);
    }
    builder.disk = builder.disk.withIdleMillis(50 << rng.nextInt(8));
  }

  /** Slows down periodic work, so that hours of virtual time do not need too many events. */
  private static void slow(ChunkServerConfig.Builder builder) {
    builder.heartbeatMillis = 1_000;
    builder.raft =
        builder.raft.with(raft -> {
          raft.heartbeatMillis = 1_000;
          raft.electionMinMillis = 2_500;
          raft.electionMaxMillis = 4_000;
        });
    builder.scrub = new ScrubSettings(10_000, 8 << 20);
  }

  private static DiskGeometry geometry(long deviceBytes, long walBytes, long logBytes) {
    return logBytes > 0
        ? DiskGeometry.withSeparateWal(deviceBytes - walBytes, logBytes, 64 << 10)
        : DiskGeometry.of(deviceBytes, walBytes, 64 << 10);
  }

  @Override
  public String toString() {
    return common.raft() + " " + common.disk();
  }
}
