package io.polarj.sim.cluster;

import io.polarj.platform.random.RandomStream;
import io.polarj.sim.cluster.ClusterOptions.Trait;
import io.polarj.storage.chunkserver.ChunkServerConfig;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.raft.RaftSettings;
import io.polarj.storage.repair.ScrubSettings;
import io.polarj.storage.store.DiskOptions;
import java.util.List;

/** Settings and disks of a run's ChunkServers, drawn from its seed. */
final class ClusterKnobs {
  /** Blocks of the volume that a full disk has no room for. */
  static final int MOST_LACKING = 7;

  private final RandomStream random;
  private final ChunkServerConfig common;
  private final DiskGeometry ample;
  private final DiskGeometry scarce;
  private final int onlyScarce;
  private final long logBytes;
  private final double hotShare;

  ClusterKnobs(RandomStream random, ClusterOptions options) {
    this.random = random;
    RandomStream dice = random.split("knobs");
    boolean tight = tightLog(random, options);
    // a full disk does not get its own replica back either, when that was odd
    boolean roomy = options.has(Trait.SNAPSHOTS) || options.has(Trait.LOST_WRITE);
    boolean full = !roomy && random.split("full disk").chance(0.2);
    ChunkServerConfig drawn =
        draw(dice, options, tight).with(builder -> fit(random.split("fit"), builder, full));
    this.common = options.has(Trait.CTRL_AWAY) ? drawn.with(ClusterKnobs::slow) : drawn;
    long walBytes = tight ? 1 << 20 : 8 << 20;
    long deviceBytes =
        walBytes
            + (1 << 20)
            + (18 + dice.nextInt(14))
                * (options.has(Trait.SNAPSHOTS) ? 8L : 1L)
                * DiskGeometry.BLOCK_BYTES;
    this.logBytes = dice.chance(0.3) ? walBytes + (64 << 10) : 0;
    this.ample = geometry(deviceBytes, walBytes, logBytes);
    DiskGeometry room = ample;
    long needed = ClusterScenario.CHUNKS * ClusterScenario.CHUNK_BLOCKS;
    // a node that is lost leaves its replicas to another one, which takes none when it is full
    long most =
        needed
            - (options.has(Trait.LOST_NODE) ? 0 : random.split("scarce").nextInt(MOST_LACKING + 1));
    while (full && room.blockCount() > most) {
      deviceBytes -= DiskGeometry.BLOCK_BYTES;
      room = geometry(deviceBytes, walBytes, logBytes);
    }
    this.scarce = room;
    // then its leader goes on without it, and it has to find out by itself
    RandomStream one = random.split("one full disk");
    boolean others = !options.has(Trait.LOST_NODE) && !options.has(Trait.CTRL_AWAY);
    this.onlyScarce = others && one.chance(0.5) ? 1 + one.nextInt(ClusterScenario.REPLICAS) : 0;
    this.hotShare = 0.5 + 0.5 * dice.nextDouble();
  }

  /** All disks are alike, but that sometimes only one of them has too little room. */
  DiskGeometry geometry(int id) {
    return onlyScarce == 0 || onlyScarce == id ? scarce : ample;
  }

  /** The node whose disk alone has too little room, or 0. */
  int fullDisk() {
    return scarce.blockCount() < ample.blockCount() ? onlyScarce : 0;
  }

  /** Of a second disk for the log; 0 when there is none. */
  long logBytes() {
    return logBytes;
  }

  /** How many of the requests go to the same few sectors. */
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

  /** Some of the runs with snapshots have a tight log, so that members get full copies of them. */
  private static boolean tightLog(RandomStream random, ClusterOptions options) {
    return options.has(Trait.TIGHT_LOG)
        || options.has(Trait.SNAPSHOTS) && random.split("snapshot log").chance(0.5);
  }

  private static ChunkServerConfig draw(RandomStream dice, ClusterOptions options, boolean tight) {
    int[] lookBehinds = {0, 1, 2, 4, 16, 64};
    int[] electionMaxima = {304, 600, 1_200}; // near the least, candidates meet often
    int window = 1 << 2 + dice.nextInt(5);
    int retained = (tight ? 2 : 64) << dice.nextInt(3);
    RaftSettings raft =
        RaftSettings.DEFAULT.with(builder -> {
          builder.heartbeatMillis = 50;
          builder.electionMinMillis = 300;
          builder.electionMaxMillis = electionMaxima[dice.nextInt(electionMaxima.length)];
          builder.leaseReads = dice.chance(0.7);
          builder.lookBehind = lookBehinds[dice.nextInt(lookBehinds.length)];
          builder.window = window;
          builder.acceptWindow = window * 2;
          builder.inOrder = dice.chance(0.2);
          builder.retainedEntries = retained;
          builder.trimBatch = 1 + dice.nextInt(16);
          builder.copyBytes = 4096 << dice.nextInt(5);
          builder.queueLimit = 64;
          builder.injectedBugs = options.injectedBugs();
        });
    DiskOptions disk =
        new DiskOptions(dice.nextInt(128 << 10), dice.nextInt(256 << 10))
            .withInjectedBugs(options.injectedBugs());
    return ChunkServerConfig.of(
            ServerNode.CLUSTER, 1, ServerNode.address(1), "host", List.of(CtrlHost.ADDRESS))
        .with(builder -> {
          builder.heartbeatMillis = 100;
          builder.bundleMicros = dice.nextInt(3_000);
          builder.reserveBlocks = 2 + dice.nextInt(3);
          builder.maxDirtyBytes = 1 << 20;
          builder.raft = raft;
          builder.disk = disk;
          builder.scrub = new ScrubSettings(300 + dice.nextInt(2_000), 8 << 20);
        });
  }

  /**
   * Some disks have room for the volume's blocks alone, or not even for those, so that some can not
   * be had; some are called slow as soon as they are. Free blocks give their space back soon.
   */
  private static void fit(RandomStream dice, ChunkServerConfig.Builder builder, boolean full) {
    if (full) {
      builder.reserveBlocks = 3 + dice.nextInt(6);
    }
    if (dice.chance(0.5)) {
      builder.disk = builder.disk.withSlowMillis(4);
    }
    builder.disk = builder.disk.withIdleMillis(50 << dice.nextInt(8));
  }

  /** What happens all the time happens seldom: else hours would be too many events. */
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
