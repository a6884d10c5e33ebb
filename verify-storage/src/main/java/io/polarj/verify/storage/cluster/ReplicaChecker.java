package io.polarj.verify.storage.cluster;

import io.polarj.platform.sim.SimLoop;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.raft.log.Membership;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.raft.replica.ReplicaStatus;
import io.polarj.verify.storage.history.Violation;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Inspects the replicas directly after healing. They must have the same log, the same data and no
 * corruption.
 */
final class ReplicaChecker {
  private static final long MILLI = 1_000_000L;

  private final List<ServerNode> nodes;
  private final SimLoop loop;
  private final LongSupplier volume;
  private final VirtualTime time;
  private final Consumer<Violation> violations;

  /** {@code nodes} is a live view of the current nodes. */
  ReplicaChecker(
      List<ServerNode> nodes,
      SimLoop loop,
      LongSupplier volume,
      VirtualTime time,
      Consumer<Violation> violations) {
    this.nodes = nodes;
    this.loop = loop;
    this.volume = volume;
    this.time = time;
    this.violations = violations;
  }

  /** Returns whether each chunk has a leader and all its voters have applied the same log. */
  boolean converged() {
    for (int chunk = 0; chunk < ClusterScenario.CHUNKS; chunk++) {
      ChunkId id = new ChunkId(volume.getAsLong(), chunk);
      ReplicaStatus first = null;
      Membership members = members(id);
      for (ServerNode node : nodes) {
        if (!members.votes(node.id())) {
          continue;
        }
        RaftReplica replica = node.replica(id);
        ReplicaStatus status = replica == null ? null : replica.status();
        if (status == null) {
          return false;
        }
        first = first == null ? status : first;
        if (status.committed() != first.committed()
            || status.applied() != status.committed()
            || status.last() != status.committed()) {
          return false;
        }
      }
      if (first == null) {
        return false;
      }
    }
    return true;
  }

  boolean votesEverywhere(ServerNode node) {
    for (int chunk = 0; chunk < ClusterScenario.CHUNKS; chunk++) {
      ChunkId id = new ChunkId(volume.getAsLong(), chunk);
      Membership members = members(id);
      boolean whole =
          members.voters().size() == ClusterScenario.REPLICAS && members.votes(node.id());
      if (!whole || node.replica(id) == null) {
        return false;
      }
    }
    return true;
  }

  boolean protectedWithout(int lost) {
    for (int chunk = 0; chunk < ClusterScenario.CHUNKS; chunk++) {
      Membership members = members(new ChunkId(volume.getAsLong(), chunk));
      if (members.voters().size() != ClusterScenario.REPLICAS || members.votes(lost)) {
        return false;
      }
    }
    return true;
  }

  /** Returns the serving leader's membership, or none if there is no such leader. */
  private Membership members(ChunkId chunk) {
    for (ServerNode node : nodes) {
      RaftReplica replica = node.replica(chunk);
      if (replica != null && replica.status().serving()) {
        return replica.finalMembers();
      }
    }
    return Membership.NONE;
  }

  /**
   * Checks that all voters have the same data and returns it. Corrupt sectors are repaired on read.
   */
  byte[] equal() {
    byte[] volumeBytes = new byte[ClusterScenario.CHUNKS * ClusterScenario.CHUNK_BYTES];
    for (int chunk = 0; chunk < ClusterScenario.CHUNKS; chunk++) {
      TreeMap<Integer, byte[]> copies = new TreeMap<>();
      int[] pending = new int[1];
      ChunkId id = new ChunkId(volume.getAsLong(), chunk);
      // There is briefly no leader after a leadership transfer.
      time.until("chunk " + id + " has a leader", () -> !members(id).voters().isEmpty());
      Membership members = members(id);
      for (ServerNode node : nodes) {
        if (members.votes(node.id())) {
          byte[] copy = new byte[ClusterScenario.CHUNKS * ClusterScenario.CHUNK_BYTES];
          copies.put(node.id(), copy);
          for (int sector = 0; sector < ClusterScenario.CHUNK_SECTORS; sector++) {
            pending[0]++;
            readSector(
                node, chunk * ClusterScenario.CHUNK_BYTES + sector * Mount.SECTOR, copy, pending);
          }
        }
      }
      time.until("every sector of every replica is read", () -> pending[0] == 0);
      byte[] reference = copies.firstEntry().getValue();
      copies.forEach((node, bytes) -> {
        int at = Arrays.mismatch(bytes, reference);
        if (at >= 0) {
          throw new Violation(
              "replicas are equal after healing",
              "nodes " + copies.firstKey() + " and " + node + " differ at " + at);
        }
      });
      System.arraycopy(
          reference,
          chunk * ClusterScenario.CHUNK_BYTES,
          volumeBytes,
          chunk * ClusterScenario.CHUNK_BYTES,
          ClusterScenario.CHUNK_BYTES);
    }
    return volumeBytes;
  }

  private void readSector(ServerNode node, int at, byte[] copy, int[] pending) {
    node.read(
        new ChunkId(volume.getAsLong(), at / ClusterScenario.CHUNK_BYTES),
        at % ClusterScenario.CHUNK_BYTES,
        Mount.SECTOR,
        bytes -> {
          if (bytes != null) {
            pending[0]--;
            System.arraycopy(bytes, 0, copy, at, Mount.SECTOR);
          } else if (node.decayed() > 0) {
            loop.schedule(100 * MILLI, () -> readSector(node, at, copy, pending));
          } else {
            violations.accept(
                new Violation("S5 a healthy disk is readable", "node " + node.id() + " at " + at));
          }
        });
  }

  /** Checks that every member has the snapshot's data. */
  void show(SnapshotDriver.Cut cut) {
    int[] pending = new int[1];
    for (ServerNode node : nodes) {
      for (int sector = 0; sector < cut.values.length; sector++) {
        ChunkId chunk = new ChunkId(volume.getAsLong(), sector / ClusterScenario.CHUNK_SECTORS);
        int at = sector;
        pending[0]++;
        node.readSnapshot(
            chunk,
            cut.number,
            (long) (sector % ClusterScenario.CHUNK_SECTORS) * Mount.SECTOR,
            Mount.SECTOR,
            bytes -> {
              pending[0]--;
              long value =
                  bytes == null
                      ? -1
                      : java.nio.ByteBuffer.wrap(bytes)
                          .order(java.nio.ByteOrder.nativeOrder())
                          .getLong();
              if (value != cut.values[at] && (bytes != null || node.decayed() == 0)) {
                violations.accept(
                    new Violation(
                        "all members show the same snapshot",
                        "node %d, snapshot %d, sector %d: %x, not %x"
                            .formatted(node.id(), cut.number, at, value, cut.values[at])));
              }
            });
      }
    }
    time.until("every member's snapshot is read", () -> pending[0] == 0);
  }

  /**
   * Waits for a full scrub of every node, then checks that all damage is repaired and no replica
   * diverged.
   */
  void scrubbed() {
    Map<Integer, Long> until =
        nodes.stream()
            .collect(Collectors.toMap(ServerNode::id, n -> n.server().scrubber().passes() + 2L));
    time.until(
        "every node has verified its disk",
        () -> nodes.stream().allMatch(n -> n.server().scrubber().passes() >= until.get(n.id())));
    time.until("every damaged sector is repaired", () -> openDamage() == 0);
    for (ServerNode node : nodes) {
      for (ChunkReport report : node.server().reports()) {
        if (report.health().divergent() > 0) {
          throw new Violation(
              "equal replicas are not reported as divergent", "node " + node.id() + " " + report);
        }
      }
    }
  }

  private int openDamage() {
    return nodes.stream()
        .flatMap(node -> node.server().reports().stream())
        .mapToInt(report -> report.health().open())
        .sum();
  }
}
