package io.polarj.polarctrl.view;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * A volume, with the number of its chunks in each state.
 *
 * @param parent the volume that it was cloned from, or empty
 * @param attached the replicas that still read the parent's blocks
 * @param pendingReplicas the replicas to create before it reaches its target size
 * @param delayReason what delays their creation, or empty
 * @param warning about an overcommitted disk, or empty
 */
public record VolumeView(
    long id,
    String name,
    long sizeBytes,
    long targetBytes,
    long chunkBytes,
    int replicas,
    long epoch,
    String writer,
    int chunks,
    int healthy,
    int degraded,
    int underReplicated,
    int unavailable,
    long allocatedBytes,
    String parent,
    int parentSnapshot,
    int attached,
    int pendingReplicas,
    String delayReason,
    String warning,
    IoView io) {
  /** The earlier name of {@link #pendingReplicas}. */
  @JsonProperty
  public int toMake() {
    return pendingReplicas;
  }

  /** The earlier name of {@link #delayReason}. */
  @JsonProperty
  public String trouble() {
    return delayReason;
  }
}
