package io.polarj.polarctrl.instance;

import java.util.Locale;
import org.jspecify.annotations.NullMarked;

/** The life cycle of an instance. The names are stored. */
@NullMarked
public enum InstanceState {
  /** PolarCtrl is creating or cloning the volume. */
  ALLOCATING,
  /** The creating command is putting a database on the volume. No node has run yet. */
  CREATING,
  RUNNING,
  /** The nodes are idle and still run, but the hosts hold new clients back. */
  QUIESCING,
  /** The hosts stop the nodes, and keep the ports open. */
  SLEEPING,
  STOPPED,
  /** Stopped, and purged when its retention ends. */
  DELETED,
  /** PolarCtrl is removing the volume, the snapshot that it came from, and then the record. */
  PURGING;

  /** Whether the volume holds a complete database. */
  public boolean hasDatabase() {
    return isStarted() || this == STOPPED || this == DELETED;
  }

  /** Whether its ports take clients. */
  public boolean isStarted() {
    return this == RUNNING || holdsClients();
  }

  /** Whether a client must wake it first. Only PolarCtrl enters these states. */
  public boolean holdsClients() {
    return this == QUIESCING || this == SLEEPING;
  }

  /** Whether a client may request that change. A database is purged only after its deletion. */
  public boolean mayBecome(InstanceState next) {
    return next == this
        || switch (this) {
          case ALLOCATING, PURGING -> next == PURGING;
          case CREATING -> next == RUNNING || next == PURGING;
          case RUNNING, QUIESCING, SLEEPING, STOPPED -> next.hasDatabase() && !next.holdsClients();
          case DELETED -> STOPPED.mayBecome(next) || next == PURGING;
        };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
