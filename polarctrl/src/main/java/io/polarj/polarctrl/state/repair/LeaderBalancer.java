package io.polarj.polarctrl.state.repair;

import io.polarj.platform.net.Address;
import io.polarj.polarctrl.state.node.ChunkHealth;
import io.polarj.polarctrl.state.volume.ControlParts;
import io.polarj.polarctrl.view.ChunkState;
import io.polarj.storage.protocol.ChunkId;
import io.polarj.storage.protocol.StorageMessage;
import io.polarj.storage.protocol.TransferLeadership;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Places the leadership of chunks. A chunk in use is led as close to its writer as possible ({@link
 * WriterAffinity}). Among equally close voters, leadership moves from the node that leads the most
 * chunks to one that leads at least two fewer, which guarantees termination. The first node to
 * start would otherwise lead indefinitely. Leadership also moves away from slow and failing disks.
 *
 * <p>A transfer stalls the chunk's writes for some milliseconds. So balancing transfers only one in
 * 32 chunks at a time, and a chunk at most once per minute, and it skips volumes under repair.
 * Following a writer has none of these limits, because it is needed most after the loss of a host.
 * Nothing is stored: leaders are read from the reports each time.
 */
public final class LeaderBalancer {
  private static final Logger LOG = LoggerFactory.getLogger(LeaderBalancer.class);

  /** With a smaller difference, a transfer would only swap the two counts. */
  private static final int MIN_GAP = 2;

  private static final int CHUNKS_PER_TRANSFER = 32;

  /** Transfers towards writers in one check. More elections at once would delay each other. */
  private static final int MAX_FOLLOWING = 32;

  private static final long TRANSFER_TIMEOUT_NANOS = 5_000_000_000L;
  private static final long COOLDOWN_NANOS = 60_000_000_000L;

  /**
   * A proposed transfer. The target leads {@code gap} fewer chunks, and is {@code closer} steps
   * nearer to the writer.
   */
  private record Transfer(
      ChunkId chunk, int from, int to, boolean evacuates, int leads, int gap, int closer) {}

  private static final Comparator<Transfer> URGENCY =
      Comparator.comparing(Transfer::evacuates)
          .thenComparingInt(Transfer::leads)
          .thenComparingInt(Transfer::gap)
          .reversed()
          .thenComparing(Transfer::chunk);

  private final ControlParts parts;
  private final PlanTable plans;
  private final WriterAffinity affinity;
  private final BiConsumer<Address, StorageMessage> send;
  private final TreeMap<ChunkId, Long> transferredNanos = new TreeMap<>();
  private Transfer awaited;

  public LeaderBalancer(
      ControlParts parts,
      PlanTable plans,
      WriterAffinity affinity,
      BiConsumer<Address, StorageMessage> send) {
    this.affinity = affinity;
    this.parts = parts;
    this.plans = plans;
    this.send = send;
  }

  /**
   * Starts the next transfers. Returns whether a chunk still waits to follow its writer.
   *
   * @param chunks all chunks
   * @param eligible the nodes that may lead more chunks
   * @param degraded whether a node should lead nothing
   */
  boolean check(
      List<ChunkHealth.Assessment> chunks,
      Set<Integer> eligible,
      IntPredicate degraded,
      long nowNanos) {
    TreeMap<Integer, Integer> leads = new TreeMap<>();
    for (ChunkHealth.Assessment chunk : chunks) {
      if (chunk.leader() != null) {
        leads.merge(chunk.leader().node(), 1, Integer::sum);
      }
    }
    affinity.forgetDeposedWriters();
    boolean following = followWriters(chunks, eligible, leads, nowNanos);
    if (awaited == null || !inProgress(nowNanos)) {
      balance(chunks, eligible, degraded, leads, nowNanos);
    }
    return following;
  }

  private boolean followWriters(
      List<ChunkHealth.Assessment> chunks,
      Set<Integer> eligible,
      SortedMap<Integer, Integer> leads,
      long nowNanos) {
    List<Transfer> found = new ArrayList<>();
    boolean pending = false;
    for (ChunkHealth.Assessment chunk : chunks) {
      if (chunk.leader() != null) {
        WriterAffinity.Wish wish = affinity.update(chunk, nowNanos);
        pending |= wish != WriterAffinity.Wish.NONE;
        Transfer best =
            wish == WriterAffinity.Wish.NOW && canFollow(chunk)
                ? best(chunk, eligible, false, leads, nowNanos)
                : null;
        if (best != null && best.closer() > 0) {
          found.add(best);
        }
      }
    }
    found.sort(
        Comparator.comparingDouble(
            transfer -> -affinity.writesPerSecond(transfer.chunk(), nowNanos)));
    for (Transfer transfer : found.subList(0, Math.min(found.size(), MAX_FOLLOWING))) {
      LOG.info(
          "chunk {}: node {} transfers leadership to node {}, which is closer to the writer",
          transfer.chunk(),
          transfer.from(),
          transfer.to());
      affinity.attempted(transfer.chunk(), nowNanos);
      begin(transfer, leads, nowNanos);
    }
    return pending;
  }

  /** A voter that is down is no obstacle. One that is behind may be receiving a state transfer. */
  private boolean canFollow(ChunkHealth.Assessment chunk) {
    return chunk.changeable()
        && chunk.learners().isEmpty()
        && plans.of(chunk.chunk()) == null
        && chunk.healthy().stream().noneMatch(node -> parts.reports().behind(chunk.chunk(), node));
  }

  private void balance(
      List<ChunkHealth.Assessment> chunks,
      Set<Integer> eligible,
      IntPredicate degraded,
      SortedMap<Integer, Integer> leads,
      long nowNanos) {
    awaited = null;
    transferredNanos.values().removeIf(since -> nowNanos - since >= COOLDOWN_NANOS);
    TreeSet<Long> unstableVolumes = new TreeSet<>();
    for (ChunkHealth.Assessment chunk : chunks) {
      if (!stable(chunk)) {
        unstableVolumes.add(chunk.chunk().volume());
      }
    }
    List<Transfer> found = new ArrayList<>();
    for (ChunkHealth.Assessment chunk : chunks) {
      if (stable(chunk) && !transferredNanos.containsKey(chunk.chunk())) {
        boolean evacuates = degraded.test(chunk.leader().node());
        boolean balances = !unstableVolumes.contains(chunk.chunk().volume()) && allCaughtUp(chunk);
        Transfer best =
            evacuates || balances ? best(chunk, eligible, evacuates, leads, nowNanos) : null;
        if (best != null && (evacuates || (best.closer() == 0 && best.gap() >= MIN_GAP))) {
          found.add(best);
        }
      }
    }
    found.sort(URGENCY);
    int left = Math.max(1, chunks.size() / CHUNKS_PER_TRANSFER);
    for (Transfer transfer : found) {
      int gap = leads.get(transfer.from()) - leads.getOrDefault(transfer.to(), 0);
      if (left > 0 && (transfer.evacuates() || gap >= MIN_GAP)) {
        left--;
        LOG.info(
            "chunk {}: node {}, which leads {} chunks, transfers leadership to node {}, which leads {}",
            transfer.chunk(),
            transfer.from(),
            transfer.leads(),
            transfer.to(),
            transfer.leads() - transfer.gap());
        awaited = transfer;
        begin(transfer, leads, nowNanos);
      }
    }
  }

  /** Whether the last transfer may still be in progress. */
  private boolean inProgress(long nowNanos) {
    int leader = parts.reports().leaderNode(awaited.chunk());
    return (leader == 0 || leader == awaited.from())
        && nowNanos - transferredNanos.get(awaited.chunk()) < TRANSFER_TIMEOUT_NANOS;
  }

  /** Whether all replicas are healthy and no membership change is in progress. */
  private boolean stable(ChunkHealth.Assessment chunk) {
    return chunk.leader() != null
        && chunk.state() == ChunkState.HEALTHY
        && chunk.learners().isEmpty()
        && plans.of(chunk.chunk()) == null;
  }

  /** Otherwise the leader may be running a state transfer, which a new leader would restart. */
  private boolean allCaughtUp(ChunkHealth.Assessment chunk) {
    return chunk.voters().stream()
        .allMatch(
            node -> node == chunk.leader().node() || parts.reports().caughtUp(chunk.chunk(), node));
  }

  /**
   * The transfer to the closest and then least loaded voter that can take over at once, or null.
   */
  private Transfer best(
      ChunkHealth.Assessment chunk,
      Set<Integer> eligible,
      boolean evacuates,
      SortedMap<Integer, Integer> leads,
      long nowNanos) {
    ChunkId id = chunk.chunk();
    int from = chunk.leader().node();
    int led = leads.get(from);
    int distance = affinity.distance(id, from, nowNanos);
    return chunk.voters().stream()
        .filter(node -> node != from && eligible.contains(node))
        .filter(node -> parts.reports().caughtUp(id, node))
        .filter(node -> parts.reports().replica(id, node).report().health().open() == 0)
        .map(node ->
            new Transfer(
                id,
                from,
                node,
                evacuates,
                led,
                led - leads.getOrDefault(node, 0),
                distance - affinity.distance(id, node, nowNanos)))
        .min(
            Comparator.comparingInt(Transfer::closer)
                .reversed()
                .thenComparing(URGENCY)
                .thenComparingInt(Transfer::to))
        .orElse(null);
  }

  private void begin(Transfer transfer, SortedMap<Integer, Integer> leads, long nowNanos) {
    leads.merge(transfer.from(), -1, Integer::sum);
    leads.merge(transfer.to(), 1, Integer::sum);
    transferredNanos.put(transfer.chunk(), nowNanos);
    long id = parts.calls().newId();
    send.accept(
        parts.nodes().address(transfer.from()),
        new TransferLeadership(id, transfer.chunk(), transfer.to()));
  }
}
