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
  STOPPED,
  /** Stopped, and purged when its retention ends. */
  DELETED,
  /** PolarCtrl is removing the volume, the snapshot that it came from, and then the record. */
  PURGING;

  /** Whether the volume holds a complete database. */
  public boolean hasDatabase() {
    return this == RUNNING || this == STOPPED || this == DELETED;
  }

  /** Whether a client may request that change. A database is purged only after its deletion. */
  public boolean mayBecome(InstanceState next) {
    return next == this
        || switch (this) {
          case ALLOCATING, PURGING -> next == PURGING;
          case CREATING -> next == RUNNING || next == PURGING;
          case RUNNING, STOPPED -> next.hasDatabase();
          case DELETED -> next.hasDatabase() || next == PURGING;
        };
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
