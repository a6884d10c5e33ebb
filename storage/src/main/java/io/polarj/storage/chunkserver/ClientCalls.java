package io.polarj.storage.chunkserver;

import io.polarj.platform.loop.EventLoop;
import io.polarj.platform.loop.Timer;
import io.polarj.platform.net.Link;
import io.polarj.storage.block.ChunkBlocks;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.DiscardRequest;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.ReadReply;
import io.polarj.storage.protocol.ReadRequest;
import io.polarj.storage.protocol.SectorPatch;
import io.polarj.storage.protocol.SequencedRequest;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.protocol.StorageMessage;
import io.polarj.storage.protocol.WriteReply;
import io.polarj.storage.protocol.WriteRequest;
import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.ReplyCallback;
import io.polarj.storage.raft.RequestId;
import io.polarj.storage.raft.replica.ReplicaStatus;
import io.polarj.storage.repair.Repairs;
import io.polarj.storage.store.Disk;
import java.util.List;
import java.util.SortedMap;

/**
 * Handles the reads and writes of clients. A write is checked before it is proposed, and is refused
 * if a majority, or its volume's share, has no space for its new blocks. A write that lacks log
 * space waits in the {@link Backlog}. Confined to one event loop.
 */
final class ClientCalls {
  private static final byte[] NOTHING = new byte[0];

  /** How long a read of damaged sectors waits for their repair. */
  private static final long MAX_REPAIR_NANOS = 2_000_000_000L;

  private static final String LOG_FULL = "the log or the memory for writes is full; retry";

  private static final String DAMAGED =
      "the sectors are damaged on this node and were not repaired in time; retry";
  private final ChunkServerConfig config;
  private final EventLoop loop;
  private final Backlog backlog;
  private final Disk disk;
  private final SortedMap<ChunkId, Group> groups;
  private final Repairs repairs;
  private final BlockQuota quota;
  private final DiskSharing sharing;
  private final VolumeQuota volumeQuota;
  private final LeadershipTransfers transfers;
  private final LeaderRelay relay;

  ClientCalls(
      ChunkServerConfig config,
      EventLoop loop,
      Disk disk,
      Peers peers,
      DiskSharing sharing,
      SortedMap<ChunkId, Group> groups,
      Repairs repairs,
      LeadershipTransfers transfers) {
    this.config = config;
    this.loop = loop;
    this.backlog = new Backlog(config, disk, peers, sharing);
    this.sharing = sharing;
    this.volumeQuota = new VolumeQuota(disk, sharing);
    this.disk = disk;
    this.groups = groups;
    this.repairs = repairs;
    this.transfers = transfers;
    this.quota = new BlockQuota(config, disk, peers);
    this.relay = new LeaderRelay(config.node(), loop.clock(), peers, (long) disk.session() << 32);
  }

  /** Returns false if the message is neither a client request nor the reply to a forwarded one. */
  boolean handle(Link from, StorageMessage message) {
    switch (message) {
      case WriteRequest request -> write(from, request, true);
      case ReadRequest request -> read(from, request);
      case DiscardRequest request -> discard(from, request, true);
      case WriteReply reply -> relay.onReply(reply);
      case ReadReply reply -> relay.onReply(reply);
      default -> {
        return false;
      }
    }
    return true;
  }

  /** Resumes writes that were waiting for space. Cheap if there are none. */
  void resume() {
    backlog.resume(loop.clock().nanoTime());
  }

  /** The log space that the oldest queued write needs, or 0. */
  long neededLogBytes() {
    return backlog.neededBytes();
  }

  private void write(Link from, WriteRequest request, boolean mayWait) {
    Group group = groups.get(request.chunk());
    int length = request.length();
    if (disk.failure() != null) {
      refuse(from, request, Status.DISK_FAILED, disk.failure().getMessage());
    } else if (group == null) {
      refuse(from, request, Status.NO_SUCH_CHUNK, "node " + config.node() + " has no replica");
    } else if (group.failure() != null) {
      refuse(from, request, Status.ERROR, String.valueOf(group.failure().getMessage()));
    } else if (!inBounds(request.offset(), length, group)
        || length > Math.min(StorageLimits.MAX_WRITE_BYTES, disk.maxRecordBytes())) {
      refuse(from, request, Status.INVALID, "range " + request.offset() + " + " + length);
    } else if (request.epoch() < group.stored().info().epoch()) {
      from.send(
          new WriteReply(
              request.chunk(),
              request.clientId(),
              request.sequence(),
              Status.STALE_EPOCH,
              0,
              group.stored().info().epoch(),
              "epoch " + request.epoch() + " is older than the chunk's"));
    } else if (mayWait && group.leads() && backlog.blocks(group, length)) {
      await(
          group,
          length,
          () -> write(from, request, false),
          () -> refuse(from, request, Status.BUSY, LOG_FULL));
    } else if (request.patch() && group.leads() && !hasOmittedSectors(group, request)) {
      loop.reached(ServerProbe.PATCH_REFUSED);
      refuse(from, request, Status.CONFLICT, "the omitted sectors differ; send the whole write");
    } else if (group.leads() || !relay.forwardWrite(from, request, leader(group))) {
      propose(from, request, group);
    }
  }

  /**
   * Keeps a patch from completing other content than its writer expects, as after an accepted loss.
   * Also false while the write of those sectors is committed but not yet applied here.
   */
  private static boolean hasOmittedSectors(Group group, WriteRequest request) {
    return SectorPatch.decode(request.payload())
        .matches(request.offset(), group.stored().blocks()::hasSector);
  }

  /** Queues a request until the log has space, or refuses it after a timeout. */
  private void await(Group group, int length, Runnable proceed, Runnable refuse) {
    Runnable busy =
        () -> {
          loop.reached(ServerProbe.BUSY);
          transfers.writeTimedOut(group, Backlog.cost(length));
          refuse.run();
        };
    long now = loop.clock().nanoTime();
    if (!backlog.add(new Backlog.Waiting(group, length, now, proceed, busy))) {
      busy.run();
    }
  }

  private void propose(Link from, WriteRequest request, Group group) {
    int length = request.length();
    List<GroupMember> members = group.replica().members().all();
    ChunkBlocks blocks = group.stored().blocks();
    int era = Math.max(group.replica().newestSnapshot(), request.snapshot()) + 1;
    int missing = group.leads() ? blocks.missingBlocks(request.offset(), length, era) : 0;
    if (missing > 0) {
      if (!withinShare(from, request, group, missing)) {
        return;
      }
      BlockQuota.Answer verdict = quota.askToWrite(group.replica(), missing, length);
      if (verdict == BlockQuota.Answer.LATER) {
        busy(from, request, "the members' disks are nearly full; retry");
        return;
      }
      if (verdict == BlockQuota.Answer.ELSEWHERE) {
        transfers.transfer(
            group, node -> quota.hasPlenty(node, missing), ServerProbe.FULL_DISK_HANDED_OVER);
        busy(from, request, "the leader's disk is full, and another member takes over; retry");
        return;
      }
      if (verdict == BlockQuota.Answer.FULL || !blocks.reserve(request.offset(), length, era)) {
        loop.reached(ServerProbe.NO_SPACE);
        refuse(from, request, Status.NO_SPACE, "no free block on a majority of the disks");
        return;
      }
      quota.began(members, missing);
    }
    Backlog.Lane lane = backlog.began(group, length);
    long begun = loop.clock().nanoTime();
    group
        .replica()
        .write(
            new io.polarj.storage.raft.WriteRequest(
                new RequestId(request.clientId(), request.sequence(), request.oldestPending()),
                request.epoch(),
                request.offset(),
                request.payload(),
                request.snapshot(),
                request.patch()),
            new ReplyCallback() {
              private long index;

              @Override
              public void committedAt(long entryIndex) {
                index = entryIndex;
                completed(Outcome.OK);
              }

              @Override
              public void completed(Outcome outcome) {
                if (backlog.ended(lane, length)) {
                  loop.execute(ClientCalls.this::resume);
                }
                if (missing > 0) {
                  quota.ended(members, missing);
                }
                if (outcome == Outcome.OK) {
                  long nanos = loop.clock().nanoTime() - begun;
                  group.io().written(length, nanos);
                  if (index != 0) { // a retry of a committed write takes no time
                    backlog.committed(lane, length, nanos);
                  }
                }
                answer(from, request, group, outcome, index);
              }
            });
  }

  /** Replies with a refusal if the result is false. */
  private boolean withinShare(Link from, WriteRequest request, Group group, int blocks) {
    BlockQuota.Answer verdict = volumeQuota.admit(group, blocks, request.length());
    if (verdict == BlockQuota.Answer.LATER) {
      busy(from, request, "the volume's share of the disks is nearly used up; retry");
    } else if (verdict == BlockQuota.Answer.FULL) {
      loop.reached(ServerProbe.NO_SPACE);
      refuse(from, request, Status.NO_SPACE, VolumeQuota.refusal(group));
    }
    return verdict == BlockQuota.Answer.FREE;
  }

  private void discard(Link from, DiscardRequest request, boolean mayWait) {
    Group group = groups.get(request.chunk());
    if (disk.failure() != null) {
      refuse(from, request, Status.DISK_FAILED, disk.failure().getMessage());
    } else if (group == null) {
      String message = "node " + config.node() + " has no replica";
      refuse(from, request, Status.NO_SUCH_CHUNK, message);
    } else if (group.failure() != null) {
      refuse(from, request, Status.ERROR, failureText(group));
    } else if (!inBounds(request.offset(), request.length(), group)
        || request.offset() % StorageLimits.BLOCK_BYTES != 0
        || request.length() % StorageLimits.BLOCK_BYTES != 0) {
      String message = "discard of " + request.offset() + " + " + request.length();
      refuse(from, request, Status.INVALID, message + ": not whole blocks of the chunk");
    } else if (mayWait && group.leads() && backlog.blocks(group, 0)) {
      await(
          group,
          0,
          () -> discard(from, request, false),
          () -> refuse(from, request, Status.BUSY, LOG_FULL));
    } else if (group.leads() && !worthDiscarding(request, group)) {
      refuse(
          from,
          request,
          Status.NO_SPACE,
          "discarding blocks shared with the parent needs free blocks");
    } else if (group.leads() || !relay.forwardWrite(from, request, leader(group))) {
      group
          .replica()
          .discard(
              new RequestId(request.clientId(), request.sequence(), request.oldestPending()),
              request.epoch(),
              request.offset(),
              request.length(),
              request.snapshot(),
              outcome -> answer(from, request, group, outcome, 0));
    }
  }

  /**
   * To discard a block of its parent, a clone must allocate one that hides it. That is done only if
   * there is ample space. Callers expect that a discard may be refused.
   */
  private boolean worthDiscarding(DiscardRequest request, Group group) {
    int hidden = group.stored().blocks().borrowedBlocks(request.offset(), request.length());
    return hidden == 0
        || (disk.freeBlocks() > disk.totalBlocks() / 4
            && sharing.hasCommonBlocks()
            && volumeQuota.admit(group, hidden, request.length()) == BlockQuota.Answer.FREE
            && quota.ask(group.replica(), hidden) == BlockQuota.Answer.FREE);
  }

  private void busy(Link from, WriteRequest request, String message) {
    loop.reached(ServerProbe.BUSY);
    refuse(from, request, Status.BUSY, message);
  }

  private void answer(
      Link from, SequencedRequest request, Group group, Outcome outcome, long index) {
    if (outcome == Outcome.OK) {
      WriteReply ok = WriteReply.ok(request, index).withSnapshot(group.replica().newestSnapshot());
      from.send(sharing.contended(group) ? ok.asContended() : ok);
      return;
    }
    ReplicaStatus status = group.replica().status();
    from.send(
        new WriteReply(
            request.chunk(),
            request.clientId(),
            request.sequence(),
            status(outcome),
            hint(outcome, status),
            outcome == Outcome.FENCED ? status.epoch() : 0,
            outcome == Outcome.FAILED ? failureText(group) : "",
            group.replica().newestSnapshot()));
  }

  private void read(Link from, ReadRequest request) {
    Group group = groups.get(request.chunk());
    if (disk.failure() != null) {
      refuse(from, request, Status.DISK_FAILED, 0, disk.failure().getMessage());
    } else if (group == null) {
      refuse(from, request, Status.NO_SUCH_CHUNK, 0, "node " + config.node() + " has no replica");
    } else if (group.failure() != null) {
      refuse(from, request, Status.ERROR, 0, failureText(group));
    } else if (!inBounds(request.offset(), request.length(), group)
        || request.length() > StorageLimits.MAX_READ_BYTES) {
      refuse(
          from, request, Status.INVALID, 0, "range " + request.offset() + " + " + request.length());
    } else if (group.leads() || !relay.forwardRead(from, request, leader(group))) {
      read(from, request, group, loop.clock().nanoTime());
    }
  }

  private void read(Link from, ReadRequest request, Group group, long begunNanos) {
    group
        .replica()
        .read(
            request.snapshot(),
            request.offset(),
            request.length(),
            (outcome, bytes) -> {
              boolean damaged =
                  outcome == Outcome.FAILED
                      && repairs.damaged(request.chunk(), request.offset(), request.length());
              if (damaged) {
                awaitRepair(from, request, group, begunNanos);
                return;
              }
              if (outcome == Outcome.OK) {
                group.io().read(bytes.length, loop.clock().nanoTime() - begunNanos);
              }
              answer(from, request, group, outcome, bytes);
            });
  }

  /** Retries the read when its sectors are repaired, or refuses it after a timeout. */
  private void awaitRepair(Link from, ReadRequest request, Group group, long begunNanos) {
    long left = begunNanos + MAX_REPAIR_NANOS - loop.clock().nanoTime();
    if (left <= 0) {
      refuse(from, request, Status.CORRUPT, 0, DAMAGED);
      return;
    }
    Runnable[] giveUp = new Runnable[1];
    Timer timer =
        loop.schedule(
            left,
            () -> {
              giveUp[0].run();
              refuse(from, request, Status.CORRUPT, 0, DAMAGED);
            });
    giveUp[0] =
        repairs.whenIntact(
            request.chunk(),
            request.offset(),
            request.length(),
            () -> {
              timer.cancel();
              read(from, request, group, begunNanos);
            });
  }

  private void answer(Link from, ReadRequest request, Group group, Outcome outcome, byte[] bytes) {
    if (outcome == Outcome.OK) {
      int newest = group.replica().snapshots().newest();
      from.send(
          new ReadReply(request.chunk(), request.requestId(), Status.OK, 0, bytes, "", newest));
      return;
    }
    refuse(
        from,
        request,
        status(outcome),
        hint(outcome, group.replica().status()),
        switch (outcome) {
          case FAILED -> failureText(group);
          case NO_SNAPSHOT -> "there is no snapshot " + request.snapshot();
          default -> "";
        });
  }

  static Status status(Outcome outcome) {
    return switch (outcome) {
      case OK -> Status.OK;
      case NOT_LEADER -> Status.NOT_LEADER;
      case UNKNOWN -> Status.IN_DOUBT;
      case FENCED -> Status.STALE_EPOCH;
      case STALE -> Status.STALE_SEQUENCE;
      case OVERLOADED, BUSY -> Status.BUSY;
      case CONFLICT -> Status.CONFLICT;
      case NO_SNAPSHOT -> Status.NO_SNAPSHOT;
      case INVALID -> Status.INVALID;
      case FAILED -> Status.ERROR;
    };
  }

  static int hint(Outcome outcome, ReplicaStatus status) {
    return outcome == Outcome.NOT_LEADER || outcome == Outcome.UNKNOWN ? status.leaderHint() : 0;
  }

  private static int leader(Group group) {
    return group.replica().status().leaderHint();
  }

  private static String failureText(Group group) {
    return group.failure() == null
        ? "the replica could not read or write its disk"
        : String.valueOf(group.failure().getMessage());
  }

  private static boolean inBounds(long offset, int length, Group group) {
    return offset >= 0
        && length > 0
        && offset % StorageLimits.SECTOR_BYTES == 0
        && length % StorageLimits.SECTOR_BYTES == 0
        && offset <= group.stored().info().chunkBytes() - length;
  }

  private static void refuse(Link from, SequencedRequest request, Status status, String message) {
    from.send(WriteReply.of(request, status, message));
  }

  private static void refuse(
      Link from, ReadRequest request, Status status, int hint, String message) {
    from.send(
        new ReadReply(request.chunk(), request.requestId(), status, hint, NOTHING, message, 0));
  }
}
