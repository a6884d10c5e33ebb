package io.polarj.verify.storage.cluster;

import io.polarj.pfs.file.SectorSet;
import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.platform.FormatLevel;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimLoop;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.verify.storage.history.Violation;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.BitSet;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Writes and discards all over a volume without pause, faster than a paced copy. Requests in flight
 * never overlap and must all succeed, so the expected content of every sector is known. Every
 * second write leaves some of its sectors unchanged.
 */
final class BulkWriters {
  private static final int SECTOR = Mount.SECTOR;
  private static final int BLOCK_SECTORS = DiskGeometry.SECTORS_PER_BLOCK;
  private static final int WRITERS = 4;
  private static final long MAX_THINK_NANOS = 40_000_000L;

  private final SimLoop loop;
  private final PolarSwitch device;
  private final RandomStream random;
  private final Consumer<Violation> violations;
  private final long[] expected;
  private final BitSet busy = new BitSet();

  /** Start times of the requests in flight, by sequence number. */
  private final TreeMap<Long, Long> inFlight = new TreeMap<>();

  private int writableSectors;
  private long sequence;
  private boolean stopped;

  BulkWriters(
      SimLoop loop,
      PolarSwitch device,
      int sectors,
      RandomStream random,
      Consumer<Violation> violations) {
    this.loop = loop;
    this.device = device;
    this.random = random;
    this.violations = violations;
    this.expected = new long[sectors];
    this.writableSectors = sectors;
  }

  void start() {
    device.allowFormats(FormatLevel.NEWEST);
    for (int i = 0; i < WRITERS; i++) {
      loop.execute(this::next);
    }
  }

  void stop() {
    stopped = true;
  }

  boolean idle() {
    return inFlight.isEmpty();
  }

  long requests() {
    return sequence;
  }

  /** Returns the start time of the oldest request in flight, or {@link Long#MAX_VALUE}. */
  long oldestNanos() {
    return inFlight.isEmpty() ? Long.MAX_VALUE : inFlight.firstEntry().getValue();
  }

  /** Stops writing from that sector on, and discards the rest of the volume. */
  void shrinkTo(int sectors) {
    writableSectors = sectors;
    if (busy.nextSetBit(sectors) >= 0) {
      loop.schedule(MAX_THINK_NANOS, () -> shrinkTo(sectors));
    } else {
      change(sectors, expected.length - sectors, true, () -> {});
    }
  }

  /** Returns the first sector at which the bytes, read at that sector, are wrong, or -1. */
  int mismatch(int firstSector, byte[] bytes) {
    ByteBuffer found = ByteBuffer.wrap(bytes).order(ByteOrder.nativeOrder());
    for (int at = 0; at < bytes.length; at += SECTOR) {
      if (found.getLong(at) != expected[firstSector + at / SECTOR]) {
        return firstSector + at / SECTOR;
      }
    }
    return -1;
  }

  private void next() {
    if (stopped) {
      return;
    }
    boolean discard = random.chance(0.05);
    int count = discard ? BLOCK_SECTORS : 1 + random.nextInt(BLOCK_SECTORS);
    int first = random.nextInt(writableSectors - count + 1);
    first -= discard ? first % BLOCK_SECTORS : 0;
    Runnable again = () -> loop.schedule(random.nextLong(MAX_THINK_NANOS), this::next);
    if (busy.get(first, first + count).isEmpty()) {
      change(first, count, discard, again);
    } else {
      again.run();
    }
  }

  private void change(int first, int count, boolean discard, Runnable then) {
    long number = ++sequence;
    busy.set(first, first + count);
    inFlight.put(number, loop.scheduler().nowNanos());
    BitSet unchanged = new BitSet();
    for (int s = 0; s < count; s++) {
      if (!discard && number % 2 == 0 && s % 3 == 1) {
        unchanged.set(s);
      } else {
        expected[first + s] = discard ? 0 : number;
      }
    }
    Consumer<IOException> done =
        error -> {
          busy.clear(first, first + count);
          inFlight.remove(number);
          if (error != null) {
            violations.accept(
                new Violation("liveness", "a healthy majority refused: " + error.getMessage()));
          }
          then.run();
        };
    long bytes = (long) count * SECTOR;
    if (discard) {
      device.discard((long) first * SECTOR, bytes, done::accept);
      return;
    }
    MemorySegment memory = Arena.ofAuto().allocate(bytes, SECTOR);
    for (long at = 0; at < bytes; at += SECTOR) {
      memory.set(ValueLayout.JAVA_LONG, at, expected[first + (int) (at / SECTOR)]);
    }
    device.write((long) first * SECTOR, memory, SectorSet.of(unchanged), done::accept);
  }
}
