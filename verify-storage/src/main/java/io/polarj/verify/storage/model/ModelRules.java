package io.polarj.verify.storage.model;

import static io.polarj.verify.storage.model.ModelState.REPLICAS;
import static io.polarj.verify.storage.model.ModelState.mask;
import static io.polarj.verify.storage.model.ModelState.name;

import java.util.function.Supplier;

/**
 * The steps common to both rule sets: propose, acknowledge, commit, notify and apply. Terms number
 * the elections, which are totally ordered because any two majorities intersect.
 *
 * <p>A message is sent, received and answered in one step. This omits only reordering, which the
 * free interleaving of steps restores, and messages from older terms, which a replica rejects once
 * it has promised a newer one.
 */
abstract sealed class ModelRules permits PublishedRules, CorrectedRules {
  static final int INDICES = 2;

  /** Receives every step that is enabled in a state. */
  interface Sink {
    /** {@code violation} is null unless the step violates an invariant. */
    void step(ModelState after, Supplier<String> what, String violation);
  }

  private final int terms;
  private final ModelState after = new ModelState();
  private ModelState before;
  private Sink sink;

  ModelRules(int terms) {
    if (terms < 1 || terms > 3) {
      throw new IllegalArgumentException("the model supports 1 to 3 terms, not " + terms);
    }
    this.terms = terms;
  }

  final void successors(ModelState state, Sink to) {
    before = state;
    sink = to;
    for (int r = 0; r < REPLICAS; r++) {
      for (int other = 0; other < REPLICAS; other++) {
        if (other != r) {
          elect(r, other);
          between(r, other);
          for (int index = 1; index <= INDICES; index++) {
            replicate(r, other, index);
            notifyCommit(r, other, index);
          }
        }
      }
      alone(r);
      for (int index = 1; index <= INDICES; index++) {
        commit(r, index);
        applyStep(r, index);
      }
      propose(r);
    }
  }

  // ---- hooks for the rule sets

  abstract boolean mayVote(long candidate, long voter);

  /** Emits the local steps of an elected replica: merging, advancing the phase, becoming leader. */
  abstract void alone(int leader);

  /** Emits the steps between a merging replica and a follower. */
  abstract void between(int leader, int follower);

  abstract boolean replicates(int leader, int index);

  abstract boolean takes(long leader, long follower);

  /** Updates a follower on its first contact with a newer leader. */
  abstract void joins(ModelState state, int leader, int follower);

  abstract int nextIndex(long leader);

  abstract boolean mayNotifyCommit(long leader, long follower, long slot);

  /** Returns whether the unapplied index 1 blocks applying index 2. */
  abstract boolean blocked(long word);

  // ---- access for the rule sets

  final ModelState before() {
    return before;
  }

  /** Returns a mutable copy of the current state. */
  final ModelState begin() {
    after.set(before);
    return after;
  }

  final void emit(Supplier<String> what) {
    sink.step(after, what, null);
  }

  // ---- common steps

  private void elect(int candidate, int voter) {
    long own = before.words[candidate];
    long other = before.words[voter];
    int term = Math.max(ReplicaWord.term(own), ReplicaWord.term(other)) + 1;
    if (term > terms || !mayVote(own, other)) {
      return;
    }
    ModelState next = begin();
    next.words[candidate] = ReplicaWord.elected(own, term, mask(candidate, voter));
    next.words[voter] = ReplicaWord.promised(other, term);
    emit(() -> name(candidate) + " is elected for term " + term + " by " + name(voter));
  }

  private void propose(int leader) {
    long word = before.words[leader];
    int index = ReplicaWord.role(word) == ReplicaWord.LEADER ? nextIndex(word) : INDICES + 1;
    if (index > INDICES) {
      return;
    }
    int term = ReplicaWord.term(word);
    boolean sees = index > ReplicaWord.start(word);
    int behind = sees ? ReplicaWord.kind(before.slot(leader, index - 1)) : ReplicaWord.NONE;
    for (int kind = ReplicaWord.WRITE_X; kind <= ReplicaWord.WRITE_Y; kind++) {
      long slot = ReplicaWord.newSlot(kind, term, term, behind);
      begin().setSlot(leader, index, slot);
      emit(() -> name(leader) + " logs index " + index + " = " + ModelState.describe(slot));
    }
  }

  private void replicate(int leader, int follower, int index) {
    long word = before.words[leader];
    long slot = before.slot(leader, index);
    long other = before.words[follower];
    int bit = mask(leader, follower);
    if (!replicates(leader, index)
        || ReplicaWord.kind(slot) == ReplicaWord.NONE
        || ReplicaWord.term(other) > ReplicaWord.term(word)
        || (ReplicaWord.acks(slot) & bit) != 0
        || !takes(word, other)) {
      return;
    }
    ModelState next = begin();
    joins(next, leader, follower);
    long held = next.slot(follower, index);
    if (!ReplicaWord.same(held, slot)) {
      if (ReplicaWord.committed(held)) {
        return;
      }
      next.setSlot(follower, index, ReplicaWord.entry(slot));
    } else if (ReplicaWord.committed(slot)) {
      return; // no change for either replica
    }
    if (!ReplicaWord.committed(slot)) {
      next.setSlot(leader, index, ReplicaWord.acknowledged(slot, bit));
    }
    emit(() -> name(leader) + " stores index " + index + " on " + name(follower));
  }

  private void commit(int leader, int index) {
    long slot = before.slot(leader, index);
    if (ReplicaWord.acks(slot) == 0 || !replicates(leader, index)) {
      return;
    }
    begin().setSlot(leader, index, ReplicaWord.commit(slot));
    emit(() -> name(leader) + " commits index " + index);
  }

  private void notifyCommit(int leader, int follower, int index) {
    long word = before.words[leader];
    long other = before.words[follower];
    long slot = before.slot(leader, index);
    long held = before.slot(follower, index);
    if (!replicates(leader, index)
        || !ReplicaWord.committed(slot)
        || ReplicaWord.committed(held)
        || !ReplicaWord.same(slot, held)
        || ReplicaWord.term(other) > ReplicaWord.term(word)
        || !mayNotifyCommit(word, other, slot)) {
      return;
    }
    ModelState next = begin();
    joins(next, leader, follower);
    next.setSlot(follower, index, ReplicaWord.commit(held));
    emit(() -> name(leader) + " tells " + name(follower) + " that " + index + " is committed");
  }

  private void applyStep(int replica, int index) {
    long word = before.words[replica];
    long slot = before.slot(replica, index);
    if (!ReplicaWord.committed(slot) || ReplicaWord.applied(slot)) {
      return;
    }
    boolean earlierWaits = index == 2 && !ReplicaWord.applied(before.slot(replica, 1));
    if (earlierWaits && ReplicaWord.kind(slot) != ReplicaWord.NOOP && blocked(word)) {
      return;
    }
    begin().setSlot(replica, index, ReplicaWord.apply(slot));
    sink.step(
        after,
        () -> name(replica) + " applies index " + index + " = " + ModelState.describe(slot),
        violation(replica, index, slot));
  }

  private String violation(int replica, int index, long slot) {
    long later = before.slot(replica, 2);
    if (index == 1
        && ReplicaWord.applied(later)
        && ReplicaWord.overlap(ReplicaWord.kind(slot), ReplicaWord.kind(later))) {
      return "stale overwrite: an entry is applied over a later one";
    }
    for (int other = 0; other < REPLICAS; other++) {
      long theirs = before.slot(other, index);
      if (ReplicaWord.applied(theirs) && !ReplicaWord.same(theirs, slot)) {
        return "disagreement: two values of index " + index + " are applied";
      }
    }
    return null;
  }
}
