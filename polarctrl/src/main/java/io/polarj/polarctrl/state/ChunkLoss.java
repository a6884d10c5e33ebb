package io.polarj.polarctrl.state;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.protocol.CtrlStatus;
import io.polarj.storage.protocol.AcceptLoss;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.ChunkReport;
import io.polarj.storage.protocol.ControlReply;
import io.polarj.storage.protocol.Status;
import io.polarj.storage.protocol.StorageMessage;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The way out for a chunk whose majority is lost for good: the best replica that is left goes on
 * alone, and the planner gives it company again. Only on an operator's word, once for each: a
 * request is never repeated by itself, for the others might be back by then. ({@link UnbornChunks}
 * have nothing to lose.)
 */
final class ChunkLoss {
  private static final Logger LOG = LoggerFactory.getLogger(ChunkLoss.class);

  private final ControlParts parts;
  private final PlanTable plans;
  private final LeftoverTable leftovers;
  private final BiConsumer<Address, StorageMessage> send;
  private final TreeMap<Long, ChunkId> asked = new TreeMap<>();
  private final TreeMap<ChunkId, String> refusals = new TreeMap<>();

  ChunkLoss(
      ControlParts parts,
      PlanTable plans,
      LeftoverTable leftovers,
      BiConsumer<Address, StorageMessage> send) {
    this.parts = parts;
    this.plans = plans;
    this.leftovers = leftovers;
    this.send = send;
  }

  /**
   * Begins it, or does nothing when the chunk has a leader already. Refused while a majority, or
   * one more that is needed for it, may still come back.
   */
  void accept(ChunkId chunk, long nowNanos) {
    ChunkHealth.Assessment found = parts.volumes().assess(chunk, nowNanos);
    if (found.changeable()) {
      return;
    }
    if (found.majoritySound()) {
      throw refusal("chunk " + chunk + " has a majority of its replicas; wait for its leader");
    }
    List<Integer> waited =
        found.voters().stream()
            .filter(node -> !found.sound().contains(node) && !found.lost().contains(node))
            .toList();
    if (!waited.isEmpty()) {
      throw refusal(
          "the replicas of chunk %s on nodes %s may come back; if not, run `polarj ctl lost NODE`"
              .formatted(chunk, waited));
    }
    if (found.sound().isEmpty()) {
      throw refusal("no replica of chunk " + chunk + " is left");
    }
    String refused = refusals.remove(chunk);
    if (refused != null) {
      throw refusal(refused);
    }
    int best = goOnWithOneOf(found.sound(), found);
    LOG.warn(
        "chunk {}: node {} continues alone; writes that only {} held are lost",
        chunk,
        best,
        found.lost());
  }

  /** Asks the best of these nodes to go on without all others. */
  int goOnWithOneOf(List<Integer> left, ChunkHealth.Assessment found) {
    ChunkId chunk = found.chunk();
    int best = best(chunk, left);
    giveUp(chunk, found.voters(), best);
    long id = parts.calls().newId();
    asked.put(id, chunk);
    send.accept(parts.nodes().address(best), new AcceptLoss(id, chunk));
    return best;
  }

  /** The one that has stored the newest members, and of these the one with the longest log. */
  private int best(ChunkId chunk, List<Integer> sound) {
    Comparator<ChunkReport> newest =
        Comparator.comparingLong(ChunkReport::configIndex)
            .thenComparingLong(ChunkReport::term)
            .thenComparingLong(ChunkReport::lastIndex);
    return sound.stream()
        .max(Comparator.comparing(node -> parts.reports().replica(chunk, node).report(), newest))
        .orElseThrow();
  }

  /** Should the others be heard of again, their replicas are deleted before they do harm. */
  private void giveUp(ChunkId chunk, List<Integer> voters, int best) {
    for (int node : voters) {
      if (node != best && !leftovers.has(chunk, node)) {
        Leftover leftover = new Leftover(chunk, node, plans.newestGeneration());
        parts.store().save(new StoreChange().leftover(leftover));
        leftovers.add(leftover);
      }
    }
  }

  /** False when the answer is not to one of these requests. */
  boolean replied(ControlReply reply) {
    ChunkId chunk = asked.remove(reply.requestId());
    if (chunk == null) {
      return false;
    }
    if (reply.status() != Status.OK && reply.status() != Status.BUSY) {
      refusals.put(chunk, reply.status() + ": " + reply.message());
    }
    return true;
  }

  private static RefusedException refusal(String why) {
    return new RefusedException(CtrlStatus.INVALID, why);
  }
}
