package io.polarj.verify.storage.raft;

import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.raft.log.Membership;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.raft.replica.ReplicaStatus;
import io.polarj.verify.storage.history.Violation;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Checks the safety invariants of one group:
 *
 * <ul>
 *   <li>A term has at most one leader.
 *   <li>A committed entry never changes.
 *   <li>Memberships with the same number are identical.
 *   <li>A replica applies only committed entries.
 * </ul>
 *
 * <p>Each observation is compared with all earlier ones, across restarts. A replica changes only in
 * its own node's events, so it is enough to observe it after those.
 */
public final class GroupInvariants {
  private final Map<Long, Integer> leaders = new HashMap<>();
  private final Map<Long, EntryHeader> committed = new HashMap<>();
  private final Map<Long, Membership> memberships = new HashMap<>();
  private final Map<Integer, Seen> seen = new HashMap<>();
  private final Consumer<EntryHeader> firstCommitted;
  private Membership newest = Membership.NONE;
  private int copies;

  /** What has already been checked in a replica's current incarnation. */
  private static final class Seen {
    private final RaftReplica replica;
    private Membership members = Membership.NONE;
    private long led = -1;
    private long checked;

    private Seen(RaftReplica replica) {
      this.replica = replica;
    }
  }

  /**
   * {@code firstCommitted} is called for each entry when a replica first reports it as committed.
   */
  public GroupInvariants(Consumer<EntryHeader> firstCommitted) {
    this.firstCommitted = firstCommitted;
  }

  /** Checks the changes since the last call. Throws {@link Violation} on failure. */
  public void observe(int node, RaftReplica replica) {
    Seen before = seen.get(node);
    if (before == null || before.replica != replica) {
      before = new Seen(replica);
      seen.put(node, before);
    }
    ReplicaStatus status = replica.status();
    if (status.role() == ReplicaStatus.Role.LEADER && status.term() != before.led) {
      before.led = status.term();
      leads(node, status.term());
    }
    Membership members = replica.finalMembers();
    if (members != before.members) {
      before.members = members;
      learn(members);
    }
    if (status.applied() > status.committed() || status.committed() > status.last()) {
      throw new Violation("only committed entries are applied", "node " + node + " " + status);
    }
    if (status.trimmed() > before.checked && before.checked > 0) {
      copies++; // skipped entries that it never saw committed
    }
    for (long i = Math.max(before.checked, status.trimmed()) + 1; i <= status.last(); i++) {
      EntryHeader header = replica.committedEntry(i);
      if (header != null) {
        learn(node, header);
      }
    }
    before.checked = Math.max(before.checked, status.committed());
  }

  /** Checks the replica's whole state, including what was checked before. */
  public void observeAll(int node, RaftReplica replica) {
    seen.remove(node);
    observe(node, replica);
  }

  private void leads(int node, long term) {
    Integer other = leaders.putIfAbsent(term, node);
    if (other != null && other != node) {
      throw new Violation("one leader per term", "nodes " + other + " and " + node + " in " + term);
    }
  }

  private void learn(int node, EntryHeader header) {
    EntryHeader known = committed.putIfAbsent(header.index(), header);
    if (known == null) {
      firstCommitted.accept(header);
    } else if (known != header
        && (known.kind() != header.kind()
            || known.crc() != header.crc()
            || !known.request().equals(header.request()))) {
      throw new Violation(
          "a committed entry never changes",
          "node " + node + " committed " + header + ", earlier " + known);
    }
  }

  /** A final membership must be the only one with its number. */
  private void learn(Membership last) {
    if (last.unknown()) {
      return;
    }
    Membership known = memberships.putIfAbsent(last.number(), last);
    if (known != null && !known.equals(last)) {
      throw new Violation("one membership per barrier", last + ", earlier " + known);
    }
    newest = known == null && last.number() >= newest.number() ? last : newest;
  }

  /** Returns the number of terms that had a leader. */
  int leaders() {
    return leaders.size();
  }

  /** Returns the number of full copies received. */
  int copies() {
    return copies;
  }

  /** Returns the newest membership that any replica reported as final. */
  Membership newest() {
    return newest;
  }

  int memberships() {
    return memberships.size();
  }
}
