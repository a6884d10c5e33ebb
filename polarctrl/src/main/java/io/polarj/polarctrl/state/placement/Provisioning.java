package io.polarj.polarctrl.state.placement;

import java.util.Collection;
import java.util.Comparator;

/**
 * The space that volumes would need on a disk if all their chunks were full. Chunks are thinly
 * provisioned, so this may exceed the disk's size.
 */
public record Provisioning(int node, long provisionedBytes, long diskBytes) {
  private static final Provisioning NONE = new Provisioning(0, 0, 0);

  /** The provisioning of the most overcommitted disk. */
  public static Provisioning worst(Collection<Placement.Candidate> disks) {
    return disks.stream()
        .max(Comparator.comparingDouble(Placement.Candidate::load))
        .map(disk -> new Provisioning(disk.node(), disk.provisioned(), disk.totalBytes()))
        .orElse(NONE);
  }

  double factor() {
    return (double) provisionedBytes / Math.max(1, diskBytes);
  }

  /** The warning for the caller that created or grew the volume, or an empty string. */
  public String warning(String volume, long volumeBytes) {
    return provisionedBytes <= diskBytes
        ? ""
        : "volume "
            + volume
            + " may grow to "
            + size(volumeBytes)
            + ", and then "
            + this
            + ": add ChunkServers before it is full";
  }

  private static String size(long bytes) {
    return bytes >= 10L << 30 ? (bytes >> 30) + " GiB" : (bytes >> 20) + " MiB";
  }

  @Override
  public String toString() {
    return "volumes may need "
        + size(provisionedBytes)
        + " of ChunkServer "
        + node
        + ", whose disk has "
        + size(diskBytes);
  }
}
