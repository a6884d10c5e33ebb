package io.polarj.backup.archive;

import io.polarj.backup.repository.DamagedObjectException;
import io.polarj.backup.repository.Repository;
import java.io.IOException;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Reads the segments of an earlier listing. If the {@link SegmentMerger} has replaced one since, it
 * takes the same bytes from the replacement. Thread-safe.
 */
public final class SegmentReader {
  private final Repository repository;

  /** The newest listing, or null until a segment is missing. */
  private List<Segment> listed;

  /** The replacement that was read last, which usually holds the next segments too. */
  private Segment cached;

  private byte[] cachedGroups;

  public SegmentReader(Repository repository) {
    this.repository = repository;
  }

  public byte[] read(Segment segment) throws IOException {
    Optional<byte[]> groups = repository.find(segment.key());
    return groups.isPresent() ? groups.get() : readFromReplacement(segment);
  }

  private synchronized byte[] readFromReplacement(Segment segment) throws IOException {
    Set<Segment> gone = new HashSet<>(Set.of(segment));
    if (listed == null || listed.contains(segment)) {
      listed = Segment.list(repository);
    }
    while (cached == null || !cached.covers(segment)) {
      Segment replacement =
          listed.stream()
              .filter(other -> other.covers(segment) && !gone.contains(other))
              .findFirst()
              .orElseThrow(
                  () -> new DamagedObjectException(repository, segment.key(), "is missing"));
      Optional<byte[]> groups = repository.find(replacement.key());
      if (groups.isPresent()) {
        cached = replacement;
        cachedGroups = groups.get();
      } else {
        gone.add(replacement); // It was merged in its turn.
        listed = Segment.list(repository);
      }
    }
    return Arrays.copyOfRange(
        cachedGroups, cached.offsetOf(segment.startLsn()), cached.offsetOf(segment.endLsn()));
  }
}
