package io.polarj.server.command;

import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Message;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.client.BlockingPolarCtrl;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.server.cluster.TopologyConnection;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.DataDirectory;
import io.polarj.server.config.InstanceDirectory;
import io.polarj.server.config.Settings;
import io.polarj.server.config.StartException;
import io.polarj.server.role.Networks;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/** A tool's connection to the PolarCtrl of a running cluster. */
public final class RemoteCtrl implements AutoCloseable {
  private final ThreadLoop loop;
  private final Network network;
  private final BlockingPolarCtrl ctrl;
  private final ClusterIdentity cluster;

  private RemoteCtrl(ClusterIdentity cluster, Settings settings) {
    this.cluster = cluster;
    Networks networks = Networks.separate(cluster, settings);
    this.loop = ThreadLoop.start("tool");
    this.network = networks.forNode(loop);
    this.ctrl = new BlockingPolarCtrl(new PolarCtrlClient(loop, network, cluster.polarCtrl()));
  }

  /** Connects to the cluster of a data directory. Fails if it is not running. */
  public static RemoteCtrl open(Path data) {
    return new RemoteCtrl(running(data), Settings.read(data));
  }

  /** Connects to the database topology of the cluster that runs in the directory. */
  public static TopologyConnection topology(Path data) {
    ClusterIdentity cluster = running(data);
    return new TopologyConnection(cluster, Networks.separate(cluster, Settings.read(data)));
  }

  /** The identity of the cluster that runs in the directory. */
  public static ClusterIdentity running(Path data) {
    ClusterIdentity cluster = ClusterIdentity.require(data);
    if (!DataDirectory.inUse(InstanceDirectory.poolOf(data))) {
      throw new StartException(
          "the cluster in "
              + InstanceDirectory.poolOf(data)
              + " is not running; start it with `polarj up`");
    }
    return cluster;
  }

  public BlockingPolarCtrl ctrl() {
    return ctrl;
  }

  /** Sends a request to another role, once. The caller must bound its wait for the reply. */
  <T extends Message> CompletableFuture<T> ask(Address role, Message request, Class<T> replyType) {
    CompletableFuture<Message> reply = new CompletableFuture<>();
    loop.execute(
        () -> network.connect(role, (_, message) -> reply.complete(message)).send(request));
    return reply.thenApply(replyType::cast);
  }

  ClusterIdentity cluster() {
    return cluster;
  }

  @Override
  public void close() {
    network.close();
    loop.close();
  }
}
