package io.polarj.storage.chunkserver;

import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.StorageLimits;
import io.polarj.storage.raft.log.Membership;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.store.Disk;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decides whether a write may allocate blocks: this node and a majority must keep their reserve. A
 * minority without space falls behind.
 *
 * <p>What members report lags behind, and other leaders write to the same disks. So this node has
 * at most a part of what a member has free under way to it; the reserve is for what goes beyond. A
 * follower that has no room for an entry all the same does not take it ({@code
 * ChunkStore.reserve}). One loop only.
 */
final class BlockQuota {
  enum Answer {
    FREE,
    /** There will be room, or a refusal, when writes that are under way have ended. */
    LATER,
    /** This disk is full, but a majority without it has the blocks. */
    ELSEWHERE,
    FULL
  }

  /** So many leaders may fill a disk at the same time. */
  private static final int SHARES = 4;

  private final ChunkServerConfig config;
  private final Disk disk;
  private final Peers peers;
  private final Map<Integer, Integer> underWay = new HashMap<>();
  private int emergencyBlocksUsed;

  BlockQuota(ChunkServerConfig config, Disk disk, Peers peers) {
    this.config = config;
    this.disk = disk;
    this.peers = peers;
  }

  /**
   * As {@link #ask}, for a write of that length. When the disks are full, small writes get a share
   * of the emergency blocks, so that a file system can still journal a deletion.
   */
  Answer askToWrite(RaftReplica replica, int blocks, int length) {
    Answer answer = ask(replica, blocks);
    if (answer == Answer.FREE) {
      emergencyBlocksUsed = 0;
    } else if (answer == Answer.FULL
        && length <= StorageLimits.MAX_EMERGENCY_WRITE_BYTES
        && emergencyBlocksUsed + blocks <= disk.emergencyBlocks() / SHARES) {
      emergencyBlocksUsed += blocks;
      return Answer.FREE;
    }
    return answer;
  }

  Answer ask(RaftReplica replica, int blocks) {
    Membership members = replica.members();
    if (disk.freeBlocks() - blocks < config.reserveBlocks()) {
      return members.majority(node -> hasPlenty(node, blocks)) ? Answer.ELSEWHERE : Answer.FULL;
    }
    if (replica.hasQuorum(node -> admits(node, blocks))) {
      return Answer.FREE;
    }
    boolean possible =
        members.majority(
            node -> node == config.node() || !peers.silent(node) && available(node) >= blocks);
    return possible ? Answer.LATER : Answer.FULL;
  }

  /** Whether the node is another one, is alive, and has a second reserve beyond these blocks. */
  boolean hasPlenty(int node, int blocks) {
    return !peers.silent(node) && available(node) >= (long) blocks + config.reserveBlocks();
  }

  private boolean admits(int node, int blocks) {
    int before = underWay.getOrDefault(node, 0);
    return before == 0 ? available(node) >= blocks : before + blocks <= available(node) / SHARES;
  }

  private long available(int node) {
    return peers.freeBlocks(node) - config.reserveBlocks();
  }

  /** A write that allocates blocks goes into its group. */
  void began(List<GroupMember> members, int blocks) {
    members.forEach(member -> underWay.merge(member.node(), blocks, Integer::sum));
  }

  /** The group has answered it. */
  void ended(List<GroupMember> members, int blocks) {
    members.forEach(member -> underWay.merge(member.node(), -blocks, Integer::sum));
  }
}
