package io.polarj.engine.instance;

import io.polarj.engine.api.BinEntry;
import io.polarj.engine.api.Flashback;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.background.BackgroundThread;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.lock.MetadataMode;
import io.polarj.platform.clock.ClockHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Purges the recycle bin's expired and surplus entries. When {@link SpareSpace} runs out, it also
 * purges the oldest entries or shortens the flashback window, whichever holds more. The latest
 * statement's small entries stay until writes are refused. It also stores the readings of the
 * database clock. Thread-safe.
 */
@NullMarked
public final class RetentionJob implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(RetentionJob.class);
  private static final Duration IDLE_PERIOD = Duration.ofSeconds(1);
  private static final Duration PERIOD = Duration.ofMillis(250);

  /** The newest mistake is worth more than this much space, or than 1% of the database. */
  private static final long SMALL_BYTES = 1 << 20;

  /** A window always has a little history, which must not keep the bin from being purged. */
  private static final long MIN_HISTORY_BYTES = 1 << 20;

  /** Long enough for the console's samples. */
  private static final Duration REPORT_PERIOD = Duration.ofMinutes(1);

  private final PrimaryComponents components;
  private final PrimaryRecycleBin bin;
  private final Flashback flashback;
  private final BackgroundThread thread;
  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicLong evictions = new AtomicLong();
  private final AtomicLong shortenings = new AtomicLong();
  private volatile Runnable applySettings = () -> {};
  private volatile List<Deletion> deletions = List.of();
  private volatile Instant lastRelease = Instant.EPOCH;

  // Guarded by the monitor.
  private long listedVersion = -1;
  private List<Deletion> surplus = List.of();
  private final PendingSpace pending = new PendingSpace();

  RetentionJob(PrimaryComponents components, PrimaryRecycleBin bin) {
    this.components = components;
    this.bin = bin;
    flashback = components.flashback;
    thread = components.kernel.threads().retrying("retention", this::step);
  }

  public SpareSpace space() {
    return components.spareSpace;
  }

  /** Starts the thread unless it is running. It runs {@code settings} after each round. */
  public void start(Runnable settings) {
    applySettings = settings;
    if (started.compareAndSet(false, true)) {
      thread.start();
    }
  }

  private long step() {
    runOnce();
    applySettings.run();
    return (inUse() ? PERIOD : IDLE_PERIOD).toNanos();
  }

  private void storeClock() {
    try {
      if (!components.kernel.throttle().refusesNewWork()) {
        components.kernel.log().waitDurable(components.clock.storeIfDue(), thread::stopping);
      }
    } catch (EngineException.NoSpace e) {
      LOG.debug("the clock's history is stored once there is free space", e);
    }
  }

  private boolean inUse() {
    return !deletions.isEmpty()
        || !bin.retention().isZero()
        || !flashback.status().limits().window().isZero();
  }

  /** Runs a round on this thread. */
  public void runOnce() {
    storeClock();
    runOnce(components.clock.now());
  }

  /** Runs a round on this thread, at a database time. */
  public synchronized void runOnce(Instant now) {
    list();
    purge(surplus, Long.MAX_VALUE);
    list();
    ClockHistory clock = components.clock.history();
    purge(
        deletions.stream()
            .filter(each -> !now.isBefore(each.origin().expiry(bin.retention(), clock)))
            .toList(),
        Long.MAX_VALUE);
    list();
    if (inUse()) {
      relieve(now);
      list();
    }
  }

  /** Follows the catalog, and measures only the new entries. */
  private void list() {
    long version = components.catalog.version();
    if (version == listedVersion) {
      return;
    }
    Map<Long, Deletion> known = new HashMap<>();
    deletions.forEach(each -> known.put(each.origin().micros(), each));
    List<Deletion> current = new ArrayList<>();
    BinEntry.all(components.catalog).stream()
        .collect(
            Collectors.groupingBy(
                entry -> entry.origin().micros(), TreeMap::new, Collectors.toList()))
        .forEach((micros, entries) -> {
          Deletion old = known.get(micros);
          current.add(
              old != null && old.entries().size() == entries.size()
                  ? old
                  : Deletion.of(entries, bin::fileBytes));
        });
    deletions = current;
    surplus = Deletion.surplus(current);
    listedVersion = version;
  }

  private void relieve(Instant now) {
    SpareSpace.Reading space = components.spareSpace.measure();
    if (space.bytes() < 0) {
      pending.follow(droppedTables(), bin::fileBytes, now);
      // A file that was removed after the first reading is in neither it nor the list.
      space = components.spareSpace.measure();
    }
    long bytes = pending.uncovered(space, now);
    if (bytes == 0) {
      return;
    }
    boolean released =
        flashback.status().bytes() > Math.max(binBytes(), MIN_HISTORY_BYTES)
            ? shorten(now) || evict(evictable(space), bytes)
            : evict(evictable(space), bytes) || shorten(now);
    if (released) {
      lastRelease = now;
    }
  }

  private Set<Long> droppedTables() {
    return components.dictionary.dropped().stream()
        .map(Dictionary.Dropped::tableId)
        .filter(id -> components.catalog.stored(id) == null)
        .collect(Collectors.toSet());
  }

  /**
   * Oldest first. The tables of the latest statement are equally new, so the largest comes first,
   * and the smallest are omitted if purging them would gain little.
   */
  private List<Deletion> evictable(SpareSpace.Reading space) {
    if (deletions.isEmpty()) {
      return deletions;
    }
    long latest = Math.min(bin.latestStatementMicros(), deletions.getLast().origin().micros());
    List<Deletion> order =
        new ArrayList<>(
            deletions.stream().filter(each -> each.origin().micros() < latest).toList());
    List<Deletion> newest =
        deletions.stream()
            .skip(order.size())
            .flatMap(Deletion::byTable)
            .sorted(Comparator.comparingLong(Deletion::bytes).reversed())
            .toList();
    long allowance = Math.max(SMALL_BYTES, space.usedBytes() / 100);
    long left = newest.stream().mapToLong(Deletion::bytes).sum();
    for (Deletion each : newest) {
      if (left > allowance || space.refusesWrites()) {
        order.add(each);
        left -= each.bytes();
      }
    }
    return order;
  }

  private boolean evict(List<Deletion> candidates, long bytes) {
    List<Deletion> purged = purge(candidates, bytes);
    for (Deletion each : purged) {
      LOG.warn(
          "storage is almost full: purged {} from the recycle bin",
          new ObjectName(each.origin().schema(), each.origin().table()));
      each.fileBytes().forEach(pending::fileDropped);
    }
    evictions.addAndGet(entriesOf(purged).size());
    return !purged.isEmpty();
  }

  /** Even a little undo can keep many deleted rows from being purged. */
  private boolean shorten(Instant now) {
    long bytes = flashback.status().bytes();
    if (!flashback.shorten()) {
      return false;
    }
    if (!givesWay()) {
      LOG.warn("storage is almost full: shortening the flashback window");
    }
    shortenings.incrementAndGet();
    pending.undoReleased(bytes / 2, now);
    return true;
  }

  /** Purges from the first on until that much is released, in one commit. Returns the purged. */
  private List<Deletion> purge(List<Deletion> candidates, long bytes) {
    List<Deletion> locked = new ArrayList<>();
    if (candidates.isEmpty()) {
      return locked;
    }
    unlessLocked(() ->
        components.ddlStatements.run(
            0,
            statement -> {
              long left = bytes;
              for (Deletion each : candidates) {
                List<ObjectName> names = each.entries().stream().map(BinEntry::storedName).toList();
                if (left > 0
                    && unlessLocked(() -> statement.lock(names, MetadataMode.SHARED_UPGRADABLE))) {
                  locked.add(each);
                  left -= each.bytes();
                }
              }
              if (!locked.isEmpty()) {
                bin.purge(entriesOf(locked), 0);
              }
            }));
    return locked;
  }

  private static List<BinEntry> entriesOf(List<Deletion> deletions) {
    return deletions.stream().flatMap(each -> each.entries().stream()).distinct().toList();
  }

  /** A restore or FLUSH TABLES WITH READ LOCK postpones the work to a later round. */
  private static boolean unlessLocked(Runnable work) {
    try {
      work.run();
      return true;
    } catch (EngineException.LockWaitTimeout | EngineException.Deadlock _) {
      return false;
    }
  }

  private long binBytes() {
    return deletions.stream().mapToLong(Deletion::bytes).sum();
  }

  /** Whether a lack of space has cost entries or history in the last minute. */
  public boolean givesWay() {
    return Duration.between(lastRelease, components.clock.now()).abs().compareTo(REPORT_PERIOD) < 0;
  }

  Map<String, Long> counters() {
    return Map.of(
        "Polarj_recycle_bin_length",
            deletions.stream().mapToLong(each -> each.entries().size()).sum(),
        "Polarj_recycle_bin_bytes", binBytes(),
        "Polarj_clock_steps", components.clock.steps(),
        "Polarj_recycle_evictions", evictions.get(),
        "Polarj_flashback_shortenings", shortenings.get());
  }

  void stop() {
    thread.stop();
  }

  @Override
  public void close() {
    thread.close();
  }
}
