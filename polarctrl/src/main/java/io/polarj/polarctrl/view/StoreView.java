package io.polarj.polarctrl.view;

import java.util.List;

/**
 * Where PolarCtrl keeps its state, as one instance sees it.
 *
 * @param active whether the reporting instance answers clients
 * @param instances empty unless several hosts run PolarCtrl
 */
public record StoreView(Kind kind, boolean active, List<Instance> instances) {
  /** The kinds of store. */
  public enum Kind {
    /** H2 or a database server. */
    DATABASE,
    BUILT_IN
  }

  /** An instance's part in the built-in store. */
  public enum State {
    LEADER,
    FOLLOWER,
    /** It runs, but has no vote yet. */
    JOINING,
    EMPTY,
    FAILED,
    UNREACHABLE
  }

  /**
   * One PolarCtrl host.
   *
   * @param member whether the host counts towards the store's majority
   * @param appliedIndex the last log entry that it has applied, or -1
   */
  public record Instance(
      String host, boolean member, State state, long appliedIndex, String message) {
    /** Whether it takes part in the replication. */
    public boolean replicating() {
      return state == State.LEADER || state == State.FOLLOWER;
    }
  }

  public StoreView {
    instances = List.copyOf(instances);
  }
}
