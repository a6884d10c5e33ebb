package io.polarj.polarctrl.state.placement;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Chooses the nodes for replicas. Two replicas of a chunk never share a node, share a host only if
 * that is allowed, and are spread evenly over the zones, then over the racks. Within these rules it
 * prefers the emptiest nodes, and among similarly full ones the least busy. The first node, which
 * tends to become the leader, rotates from chunk to chunk.
 */
public final class Placement {
  /**
   * A node that may receive replicas.
   *
   * @param provisioned the total size of the chunks that it holds
   * @param requests client requests per second
   */
  public record Candidate(
      int node,
      FailureDomain domain,
      long totalBytes,
      long freeBytes,
      long provisioned,
      double requests) {
    public double load() {
      return (double) provisioned / Math.max(1, totalBytes);
    }

    public Candidate with(long moreBytes) {
      return new Candidate(node, domain, totalBytes, freeBytes, provisioned + moreBytes, requests);
    }

    /** In steps of 5%, because a smaller difference does not justify choosing a busier node. */
    private int fullness() {
      return (int) (load() * 20);
    }
  }

  private final boolean sharedHosts;
  private final double overcommit;

  public Placement(boolean sharedHosts) {
    this(sharedHosts, 0);
  }

  /** {@code overcommit} limits new chunks, as described in {@code MoveSettings}. */
  public Placement(boolean sharedHosts, double overcommit) {
    this.sharedHosts = sharedHosts;
    this.overcommit = overcommit;
  }

  /**
   * The nodes of each of {@code count} new chunks.
   *
   * @throws IllegalArgumentException when there are too few candidates for the replicas, or their
   *     disks are too small
   */
  public List<List<Integer>> place(
      List<Candidate> candidates, int count, int replicas, long chunkBytes) {
    if (candidates.size() < replicas) {
      throw new IllegalArgumentException(
          "%d replicas need as many ChunkServers that can take them; there are %d"
              .formatted(replicas, candidates.size()));
    }
    TreeMap<Integer, Candidate> byNode = new TreeMap<>();
    candidates.forEach(candidate -> byNode.put(candidate.node(), candidate));
    TreeMap<Integer, Integer> firstsOf = new TreeMap<>();
    Comparator<Integer> fewestFirsts =
        Comparator.comparingInt((Integer node) -> firstsOf.getOrDefault(node, 0))
            .thenComparingInt(node -> node);
    TreeSet<Integer> targets = new TreeSet<>();
    List<List<Integer>> placed = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      List<Integer> chosen = new ArrayList<>();
      List<FailureDomain> taken = new ArrayList<>();
      while (chosen.size() < replicas) {
        Candidate next = best(byNode.values(), chosen, taken);
        if (next == null) {
          throw new IllegalArgumentException(
              replicas
                  + " replicas need ChunkServers that can take them on as many hosts; there are "
                  + chosen.size()
                  + " hosts (the setting ctrl.shared.hosts allows several on one)");
        }
        chosen.add(next.node());
        taken.add(next.domain());
        byNode.put(next.node(), next.with(chunkBytes));
      }
      chosen.sort(fewestFirsts);
      firstsOf.merge(chosen.getFirst(), 1, Integer::sum);
      placed.add(chosen);
    }
    placed.forEach(targets::addAll);
    byNode.keySet().retainAll(targets);
    checkOvercommit(byNode.values());
    return placed;
  }

  private void checkOvercommit(Collection<Candidate> candidates) {
    Provisioning worst = Provisioning.worst(candidates);
    if (overcommit > 0 && worst.factor() > overcommit) {
      throw new IllegalArgumentException(
          worst
              + ", more than ctrl.overcommit = "
              + overcommit
              + " allows; add ChunkServers, or delete volumes");
    }
  }

  /**
   * The best node for one more replica, or null if none qualifies.
   *
   * @param members the nodes to exclude
   * @param taken the failure domains of the other replicas
   */
  public Candidate best(
      Iterable<Candidate> candidates, List<Integer> members, List<FailureDomain> taken) {
    Comparator<Candidate> order =
        Comparator.comparing((Candidate c) -> DomainOverlap.of(c.domain(), taken))
            .thenComparingInt(Candidate::fullness)
            .thenComparingDouble(Candidate::requests)
            .thenComparingDouble(Candidate::load)
            .thenComparingInt(Candidate::node);
    Candidate best = null;
    for (Candidate candidate : candidates) {
      boolean allowed =
          !members.contains(candidate.node())
              && (sharedHosts || DomainOverlap.of(candidate.domain(), taken).onHost() == 0);
      if (allowed && (best == null || order.compare(candidate, best) < 0)) {
        best = candidate;
      }
    }
    return best;
  }
}
