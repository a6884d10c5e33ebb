package io.polarj.verify.storage.mutant;

import static io.polarj.platform.sim.mutation.Site.at;

import io.polarj.platform.sim.mutation.MutantLoader;
import io.polarj.platform.sim.mutation.Mutation;
import io.polarj.platform.sim.mutation.Site;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The mutants that show that the storage layer's checkers work. */
@NullMarked
public enum InjectedBug {
  /** A merge accepts entries of any segment, and leaves holes that a later replica can fill. */
  REVIVE_GHOST(
      raft("Voter#reply", "RaftMessage$VoteRequest.barrierTerm").comparesAs(0),
      raft("Voter#reply", "EntryHeader.segment").comparesAs(0),
      raft("Voter#fits", "RaftMessage$VoteRequest.barrierTerm").only(2).comparesAs(1),
      raft("Merge#start", "RaftMessage$VoteReply.barrierTerm").comparesAs(0),
      raft("Merge#start", "RaftMessage$VoteReply.closeBallot").yields(0),
      raft("Merge", "EntryHeader.segment").comparesAs(0),
      raft("Follower#raiseBarrier", "Journal.truncateFrom").omitted(),
      raft("Follower#closes", "EntryHeader.segment").comparesAs(0)),
  /** Overlapping entries are applied in arrival order. */
  APPLY_OVERLAPPING_OUT_OF_ORDER(
      at("storage.raft.apply.ApplyQueue#scan", "ApplyQueue.blocked").yields(false),
      at("storage.raft.apply.ApplyQueue#scan", "RaftSettings.inOrder").yields(false)),
  /** Writes with a fenced epoch are accepted. */
  ACCEPT_OLD_EPOCH(raft("Proposals#admit", "Proposals.epoch").yields(0)),
  /** Reads are served without lease or quorum. */
  READ_WITHOUT_LEASE(raft("LeaderReads#confirm", "LeaderReads.alone").yields(true)),
  /** A retried write is treated as a new one. */
  FORGET_REQUEST_IDS(
      raft("Proposals#admit", "TreeMap.get").omitted(),
      raft("Proposals#admit", "TreeMap.getOrDefault").comparesAs(0),
      raft("Proposals#admit", "ClientTable.seen").replacedBy(FaultyCode.class, "neverSeen")),
  /** A read does not wait for committed writes that are not applied yet. */
  READ_AROUND_UNAPPLIED(at("storage.raft.apply.ApplyQueue#waits", "Slot.committed").yields(false)),
  /** A replica votes twice in a term. */
  VOTE_TWICE(raft("Voter#onRequest", "HardState.votedFor").yields(0)),
  /** A candidate reports itself as the leader until its next event. */
  LEAD_FOR_AN_EVENT(
      raft("Roles#campaign", "RaftListener.roleChanged")
          .replacedBy(FaultyCode.class, "claimLeadership", "core.loop"),
      raft("Roles#role", "ReplicaStatus$Role.CANDIDATE")
          .replacedBy(FaultyCode.class, "claimedRole", "listener")),
  /** The leader commits an entry that only it holds. */
  COMMIT_WITHOUT_MAJORITY(raft("Leader#isMajority", "Quorum.commits").yields(true)),
  /** A vote reply lists only the first few entries. */
  CAP_VOTE_REPORT(raft("Voter#reply", "Math.max").replacedBy(FaultyCode.class, "atMostFour")),
  /** A retry is acknowledged while its entry is not yet durable on the leader. */
  ACKNOWLEDGE_UNLOGGED_COPY(
      raft("Proposals#admit", "Slot.committed")
          .replacedBy(FaultyCode.class, "committedOrUnlogged")),
  /** Entries that are logged together are missing from each other's conflict sets. */
  BLIND_BATCHES(
      raft("ConflictWindow", "Slot.header").replacedBy(FaultyCode.class, "noopIfUnlogged")),
  /** Sectors read from the disk are not verified. */
  TRUST_CORRUPT_BLOCK(at("storage.block.SectorRead#arrived", "Checksum.of").comparesAs(0)),
  /** A vote is sent before it is durable. */
  VOTE_BEFORE_DURABLE(
      raft("Voter#onRequest", "Journal.save").replacedBy(FaultyCode.class, "saveWithoutWaiting")),
  /** A restarted replica forgets its vote, and may vote again at once. */
  FORGET_VOTE(
      at("storage.raft.log.Journal", "RecoveredLog.hardState")
          .replacedBy(FaultyCode.class, "withoutVote"),
      raft("Roles#start", "Core.now").yields(Long.MIN_VALUE / 2)),
  /** A restarted replica forgets the term that it promised. */
  FORGET_TERM(
      at("storage.raft.log.Journal", "RecoveredLog.hardState")
          .replacedBy(FaultyCode.class, "withoutTerm")),
  /** A follower acknowledges an entry before it is durable. */
  ACKNOWLEDGE_BEFORE_DURABLE(
      raft("Follower#takeNew", "Journal.append")
          .replacedBy(FaultyCode.class, "appendWithoutWaiting")),
  /** A voter that has lost its disk participates normally. */
  WIPED_VOTER_TAKES_PART(
      raft("Voter#fits", "Membership.number").yields(0),
      raft("Inbox#admitted", "Membership.learns").replacedBy(FaultyCode.class, "learnsOrVotes")),
  /** Acknowledgements from learners count towards a majority. */
  LEARNERS_COUNT(raft("Quorum#commits", "Quorum.voterBits").yields(-1)),
  /** A lease starts when the reply arrives instead of when the heartbeat was sent. */
  LEASE_FROM_ANSWER(
      raft("Lease#confirmed", "ArrayDeque.removeFirst")
          .replacedBy(FaultyCode.class, "sentNow", "clock")),
  /** A replica votes although it has recently heard from a leader. */
  VOTE_DESPITE_LEADER(raft("Roles#leaderAlive", "Roles.heardRecently").yields(false)),
  /** A restarted replica votes at once, ignoring any lease that it granted. */
  VOTE_RIGHT_AFTER_START(raft("Roles#start", "Core.now").yields(Long.MIN_VALUE / 2)),
  /** A leader stores its barrier before a majority has closed the segment. */
  BARRIER_BEFORE_CLOSE(raft("Leader#checkClosed", "Quorum.formerMajority").yields(true)),
  /** A full copy is installed before its blocks are durable. */
  COPY_BEFORE_DURABLE(
      at("storage.raft.copy.CopyReceiver#writeBytes", "ChunkStore.sync")
          .replacedBy(FaultyCode.class, "skipSync")),
  /** The log is trimmed before the blocks are durable. */
  TRIM_BEFORE_DURABLE(raft("Trimmer#trimUpTo", "Journal.checkpointedIndex").comparesAs(0)),
  /** A new leader forgets the fencing epoch. */
  FORGET_EPOCH(raft("Proposals#open", "ClientTable.epoch").yields(0)),
  /** A read is confirmed by a heartbeat round that began before it. */
  READ_BY_OLD_ROUND(
      raft("LeaderReads#release", "Lease.quorumRound").comparesAs(0),
      raft("LeaderReads#askQuorum", "List.clear").followedBy("release")),
  /** The WAL confirms records before they are flushed. */
  LOG_BEFORE_FLUSH(at("storage.wal.Wal#startNext", "WalArea.writeDurably").calls("write")),
  /** A checkpoint takes effect before the blocks that it covers are flushed. */
  CHECKPOINT_BEFORE_FLUSH(
      at("storage.store.DiskCheckpointer#capture", "DiskCheckpointer.flush")
          .replacedBy(FaultyCode.class, "skipFlush")),
  /** A repair accepts a peer's data regardless of its age. */
  REPAIR_FROM_STALE_PEER(
      at("storage.block.ChunkSectors#repair", "BlockTable.crc").comparesAs(0),
      at("storage.block.ChunkSectors#repair", "DirtySectors.put")
          .replacedBy(FaultyCode.class, "putWithChecksum", "disk"),
      at("storage.repair.SectorRepair#ask", "SectorRepair.rounds").yields(0),
      at("storage.repair.SectorRepair#ask", "ReplicaHealth.appliedThrough").yields(0)),
  /** A write that carries a newer snapshot number does not start the next era. */
  SNAPSHOT_AFTER_NEWER_WRITE(raft("Proposals#write", "WriteRequest.snapshot").yields(0)),
  /** A write overwrites the content of a snapshot. */
  SKIP_COPY_ON_WRITE(at("storage.block.VersionMap#splits", "BlockTable.birth").comparesAs(0)),
  /** A clone starts while its base data is durable only in the log. */
  CLONE_BEFORE_DURABLE(
      at("storage.store.Disk#syncForClone", "Disk.sync").replacedBy(FaultyCode.class, "skipSync")),
  /** A short-circuit read accepts whatever the local disk has. */
  TRUST_LOCAL_COPY(at("pfs.shortcircuit.ShortCircuitDevice", "SectorHashes.matches").yields(true)),
  /** A client keeps its read indexes across a refresh. */
  KEEP_READ_INDEX(
      at("pfs.polarswitch.PolarSwitch#refresh", "SwitchCore.expireReadIndexes").omitted()),
  /** A follower compares the read index with its last entry instead of its applied prefix. */
  READ_BEYOND_APPLIED_PREFIX(
      raft("RaftReplica#canServe", "ApplyQueue.applied")
          .replacedBy(FaultyCode.class, "lastIndex", "core.journal"),
      raft("RaftReplica#read", "FollowerRead.index").yields(0)),
  /** A client assumes that its overlapping writes were logged in the order of their calls. */
  IGNORE_WRITE_ORDER(at("pfs.polarswitch.SwitchCore", "WriteReply.index").calls("sequence")),
  /** PolarCtrl returns leadership to a slow disk on the writer's host. */
  LEAD_ON_SLOW_DISK(
      at("storage.chunkserver.ChunkServer#heartbeat", "ChunkServer.diskState")
          .replacedBy(FaultyCode.class, "neverSlow"));

  private static final class Shared {
    static final MutantLoader LOADER =
        new MutantLoader(Stream.of(values()).flatMap(bug -> bug.mutations.stream()).toList());
  }

  @SuppressWarnings("ImmutableEnumChecker") // Never modified.
  private final List<Mutation> mutations;

  InjectedBug(Mutation... mutations) {
    this.mutations = List.of(mutations);
  }

  /** Runs the task in a copy of PolarJ that has this bug. */
  public void run(MutantLoader.Task task) {
    Shared.LOADER.run(mutations, task);
  }

  private static Site raft(String place, String target) {
    return at("storage.raft.replica." + place, target);
  }
}
