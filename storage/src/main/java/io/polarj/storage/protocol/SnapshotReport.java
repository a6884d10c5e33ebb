package io.polarj.storage.protocol;

import java.util.List;
import java.util.Objects;

/**
 * A replica's snapshots, from which PolarCtrl can rebuild a lost database.
 *
 * @param newest the newest snapshot number that the replica knows
 * @param oldest the oldest readable snapshot, or 0; a chunk lacks the snapshots that predate it
 * @param restored the snapshot restored last; 0 if there is none, or while the entry for {@code
 *     newest} is not applied
 * @param live the readable snapshots; reported only by chunk 0, since all chunks have the same
 * @param origin the base, if the chunk is a clone
 * @param unnamed the members of {@code live} whose names the replica does not know
 * @param names some of the known names; successive reports rotate through them
 */
public record SnapshotReport(
    int newest,
    int oldest,
    int restored,
    List<Integer> live,
    CreateChunk.Origin origin,
    List<Integer> unnamed,
    List<SnapshotName> names) {
  public static final SnapshotReport NONE = newest(0);

  /** Names per report, which keeps heartbeats small. */
  public static final int MAX_NAMES = 8;

  public SnapshotReport {
    live = List.copyOf(live);
    unnamed = List.copyOf(unnamed);
    names = List.copyOf(names);
    Objects.requireNonNull(origin, "origin");
  }

  /** A report that carries only the newest number. */
  public static SnapshotReport newest(int number) {
    return new SnapshotReport(
        number, 0, 0, List.of(), CreateChunk.Origin.NONE, List.of(), List.of());
  }
}
