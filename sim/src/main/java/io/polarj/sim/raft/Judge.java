package io.polarj.sim.raft;

import io.polarj.sim.history.Violation;
import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.raft.log.Membership;
import io.polarj.storage.raft.replica.RaftReplica;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the laws after every event, with the knowledge of all nodes and their disks at once. */
final class Judge {
  private final List<DurableTruth> truths;
  private final GroupLaws laws = new GroupLaws(this::committed);
  private final Map<Long, Map<Long, Long>> indexOf = new HashMap<>();

  Judge(List<DurableTruth> truths) {
    this.truths = truths;
  }

  int leaders() {
    return laws.leaders();
  }

  int copies() {
    return laws.copies();
  }

  void observe(int node, RaftReplica replica) {
    laws.observe(node, replica);
  }

  private void committed(EntryHeader header) {
    indexOf
        .computeIfAbsent(header.request().client(), c -> new HashMap<>())
        .putIfAbsent(header.request().sequence(), header.index());
  }

  /** S1: called at the instant a node acknowledges a write. */
  void acknowledged(long client, long sequence, Membership members) {
    Long index = indexOf.getOrDefault(client, Map.of()).get(sequence);
    if (!members.majority(node -> holds(truths.get(node - 1), client, sequence, index))) {
      throw new Violation(
          "S1 an acknowledged write is durable on a majority",
          "client "
              + client
              + " request "
              + sequence
              + " index "
              + index
              + " of "
              + members
              + truths.stream().map(t -> t.describe()).toList());
    }
  }

  private static boolean holds(DurableTruth truth, long client, long sequence, Long index) {
    return index != null ? truth.holds(client, sequence, index) : truth.holds(client, sequence);
  }

  /** The newest membership that a replica knew to be final. */
  Membership newest() {
    return laws.newest();
  }

  int memberships() {
    return laws.memberships();
  }
}
