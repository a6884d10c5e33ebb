package io.polarj.engine.instance;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.LongUnaryOperator;
import org.jspecify.annotations.NullMarked;

/**
 * The space that has been released during a shortage, but does not show as free yet. Counting it
 * keeps {@link RetentionJob} from purging twice for one shortfall. Not thread-safe.
 *
 * <p>The file of a dropped table counts for as long as it exists, which an old snapshot can prolong
 * indefinitely. The engine cannot observe the later steps, so they count for a limited time.
 */
@NullMarked
final class PendingSpace {
  /** The sizes of the files that await removal, by table id. */
  private final Map<Long, Long> files = new HashMap<>();

  /** The disks trim the blocks of a removed file in the background. */
  private final Estimate trims = new Estimate(Duration.ofSeconds(40));

  /** The undo file may need several steps before it shrinks. */
  private final Estimate undo = new Estimate(Duration.ofSeconds(12));

  /** Bytes that are expected until the shortfall has shrunk by as much, or the delay has passed. */
  private static final class Estimate {
    private final Duration delay;
    private Instant since = Instant.EPOCH;
    private long bytes;
    private long lastShortfall;

    Estimate(Duration delay) {
      this.delay = delay;
    }

    void add(long released, Instant now) {
      bytes = (expired(now) ? 0 : bytes) + released;
      since = now;
    }

    long remaining(long shortfall, Instant now) {
      long arrived = Math.max(0, lastShortfall - shortfall);
      bytes = expired(now) || shortfall == 0 ? 0 : Math.max(0, bytes - arrived);
      lastShortfall = shortfall;
      return bytes;
    }

    private boolean expired(Instant now) {
      return Duration.between(since, now).abs().compareTo(delay) >= 0;
    }
  }

  /** Counts a file that may be gone before {@link #follow} can measure it. */
  void fileDropped(long tableId, long bytes) {
    files.put(tableId, bytes);
  }

  void undoReleased(long bytes, Instant now) {
    undo.add(bytes, now);
  }

  /** Follows the set of dropped tables whose files have not been removed. */
  void follow(Set<Long> dropped, LongUnaryOperator fileBytes, Instant now) {
    files.forEach((id, bytes) -> {
      if (!dropped.contains(id)) {
        trims.add(bytes, now);
      }
    });
    files.keySet().retainAll(dropped);
    dropped.forEach(id -> files.computeIfAbsent(id, fileBytes::applyAsLong));
  }

  /** The part of the shortfall that the pending space will not cover, or 0. */
  long uncovered(SpareSpace.Reading space, Instant now) {
    long onDisks = Math.max(0, -space.onDisks());
    long shortfall = Math.max(-space.inVolume(), onDisks - trims.remaining(onDisks, now));
    long pending =
        files.values().stream().mapToLong(Long::longValue).sum()
            + undo.remaining(Math.max(0, -space.bytes()), now);
    if (space.bytes() >= 0) {
      files.clear();
    }
    return Math.max(0, shortfall - pending);
  }
}
