package io.polarj.backup.archive;

import io.polarj.backup.repository.Repository;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;

/**
 * How far a target reaches, and the evidence that it should reach further.
 *
 * @param recorded what the {@link ClusterRecord} had about the target before it was listed
 */
@NullMarked
public record Reach(Inventory inventory, List<ClusterRecord.Entry> recorded) {
  public static Reach read(Repository target, ClusterRecord cluster, Consumer<String> output)
      throws IOException {
    List<ClusterRecord.Entry> recorded = cluster.entriesOf(target, output);
    return new Reach(new Inventory(target), recorded);
  }

  /** Whether the cluster wrote to another location, of which this target is a copy. */
  public boolean isCopy() {
    return !recorded.isEmpty()
        && recorded.stream()
            .noneMatch(entry -> entry.location().equals(inventory.repository().location()));
  }

  /** One message for each recorded backup or archive that the target does not reach. */
  public List<String> shortfalls() {
    return recorded.stream()
        .filter(entry -> !entry.isIn(inventory))
        .map(entry -> "the target ends early: the cluster " + entry.describe())
        .sorted()
        .toList();
  }

  /** The report on a target in which a verification has found no damage. */
  public List<String> describeVerified() throws IOException {
    List<String> lines = new ArrayList<>();
    if (inventory.hasCatalog()) {
      inventory.backups().forEach(backup -> lines.add("backup " + backup.id() + " is intact"));
    } else {
      inventory.backups().forEach(backup -> lines.add("backup " + backup.id() + " is undamaged"));
      lines.add("the objects that are present are undamaged");
    }
    lines.addAll(describe(inventory.leaves().getLast()));
    shortfalls().forEach(shortfall -> lines.add("warning: " + shortfall));
    return lines;
  }

  /** States where a history ends, and whether that is known to be its true end. */
  public List<String> describe(TimelineHead history) throws IOException {
    List<String> lines = new ArrayList<>();
    boolean archived =
        inventory.archives().stream().anyMatch(head -> head.includes(history))
            || inventory.backupsOf(history).stream()
                .allMatch(backup -> backup.endLsn() < history.endLsn());
    lines.add(
        "the target reaches %s (LSN %d), %s"
            .formatted(
                Instant.ofEpochMilli(history.endMillis()),
                history.endLsn(),
                archived ? "where its redo archive ends" : "and has no redo after that backup"));
    if (recorded.isEmpty()) {
      lines.add(
          "note: --data has no record of this target, so check that time: an older copy of a target lacks the later commits");
    } else if (shortfalls().isEmpty()) {
      lines.add("that includes everything that the cluster has recorded for this target");
    }
    if (!inventory.hasCatalog()) {
      lines.add(
          "warning: the target has no complete catalog, so whether it is complete cannot be known: a backup or a timeline may be missing. It was written by a release up to 0.4, or is an incomplete copy");
    }
    if (inventory.hasRedoPastHead(history)) {
      lines.add(
          "warning: the target has redo past the recorded end of timeline %s, so more may be missing. The primary or a copy was interrupted"
              .formatted(history.name()));
    }
    return lines;
  }
}
