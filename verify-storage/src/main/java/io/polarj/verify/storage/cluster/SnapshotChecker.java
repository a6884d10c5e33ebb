package io.polarj.verify.storage.cluster;

import io.polarj.verify.storage.history.Operation;
import io.polarj.verify.storage.history.Violation;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/**
 * Checks that a snapshot is a crash-consistent cut of the write history.
 *
 * <p>If it contains a write, it must contain every write that was acknowledged before the same or a
 * later writer issued that one. It must also contain every write acknowledged before it was
 * requested, and none issued after it was ready.
 *
 * <p>A write is known to be absent only if the sector shows a write that completed before it began,
 * because concurrent writes to a sector may apply in any order.
 */
final class SnapshotChecker {
  private final TreeMap<Integer, List<Operation>> writes = new TreeMap<>();

  SnapshotChecker(List<Operation> history) {
    for (Operation operation : history) {
      if (operation.write) {
        writes.computeIfAbsent(operation.block, sector -> new ArrayList<>()).add(operation);
      }
    }
  }

  void check(SnapshotDriver.Cut cut) {
    List<Operation> in = new ArrayList<>();
    for (int sector = 0; sector < cut.values.length; sector++) {
      if (cut.values[sector] == 0) {
        continue; // never written, or discarded
      }
      Operation shown = find(sector, cut.values[sector]);
      if (shown == null) {
        throw broken(cut, "sector " + sector + " has a value that was never written");
      }
      if (shown.invokedNanos > cut.readyNanos) {
        throw broken(cut, "it shows " + shown + ", issued after it was ready");
      }
      in.add(shown);
    }
    for (int sector = 0; sector < cut.values.length; sector++) {
      Operation shown =
          cut.values[sector] == 0 ? lastDiscard(cut, sector) : find(sector, cut.values[sector]);
      for (Operation write : writes.getOrDefault(sector, List.of())) {
        if (write.known() && isLater(write, shown)) {
          checkAbsent(cut, write, in);
        }
      }
    }
  }

  /** Checks a write that is known to be absent from the snapshot. */
  private static void checkAbsent(SnapshotDriver.Cut cut, Operation absent, List<Operation> in) {
    if (absent.returnedNanos < cut.askedNanos) {
      throw broken(
          cut,
          "it lacks "
              + absent
              + " of sector "
              + absent.block
              + ", acknowledged before the snapshot was requested at "
              + cut.askedNanos / 1000);
    }
    for (Operation present : in) {
      boolean knew = writer(present) == writer(absent) || present.epoch > absent.epoch;
      if (knew && absent.returnedNanos < present.invokedNanos) {
        throw broken(
            cut,
            "it shows %s of sector %d and lacks %s of sector %d, acknowledged before that was issued"
                .formatted(present, present.block, absent, absent.block));
      }
    }
  }

  private static boolean isLater(Operation write, Operation shown) {
    return shown == null || shown.returnedNanos < write.invokedNanos;
  }

  private Operation find(int sector, long value) {
    for (Operation write : writes.getOrDefault(sector, List.of())) {
      if (write.value == value) {
        return write;
      }
    }
    return null;
  }

  /** Returns the last discard to complete among those that the snapshot may contain. */
  private Operation lastDiscard(SnapshotDriver.Cut cut, int sector) {
    return writes.getOrDefault(sector, List.of()).stream()
        .filter(write -> write.value == 0 && write.invokedNanos <= cut.readyNanos)
        .max(Comparator.comparingLong(write -> write.returnedNanos))
        .orElse(null);
  }

  private static long writer(Operation write) {
    return write.value >>> 32;
  }

  private static Violation broken(SnapshotDriver.Cut cut, String how) {
    return new Violation("a snapshot is a consistent cut", "snapshot " + cut.number + ": " + how);
  }
}
