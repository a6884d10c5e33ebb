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
 * <p>The members' reports lag, and other leaders write to the same disks. This node therefore
 * limits its in-flight allocations to a share of each member's free blocks, and the reserve absorbs
 * the excess. A follower that still has no block for an entry rejects it ({@code
 * ChunkStore.reserve}). Confined to one event loop.
 */
final class BlockQuota {
  enum Answer {
    FREE,
    /** The answer depends on writes that are still in flight. */
    LATER,
    /** This disk is full, but a majority without it has the blocks. */
    ELSEWHERE,
    FULL
  }

  /** The number of leaders that may fill a disk concurrently. */
  static final int SHARES = 4;

  private final ChunkServerConfig config;
  private final Disk disk;
  private final Peers peers;
  private final Map<Integer, Integer> inFlight = new HashMap<>();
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
            node -> node == config.node() || (!peers.silent(node) && available(node) >= blocks));
    return possible ? Answer.LATER : Answer.FULL;
  }

  /** Whether the node is another one, is alive, and has a second reserve beyond these blocks. */
  boolean hasPlenty(int node, int blocks) {
    return !peers.silent(node) && available(node) >= (long) blocks + config.reserveBlocks();
  }

  private boolean admits(int node, int blocks) {
    int before = inFlight.getOrDefault(node, 0);
    return before == 0 ? available(node) >= blocks : before + blocks <= available(node) / SHARES;
  }

  private long available(int node) {
    return peers.freeBlocks(node) - config.reserveBlocks();
  }

  /** Records that a write which allocates blocks has been proposed. */
  void began(List<GroupMember> members, int blocks) {
    members.forEach(member -> inFlight.merge(member.node(), blocks, Integer::sum));
  }

  /** Records that such a write has completed. */
  void ended(List<GroupMember> members, int blocks) {
    members.forEach(member -> inFlight.merge(member.node(), -blocks, Integer::sum));
  }
}
