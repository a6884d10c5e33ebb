package io.polarj.storage.raft.replica;

import io.polarj.storage.raft.Outcome;
import io.polarj.storage.raft.ReplyCallback;
import io.polarj.storage.raft.log.Membership;

/**
 * A request to change the membership or to transfer leadership. It is answered once.
 *
 * <p>Both are planned elections. The leader stops accepting writes and waits until all entries are
 * committed. Then a new term begins, led by itself with the new membership or by the successor.
 */
final class Reconfiguration {
  static final long ANY_BASIS = -1;

  private final Membership members;
  private final long basis;
  private final int successor;
  private final ReplyCallback done;
  private boolean ended;

  private Reconfiguration(Membership members, long basis, int successor, ReplyCallback done) {
    this.members = members;
    this.basis = basis;
    this.successor = successor;
    this.done = done;
  }

  /**
   * Creates a membership change.
   *
   * @param basis the number of the membership that the caller saw
   */
  static Reconfiguration of(Membership members, long basis, ReplyCallback done) {
    return new Reconfiguration(members, basis, 0, done);
  }

  static Reconfiguration transfer(int successor, ReplyCallback done) {
    return new Reconfiguration(null, ANY_BASIS, successor, done);
  }

  /** Null when only the leader changes. */
  Membership members() {
    return members;
  }

  /** 0 when only the members change. */
  int successor() {
    return successor;
  }

  boolean basedOn(Membership current) {
    return basis == ANY_BASIS || basis == current.number();
  }

  void end(Outcome outcome) {
    if (!ended) {
      ended = true;
      done.completed(outcome);
    }
  }
}
