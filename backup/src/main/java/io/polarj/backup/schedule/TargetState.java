package io.polarj.backup.schedule;

import io.polarj.backup.archive.TimelineHead;
import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Manifest;
import io.polarj.backup.repository.Repository;
import io.polarj.engine.redo.Timelines;
import java.io.IOException;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The contents of a target that determine which jobs are due.
 *
 * @param manifests the keys of all backups, oldest first
 * @param last the newest readable backup in the primary's history
 */
@NullMarked
record TargetState(List<String> manifests, Optional<Manifest> last, Map<Job, Outcome> outcomes) {
  static final TargetState EMPTY = new TargetState(List.of(), Optional.empty(), Map.of());

  private static final Logger LOG = LoggerFactory.getLogger(TargetState.class);

  /** A backup from further in the future does not count, because it would stall the schedule. */
  private static final long MAX_CLOCK_SKEW_MILLIS = 300_000;

  static TargetState read(Repository repository, Timelines history, long nowMillis)
      throws IOException {
    Map<Job, Outcome> outcomes = new EnumMap<>(Job.class);
    for (Job job : List.of(Job.PRUNE, Job.VERIFY)) {
      readable(repository, job.key(), Outcome.class).ifPresent(last -> outcomes.put(job, last));
    }
    List<String> manifests = Manifest.keys(repository);
    Optional<Manifest> last = Optional.empty();
    for (int i = manifests.size() - 1; i >= 0 && last.isEmpty(); i--) {
      last =
          readable(repository, manifests.get(i), Manifest.class)
              .filter(backup -> backup.millis() <= nowMillis + MAX_CLOCK_SKEW_MILLIS)
              .filter(backup -> TimelineHead.of(backup).belongsTo(history));
    }
    return new TargetState(manifests, last, outcomes);
  }

  private static <T> Optional<T> readable(Repository repository, String key, Class<T> type)
      throws IOException {
    try {
      return Optional.of(repository.readJson(key, type));
    } catch (DamagedObjectException e) {
      LOG.debug("a job counts as not done: {}", e.getMessage());
      return Optional.empty();
    }
  }

  String lastId() {
    return last.map(Manifest::id).orElse("");
  }

  /** A prune verifies and always keeps only the newest backup of the whole target. */
  boolean pruneKeepsLast() {
    return last.filter(backup -> backup.key().equals(manifests.getLast())).isPresent();
  }
}
