package io.polarj.polarctrl.state.repair;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.GroupMember;
import io.polarj.storage.protocol.MergeSurvivors;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Recovers the chunks that have lost exactly half of their replicas, such as three of six. Every
 * majority includes a survivor, so their merged logs hold all acknowledged writes.
 *
 * <p>Each attempt needs an operator's command, because the merge abandons replicas that might have
 * returned. {@link OrphanTable} deletes those only after the survivors have a leader.
 */
public final class SurvivorMerge {
  private final ControlParts parts;
  private final ChunkLoss losses;
  private final BiConsumer<Address, StorageMessage> send;
  private final TreeMap<Long, ChunkId> requests = new TreeMap<>();
  private final TreeMap<ChunkId, String> refusals = new TreeMap<>();

  public SurvivorMerge(
      ControlParts parts, ChunkLoss losses, BiConsumer<Address, StorageMessage> send) {
    this.parts = parts;
    this.losses = losses;
    this.send = send;
  }

  /**
   * Asks the survivors of each chunk without a majority to merge. Chunks that cannot be merged do
   * not delay the others, and are reported once those are done.
   *
   * @return the chunks that have no leader yet
   */
  public List<ChunkId> merge(long nowNanos) {
    List<ChunkId> pending = new ArrayList<>();
    List<String> obstacles = new ArrayList<>();
    int unknown = parts.volumes().unknownChunks().size();
    if (unknown > 0) {
      obstacles.add(
          "PolarCtrl's store does not know %d chunks; first run `polarj ctl recover --yes`"
              .formatted(unknown));
    }
    for (ChunkId chunk : parts.volumes().chunksNeedingMajority(nowNanos)) {
      ChunkHealth.Assessment found = parts.volumes().assess(chunk, nowNanos);
      Optional<String> serving = losses.refusalIfStillServing(found, nowNanos);
      if (found.changeable()) {
        refusals.remove(chunk);
      } else if (serving.isPresent()) {
        obstacles.add(serving.get());
      } else if (found.voters().stream()
          .anyMatch(node -> parts.volumes().reportIsDue(node, nowNanos))) {
        pending.add(chunk);
      } else if (found.healthy().size() * 2 < found.voters().size()) {
        obstacles.add(
            "chunk %s has only %d of %d replicas, which may lack acknowledged writes; start the others, or see `polarj ctl accept-loss`"
                .formatted(chunk, found.healthy().size(), found.voters().size()));
      } else if (refusals.containsKey(chunk)) {
        obstacles.add("chunk " + chunk + ": " + refusals.get(chunk));
      } else {
        pending.add(chunk);
        if (!found.majorityHealthy()) {
          ask(found);
        }
      }
    }
    if (pending.isEmpty() && !obstacles.isEmpty()) {
      refusals.clear();
      String more = obstacles.size() == 1 ? "" : " (and " + (obstacles.size() - 1) + " more)";
      throw new RefusedException(CtrlStatus.INVALID, obstacles.getFirst() + more);
    }
    return pending;
  }

  private void ask(ChunkHealth.Assessment found) {
    losses.recordOrphans(found, found.healthy());
    List<GroupMember> survivors =
        found.healthy().stream()
            .map(node -> new GroupMember(node, parts.nodes().address(node)))
            .toList();
    for (GroupMember survivor : survivors) {
      long id = parts.calls().newId();
      requests.put(id, found.chunk());
      send.accept(survivor.address(), new MergeSurvivors(id, found.chunk(), survivors));
    }
  }

  /** Returns false if the reply is not for one of these requests. */
  public boolean replied(ControlReply reply) {
    ChunkId chunk = requests.remove(reply.requestId());
    if (chunk != null && reply.status() != Status.OK && reply.status() != Status.BUSY) {
      refusals.put(chunk, reply.message());
    }
    return chunk != null;
  }
}
