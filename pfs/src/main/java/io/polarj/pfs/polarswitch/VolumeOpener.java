package io.polarj.pfs.polarswitch;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.protocol.VolumeInfo;
import java.util.concurrent.CompletableFuture;

/** Opens volumes for a process. */
@FunctionalInterface
public interface VolumeOpener {
  /**
   * Identifies the volume to open and the client.
   *
   * @param epoch an epoch granted by PolarCtrl, or 0 to open read-only
   * @param snapshot the snapshot to read (requires epoch 0), or 0 for the live volume
   * @param clientId a positive random number that is unique among all clients (S7)
   */
  record Request(VolumeInfo volume, long epoch, int snapshot, long clientId) {}

  /** The future completes when the volume is ready for I/O. */
  CompletableFuture<? extends FencedDevice> open(Request request);

  /** Returns an opener that creates an in-process switch for each volume. */
  static VolumeOpener direct(
      EventLoop loop, Network network, RouteSource routes, SwitchSettings settings) {
    return request -> PolarSwitch.open(loop, network, routes, request, settings);
  }
}
