package io.polarj.verify.storage.paxos;

/** What happens to the writes in flight when their host dies. */
enum WriteOutcome {
  WHOLE,
  IN_PART,
  LOST,
  /** One of the other outcomes, chosen at random for each write. */
  DRAWN
}
