package io.polarj.polarctrl.view;

/** The liveness of a ChunkServer. */
public enum NodeState {
  UP,
  /** It has missed heartbeats, or its disk has failed. No repair starts yet. */
  SUSPECT,
  /** It has timed out or was declared lost. Its replicas are rebuilt elsewhere. */
  LOST
}
