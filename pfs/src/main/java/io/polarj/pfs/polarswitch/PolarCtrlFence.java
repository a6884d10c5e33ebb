package io.polarj.pfs.polarswitch;

import io.polarj.pfs.volume.lock.EpochFence;
import io.polarj.platform.loop.EventLoop;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.client.WriterLease;
import io.polarj.polarctrl.protocol.VolumeInfo;
import java.util.concurrent.CompletableFuture;

/**
 * The fencing epoch of a replicated volume. PolarCtrl grants the epoch and makes every chunk reject
 * older ones. A contender for the volume lock writes its lock block under the current epoch and
 * raises the epoch after winning.
 */
public final class PolarCtrlFence implements EpochFence {
  private final EventLoop loop;
  private final PolarCtrlClient client;
  private final FencedDevice device;
  private final VolumeInfo volume;
  private final String owner;
  private final Runnable onLost;
  private volatile long epoch;
  private volatile boolean vacant;
  private volatile WriterLease lease;

  private PolarCtrlFence(
      EventLoop loop,
      PolarCtrlClient client,
      FencedDevice device,
      VolumeInfo volume,
      String owner,
      Runnable onLost) {
    this.loop = loop;
    this.client = client;
    this.device = device;
    this.volume = volume;
    this.owner = owner;
    this.onLost = onLost;
  }

  /**
   * Joins the current epoch, regardless of its owner.
   *
   * @param volume the current state from PolarCtrl
   * @param onLost called when a later epoch is granted to another writer
   */
  public static CompletableFuture<PolarCtrlFence> join(
      EventLoop loop,
      PolarCtrlClient client,
      FencedDevice device,
      VolumeInfo volume,
      String owner,
      Runnable onLost) {
    PolarCtrlFence fence = new PolarCtrlFence(loop, client, device, volume, owner, onLost);
    fence.epoch = volume.epoch();
    fence.vacant = volume.writer().isEmpty();
    return device.raiseEpoch(volume.epoch()).thenApply(done -> fence);
  }

  /** Creates a fence for a device opened under an epoch granted exclusively to this host. */
  public static PolarCtrlFence granted(
      EventLoop loop,
      PolarCtrlClient client,
      FencedDevice device,
      VolumeInfo volume,
      String owner,
      WriterLease lease,
      Runnable onLost) {
    PolarCtrlFence fence = new PolarCtrlFence(loop, client, device, volume, owner, onLost);
    fence.epoch = lease.epoch();
    fence.lease = lease;
    return fence;
  }

  @Override
  public boolean enforced() {
    return true;
  }

  @Override
  public long epoch() {
    return epoch;
  }

  @Override
  public boolean vacant() {
    return vacant;
  }

  /** Releases the previous lease first, which would otherwise report the new epoch as a loss. */
  @Override
  public CompletableFuture<Long> raise(long from) {
    return release()
        .thenCompose(
            given -> WriterLease.acquire(loop, client, volume.id(), owner, true, from, onLost))
        .thenCompose(granted -> {
          lease = granted;
          epoch = granted.epoch();
          return device.raiseEpoch(granted.epoch()).thenApply(done -> granted.epoch());
        });
  }

  /** Reports to PolarCtrl that the volume no longer has a writer. */
  public CompletableFuture<Void> release() {
    WriterLease held = lease;
    return held == null ? CompletableFuture.completedFuture(null) : held.release();
  }
}
