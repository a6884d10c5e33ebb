package io.polarj.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.fail;

import io.polarj.engine.error.EngineException;
import io.polarj.engine.lock.ReplicaMetadataLocks.Blocked;
import io.polarj.platform.net.Address;
import io.polarj.platform.random.RandomStream;
import io.polarj.platform.sim.SimFabric;
import io.polarj.platform.sim.SimLoop;
import io.polarj.platform.sim.SimNetwork;
import io.polarj.replication.ReplicationSettings;
import io.polarj.replication.protocol.ReaderReport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The production link and gate of a replica; applying and readers are modelled. */
final class SimReplica implements ReplicaPosition, LinkEvents {
  final long nodeId;
  final Address address;
  final SimLoop loop;
  final SimNetwork network;
  final ServingGate gate;
  final ReplicaLink link;
  final List<Reader> readers = new ArrayList<>();
  final List<Long> announced = new ArrayList<>();
  private final SimVolume volume;
  private final RandomStream random;
  long applied;
  boolean begun;
  boolean stuck;
  long slowNanos = 3_000_000;
  long target;
  long release;
  int generations;
  int rejoins;
  long copiedBytes;
  int pendingStrictReads;
  private final List<Long> openStrictBatch = new ArrayList<>();
  private Attachment attachment;
  private boolean applying;

  /** A reader that began in a generation at a snapshot. */
  record Reader(long generation, long snapshot) {}

  SimReplica(
      long nodeId,
      SimVolume volume,
      SimLoop loop,
      SimFabric fabric,
      ReplicationSettings settings,
      RandomStream random) {
    this(
        nodeId,
        new Address("replica-" + nodeId, 1),
        () -> SimPrimary.ADDRESS,
        volume,
        loop,
        fabric,
        settings,
        random);
  }

  SimReplica(
      long nodeId,
      Address address,
      Supplier<Address> primary,
      SimVolume volume,
      SimLoop loop,
      SimFabric fabric,
      ReplicationSettings settings,
      RandomStream random) {
    this.nodeId = nodeId;
    this.volume = volume;
    this.loop = loop;
    this.random = random;
    this.address = address;
    network = fabric.network(loop, address);
    gate = new ServingGate(loop.clock());
    link =
        new ReplicaLink(
            loop,
            network,
            primary,
            settings,
            new ReplicaLink.Identity(nodeId, address.host(), "r:3306"),
            this,
            gate,
            this);
    loop.execute(link::start);
  }

  void kill() {
    loop.kill();
    network.close();
    readers.clear();
  }

  @Override
  public long appliedLsn() {
    return applied;
  }

  @Override
  public long oldestSnapshotLsn() {
    long oldest = applied;
    for (Reader reader : readers) {
      oldest = Math.min(oldest, reader.snapshot);
    }
    return oldest;
  }

  @Override
  public ReaderReport readers(long oldestSnapshotLsn) {
    boolean blocked = oldestSnapshotLsn < volume.ddlLock && volume.ddlLock <= applied;
    return new ReaderReport(0, blocked ? List.of(new Blocked(volume.ddlLock, 1)) : List.of());
  }

  @Override
  public long neededLsn() {
    return applied;
  }

  @Override
  public long clusterIdHigh() {
    return begun ? 7 : 0;
  }

  @Override
  public long clusterIdLow() {
    return begun ? 8 : 0;
  }

  @Override
  public void attached(Attachment next) {
    attachment = next;
    target = 0;
    if (!next.continuous()) {
      generations++;
      if (!begun || applied < next.checkpointLsn()) {
        rejoins += begun ? 1 : 0;
        applied = volume.checkpoint;
        begun = true;
      }
    }
    apply();
  }

  /** {@link SimPrimary} fills its redo with its epoch. */
  @Override
  public void redoCopied(long fromLsn, byte[] redo) {
    assertThat(redo[0]).as("the writer of a copy").isEqualTo((byte) attachment.epoch());
    assertThat(fromLsn + redo.length).as("a copy is durable").isLessThanOrEqualTo(volume.durable);
    copiedBytes += redo.length;
  }

  @Override
  public void announced(long durableLsn, long commitLsn, long releaseLsn) {
    announced.add(durableLsn);
    target = durableLsn;
    release = Math.max(release, releaseLsn);
    apply();
  }

  private void apply() {
    openGate();
    if (applying || stuck || !begun || applied >= target) {
      return;
    }
    applying = true;
    loop.schedule(
        random.nextLong(1 + slowNanos),
        () -> {
          applying = false;
          if (applied < volume.removed) {
            assertThat(gate.leaseHeld()).as("redo is kept while the lease runs (E4)").isFalse();
            begun = false;
            applied = 0;
            link.rejoin();
            return;
          }
          if (!stuck) {
            applied = Math.min(target, applied + 1 + random.nextLong(400));
            openGate();
            link.appliedLsnAdvanced();
            apply();
          }
        });
  }

  private void openGate() {
    if (attachment != null && begun && applied >= attachment.serveLsn()) {
      gate.ready(attachment.generation());
    }
  }

  /** Starts a reader if the gate is open. */
  void read() {
    if (gate.open()) {
      readers.add(new Reader(gate.enter(), applied));
    }
  }

  /** Starts a strict read, which must see everything that is durable now. */
  void readStrictly() {
    pendingStrictReads++;
    openStrictBatch.add(volume.durable);
    if (openStrictBatch.size() == 1) {
      loop.execute(() -> link.strictReads().open(this::sealStrictBatch));
    }
  }

  private Runnable sealStrictBatch() {
    List<Long> required = List.copyOf(openStrictBatch);
    openStrictBatch.clear();
    return () -> {
      assertThat(required).as("strict reads at LSN %s", applied).allMatch(lsn -> lsn <= applied);
      pendingStrictReads -= required.size();
    };
  }

  /** Checks that every read that could be served now would be correct (R3, R5, R7). */
  void checkReads(Supplier<String> when) {
    if (loop.dead()) {
      return;
    }
    for (Reader reader : readers) {
      if (gate.serves(reader.generation)) {
        checkBound(volume.flushed, applied, "R3/R7: pages flushed past a served reader", when);
        checkBound(volume.purged, reader.snapshot, "R5: a reader's versions purged", when);
        checkBound(volume.grantedDdlLock, reader.snapshot, "R6: DDL granted past a reader", when);
      }
    }
    if (gate.open()) {
      checkBound(volume.flushed, applied, "R3/R7: pages flushed past an open gate", when);
    }
    checkBound(release, volume.flushed, "unflushed redo released", when);
  }

  /** Runs after every event, so it builds the message only on a failure. */
  private void checkBound(long lsn, long bound, String violation, Supplier<String> when) {
    if (lsn > bound) {
      fail("%s: LSN %s > %s on replica %s, %s", violation, lsn, bound, nodeId, when.get());
    }
  }

  /** A refusal builds an exception, so this check is too slow to follow every event. */
  void checkRefusals() {
    assertThat(readers).allMatch(reader -> isServed(reader) == gate.serves(reader.generation));
  }

  private boolean isServed(Reader reader) {
    try {
      gate.check(reader.generation);
      return true;
    } catch (EngineException.NotServing e) {
      return false;
    }
  }
}
