package io.polarj.verify.storage.raft;

import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.raft.log.Membership;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.verify.storage.history.Violation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks the invariants after every event, with a global view of all nodes and disks. */
final class GroupChecker {
  private final List<DurableLogState> truths;
  private final GroupInvariants invariants = new GroupInvariants(this::committed);
  private final Map<Long, Map<Long, Long>> indexOf = new HashMap<>();

  GroupChecker(List<DurableLogState> truths) {
    this.truths = truths;
  }

  int leaders() {
    return invariants.leaders();
  }

  int copies() {
    return invariants.copies();
  }

  void observe(int node, RaftReplica replica) {
    invariants.observe(node, replica);
  }

  private void committed(EntryHeader header) {
    indexOf
        .computeIfAbsent(header.request().client(), c -> new HashMap<>())
        .putIfAbsent(header.request().sequence(), header.index());
  }

  /** Checks S1 at the instant a node acknowledges a write. */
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

  private static boolean holds(DurableLogState truth, long client, long sequence, Long index) {
    return index != null ? truth.holds(client, sequence, index) : truth.holds(client, sequence);
  }

  /** Returns the newest membership that any replica reported as final. */
  Membership newest() {
    return invariants.newest();
  }

  int memberships() {
    return invariants.memberships();
  }
}
