package io.polarj.polarctrl.view;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Where the chunks' replicas are, and which of them work. It shows which losses the chunks can
 * survive, and what those without a majority need.
 *
 * @param reportsDue whether a ChunkServer has had no time to report, so that its replicas only seem
 *     to be missing
 * @param incompleteVolumes the IDs of the volumes that the store does not know, and that have a
 *     chunk with fewer than half of its replicas
 */
@NullMarked
public record RedundancyView(boolean reportsDue, List<Group> groups, List<Long> incompleteVolumes) {
  /**
   * The state that several chunks share. The lists have the numbers of ChunkServers, in order.
   *
   * @param wanted the number of replicas that each chunk should have
   * @param lost the voters that PolarCtrl no longer waits for
   */
  public record Replicas(
      int wanted, List<Integer> voters, List<Integer> healthy, List<Integer> lost) {}

  /** The chunks whose replicas are in one state. */
  public record Group(String firstChunk, int chunks, Replicas replicas) {}

  public RedundancyView {
    groups = List.copyOf(groups);
    incompleteVolumes = List.copyOf(incompleteVolumes);
  }
}
