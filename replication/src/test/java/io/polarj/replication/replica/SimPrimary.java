package io.polarj.replication.replica;

import io.polarj.platform.net.Address;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.replication.ReplicationSettings;
import io.polarj.replication.primary.Announcer;
import io.polarj.replication.primary.PrimaryLog;
import io.polarj.replication.primary.ReplicationBounds;
import io.polarj.replication.protocol.ReplicationMessage.Attach;
import java.util.Arrays;
import java.util.function.LongConsumer;

/** One run of a primary: the production announcer over a modelled log. */
final class SimPrimary {
  static final Address ADDRESS = new Address("primary", 1);

  final SimVolume volume;
  final SimLoop loop;
  final SimNetwork network;
  final Announcer announcer;
  ReplicationBounds bounds = ReplicationBounds.HOLD;
  boolean checkpointIsTooOld;
  long windowLsn = Long.MAX_VALUE;
  boolean acceptsIdle;
  int attachRequests;
  boolean awaitsReplicas = true;
  private boolean ddlRunning;

  SimPrimary(
      SimVolume volume,
      SimLoop loop,
      SimFabric fabric,
      ReplicationSettings settings,
      boolean replicasMayExist) {
    this.volume = volume;
    this.loop = loop;
    network = fabric.network(loop, ADDRESS);
    long epoch = ++volume.epoch;
    announcer =
        new Announcer(
            loop,
            new PrimaryLog() {
              @Override
              public boolean awaitsCheckpoint() {
                return checkpointIsTooOld;
              }

              @Override
              public boolean awaitsReplicas() {
                return awaitsReplicas;
              }

              @Override
              public boolean acceptsIdleReplicas() {
                return acceptsIdle;
              }

              @Override
              public long epoch() {
                return epoch;
              }

              @Override
              public long clusterIdHigh() {
                return 7;
              }

              @Override
              public long clusterIdLow() {
                return 8;
              }

              @Override
              public long durableLsn() {
                return volume.durable;
              }

              @Override
              public byte[] recentRedo(long fromLsn, long toLsn) {
                byte[] redo = new byte[(int) (toLsn - fromLsn)];
                Arrays.fill(redo, (byte) epoch);
                return redo;
              }

              @Override
              public long commitLsn() {
                return volume.durable;
              }

              @Override
              public void readPosition(LongConsumer reply) {
                reply.accept(commitLsn());
              }

              @Override
              public long checkpointLsn() {
                return volume.checkpoint;
              }
            },
            settings,
            "primary:3306",
            next -> bounds = next);
    loop.execute(() -> {
      announcer.start(replicasMayExist);
      network.listen(
          ADDRESS,
          (from, message) -> {
            attachRequests += message instanceof Attach ? 1 : 0;
            announcer.onMessage(from, message);
          });
    });
  }

  void kill() {
    loop.kill();
    network.close();
  }

  /** Makes new redo durable. */
  void write(long bytes) {
    volume.durable += bytes;
    loop.execute(announcer::durableLsnAdvanced);
  }

  /** Logs a DDL lock unless one is still pending. */
  void startDdl() {
    if (!ddlRunning) {
      write(1);
      volume.ddlLock = volume.durable;
      ddlRunning = true;
    }
  }

  /**
   * Flushes, purges and removes all that the bounds allow, which is the worst case for replicas.
   */
  void advanceToBounds() {
    if (loop.dead()) {
      return;
    }
    if (bounds.lockState(volume.ddlLock, volume.ddlLock).granted() && ddlRunning) {
      volume.grantedDdlLock = volume.ddlLock;
      ddlRunning = false;
    }
    volume.flushed = Math.max(volume.flushed, Math.min(bounds.flushLsn(), volume.durable));
    volume.purged =
        Math.max(volume.purged, Math.min(bounds.purgeLsn(), Math.min(windowLsn, volume.durable)));
    volume.checkpoint = Math.max(volume.checkpoint, volume.flushed);
    volume.removed = Math.max(volume.removed, Math.min(bounds.retainLsn(), volume.checkpoint));
  }
}
