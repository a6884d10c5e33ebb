package io.polarj.backup.schedule;

import io.polarj.backup.archive.Inventory;
import io.polarj.backup.repository.Contents;
import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.engine.redo.Timelines;
import io.polarj.platform.FormatLevel;
import java.io.IOException;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * The one cluster whose schedule may use a target. A restored cluster or a promoted standby can
 * have its source's database ID, history and settings, but it has another cluster ID.
 */
@NullMarked
public record ScheduleOwner(String cluster) {
  private static final String KEY = Job.PREFIX + "owner";
  private static final String REMEDY = "run `polarj backup create --take-over`";

  public static ScheduleOwner of(long clusterId) {
    return new ScheduleOwner(Long.toHexString(clusterId));
  }

  static void requireLevel(FormatLevel level) throws IOException {
    if (!level.atLeast(FormatLevel.V0_4)) {
      throw new IOException(
          "backup.schedule needs format level 0.4; run `polarj upgrade finalize`");
    }
  }

  /** Takes the target of this cluster's new backup. A former owner starts no further job. */
  public void takeOver(Repository repository, Manifest backup) throws IOException {
    requireLevel(
        Contents.read(repository, backup)
            .coldReferences(repository, backup.start().lsn())
            .formatLevel());
    repository.writeJson(KEY, this);
  }

  /** Refuses a target that may be another cluster's. With {@code claim}, takes a free one. */
  void require(Repository repository, Timelines history, boolean claim) throws IOException {
    Optional<byte[]> stored;
    try {
      stored = repository.find(KEY);
    } catch (DamagedObjectException e) {
      throw new IOException(e.getMessage() + "; " + REMEDY, e);
    }
    if (stored.isPresent()) {
      ScheduleOwner owner = repository.parseJson(KEY, stored.get(), ScheduleOwner.class);
      if (!owner.equals(this)) {
        throw new IOException(
            "the target belongs to the schedule of cluster %s; use another target, or %s"
                .formatted(owner.cluster, REMEDY));
      }
    } else if (!Inventory.ofRanges(repository).leaves().stream()
        .allMatch(head -> head.belongsTo(history))) {
      throw new IOException(
          "the target has backups or redo of another cluster; use another target, or " + REMEDY);
    } else if (claim) {
      repository.writeJson(KEY, this);
    }
  }
}
