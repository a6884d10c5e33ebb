package io.polarj.sim.raft;

import io.polarj.sim.history.Violation;
import io.polarj.storage.raft.log.EntryHeader;
import io.polarj.storage.raft.log.Membership;
import io.polarj.storage.raft.replica.RaftReplica;
import io.polarj.storage.raft.replica.ReplicaStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * What holds of one group at every moment, whatever happens to it: a term has one leader, a decided
 * entry never changes, a membership of one number is the same everywhere, and a replica applies
 * only what is decided. Remembers what any replica ever had, so one that was looked at is compared
 * with all that were, also with those of earlier lives.
 *
 * <p>A replica changes in the events of its own node alone: it is enough to look at it after these.
 */
public final class GroupLaws {
  private final Map<Long, Integer> leaders = new HashMap<>();
  private final Map<Long, EntryHeader> committed = new HashMap<>();
  private final Map<Long, Membership> memberships = new HashMap<>();
  private final Map<Integer, Seen> seen = new HashMap<>();
  private final Consumer<EntryHeader> firstDecided;
  private Membership newest = Membership.NONE;
  private int copies;

  /** What was found out about a replica in its present life, and need not be looked at again. */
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
   * @param firstDecided told of every entry when the first replica knows that it is decided
   */
  public GroupLaws(Consumer<EntryHeader> firstDecided) {
    this.firstDecided = firstDecided;
  }

  /** Looks at what has changed since the last time; a {@link Violation} says what is broken. */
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
      throw new Violation("only decided entries are applied", "node " + node + " " + status);
    }
    if (status.trimmed() > before.checked && before.checked > 0) {
      copies++; // jumped over entries it never held as decided
    }
    for (long i = Math.max(before.checked, status.trimmed()) + 1; i <= status.last(); i++) {
      EntryHeader header = replica.committedEntry(i);
      if (header != null) {
        learn(node, header);
      }
    }
    before.checked = Math.max(before.checked, status.committed());
  }

  /** Looks at all that the replica has, also at what was found in order before. */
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
      firstDecided.accept(header);
    } else if (known != header
        && (known.kind() != header.kind()
            || known.crc() != header.crc()
            || !known.request().equals(header.request()))) {
      throw new Violation(
          "a decided entry never changes",
          "node " + node + " decided " + header + ", earlier " + known);
    }
  }

  /** A membership that one replica knows to be final is the only one of its number. */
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

  /** Terms that had a leader. */
  int leaders() {
    return leaders.size();
  }

  /** How often a replica got a full copy. */
  int copies() {
    return copies;
  }

  /** The newest membership that a replica knew to be final. */
  Membership newest() {
    return newest;
  }

  int memberships() {
    return memberships.size();
  }
}
