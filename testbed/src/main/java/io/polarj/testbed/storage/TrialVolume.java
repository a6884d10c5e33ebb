package io.polarj.testbed.storage;

import io.polarj.pfs.polarswitch.FencedDevice;
import io.polarj.pfs.polarswitch.VolumeOpener;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.client.BlockingPolarCtrl;
import io.polarj.polarctrl.client.CtrlException;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.client.WriterLease;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.VolumeInfo;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A client's raw access to a volume: a PolarSwitch with a writer epoch, and no file system. The
 * device is thread-safe.
 */
public final class TrialVolume implements AutoCloseable {
  private static final String NAME = "trial";
  private static final long TIMEOUT_SECONDS = 60;
  private static final int REPLICAS = 3;
  private static final SecureRandom RANDOM = new SecureRandom();

  private final ThreadLoop loop;
  private final Network network;
  private final VolumeInfo info;
  private final WriterLease lease;
  private final FencedDevice device;
  private final AtomicBoolean deposed = new AtomicBoolean();

  private final PolarCtrlClient client;

  private TrialVolume(StorageCluster processes, long bytes, long chunkBytes) {
    ClusterIdentity cluster = processes.identity();
    loop = ThreadLoop.start("polarswitch-" + NAME);
    network = processes.networks().forNode(loop);
    client = new PolarCtrlClient(loop, network, cluster.polarCtrl(), RANDOM.nextLong() >>> 1);
    info = create(new BlockingPolarCtrl(client), bytes, chunkBytes, cluster.chunkServers());
    lease =
        await(WriterLease.acquire(loop, client, info.id(), NAME, true, () -> deposed.set(true)));
    device = open(processes.networks());
  }

  /** Opens another device for the same volume and epoch, over the given networks. */
  FencedDevice open(Networks networks) {
    long id = (RANDOM.nextLong() >>> 1) | 1;
    return await(
        networks
            .volumes(loop, network, client, NAME)
            .open(new VolumeOpener.Request(info, lease.epoch(), 0, id)));
  }

  /** Creates and opens the volume, once all ChunkServers have reported. */
  static TrialVolume create(StorageCluster processes, long bytes, long chunkBytes) {
    return new TrialVolume(processes, bytes, chunkBytes);
  }

  private static VolumeInfo create(
      BlockingPolarCtrl ctrl, long bytes, long chunkBytes, int servers) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (true) {
      try {
        long live = ctrl.status().nodes().stream().filter(node -> node.live()).count();
        if (live == servers) {
          return ctrl.createVolume(NAME, bytes, chunkBytes, REPLICAS).volume();
        }
      } catch (CtrlException e) {
        if (e.status() == CtrlStatus.ALREADY_EXISTS || System.nanoTime() > end) {
          throw new StartException("creating the volume: " + e.getMessage(), e);
        }
      } catch (IOException e) {
        throw new StartException("creating the volume: " + e.getMessage(), e);
      }
      if (System.nanoTime() > end) {
        throw new StartException("not all ChunkServers have reported to PolarCtrl");
      }
      Pause.millis(50);
    }
  }

  public FencedDevice device() {
    return device;
  }

  public VolumeInfo info() {
    return info;
  }

  /** Whether PolarCtrl has appointed another writer, which must never happen in these runs. */
  boolean deposed() {
    return deposed.get();
  }

  private static <T> T await(CompletableFuture<? extends T> future) {
    try {
      return future.get(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      throw new StartException("opening the volume: " + e, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartException("interrupted", e);
    }
  }

  @Override
  public void close() {
    device.close();
    network.close();
    loop.close();
  }
}
