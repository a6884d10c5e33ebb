package io.polarj.polarctrl.topology;

/** The commands that change a topology. */
public enum TopologyAction {
  /** Hands over to the node, or to the best replica if the name is empty. Guard: the term. */
  SWITCHOVER,
  /** Asks the supervisor to start the node. */
  ADD,
  /** Asks the supervisor to stop the node. */
  REMOVE,
  /** The supervisor has stopped the node permanently. */
  FORGET,
  /** The supervisor has seen the node's process exit. Guard: the pid. */
  EXITED,
  /** The supervisor is starting the cluster, and no node is running. Guard: the term. */
  RESET
}
