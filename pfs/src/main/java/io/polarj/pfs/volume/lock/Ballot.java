package io.polarj.pfs.volume.lock;

/**
 * One host's ballot of Disk Paxos (Gafni and Lamport) for one term. Sans-I/O and immutable.
 *
 * <p>INV-LOCK-1: {@link #read} is given the other blocks as read after {@link #block} became
 * durable. Of any two hosts, at least one therefore sees the other.
 *
 * <p>In phase one, the host writes its ballot. If no block has a higher one, it proposes the value
 * of the highest accepted ballot, or itself if there is none. In phase two it writes that value. If
 * there is still no higher ballot, the value is chosen.
 */
record Ballot(LockBlock block, boolean accepting, LockOwner candidate) {
  /** The result of reading the other blocks. */
  sealed interface Outcome {}

  /** Write the next ballot's block, and read again. */
  record Continue(Ballot next) implements Outcome {}

  /** Another host has promised this higher ballot. Retry above it. */
  record Preempted(long ballot) implements Outcome {}

  /** Some block shows that the term is already decided. */
  record Over() implements Outcome {}

  /** The term's owner is decided. */
  record Chosen(LockOwner owner) implements Outcome {}

  /** Different hosts never use the same ballot number. */
  static long numberAbove(long ballot, int slot) {
    return (ballot / LockArea.SLOTS + 1) * LockArea.SLOTS + slot - 1;
  }

  /** Starts from the host's current block, keeping any value that it accepted in this term. */
  static Ballot begin(LockBlock mine, long term, long number, LockOwner candidate) {
    boolean same = mine.vote().term() == term;
    if (mine.vote().term() > term || (same && mine.vote().ballot() >= number)) {
      throw new IllegalArgumentException(
          "ballot " + number + " of term " + term + " after " + mine);
    }
    long accepted = same ? mine.vote().accepted() : 0;
    LockOwner value = same ? mine.vote().value() : LockOwner.NONE;
    return new Ballot(mine.voting(term, number, accepted, value), false, candidate);
  }

  /** The same ballot with its block as it was written. */
  Ballot as(LockBlock written) {
    return new Ballot(written, accepting, candidate);
  }

  /** Evaluates the blocks of all other hosts. */
  Outcome read(Iterable<LockBlock> others) {
    long accepted = block.vote().accepted();
    LockOwner value = block.vote().value();
    for (LockBlock other : others) {
      if (other.decision().term() >= block.vote().term()
          || other.vote().term() > block.vote().term()) {
        return new Over();
      }
      if (other.vote().term() == block.vote().term()) {
        if (other.vote().ballot() > block.vote().ballot()) {
          return new Preempted(other.vote().ballot());
        }
        if (other.vote().accepted() > accepted) {
          accepted = other.vote().accepted();
          value = other.vote().value();
        }
      }
    }
    if (accepting) {
      return new Chosen(block.vote().value());
    }
    LockOwner proposed = accepted > 0 ? value : candidate;
    return new Continue(
        new Ballot(
            block.voting(
                block.vote().term(), block.vote().ballot(), block.vote().ballot(), proposed),
            true,
            candidate));
  }
}
