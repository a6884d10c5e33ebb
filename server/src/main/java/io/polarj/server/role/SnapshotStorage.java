package io.polarj.server.role;

import io.polarj.engine.logservice.LogStorage;
import io.polarj.engine.storage.DatabaseStorage;
import io.polarj.pfs.file.FileSystem;
import io.polarj.platform.loop.ThreadLoop;
import io.polarj.platform.net.Network;
import io.polarj.polarctrl.client.PolarCtrlClient;
import io.polarj.server.config.ClusterIdentity;
import io.polarj.server.config.Settings;

/** A tool's access to the database of a snapshot, and to the running log if the cluster has one. */
public final class SnapshotStorage implements AutoCloseable {
  private final DatabaseStorage storage;
  private final Runnable release;

  public SnapshotStorage(FileSystem snapshot, ClusterIdentity cluster, Settings settings) {
    if (!cluster.usesLog()) {
      storage = DatabaseStorage.onVolume(snapshot);
      release = () -> {};
      return;
    }
    ThreadLoop loop = ThreadLoop.start("log-client");
    Network network = Networks.separate(cluster, settings).forNode(loop);
    PolarCtrlClient client = new PolarCtrlClient(loop, network, cluster.polarCtrl());
    LogStorage log =
        new LogStorage(
            snapshot,
            loop,
            network,
            new CtrlLogDirectory(client, 0),
            CtrlLogDirectory.settings(cluster, settings));
    storage = log;
    release =
        () -> {
          try (loop;
              network) {
            log.close();
          }
        };
  }

  public DatabaseStorage storage() {
    return storage;
  }

  @Override
  public void close() {
    release.run();
  }
}
