package io.polarj.verify.storage.cluster;

import io.polarj.pfs.polarswitch.PolarSwitch;
import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.platform.net.Address;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.platform.sim.SimScheduler;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.verify.storage.fault.Completions;
import io.polarj.verify.storage.history.Operation;
import java.util.ArrayList;
import java.util.List;

/**
 * Discards the first sectors of a volume once, like a user who deletes files on a full disk. The
 * replica on that disk must then catch up without further writes.
 *
 * <p>The discard is recorded in the history as writes of zeros. Each attempt takes the volume over
 * again, because a delayed earlier takeover may have fenced it.
 */
final class Discarder {
  private static final SwitchSettings SETTINGS = new SwitchSettings(64, 150, 600, 5, 100, 12_000);
  private static final long PAUSE_NANOS = 30_000_000L;

  private final SimScheduler scheduler;
  private final SimLoop loop;
  private final SimNetwork network;
  private final PolarCtrlClient polarCtrl;
  private final List<Operation> history;
  private final VolumeInfo volume;
  private final int sectors;
  private long clientId = 701;
  private long epoch;
  private long tookNanos;
  private boolean done;

  Discarder(
      SimScheduler scheduler,
      SimFabric fabric,
      List<Operation> history,
      VolumeInfo volume,
      int sectors) {
    this.scheduler = scheduler;
    this.history = history;
    this.volume = volume;
    this.sectors = sectors;
    this.loop = scheduler.newLoop("discarder", 0);
    this.network = fabric.network(loop, new Address("discarder", 1));
    this.polarCtrl = new PolarCtrlClient(loop, network, CtrlHost.ADDRESS, clientId << 33);
    loop.execute(this::open);
  }

  boolean done() {
    return done;
  }

  /** Returns its writer epoch. */
  long epoch() {
    return epoch;
  }

  /** Returns when it became the writer. */
  long tookNanos() {
    return tookNanos;
  }

  private void open() {
    Completions.whenDone(
        loop,
        polarCtrl
            .acquireWriter(volume.id(), "discarder", true)
            .thenCompose(taken -> {
              epoch = taken.epoch();
              tookNanos = scheduler.nowNanos();
              return PolarSwitch.open(
                  loop, network, polarCtrl::routes, volume, epoch, clientId++, SETTINGS);
            }),
        (device, error) -> {
          if (error == null) {
            loop.execute(() -> discard(device));
          } else {
            loop.schedule(PAUSE_NANOS, this::open);
          }
        });
  }

  private void discard(PolarSwitch device) {
    List<Operation> operations = new ArrayList<>();
    for (int sector = 0; sector < sectors; sector++) {
      operations.add(new Operation(true, epoch, sector, 0, scheduler.nowNanos()));
    }
    history.addAll(operations);
    device.discard(
        0,
        (long) sectors * Mount.SECTOR,
        error -> {
          if (error != null) {
            loop.schedule(PAUSE_NANOS, this::open);
            return;
          }
          operations.forEach(operation -> operation.returnedNanos = scheduler.nowNanos());
          done = true;
        });
  }
}
