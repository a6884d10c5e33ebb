package io.polarj.server.role;

import io.polarj.pfs.polarswitch.ring.SwitchDaemon;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.polarctrl.protocol.ServiceInfo;
import io.polarj.polarctrl.protocol.ServiceKind;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The PolarSwitch daemon, through which all processes of a host access volumes. */
public final class PolarSwitchRole implements Role {
  private final ThreadLoop loop;
  private final Network network;
  private final SwitchDaemon daemon;
  private final Reporter reporter;
  private final Path socket;

  private PolarSwitchRole(
      ThreadLoop loop, Network network, SwitchDaemon daemon, Reporter reporter, Path socket) {
    this.loop = loop;
    this.network = network;
    this.daemon = daemon;
    this.reporter = reporter;
    this.socket = socket;
  }

  public static PolarSwitchRole start(
      Path dataDirectory, ClusterIdentity cluster, Settings settings, Networks networks) {
    Path socket = settings.switchSocket(dataDirectory);
    ThreadLoop loop = ThreadLoop.start("polarswitch", settings.idleMode());
    Network network = networks.forNode(loop);
    PolarCtrlClient client = new PolarCtrlClient(loop, network, cluster.polarCtrl());
    SwitchDaemon daemon;
    try {
      daemon = SwitchDaemon.start(loop, network, client, socket, settings.switchDaemonSettings());
    } catch (IOException e) {
      network.close();
      loop.close();
      throw new StartException(
          "polarswitch cannot serve: " + e.getMessage() + " (setting polarswitch.socket)", e);
    }
    long incarnation = System.currentTimeMillis();
    Reporter reporter =
        new Reporter(
            loop, client, cluster.clusterId(), () -> List.of(info(daemon, cluster, incarnation)));
    return new PolarSwitchRole(loop, network, daemon, reporter, socket);
  }

  private static ServiceInfo info(SwitchDaemon daemon, ClusterIdentity cluster, long incarnation) {
    String name = cluster.hosts().serviceName("polarswitch", "" + cluster.hosts().self().id());
    Address host = new Address(cluster.host(), 0);
    String state = daemon.describe().join();
    return new ServiceInfo(
        name, ServiceKind.POLARSWITCH, incarnation, host, 0, 0, 0, 0, 0, state, Map.of());
  }

  @Override
  public String describe() {
    return "polarswitch          " + socket;
  }

  @Override
  public void close() {
    reporter.close();
    daemon.close();
    network.close();
    loop.close();
  }
}
