package io.polarj.storage.chunkserver;

import io.polarj.platform.net.Link;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.protocol.AcceptLoss;
import io.polarj.storage.protocol.ChangeMembers;
import io.polarj.storage.protocol.ChangeSnapshots;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.CreateChunk;
import io.polarj.storage.protocol.DeleteChunk;
import io.polarj.storage.protocol.DetachChunk;
import io.polarj.storage.protocol.FenceEpoch;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.MergeSurvivors;
import io.polarj.storage.protocol.NameSnapshots;
import io.polarj.storage.protocol.SnapshotName;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageMessage;
import io.polarj.storage.protocol.TransferLeadership;
import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.ReplyCallback;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.store.Disk;
import io.polarj.storage.store.DiskReplica;
import io.polarj.storage.store.ReplicaInfo;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles PolarCtrl's requests, all of which are idempotent. Confined to one event loop. */
final class ControlCalls {
  private static final Logger LOG = LoggerFactory.getLogger(ControlCalls.class);

  /** The checkpoint space reserved for one replica's state. */
  private static final long STATE_BYTES = 4096;

  private final int node;
  private final Disk disk;
  private final Peers peers;
  private final DiskSharing sharing;
  private final NavigableMap<ChunkId, Group> groups;
  private final Consumer<DiskReplica> serve;
  private final Consumer<ChunkId> dropped;
  private final TreeSet<ChunkId> detaching = new TreeSet<>();
  private final TreeSet<ChunkId> nameless = new TreeSet<>();

  ControlCalls(
      int node,
      Disk disk,
      Peers peers,
      DiskSharing sharing,
      NavigableMap<ChunkId, Group> groups,
      Consumer<DiskReplica> serve,
      Consumer<ChunkId> dropped) {
    this.node = node;
    this.disk = disk;
    this.peers = peers;
    this.sharing = sharing;
    this.groups = groups;
    this.serve = serve;
    this.dropped = dropped;
  }

  /** Returns false if the message is not a control request. */
  boolean handle(Link from, StorageMessage message) {
    switch (message) {
      case CreateChunk request ->
          create(answerer(from, request.requestId(), request.chunk()), request);
      case DeleteChunk request ->
          delete(answerer(from, request.requestId(), request.chunk()), request);
      case FenceEpoch request ->
          fence(answerer(from, request.requestId(), request.chunk()), request);
      case ChangeMembers request ->
          change(answerer(from, request.requestId(), request.chunk()), request);
      case TransferLeadership request ->
          transferLeadership(answerer(from, request.requestId(), request.chunk()), request);
      case DetachChunk request ->
          detach(answerer(from, request.requestId(), request.chunk()), request);
      case AcceptLoss request ->
          forceSingleMember(answerer(from, request.requestId(), request.chunk()), request);
      case MergeSurvivors request ->
          mergeSurvivors(answerer(from, request.requestId(), request.chunk()), request);
      case ChangeSnapshots request ->
          changeSnapshots(answerer(from, request.requestId(), request.chunk()), request);
      case NameSnapshots request ->
          nameSnapshots(answerer(from, request.requestId(), request.chunk()), request);
      default -> {
        return false;
      }
    }
    return true;
  }

  private void create(Answer answer, CreateChunk request) {
    create(answer, request, !request.origin().present());
  }

  /** {@code durable} says whether the replica's initial content is known to be durable. */
  private void create(Answer answer, CreateChunk request, boolean durable) {
    DiskReplica existing = disk.replica(request.chunk());
    if (disk.failure() != null) {
      answer.end(Status.DISK_FAILED, 0, disk.failure().getMessage());
    } else if (existing != null) {
      createAgain(answer, request, existing);
    } else if (!request.members().isEmpty()
        && request.members().stream().noneMatch(member -> member.node() == node)) {
      answer.end(Status.INVALID, 0, "node " + node + " is not one of the members");
    } else if (freeStateBytes() < STATE_BYTES) {
      answer.end(
          Status.NO_SPACE,
          0,
          "the disk has space for the state of %d chunks".formatted(groups.size()));
    } else if (disk.freeBlocks() == 0) {
      answer.end(Status.NO_SPACE, 0, "the disk has no free block");
    } else if (request.origin().present() && originMissing(request) != null) {
      answer.end(Status.BUSY, 0, originMissing(request));
    } else if (!durable) {
      disk.syncForClone(error -> create(answer, request, true)); // the retry reports a failed disk
    } else {
      try {
        new ReplicaInfo(
            1,
            request.chunk(),
            request.chunkBytes(),
            request.epoch(),
            request.members(),
            request.volume(),
            request.generation(),
            0,
            0,
            List.of());
      } catch (IllegalArgumentException e) {
        answer.end(Status.INVALID, 0, e.getMessage());
        return;
      }
      disk.create(
          request.chunk(),
          request.chunkBytes(),
          request.epoch(),
          request.members(),
          request.volume(),
          request.generation(),
          request.origin().present() ? disk.replica(request.origin().chunk()) : null,
          request.origin().snapshot(),
          (replica, error) -> {
            if (error != null) {
              answer.end(Status.DISK_FAILED, 0, error.getMessage());
            } else {
              serve.accept(replica);
              answer.end(Status.OK, 0, "");
            }
          });
    }
  }

  /** Returns why the clone cannot be created here yet, or null. */
  private String originMissing(CreateChunk request) {
    ChunkId chunk = request.origin().chunk();
    Group group = groups.get(chunk);
    if (group == null || group.failure() != null) {
      return "node " + node + " has no replica of chunk " + chunk + ", which is to be cloned";
    }
    RaftReplica replica = group.replica();
    if (!replica.replayed() || !replica.snapshots().has(request.origin().snapshot())) {
      return "the replica of chunk " + chunk + " does not have the snapshot yet";
    }
    return group.stored().info().chunkBytes() == request.chunkBytes()
        ? null
        : "chunk " + chunk + " has a different size";
  }

  private void createAgain(Answer answer, CreateChunk request, DiskReplica existing) {
    ReplicaInfo info = existing.info();
    boolean same =
        info.chunkBytes() == request.chunkBytes()
            && info.generation() == request.generation()
            && nodes(info.members()).equals(nodes(request.members()));
    if (!same) {
      answer.end(
          Status.ALREADY_EXISTS,
          0,
          "the existing replica has different members, size or generation");
    } else if (!groups.containsKey(request.chunk())) {
      answer.end(Status.BUSY, 0, "the replica is being created; retry");
    } else {
      answer.end(Status.OK, 0, "");
    }
  }

  /** Omits the addresses, which may have changed. */
  private static List<Integer> nodes(List<GroupMember> members) {
    return members.stream().map(GroupMember::node).toList();
  }

  private void delete(Answer answer, DeleteChunk request) {
    DiskReplica existing = disk.replica(request.chunk());
    if (existing != null && existing.info().generation() > request.upToGeneration()) {
      answer.end(Status.OK, 0, "the replica has a newer generation and is kept");
      return;
    }
    ChunkId clone = existing == null ? null : disk.cloneOf(request.chunk());
    if (clone != null && disk.failure() == null) {
      answer.end(Status.BUSY, 0, "its clone " + clone + " reads its blocks on this node");
      return;
    }
    detaching.remove(request.chunk());
    Group group = groups.remove(request.chunk());
    if (disk.failure() != null) {
      answer.end(Status.DISK_FAILED, 0, disk.failure().getMessage());
    } else if (group == null) {
      boolean making = disk.replica(request.chunk()) != null;
      answer.end(
          making ? Status.BUSY : Status.OK, 0, making ? "the replica is being created; retry" : "");
    } else {
      group.replica().close();
      dropped.accept(request.chunk());
      disk.delete(
          request.chunk(),
          error ->
              answer.end(
                  error == null ? Status.OK : Status.DISK_FAILED,
                  0,
                  error == null ? "" : error.getMessage()));
    }
  }

  /** Returns the chunk's replica. If it is unavailable, replies with the error and returns null. */
  private Group group(Answer answer, ChunkId chunk) {
    Group group = groups.get(chunk);
    if (disk.failure() != null) {
      answer.end(Status.DISK_FAILED, 0, disk.failure().getMessage());
      return null;
    }
    if (group == null) {
      answer.end(Status.NO_SUCH_CHUNK, 0, "node " + node + " has no replica");
    }
    return group;
  }

  private void change(Answer answer, ChangeMembers request) {
    Group group = group(answer, request.chunk());
    if (group == null) {
      return;
    }
    group
        .replica()
        .changeMembers(
            request.voters(),
            request.learners(),
            request.basis(),
            outcome ->
                answer.end(
                    ClientCalls.status(outcome),
                    ClientCalls.hint(outcome, group.replica().status()),
                    reason(outcome)));
  }

  private static String reason(Outcome outcome) {
    return switch (outcome) {
      case INVALID -> "more than one voter would change, or a new voter is not a learner yet";
      case BUSY ->
          "another change is in progress, or a new voter or another leader has not caught up";
      case CONFLICT -> "the membership has changed since the request was made";
      default -> "";
    };
  }

  private void transferLeadership(Answer answer, TransferLeadership request) {
    Group group = group(answer, request.chunk());
    if (group == null) {
      return;
    }
    if (peers.stutters(request.successor())) {
      answer.end(Status.BUSY, 0, "node " + request.successor() + " has stalled repeatedly");
      return;
    }
    group
        .replica()
        .transfer(
            request.successor(),
            outcome ->
                answer.end(
                    ClientCalls.status(outcome),
                    ClientCalls.hint(outcome, group.replica().status()),
                    switch (outcome) {
                      case INVALID -> "node " + request.successor() + " is not a voter";
                      case BUSY ->
                          "another change is in progress, or the successor has not caught up";
                      default -> "";
                    }));
  }

  private void fence(Answer answer, FenceEpoch request) {
    Group group = group(answer, request.chunk());
    if (group == null) {
      return;
    }
    group
        .replica()
        .fence(
            request.epoch(),
            outcome ->
                answer.end(
                    ClientCalls.status(outcome),
                    ClientCalls.hint(outcome, group.replica().status()),
                    ""));
  }

  private void forceSingleMember(Answer answer, AcceptLoss request) {
    Group group = group(answer, request.chunk());
    if (group == null) {
      return;
    }
    LOG.warn("node {} chunk {}: forcing a single-member configuration", node, request.chunk());
    group
        .replica()
        .forceSingleMember(outcome ->
            answer.end(
                ClientCalls.status(outcome),
                0,
                outcome == Outcome.INVALID
                    ? "the replica on node " + node + " lacks committed entries, or is not a voter"
                    : ""));
  }

  private void mergeSurvivors(Answer answer, MergeSurvivors request) {
    Group group = group(answer, request.chunk());
    if (group == null) {
      return;
    }
    group
        .replica()
        .mergeSurvivors(
            request.survivors(),
            outcome ->
                answer.end(
                    ClientCalls.status(outcome),
                    0,
                    outcome == Outcome.INVALID
                        ? "the survivors may lack acknowledged writes, or a merge with others has begun; start the missing ChunkServers, or see `polarj ctl accept-loss`"
                        : ""));
  }

  private void detach(Answer answer, DetachChunk request) {
    Group group = group(answer, request.chunk());
    if (group == null) {
      return;
    }
    if (!group.stored().origin().present()) {
      answer.end(Status.OK, 0, "");
    } else {
      if (detaching.add(request.chunk())) {
        disk.detach(
            request.chunk(),
            sharing::hasCommonBlocks,
            error -> {
              detaching.remove(request.chunk());
              if (error != null) {
                LOG.warn("node {}: clone {} is not detached yet", node, request.chunk(), error);
              }
            });
      }
      answer.end(
          Status.BUSY,
          0,
          sharing.hasCommonBlocks()
              ? "its blocks are being copied"
              : "its copy waits for free disk space");
    }
  }

  private void changeSnapshots(Answer answer, ChangeSnapshots request) {
    Group group = group(answer, request.chunk());
    if (group == null) {
      return;
    }
    if (request.action() == ChangeSnapshots.Action.RESTORE
        && group.stored().blocks().blocksToRestore(request.snapshot())
            > sharing.allowance(request.chunk().volume()) / 2) {
      answer.end(Status.NO_SPACE, 0, "the disk of node " + node + " is too full to restore");
    } else {
      RaftReplica replica = group.replica();
      ReplyCallback done =
          outcome ->
              answer.end(
                  ClientCalls.status(outcome),
                  ClientCalls.hint(outcome, replica.status()),
                  outcome == Outcome.NO_SNAPSHOT
                      ? "there is no snapshot " + request.snapshot()
                      : "");
      switch (request.action()) {
        case TAKE -> replica.takeSnapshot(request.snapshot(), done);
        case DELETE -> replica.deleteSnapshot(request.snapshot(), done);
        case RESTORE -> replica.restore(request.snapshot(), request.number(), done);
      }
    }
  }

  private void nameSnapshots(Answer answer, NameSnapshots request) {
    Group group = group(answer, request.chunk());
    if (group == null) {
      return;
    }
    List<Integer> live = group.replica().snapshots().live();
    if (!group.replica().replayed()) {
      answer.end(Status.BUSY, 0, "the replica is replaying its log");
    } else if (!request.names().stream().allMatch(one -> live.contains(one.number()))) {
      answer.end(Status.NO_SNAPSHOT, 0, "the replica does not have all of these snapshots");
    } else {
      TreeMap<Integer, SnapshotName> names = new TreeMap<>();
      group.stored().info().names().forEach(one -> names.put(one.number(), one));
      request.names().forEach(one -> names.putIfAbsent(one.number(), one));
      names.keySet().retainAll(live); // drops the names of deleted snapshots
      keepNames(answer, group.stored().info(), List.copyOf(names.values()));
    }
  }

  private void keepNames(Answer answer, ReplicaInfo info, List<SnapshotName> names) {
    int bytes = names.stream().mapToInt(SnapshotName::bytes).sum();
    if (names.equals(info.names())) {
      answer.end(Status.OK, 0, "");
    } else if (bytes > disk.logSpaceBytes()) {
      answer.end(Status.BUSY, 0, "the disk's log has no space at the moment");
    } else if (bytes - info.nameBytes() > freeStateBytes()) {
      if (nameless.add(info.chunk())) {
        LOG.warn("node {} chunk {}: no space for snapshot names", node, info.chunk());
      }
      answer.end(Status.NO_SPACE, 0, "the disk has no space for more snapshot names");
    } else {
      nameless.remove(info.chunk());
      disk.nameSnapshots(
          info.chunk(),
          names,
          error ->
              answer.end(
                  error == null ? Status.OK : Status.DISK_FAILED,
                  0,
                  error == null ? "" : error.getMessage()));
    }
  }

  /** The maximum number of replicas that the checkpoint area can hold. */
  int maxChunks() {
    return groups.size() + (int) Math.max(0, freeStateBytes() / STATE_BYTES);
  }

  /** The checkpoint space left for more replicas and for snapshot names. */
  private long freeStateBytes() {
    DiskGeometry geometry = disk.superblock().geometry();
    long room = geometry.checkpointAreaBytes() - DiskGeometry.PAGE_BYTES;
    room -= (long) Long.BYTES * geometry.tablePages();
    room -= STATE_BYTES * groups.size();
    // Only the first chunk of a volume stores names.
    for (var first = groups.firstEntry();
        first != null;
        first = groups.higherEntry(new ChunkId(first.getKey().volume(), Integer.MAX_VALUE))) {
      room -= first.getValue().stored().info().nameBytes();
    }
    return room;
  }

  private Answer answerer(Link from, long requestId, ChunkId chunk) {
    return (status, hint, message) ->
        from.send(new ControlReply(requestId, node, chunk, status, hint, message));
  }

  @FunctionalInterface
  private interface Answer {
    void end(Status status, int leaderHint, String message);
  }
}
