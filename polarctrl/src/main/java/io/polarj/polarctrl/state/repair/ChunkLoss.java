package io.polarj.polarctrl.state.repair;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.polarctrl.protocol.RefusedException;
import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.node.ReportTable;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.polarctrl.store.OrphanedReplica;
import io.polarj.polarctrl.store.StoreChange;
import io.polarj.storage.protocol.AcceptLoss;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.ChunkRole;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageMessage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Recovers a chunk that has permanently lost its majority: the best surviving replica forces a
 * single-member configuration, and the planner then adds replicas.
 *
 * <p>Each attempt needs an operator's command. It is never repeated automatically, because the
 * other replicas may have returned. {@link PartialChunks} is the exception, because those hold no
 * data.
 */
public final class ChunkLoss {
  private static final Logger LOG = LoggerFactory.getLogger(ChunkLoss.class);

  private final ControlParts parts;
  private final PlanTable plans;
  private final OrphanTable orphans;
  private final BiConsumer<Address, StorageMessage> send;
  private final TreeMap<Long, ChunkId> requests = new TreeMap<>();
  private final TreeMap<ChunkId, String> refusals = new TreeMap<>();

  public ChunkLoss(
      ControlParts parts,
      PlanTable plans,
      OrphanTable orphans,
      BiConsumer<Address, StorageMessage> send) {
    this.parts = parts;
    this.plans = plans;
    this.orphans = orphans;
    this.send = send;
  }

  /**
   * Starts the recovery, or does nothing if the chunk has a leader. Refused while any missing
   * replica may still return.
   */
  public void accept(ChunkId chunk, long nowNanos) {
    ChunkHealth.Assessment found = parts.volumes().assess(chunk, nowNanos);
    if (found.changeable()) {
      return;
    }
    if (found.majorityHealthy()) {
      throw refusal("chunk " + chunk + " has a majority of its replicas; wait for its leader");
    }
    Optional<String> serving = refusalIfStillServing(found, nowNanos);
    if (serving.isPresent()) {
      throw refusal(serving.get());
    }
    List<Integer> pending =
        found.voters().stream()
            .filter(node -> !found.healthy().contains(node) && !found.lost().contains(node))
            .toList();
    if (!pending.isEmpty()) {
      throw refusal(
          "the replicas of chunk %s on nodes %s may come back; if not, run `polarj ctl lost NODE`"
              .formatted(chunk, pending));
    }
    if (found.healthy().isEmpty()) {
      throw refusal("no replica of chunk " + chunk + " is left");
    }
    String refused = refusals.remove(chunk);
    if (refused != null) {
      throw refusal(refused);
    }
    int best = continueWithBest(found.healthy(), found);
    LOG.warn(
        "chunk {}: node {} continues alone; writes that only {} held are lost",
        chunk,
        best,
        found.lost());
  }

  /**
   * A running node keeps voting after it was declared lost. If such nodes complete a leader's
   * majority, the replicas answer BUSY to a forced configuration for as long as those nodes run.
   */
  Optional<String> refusalIfStillServing(ChunkHealth.Assessment found, long nowNanos) {
    if (found.leader() == null || found.majorityHealthy()) {
      return Optional.empty();
    }
    List<Integer> running =
        found.lost().stream().filter(node -> running(found.chunk(), node, nowNanos)).toList();
    if ((found.healthy().size() + running.size()) * 2 <= found.voters().size()) {
      return Optional.empty();
    }
    return Optional.of(
        ("chunk %s still has a leader, because nodes %s were declared lost but are running; run"
                + " `polarj ctl recommission NODE`, which loses no write, or stop them and retry")
            .formatted(found.chunk(), running));
  }

  private boolean running(ChunkId chunk, int node, long nowNanos) {
    ReportTable.Replica replica = parts.reports().replica(chunk, node);
    return parts.nodes().responds(node, nowNanos)
        && replica != null
        && replica.report().role() != ChunkRole.FAILED;
  }

  /** Asks the best of these nodes to continue alone, and returns it. */
  int continueWithBest(List<Integer> survivors, ChunkHealth.Assessment found) {
    ChunkId chunk = found.chunk();
    int best = best(chunk, survivors);
    recordOrphans(found, List.of(best));
    long id = parts.calls().newId();
    requests.put(id, chunk);
    send.accept(parts.nodes().address(best), new AcceptLoss(id, chunk));
    return best;
  }

  /** The replica with the newest configuration, and among those the longest log. */
  private int best(ChunkId chunk, List<Integer> healthy) {
    Comparator<ChunkReport> newest =
        Comparator.comparingLong(ChunkReport::configIndex)
            .thenComparingLong(ChunkReport::term)
            .thenComparingLong(ChunkReport::lastIndex);
    return healthy.stream()
        .max(Comparator.comparing(node -> parts.reports().replica(chunk, node).report(), newest))
        .orElseThrow();
  }

  /** If the other replicas return, they are deleted before they can do harm. */
  void recordOrphans(ChunkHealth.Assessment found, List<Integer> survivors) {
    ChunkId chunk = found.chunk();
    for (int node : found.voters()) {
      if (!survivors.contains(node) && !orphans.has(chunk, node)) {
        OrphanedReplica orphan = new OrphanedReplica(chunk, node, plans.newestGeneration());
        parts.store().save(new StoreChange().orphan(orphan));
        orphans.add(orphan);
      }
    }
  }

  /** Returns false if the reply is not for one of these requests. */
  public boolean replied(ControlReply reply) {
    ChunkId chunk = requests.remove(reply.requestId());
    if (chunk == null) {
      return false;
    }
    if (reply.status() != Status.OK && reply.status() != Status.BUSY) {
      refusals.put(chunk, reply.status() + ": " + reply.message());
    }
    return true;
  }

  private static RefusedException refusal(String reason) {
    return new RefusedException(CtrlStatus.INVALID, reason);
  }
}
