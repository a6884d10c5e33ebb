package io.polarj.storage.chunkserver;

import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.ChunkRole;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.SnapshotName;
import io.polarj.storage.protocol.SnapshotReport;
import io.polarj.storage.raft.log.Membership;
import io.polarj.storage.raft.log.SnapshotSet;
import io.polarj.storage.raft.replica.RaftListener;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.raft.replica.ReplicaStatus;
import io.polarj.storage.store.DiskReplica;
import java.io.IOException;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A running chunk replica: its stored state and its {@link RaftReplica}. Confined to one event
 * loop.
 */
final class Group implements RaftListener {
  private static final Logger LOG = LoggerFactory.getLogger(Group.class);
  private final DiskReplica stored;
  private final int node;
  private final Consumer<GroupMember> introduce;
  private final IoMeter io = new IoMeter();
  private RaftReplica replica;
  private int reportedUpTo;
  private IOException failure;

  /** Term 1 is the creation of the chunk, which is not worth a log line. */
  private long loggedTerm = 1;

  Group(DiskReplica stored, int node, Consumer<GroupMember> introduce) {
    this.stored = stored;
    this.node = node;
    this.introduce = introduce;
  }

  void start(RaftReplica started) {
    replica = started;
    replica.start();
  }

  ChunkId chunk() {
    return stored.info().chunk();
  }

  DiskReplica stored() {
    return stored;
  }

  RaftReplica replica() {
    return replica;
  }

  IoMeter io() {
    return io;
  }

  boolean leads() {
    return replica.leads();
  }

  /** The error that stopped the replica, or null. */
  IOException failure() {
    return failure;
  }

  ChunkReport report(ChunkReport.Health health) {
    ReplicaStatus status = replica.status();
    Membership members = replica.finalMembers();
    if (members.unknown()) {
      members = replica.members(); // no leader has confirmed a membership yet
    }
    return new ChunkReport(
        stored.info().chunk(),
        stored.info().chunkBytes(),
        failure != null ? ChunkRole.FAILED : role(status),
        status.term(),
        status.leaderHint(),
        Math.max(status.epoch(), stored.info().epoch()),
        status.last(),
        status.committed(),
        status.applied(),
        stored.blocks().allocatedBlocks(),
        health,
        nodes(members.voters()),
        nodes(members.learners()),
        members.number(),
        stored.info().generation(),
        stored.info().volume(),
        io.counters(),
        snapshots());
  }

  private SnapshotReport snapshots() {
    SnapshotSet known = replica.snapshots();
    int newest = replica.newestSnapshot();
    List<Integer> live = known.live();
    int oldest = live.isEmpty() ? 0 : live.getFirst();
    if (stored.info().chunk().index() > 0) {
      live = List.of();
    }
    TreeSet<Integer> unnamed = new TreeSet<>(live);
    stored.info().names().forEach(one -> unnamed.remove(one.number()));
    return new SnapshotReport(
        newest,
        oldest,
        newest > known.newest() ? 0 : known.restored(),
        live,
        stored.origin(),
        List.copyOf(unnamed),
        nextNames());
  }

  private List<SnapshotName> nextNames() {
    List<SnapshotName> batch =
        stored.info().names().stream()
            .filter(one -> one.number() > reportedUpTo)
            .limit(SnapshotReport.MAX_NAMES)
            .toList();
    reportedUpTo = batch.size() < SnapshotReport.MAX_NAMES ? 0 : batch.getLast().number();
    return batch;
  }

  @Override
  public void roleChanged(ReplicaStatus status) {
    LOG.debug("node {} chunk {}: {}", node, stored.info().chunk(), status);
    if (status.role() == ReplicaStatus.Role.LEADER
        && status.serving()
        && status.term() > loggedTerm) {
      loggedTerm = status.term();
      LOG.info("node {} leads chunk {} in term {}", node, stored.info().chunk(), loggedTerm);
    }
  }

  @Override
  public void failed(IOException error) {
    failure = error;
    LOG.error("node {} chunk {}: the replica has stopped", node, stored.info().chunk(), error);
  }

  @Override
  public void met(List<GroupMember> members) {
    members.forEach(introduce);
  }

  private static List<Integer> nodes(List<GroupMember> members) {
    return members.stream().map(GroupMember::node).toList();
  }

  private static ChunkRole role(ReplicaStatus status) {
    if (status.role() == ReplicaStatus.Role.LEADER && !status.serving()) {
      return ChunkRole.CANDIDATE; // its state is not final yet
    }
    return switch (status.role()) {
      case FOLLOWER -> ChunkRole.FOLLOWER;
      case CANDIDATE -> ChunkRole.CANDIDATE;
      case LEADER -> ChunkRole.LEADER;
      case FAILED -> ChunkRole.FAILED;
    };
  }
}
