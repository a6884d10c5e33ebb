package io.polarj.bench.storage;

import io.polarj.pfs.polarswitch.SwitchSettings;
import io.polarj.pfs.polarswitch.VolumeOpener;
import io.polarj.pfs.polarswitch.ring.DaemonDevice;
import io.polarj.pfs.polarswitch.ring.DaemonSettings;
import io.polarj.pfs.polarswitch.ring.SwitchDaemon;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.FindVolume;
import io.polarj.polarctrl.protocol.RouteReply;
import io.polarj.polarctrl.protocol.RouteRequest;
import io.polarj.polarctrl.protocol.VolumeReply;
import java.nio.file.Path;

/**
 * A PolarSwitch daemon in front of a {@link StorageStack}, and a volume opened through its shared
 * memory. The daemon runs on a thread of this JVM, and a stub answers its PolarCtrl requests.
 */
final class HostSwitch implements AutoCloseable {
  private static final Address POLAR_CTRL = new Address("bench", 99);

  private final ThreadLoop daemonLoop = ThreadLoop.start("polarswitch");
  private final ThreadLoop clientLoop = ThreadLoop.start("daemon-client");
  private final Network network;
  private final SwitchDaemon daemon;
  private final DaemonDevice volume;

  HostSwitch(StorageStack stack, Path directory) throws Exception {
    FixedRoutes routes = stack.newVolume(2);
    network = stack.network(daemonLoop);
    stubPolarCtrl(routes);
    PolarCtrlClient ctrl =
        new PolarCtrlClient(daemonLoop, network, POLAR_CTRL, System.nanoTime() << 20);
    Path socket = directory.resolve("polarswitch").resolve("socket");
    daemon = SwitchDaemon.start(daemonLoop, network, ctrl, socket, DaemonSettings.DEFAULT);
    volume =
        DaemonDevice.open(
                clientLoop,
                socket,
                new VolumeOpener.Request(routes.info(), 1, 0, System.nanoTime() | 1),
                "bench",
                SwitchSettings.DEFAULT)
            .join();
  }

  @SuppressWarnings("FutureReturnValueIgnored") // Without a reply, the caller asks again.
  private void stubPolarCtrl(FixedRoutes routes) {
    network.listen(
        POLAR_CTRL,
        (from, message) -> {
          if (message instanceof FindVolume request) {
            from.send(new VolumeReply(request.requestId(), routes.info()));
          } else if (message instanceof RouteRequest request) {
            routes
                .routes(request.volume(), request.firstChunk(), request.count())
                .thenAccept(known ->
                    from.send(new RouteReply(request.requestId(), known.volume(), known.routes())));
          }
        });
  }

  DaemonDevice volume() {
    return volume;
  }

  @Override
  public void close() throws Exception {
    volume.close();
    daemon.close();
    network.close();
    clientLoop.close();
    daemonLoop.close();
  }
}
