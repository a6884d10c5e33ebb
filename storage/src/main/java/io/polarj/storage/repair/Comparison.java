package io.polarj.storage.repair;

import io.polarj.platform.loop.EventLoop;
import io.polarj.storage.disk.DiskGeometry;
import io.polarj.storage.raft.log.Membership;
import io.polarj.storage.raft.replica.ReplicaStatus;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Compares the leader's block checksums with those of all members, {@link RepairCodec#MAX_COMPARED}
 * blocks at a time. The checksums come from the block tables, so no data is read. Ranges that are
 * empty on all members are skipped.
 *
 * <p>A member's block reflects every overlapping entry up to its applied index, and possibly later
 * ones up to the leader's last index. If the leader's log has no entry for the block above the
 * lower of the two applied indexes, both blocks must therefore be equal. If it has one, or has
 * trimmed those indexes, the comparison is inconclusive and is retried.
 *
 * <p>If both blocks match their own tables, a difference is not bit rot: a disk has lost a
 * confirmed write, or an invariant is violated. Nothing is overwritten. The difference is logged
 * and recorded in {@link Differences}, with the divergent member if there is exactly one. It is
 * rechecked every few seconds, until PolarCtrl or an operator has rebuilt the replica. Confined to
 * one event loop.
 */
final class Comparison {
  private static final Logger LOG = LoggerFactory.getLogger(Comparison.class);
  private static final long REPLY_TIMEOUT_NANOS = 1_000_000_000L;
  private static final long RETRY_NANOS = 200_000_000L;
  private static final long RECHECK_NANOS = 10_000_000_000L;
  private static final int MAX_RETRIES = 20;

  private final Repairs repairs;
  private final EventLoop loop;
  private final TreeMap<Long, Run> asked = new TreeMap<>();

  Comparison(Repairs repairs, EventLoop loop) {
    this.repairs = repairs;
    this.loop = loop;
  }

  /** Compares the whole chunk with every member, if this node leads it. */
  void begin(ReplicaHealth replica) {
    begin(replica, false);
  }

  private void begin(ReplicaHealth replica, boolean onlyKnown) {
    if (!repairs.tracks(replica)) {
      return;
    }
    ReplicaStatus status = replica.raft.status();
    if (!status.serving()) {
      replica.differences.clear(); // the new leader makes its own comparison
      return;
    }
    if (!replica.comparing) {
      replica.comparing = true;
      replica.differences.renew(status.term(), replica.raft.members());
      new Run(replica, status.term(), onlyKnown).ask();
    }
  }

  /** Replies to a leader's request for a local replica's checksums. */
  void answer(ReplicaHealth replica, RepairMessage.Compare question) {
    int[] digests = {};
    long applied = 0;
    int next = 0;
    if (replica != null && question.block() < replica.blocks().blockCount()) {
      applied = replica.raft.applied();
      int count = Math.min(question.count(), replica.blocks().blockCount() - question.block());
      if ((question.id() & RepairMessage.Compare.READS_NEXT) != 0) {
        next = replica.blocks().nextMapped(question.block() + count);
      }
      digests = new int[count];
      for (int i = 0; i < count; i++) {
        digests[i] = replica.sectors().digest(question.block() + i);
      }
    }
    repairs.send(
        question.from(),
        new RepairMessage.Compared(
            question.chunk(),
            repairs.self(),
            question.id(),
            question.block(),
            applied,
            digests,
            next));
  }

  void onCompared(RepairMessage.Compared answer) {
    Run run = asked.get(answer.id());
    if (run != null) {
      run.onAnswer(answer);
    }
  }

  /** The only divergent voter, or 0 if there is none or this node is not the leader. */
  static int outlier(ReplicaHealth replica) {
    ReplicaStatus status = replica.raft.status();
    return status.serving()
        ? replica.differences.outlier(status.term(), replica.raft.members())
        : 0;
  }

  /** One comparison of a whole chunk, or of its known differences. */
  private final class Run {
    private final ReplicaHealth replica;
    private final long term;
    private final Membership members;
    private final boolean onlyKnown;

    /** If the chunk is empty here, the first request serves mainly to locate the members' data. */
    private final boolean empty;

    /** The members that have answered every request so far. */
    private final TreeSet<Integer> answering = new TreeSet<>();

    private final TreeMap<Integer, RepairMessage.Compared> answers = new TreeMap<>();
    private long id;
    private int block;
    private int retries;

    Run(ReplicaHealth replica, long term, boolean onlyKnown) {
      this.replica = replica;
      this.term = term;
      this.members = replica.raft.members();
      this.onlyKnown = onlyKnown;
      this.empty = replica.blocks().nextMapped(0) == replica.blocks().blockCount();
      for (int member : members.nodes()) {
        if (member != repairs.self()) {
          answering.add(member);
        }
      }
    }

    void ask() {
      if (onlyKnown) {
        block = replica.differences.next(block);
      }
      if (!current()) {
        replica.comparing = false;
        loop.schedule(RETRY_NANOS, () -> begin(replica, onlyKnown)); // with the new membership
        return;
      }
      if (answering.isEmpty() || block < 0 || count() <= 0) {
        end();
        return;
      }
      id = repairs.nextId() | RepairMessage.Compare.READS_NEXT;
      answers.clear();
      asked.put(id, this);
      for (int member : answering) {
        repairs.send(
            member, new RepairMessage.Compare(replica.chunk(), repairs.self(), id, block, count()));
      }
      long question = id;
      loop.schedule(REPLY_TIMEOUT_NANOS, () -> overdue(question));
    }

    private boolean current() {
      ReplicaStatus status = replica.raft.status();
      return repairs.tracks(replica)
          && status.serving()
          && status.term() == term
          && replica.raft.members().equals(members);
    }

    private int count() {
      return empty && block == 0
          ? 1
          : Math.min(RepairCodec.MAX_COMPARED, replica.blocks().blockCount() - block);
    }

    private void end() {
      replica.comparing = false;
      if (replica.differences.blocks() > 0 && !replica.comparesAgain) {
        replica.comparesAgain = true;
        loop.schedule(
            RECHECK_NANOS,
            () -> {
              replica.comparesAgain = false;
              begin(replica, true);
            });
      }
    }

    void onAnswer(RepairMessage.Compared answer) {
      if (!answering.contains(answer.from())) {
        return;
      }
      if (answer.block() == block && answer.digests().length == count()) {
        answers.put(answer.from(), answer);
      } else {
        answering.remove(answer.from()); // the member no longer has the replica
      }
      if (answers.size() == answering.size()) {
        answered();
      }
    }

    /** Continues with the members that have answered. The next pass asks the others again. */
    private void overdue(long question) {
      if (asked.get(question) == this) {
        answering.retainAll(answers.keySet());
        answered();
      }
    }

    private void answered() {
      asked.remove(id);
      boolean unknown = false;
      int count = count();
      for (int i = 0; i < count && current(); i++) {
        unknown |= !compare(i);
      }
      if (unknown && retries < MAX_RETRIES) {
        retries++;
        loop.schedule(RETRY_NANOS, this::ask);
        return;
      }
      retries = 0;
      block = nextToCompare(block + count);
      ask();
    }

    /** The first block from the given one on that some member has, or that differed before. */
    private int nextToCompare(int from) {
      int next = replica.blocks().nextMapped(from);
      for (RepairMessage.Compared answer : answers.values()) {
        next = Math.min(next, Math.max(from, answer.next()));
      }
      int known = replica.differences.next(from);
      return known < 0 ? next : Math.min(next, known);
    }

    /** Compares one block. Returns false if the result for some reply is inconclusive. */
    private boolean compare(int i) {
      int at = block + i;
      int own = replica.sectors().digest(at);
      Differences.Difference known = replica.differences.at(at);
      if (known == null && answers.values().stream().allMatch(one -> one.digests()[i] == own)) {
        return true;
      }
      TreeMap<Integer, Integer> digests = new TreeMap<>();
      digests.put(repairs.self(), own);
      TreeSet<Integer> differing = new TreeSet<>();
      if (known != null) {
        differing.addAll(known.members());
      }
      for (RepairMessage.Compared answer : answers.values()) {
        long low = Math.min(replica.raft.applied(), answer.applied());
        if (sameState(at, low)) {
          digests.put(answer.from(), answer.digests()[i]);
          if (answer.digests()[i] == own) {
            differing.remove(answer.from());
          } else if (differing.add(answer.from())) {
            repairs.markAffected(replica);
            logDifference(at, answer.from(), low);
          }
        }
      }
      boolean all = digests.size() == members.nodes().length;
      boolean asBefore = known != null && known.members().equals(differing);
      int before = asBefore ? known.outlier() : 0;
      replica.differences.put(at, differing, all ? Differences.outlier(members, digests) : before);
      return digests.size() == 1 + answers.size();
    }

    private boolean sameState(int at, long low) {
      return replica.raft.untouchedAbove(
          low, (long) at * DiskGeometry.BLOCK_BYTES, DiskGeometry.BLOCK_BYTES);
    }

    private void logDifference(int at, int member, long low) {
      LOG.error(
          "chunk {}: block {} of node {} differs from the leader's on node {} although both are"
              + " intact as of index {}; see `polarj ctl chunks` for the state of the repair",
          replica.chunk(),
          at,
          member,
          repairs.self(),
          low);
    }
  }
}
