package io.polarj.pfs.volume.lock;

/**
 * A host as the lock knows it: its slot in the Paxos file, and one acquisition attempt. The
 * incarnation is random, so that a restarted host is not mistaken for its previous run.
 */
public record LockOwner(int slot, long incarnation) {
  static final LockOwner NONE = new LockOwner(0, 0);
}
