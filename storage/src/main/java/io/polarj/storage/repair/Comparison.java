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
 * A leader compares its blocks' checksums with those of all members at once, {@link
 * RepairCodec#MOST_COMPARED} blocks at a time. The checksums come from the block tables, so this
 * reads nothing.
 *
 * <p>When do different checksums mean different states? A member's block holds the effect of every
 * entry that touches it up to what the member has applied, and perhaps of later ones, none above
 * the serving leader's last index. So if the leader's log has no entry that touches the block above
 * the lower of the two applied indices, both blocks are as of the same index and must be equal. If
 * it has one, or has trimmed those indices, nothing is known: the comparison is repeated a little
 * later.
 *
 * <p>A difference so found, with both blocks intact by their own tables, is no decay: a disk has
 * lost a write that it had confirmed, or a law is broken. Nothing is overwritten here. It is logged
 * and counted, with the member that alone differs from all others if there is one ({@link
 * Differences}), and looked at again every few seconds until the blocks are equal; PolarCtrl or an
 * operator has the replica made anew. One loop only.
 */
final class Comparison {
  private static final Logger LOG = LoggerFactory.getLogger(Comparison.class);
  private static final long ANSWER_NANOS = 1_000_000_000L;
  private static final long RETRY_NANOS = 200_000_000L;
  private static final long AGAIN_NANOS = 10_000_000_000L;
  private static final int MOST_RETRIES = 20;

  private final Repairs repairs;
  private final EventLoop loop;
  private final TreeMap<Long, Run> asked = new TreeMap<>();

  Comparison(Repairs repairs, EventLoop loop) {
    this.repairs = repairs;
    this.loop = loop;
  }

  /** Compares the whole chunk with every member, if this node leads it. */
  void begin(Patient patient) {
    begin(patient, false);
  }

  private void begin(Patient patient, boolean onlyKnown) {
    if (!repairs.cares(patient)) {
      return;
    }
    ReplicaStatus status = patient.raft.status();
    if (!status.serving()) {
      patient.differences.clear(); // what a former leader knew is the new one's to find
      return;
    }
    if (!patient.comparing) {
      patient.comparing = true;
      patient.differences.renew(status.term(), patient.raft.members());
      new Run(patient, status.term(), onlyKnown).ask();
    }
  }

  /** Answers a leader's question about a replica of this node. */
  void answer(Patient patient, RepairMessage.Compare question) {
    int[] digests = {};
    long applied = 0;
    if (patient != null && question.block() < patient.blocks().blockCount()) {
      applied = patient.raft.applied();
      int count = Math.min(question.count(), patient.blocks().blockCount() - question.block());
      digests = new int[count];
      for (int i = 0; i < count; i++) {
        digests[i] = patient.sectors().digest(question.block() + i);
      }
    }
    repairs.send(
        question.from(),
        new RepairMessage.Compared(
            question.chunk(), repairs.self(), question.id(), question.block(), applied, digests));
  }

  void onCompared(RepairMessage.Compared answer) {
    Run run = asked.get(answer.id());
    if (run != null) {
      run.onAnswer(answer);
    }
  }

  /** The voter that alone differs from all others, as this node knows while it leads; or 0. */
  static int odd(Patient patient) {
    ReplicaStatus status = patient.raft.status();
    return status.serving() ? patient.differences.odd(status.term(), patient.raft.members()) : 0;
  }

  /** One comparison of a chunk, or of what is known to differ in it. */
  private final class Run {
    private final Patient patient;
    private final long term;
    private final Membership members;
    private final boolean onlyKnown;

    /** Members that have answered so far. */
    private final TreeSet<Integer> answering = new TreeSet<>();

    private final TreeMap<Integer, RepairMessage.Compared> answers = new TreeMap<>();
    private long id;
    private int block;
    private int retries;

    Run(Patient patient, long term, boolean onlyKnown) {
      this.patient = patient;
      this.term = term;
      this.members = patient.raft.members();
      this.onlyKnown = onlyKnown;
      for (int member : members.nodes()) {
        if (member != repairs.self()) {
          answering.add(member);
        }
      }
    }

    void ask() {
      if (onlyKnown) {
        block = patient.differences.next(block);
      }
      if (!current()) {
        patient.comparing = false;
        loop.schedule(RETRY_NANOS, () -> begin(patient, onlyKnown)); // with those that it is now
        return;
      }
      if (answering.isEmpty() || block < 0 || count() <= 0) {
        end();
        return;
      }
      id = repairs.nextId();
      answers.clear();
      asked.put(id, this);
      for (int member : answering) {
        repairs.send(
            member,
            new RepairMessage.Compare(
                patient.chunk(), repairs.self(), id, block, RepairCodec.MOST_COMPARED));
      }
      long question = id;
      loop.schedule(ANSWER_NANOS, () -> overdue(question));
    }

    private boolean current() {
      ReplicaStatus status = patient.raft.status();
      return repairs.cares(patient)
          && status.serving()
          && status.term() == term
          && patient.raft.members().equals(members);
    }

    private int count() {
      return Math.min(RepairCodec.MOST_COMPARED, patient.blocks().blockCount() - block);
    }

    private void end() {
      patient.comparing = false;
      if (patient.differences.blocks() > 0 && !patient.comparesAgain) {
        patient.comparesAgain = true;
        loop.schedule(
            AGAIN_NANOS,
            () -> {
              patient.comparesAgain = false;
              begin(patient, true);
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
        answering.remove(answer.from()); // it has no such replica now
      }
      if (answers.size() == answering.size()) {
        answered();
      }
    }

    /** Goes on with those that answer; the next pass asks the others again. */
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
      if (unknown && retries < MOST_RETRIES) {
        retries++;
        loop.schedule(RETRY_NANOS, this::ask);
        return;
      }
      retries = 0;
      block += count;
      ask();
    }

    /** False when not all can be said now that those who answer could tell. */
    private boolean compare(int i) {
      int at = block + i;
      int own = patient.sectors().digest(at);
      Differences.Difference known = patient.differences.at(at);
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
        long low = Math.min(patient.raft.applied(), answer.applied());
        if (sameState(at, low)) {
          digests.put(answer.from(), answer.digests()[i]);
          if (answer.digests()[i] == own) {
            differing.remove(answer.from());
          } else if (differing.add(answer.from())) {
            tell(at, answer.from(), low);
          }
        }
      }
      boolean all = digests.size() == members.nodes().length;
      boolean asBefore = known != null && known.members().equals(differing);
      int before = asBefore ? known.odd() : 0;
      patient.differences.put(at, differing, all ? Differences.odd(members, digests) : before);
      return digests.size() == 1 + answers.size();
    }

    private boolean sameState(int at, long low) {
      return patient.raft.untouchedAbove(
          low, (long) at * DiskGeometry.BLOCK_BYTES, DiskGeometry.BLOCK_BYTES);
    }

    private void tell(int at, int member, long low) {
      LOG.error(
          "chunk {}: block {} of node {} differs from the leader's on node {} although both are"
              + " intact as of index {}; `polarj ctl chunks` says what is done about it",
          patient.chunk(),
          at,
          member,
          repairs.self(),
          low);
    }
  }
}
