package io.polarj.verify.storage.cluster;

import io.polarj.platform.loop.Probe;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimLoop;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.verify.storage.fault.Nemesis;
import java.util.List;

/**
 * Injects silent disk faults: bit rot, lost writes and misdirected writes.
 *
 * <p>Each block is damaged on only one node, so two good copies remain, or one good and one
 * lagging. Either every node has bit rot in its own share of the blocks, or a single node gets all
 * the faults, including stray writes. In the log only payloads of one node are corrupted, because
 * headers and the log's tail have no second copy.
 */
final class DiskCorruption {
  private static final long MILLI = 1_000_000L;

  private final SimLoop loop;
  private final List<ServerNode> nodes;
  private final RandomStream random;
  private final int salt;
  private final boolean decays;
  private final boolean oneBadDisk;
  private boolean logRotted;
  private boolean stopped;

  enum Kind implements Probe {
    BIT_ROT,
    STRAY_WRITES,
    /** A log payload is corrupted and the node restarts before it is trimmed. */
    LOG_ROT
  }

  DiskCorruption(SimLoop loop, RandomStream random, List<ServerNode> nodes, boolean always) {
    this.loop = loop;
    this.random = random;
    this.nodes = nodes;
    this.salt = random.nextInt(nodes.size());
    this.decays = random.chance(0.5) || always;
    this.oneBadDisk = random.chance(0.5);
  }

  /** Returns the faults that the nemesis may inject. */
  List<Nemesis.Special> specials() {
    Nemesis.Special rot = new Nemesis.Special(Kind.BIT_ROT, 3, this::rotMany);
    Nemesis.Special stray = new Nemesis.Special(Kind.STRAY_WRITES, 4, this::injectStrayWrites);
    Nemesis.Special log = new Nemesis.Special(Kind.LOG_ROT, 3, this::rotLog);
    if (!decays) {
      return List.of(log);
    }
    return oneBadDisk ? List.of(rot, stray, log) : List.of(rot);
  }

  /** Happens once per run, because two consecutive corrupt batches look like a lost one. */
  private String rotLog(RandomStream rng) {
    ServerNode victim = nodes.get(salt);
    int bit = rng.nextInt(8);
    if (logRotted || !victim.rotLog(bit)) {
      return "nowhere";
    }
    logRotted = true;
    victim.host().kill();
    loop.schedule(
        MILLI,
        () -> {
          if (!victim.host().running()) {
            victim.host().start();
          }
        });
    return "of " + victim.id();
  }

  /** Flips a bit every few milliseconds, mostly in the hot sectors. */
  void corruptContinuously() {
    if (!stopped) {
      loop.reached(Kind.BIT_ROT);
      if (random.chance(0.3)) {
        rot(random);
      } else {
        rotHot(random);
      }
      loop.schedule(MILLI * (3 + random.nextLong(30)), this::corruptContinuously);
    }
  }

  void stop() {
    stopped = true;
  }

  private String rotMany(RandomStream rng) {
    for (int i = 0; i < 30; i++) {
      if (rng.chance(0.5)) {
        rot(rng);
      } else {
        rotHot(rng);
      }
    }
    return "";
  }

  private String injectStrayWrites(RandomStream rng) {
    ServerNode victim = nodes.get(salt);
    double lost = rng.nextDouble() * 0.5;
    double misdirected = rng.nextDouble() * 0.5;
    if (victim.host().running()) {
      victim.host().strayWrites(lost, misdirected);
    }
    return victim.id() + " loses %.2f, misdirects %.2f".formatted(lost, misdirected);
  }

  /** Flips a bit of a random block, on the one node where that block may be damaged. */
  private void rot(RandomStream rng) {
    int chunk = rng.nextInt(ClusterScenario.CHUNKS);
    int block = rng.nextInt(ClusterScenario.CHUNK_BLOCKS);
    rot(chunk, block, rng.nextInt(DiskGeometry.BLOCK_BYTES), rng.nextInt(8));
  }

  /** Flips a bit in the hot sectors. */
  private void rotHot(RandomStream rng) {
    int sector = ClusterScenario.HOT_FIRST + rng.nextInt(ClusterScenario.HOT_SECTORS);
    long at = (long) sector * Mount.SECTOR + rng.nextInt(Mount.SECTOR);
    int block = (int) (at / DiskGeometry.BLOCK_BYTES);
    rot(
        block / ClusterScenario.CHUNK_BLOCKS,
        block % ClusterScenario.CHUNK_BLOCKS,
        (int) (at % DiskGeometry.BLOCK_BYTES),
        rng.nextInt(8));
  }

  private void rot(int chunk, int block, int at, int bit) {
    int node = oneBadDisk ? salt : (block + chunk + salt) % nodes.size();
    nodes.get(node).rot(chunk, block, at, bit);
  }
}
