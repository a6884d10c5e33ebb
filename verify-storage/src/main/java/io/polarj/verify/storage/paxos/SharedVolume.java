package io.polarj.verify.storage.paxos;

import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimScheduler;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import java.util.TreeMap;

/**
 * The shared volume's sectors and current epoch. Like real chunks, it rejects a stale write at the
 * moment it would be applied. Like PolarCtrl, it grants a new epoch only to a caller that names the
 * current one.
 */
final class SharedVolume {
  static final int SECTOR = 4096;
  private static final int TEAR_UNIT = 512;
  private static final long HEAD_BYTES = 1 << 20;

  private final long size;
  private final RandomStream random;
  private final SimLoop loop;
  private final TreeMap<Long, byte[]> sectors = new TreeMap<>();
  private final boolean acceptsOldEpochs;
  private long newestEpoch = 1;
  private int torn;
  private int refused;

  SharedVolume(long size, SimScheduler scheduler, RandomStream random, boolean acceptsOldEpochs) {
    this.size = size;
    this.random = random;
    this.loop = scheduler.newLoop("volume", 0);
    this.acceptsOldEpochs = acceptsOldEpochs;
  }

  long size() {
    return size;
  }

  long newestEpoch() {
    return newestEpoch;
  }

  int torn() {
    return torn;
  }

  int refused() {
    return refused;
  }

  /** Schedules an effect on the volume, even if the requesting host dies first. */
  void later(long nanos, Runnable effect) {
    loop.schedule(nanos, effect);
  }

  /** Returns the next epoch, or 0 if {@code from} is not the current one. */
  long grant(long from) {
    return from == newestEpoch ? ++newestEpoch : 0;
  }

  void read(long offset, MemorySegment target) {
    for (long at = 0; at < target.byteSize(); at += SECTOR) {
      byte[] bytes = sectors.getOrDefault((offset + at) / SECTOR, new byte[SECTOR]);
      MemorySegment.copy(bytes, 0, target, ValueLayout.JAVA_BYTE, at, SECTOR);
    }
  }

  /** Returns false if the epoch is stale. */
  boolean write(long epoch, long offset, byte[] bytes) {
    if (epoch < newestEpoch && !acceptsOldEpochs) {
      refused++;
      return false;
    }
    for (int at = 0; at < bytes.length; at += SECTOR) {
      sectors.put((offset + at) / SECTOR, Arrays.copyOfRange(bytes, at, at + SECTOR));
    }
    return true;
  }

  /**
   * Applies a prefix of a write whose host has died. In the area of the superblock, anchor and
   * Paxos file, a sector is also torn, although real chunks never do that.
   */
  void writeInPart(long epoch, long offset, byte[] bytes) {
    int whole = random.nextInt(bytes.length / SECTOR + 1);
    if (whole > 0 && !write(epoch, offset, Arrays.copyOf(bytes, whole * SECTOR))) {
      return;
    }
    boolean inFront = offset < HEAD_BYTES && whole * SECTOR < bytes.length;
    if (inFront && (epoch == newestEpoch || acceptsOldEpochs)) {
      long at = offset / SECTOR + whole;
      byte[] mixed = sectors.getOrDefault(at, new byte[SECTOR]).clone();
      int cut = (1 + random.nextInt(SECTOR / TEAR_UNIT - 1)) * TEAR_UNIT;
      int from = random.chance(0.5) ? 0 : cut;
      int to = from == 0 ? cut : SECTOR;
      System.arraycopy(bytes, whole * SECTOR + from, mixed, from, to - from);
      sectors.put(at, mixed);
    }
    torn++;
  }
}
