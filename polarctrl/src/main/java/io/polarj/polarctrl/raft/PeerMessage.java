package io.polarj.polarctrl.raft;

import io.polarj.platform.net.Message;

/** The messages between the instances of the built-in store. */
sealed interface PeerMessage extends Message {
  /** The term of a probe that requests no lease. Raft's terms start at 1. */
  long NO_TERM = 0;

  /** Asks for the receiver's status, and for a grant of the lease of {@code term}. */
  record Probe(long group, long term, long sentNanos) implements PeerMessage {}

  record ProbeReply(Probe probe, boolean granted, PeerStatus status) implements PeerMessage {}

  /** The owner of {@code term} will never answer clients again. */
  record Release(long group, long term) implements PeerMessage {}

  /** Carries one of Ratis' requests to the member with exactly this ID. */
  record Call(long id, String member, RatisRpc.Method method, byte[] request)
      implements PeerMessage {}

  /** Carries Ratis' reply, unless {@code error} is set. */
  record CallReply(long id, String error, byte[] reply) implements PeerMessage {}
}
