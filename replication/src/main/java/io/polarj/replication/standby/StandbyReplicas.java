package io.polarj.replication.standby;

import io.polarj.engine.replay.LogSummary;
import io.polarj.engine.replay.StandbyRedo;
import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.net.Address;
import io.polarj.platform.net.Network;
import io.polarj.replication.ReplicationSettings;
import io.polarj.replication.primary.Announcer;
import io.polarj.replication.primary.PrimaryLog;
import io.polarj.replication.primary.ReplicationBounds;
import io.polarj.replication.shipping.DatabasePosition;
import java.util.ArrayDeque;
import java.util.Set;
import java.util.function.LongConsumer;

/**
 * Announces received redo to the replicas of a standby's volume, exactly as a primary announces its
 * own.
 */
public final class StandbyReplicas implements StandbyReaders, AutoCloseable {
  private final EventLoop loop;
  private final ReplicationSettings settings;
  private final Address source;
  private final SourcePositions positions;
  private volatile ReplicationBounds bounds = ReplicationBounds.HOLD;
  private volatile long lagMillis;

  // Confined to the loop.
  private final ArrayDeque<Arrival> unapplied = new ArrayDeque<>();
  private Announcer announcer;
  private Set<String> leaseHolders;

  private record Arrival(long lsn, long nanos) {}

  private record ReceivedRedo(StandbyRedo redo, SourcePositions positions) implements PrimaryLog {
    @Override
    public long epoch() {
      return redo.checkpoint().epoch();
    }

    @Override
    public long clusterIdHigh() {
      return redo.checkpoint().clusterIdHigh();
    }

    @Override
    public long clusterIdLow() {
      return redo.checkpoint().clusterIdLow();
    }

    @Override
    public long durableLsn() {
      return redo.received().endLsn();
    }

    @Override
    public long commitLsn() {
      return durableLsn();
    }

    @Override
    public void readPosition(LongConsumer reply) {
      LogSummary end = redo.received();
      positions.request(
          DatabasePosition.of(redo.checkpoint(), end.timelines(), end.endLsn()), reply);
    }

    @Override
    public long checkpointLsn() {
      return redo.checkpoint().lsn();
    }
  }

  /**
   * Listens at once, but answers replicas only after {@link #start}. Strict reads use the
   * connection.
   */
  public StandbyReplicas(
      Network network,
      EventLoop loop,
      Address listen,
      ReplicationSettings settings,
      Address source,
      SourceConnection connection) {
    this.loop = loop;
    this.settings = settings;
    this.source = source;
    positions = new SourcePositions(source, connection, loop);
    network.listen(
        listen,
        (from, message) -> {
          if (announcer != null) {
            announcer.onMessage(from, message);
          }
        });
  }

  @Override
  public void start(StandbyRedo redo) {
    loop.execute(() -> {
      announcer =
          new Announcer(
              loop, new ReceivedRedo(redo, positions), settings, source.toString(), this::publish);
      announcer.start(true);
      if (leaseHolders != null) {
        announcer.inheritLeases(leaseHolders);
      }
    });
    redo.onDurable(() ->
        loop.execute(() -> {
          unapplied.add(new Arrival(redo.received().endLsn(), loop.clock().nanoTime()));
          announcer.durableLsnAdvanced();
        }));
  }

  /** See {@link Announcer#inheritLeases}. */
  public void inheritLeases(Set<String> holders) {
    loop.execute(() -> {
      leaseHolders = holders;
      if (announcer != null) {
        announcer.inheritLeases(holders);
      }
    });
  }

  private void publish(ReplicationBounds next) {
    bounds = next;
    while (!unapplied.isEmpty() && unapplied.getFirst().lsn <= next.flushLsn()) {
      unapplied.removeFirst();
    }
    lagMillis =
        unapplied.isEmpty()
            ? 0
            : (loop.clock().nanoTime() - unapplied.getFirst().nanos) / 1_000_000L;
  }

  @Override
  public long flushLsn() {
    return bounds.flushLsn();
  }

  @Override
  public long retainLsn() {
    return bounds.retainLsn();
  }

  @Override
  public long purgeLsn() {
    return bounds.purgeLsn();
  }

  @Override
  public long lagMillis() {
    return lagMillis;
  }

  @Override
  public long leaseNanos() {
    return settings.evictionNanos();
  }

  /** The bounds stay in force. */
  @Override
  public void close() {
    positions.close();
    loop.execute(() -> {
      if (announcer != null) {
        announcer.stop();
      }
    });
  }
}
