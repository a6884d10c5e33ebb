package io.polarj.verify.storage.cluster;

import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.platform.net.Network;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimLoop;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.verify.storage.fault.Completions;
import io.polarj.verify.storage.history.Violation;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.util.Arrays;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * Writes a few sectors in bursts of overlapping writes, as the redo writer does with its last
 * block. Each write has the next version. S11: no read returns a version below that of a completed
 * write.
 */
@NullMarked
final class OrderedWriter {
  private static final int SECTOR = Mount.SECTOR;
  private static final int MAX_IN_FLIGHT = 6;
  private static final long CLIENT_ID = 900;

  private final SimLoop loop;
  private final Network network;
  private final RandomStream random;
  private final Consumer<Violation> violations;
  private final long[] completed = new long[ClusterScenario.HOT_SECTORS];
  private final MemorySegment source = allocate();
  private long version;
  private long lastEnded;
  private int inFlight;
  private boolean stopped;

  OrderedWriter(
      SimLoop loop, Network network, RandomStream random, Consumer<Violation> violations) {
    this.loop = loop;
    this.network = network;
    this.random = random;
    this.violations = violations;
  }

  private static MemorySegment allocate() {
    return Arena.ofAuto().allocate((long) ClusterScenario.HOT_SECTORS * SECTOR, SECTOR);
  }

  void start(VolumeInfo volume, long epoch) {
    PolarCtrlClient polarCtrl =
        new PolarCtrlClient(loop, network, CtrlHost.ADDRESS, CLIENT_ID << 33);
    Completions.whenDone(
        loop,
        PolarSwitch.open(
            loop, network, polarCtrl::routes, volume, epoch, CLIENT_ID, Mount.SETTINGS),
        (device, error) -> {
          if (error == null) {
            next(device);
          } else {
            violations.accept(new Violation("liveness", "the volume does not open: " + error));
          }
        });
  }

  void stop() {
    stopped = true;
  }

  boolean idle() {
    return inFlight == 0;
  }

  private void next(PolarSwitch device) {
    if (stopped) {
      return;
    }
    if (inFlight < MAX_IN_FLIGHT) {
      write(device);
    }
    loop.schedule(random.nextLong(random.chance(0.7) ? 300_000 : 60_000_000), () -> next(device));
  }

  /** All writes use one buffer, which the device must therefore copy. */
  private void write(PolarSwitch device) {
    long mine = ++version;
    int count = 1 + random.nextInt(4);
    int first = random.nextInt(completed.length - count + 1);
    for (int s = 0; s < count; s++) {
      source.set(ValueLayout.JAVA_LONG, (long) s * SECTOR, mine);
    }
    inFlight++;
    device.writeInOrder(
        offset(first),
        source.asSlice(0, (long) count * SECTOR),
        error -> {
          inFlight--;
          if (mine != ++lastEnded) {
            violations.accept(new Violation("S11", "write " + mine + " ended out of order"));
          }
          if (error == null) {
            Arrays.fill(completed, first, first + count, mine);
            verify(device);
          }
        });
  }

  private void verify(PolarSwitch device) {
    long[] least = completed.clone();
    MemorySegment target = allocate();
    inFlight++;
    device.read(
        offset(0),
        target,
        error -> {
          inFlight--;
          for (int s = 0; error == null && s < least.length; s++) {
            long found = target.get(ValueLayout.JAVA_LONG, (long) s * SECTOR);
            if (found < least[s]) {
              violations.accept(
                  new Violation("S11", "write " + found + " has replaced write " + least[s]));
            }
          }
        });
  }

  private static long offset(int sector) {
    return (long) (ClusterScenario.HOT_FIRST + sector) * SECTOR;
  }
}
