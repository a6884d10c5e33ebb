package io.polarj.polarctrl.view;

/** How well a chunk is protected, best first. */
public enum ChunkState {
  HEALTHY,
  /** A replica is behind, or its node has missed heartbeats. No repair starts yet. */
  DEGRADED,
  /** Replicas are lost and need to be rebuilt. */
  UNDER_REPLICATED,
  /** No majority of its replicas is available, so it can be neither written nor repaired. */
  UNAVAILABLE,
  /** Its first replicas are being created. */
  CREATING
}
