package io.polarj.polarctrl.topology;

import io.polarj.platform.net.Address;

/**
 * A database node in the stored topology.
 *
 * @param incarnation identifies one run of the node; 0 before its first heartbeat
 * @param sqlAddress the client address that currently leads to this node
 * @param replicationAddress where replicas attach while this node is the primary
 */
public record Member(
    String name,
    Phase phase,
    long incarnation,
    long pid,
    Address sqlAddress,
    Address replicationAddress) {
  /** The life cycle of a member. The names are stored. */
  public enum Phase {
    /** An operator has added the node, and the supervisor has yet to start it. */
    REQUESTED,
    RUNNING,
    /** The supervisor has seen the process exit. */
    EXITED,
    /** An operator has removed the node, and the supervisor has yet to stop it. */
    REMOVING
  }

  static Member requested(String name) {
    Address none = new Address("", 0);
    return new Member(name, Phase.REQUESTED, 0, 0, none, none);
  }

  /** Whether a process of this member may exist, and so may hold a lease. */
  public boolean mayBeAlive() {
    return phase == Phase.RUNNING || phase == Phase.REMOVING;
  }

  Member in(Phase next) {
    return new Member(name, next, incarnation, pid, sqlAddress, replicationAddress);
  }

  Member at(Address address) {
    return new Member(name, phase, incarnation, pid, address, replicationAddress);
  }
}
