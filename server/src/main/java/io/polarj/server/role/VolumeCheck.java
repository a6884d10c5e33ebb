package io.polarj.server.role;

import io.polarj.pfs.device.VolumeDevice;
import io.polarj.pfs.polarswitch.FencedDevice;
import io.polarj.pfs.polarswitch.PolarCtrlFence;
import io.polarj.pfs.volume.VolumeLocks;
import io.polarj.pfs.volume.fsck.Fsck;
import io.polarj.pfs.volume.fsck.FsckReport;
import io.polarj.pfs.volume.lock.HostIdentity;
import io.polarj.pfs.volume.lock.LockRequest;
import io.polarj.pfs.volume.lock.LockSettings;
import io.polarj.pfs.volume.lock.VolumeLock;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Network;
import io.polarj.platform.random.RandomStream;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.client.WriterLease;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.server.config.ClusterIdentity;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs fsck on volumes without mounting them: {@link #live} concurrently with a writer, and {@link
 * #offline} while only the cluster's storage is running.
 */
public final class VolumeCheck implements AutoCloseable {
  private static final int LIVE_CHECKS = 4;
  private static final Duration LIMIT = Duration.ofSeconds(90);
  private static final SecureRandom RANDOM = new SecureRandom();

  private final Networks networks;
  private final ThreadLoop loop;
  private final Network network;
  private final PolarCtrlClient client;

  /** {@code loop} is the loop of the storage roles in this process. */
  public VolumeCheck(ClusterIdentity cluster, Networks networks, ThreadLoop loop) {
    this.networks = networks;
    this.loop = loop;
    this.network = networks.forNode(loop);
    this.client = new PolarCtrlClient(loop, network, cluster.polarCtrl());
  }

  /**
   * Checks a volume that may have an active writer. A metadata finding counts as damage only if it
   * appears in several consecutive checks; otherwise a concurrent write caused it.
   */
  public static FsckReport live(VolumeDevice device, boolean data) throws IOException {
    FsckReport report = Fsck.verify(device, data);
    for (int check = 1; check < LIVE_CHECKS && !report.clean(); check++) {
      FsckReport again = Fsck.verify(device, false);
      List<FsckReport.Finding> both = new ArrayList<>(report.findings());
      both.removeIf(f -> !f.what().startsWith("data of") && !again.findings().contains(f));
      report =
          new FsckReport(
              both, again.files(), again.directories(), again.usedBlocks(), again.blocks());
    }
    return report;
  }

  /** The names of the cluster's volumes. */
  public List<String> volumes() {
    return Await.done("volumes", client.status(), LIMIT).volumes().stream()
        .map(VolumeInfo::name)
        .toList();
  }

  /** Checks a volume that is not in use, and optionally repairs it. */
  public FsckReport offline(String name, boolean repair, boolean data) throws IOException {
    VolumeInfo volume = Await.done("volume " + name, client.findVolume(name), LIMIT);
    WriterLease lease =
        Await.done(
            "becoming the writer of volume " + name,
            WriterLease.acquire(loop, client, volume.id(), "fsck", true, () -> {}),
            LIMIT);
    try (FencedDevice device =
        VolumeAccess.openDevice("fsck", networks, loop, network, client, volume, lease)) {
      FsckReport found = Fsck.verify(device, data);
      if (!repair || found.clean() || (found.hopeless() && found.blocks() == 0)) {
        return found;
      }
      VolumeLock lock =
          VolumeLocks.acquire(
              device,
              loop,
              PolarCtrlFence.granted(loop, client, device, volume, "fsck", lease, () -> {}),
              LockRequest.withNewEpoch(
                  new HostIdentity(VolumeLocks.CLUSTER_HOST, "fsck"), LockSettings.DEFAULT),
              new RandomStream(RANDOM.nextLong()));
      try {
        return Fsck.repair(device, lock, data);
      } finally {
        Await.done("releasing the volume's lock", lock.release(), LIMIT);
      }
    } finally {
      Await.done("releasing the volume", lease.release(), LIMIT);
    }
  }

  @Override
  public void close() {
    network.close();
  }
}
