package io.polarj.storage.raft.log;

import io.polarj.platform.net.MalformedMessageException;
import io.polarj.platform.net.MessageReader;
import io.polarj.platform.net.MessageWriter;
import io.polarj.storage.protocol.StorageLimits;
import java.util.ArrayList;
import java.util.List;

/**
 * The volume snapshots of a chunk as of some log entry. Writes after snapshot {@code newest} belong
 * to era {@code newest + 1}, and snapshot s contains the writes up to era s. Snapshot numbers are
 * never reused.
 *
 * @param newest the highest number taken, deleted or not; 0 before the first
 * @param live the snapshots that are not deleted, ascending
 * @param restored the snapshot that was restored last, or 0
 */
public record SnapshotSet(int newest, List<Integer> live, int restored) {
  public static final SnapshotSet NONE = new SnapshotSet(0, List.of(), 0);

  /** The maximum number of live snapshots per chunk. */
  public static final int MAX_LIVE = StorageLimits.MAX_SNAPSHOTS;

  public SnapshotSet {
    live = List.copyOf(live);
    int before = 0;
    for (int number : live) {
      if (number <= before || number > newest) {
        throw new IllegalArgumentException("snapshots " + live + " up to " + newest);
      }
      before = number;
    }
  }

  /** The era of new writes. */
  public int era() {
    return newest + 1;
  }

  public boolean has(int number) {
    return live.contains(number);
  }

  /** Adds a new snapshot. Has no effect if this or a later number was taken before. */
  SnapshotSet taken(int number) {
    if (number <= newest) {
      return this;
    }
    List<Integer> more = new ArrayList<>(live);
    more.add(number);
    return new SnapshotSet(number, more, restored);
  }

  /** Adds back a deleted snapshot, for a restore that must be reapplied. */
  public SnapshotSet withDeleted(int number) {
    if (number > newest || has(number)) {
      return this;
    }
    List<Integer> more = new ArrayList<>(live);
    more.add(number);
    more.sort(null);
    return new SnapshotSet(newest, more, restored);
  }

  SnapshotSet without(int number) {
    List<Integer> less = new ArrayList<>(live);
    less.remove(Integer.valueOf(number));
    return new SnapshotSet(Math.max(newest, number), less, restored);
  }

  /**
   * Returns the set after the entry. Any entry of a later era implies that the snapshot was taken,
   * because an election may lose the SNAPSHOT entry and keep later ones. A restore also begins an
   * era, but takes no snapshot of the previous one.
   */
  public SnapshotSet after(EntryHeader entry) {
    int before = entry.era() - 1;
    return switch (entry.kind()) {
      case DELETE_SNAPSHOT -> taken(before).without(entry.snapshot());
      case RESTORE -> before <= newest ? this : new SnapshotSet(before, live, entry.snapshot());
      default -> taken(before);
    };
  }

  /** Whether a live snapshot lies in [from, below). */
  public boolean anyIn(int from, int below) {
    return oneIn(from, below) > 0;
  }

  /** The lowest live snapshot in [from, below), or 0. */
  public int oneIn(int from, int below) {
    for (int number : live) {
      if (number >= from) {
        return number < below ? number : 0;
      }
    }
    return 0;
  }

  void encode(MessageWriter out) {
    out.putInt(newest).putInt(live.size());
    live.forEach(out::putInt);
    out.putInt(restored);
  }

  /**
   * Decodes the result of {@link #encode}.
   *
   * @param hasRestored false for the older format, which ends after the live snapshots
   */
  static SnapshotSet decode(MessageReader in, boolean hasRestored) {
    int newest = in.getInt();
    int count = in.getCount(Integer.BYTES);
    List<Integer> live = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      live.add(in.getInt());
    }
    try {
      return new SnapshotSet(newest, live, hasRestored ? in.getInt() : 0);
    } catch (IllegalArgumentException bad) {
      throw new MalformedMessageException(bad.getMessage());
    }
  }
}
