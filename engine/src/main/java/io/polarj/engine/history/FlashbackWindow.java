package io.polarj.engine.history;

import io.polarj.engine.api.Flashback;
import io.polarj.engine.api.ObjectName;
import io.polarj.engine.api.Table;
import io.polarj.engine.api.Transaction;
import io.polarj.engine.clock.ClockRows;
import io.polarj.engine.dictionary.CatalogCache;
import io.polarj.engine.dictionary.Dictionary;
import io.polarj.engine.dictionary.StoredTable;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.PartitionName;
import io.polarj.engine.schema.TableDef;
import io.polarj.engine.trx.EngineTransaction;
import io.polarj.engine.trx.PastSnapshot;
import io.polarj.engine.trx.ReadView;
import io.polarj.platform.clock.ClockHistory;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads the past from the stored {@link HistoryPoint}s, on any node. A time resolves to a {@link
 * ReadView}, with which a table is read as with any old snapshot. Thread-safe.
 *
 * <p>Points have database times. Only the arguments, results and messages have wall times.
 *
 * <p>The primary stores a new start of the window before purge may follow it. A reader holds back
 * purge first, and then checks that start. On the primary it therefore keeps its row versions. On a
 * replica its hold may arrive too late, and it then gets {@code SnapshotTooOld} (R5).
 */
@NullMarked
public abstract sealed class FlashbackWindow implements Flashback
    permits PrimaryWindow, ReplicaWindow {
  /** A prime, because times are often round numbers. */
  private static final int CACHED_TIMES = 61;

  private static final int SAMPLED_POINTS = 512;

  private record Resolved(long generation, long micros, ReadView view) {}

  final HistoryRows rows;
  private final ClockRows clock;
  private final CatalogCache catalog;
  private final AtomicReferenceArray<@Nullable Resolved> cache =
      new AtomicReferenceArray<>(CACHED_TIMES);

  FlashbackWindow(Dictionary dictionary, CatalogCache catalog) {
    this.rows = new HistoryRows(dictionary.tree());
    this.clock = new ClockRows(dictionary.tree());
    this.catalog = catalog;
  }

  /** Stores the history up to a time, as far as this node can. */
  abstract void recordUpTo(long wallMicros);

  /** Waits, for a limited time, until the history up to a time has reached this node. */
  abstract void awaitRecorded(long wallMicros, EngineTransaction reader);

  /** Waits until a new snapshot would include the LSN. */
  abstract void awaitVisible(long lsn, EngineTransaction reader);

  /** Implements {@link Table#asOf}. */
  public Table asOf(Table table, Transaction transaction, Instant time) {
    EngineTransaction owner = (EngineTransaction) transaction;
    owner.requireActive();
    TableDef def = table.def();
    long wallMicros = Micros.of(time);
    PastSnapshot snapshot = owner.snapshots().heldPast();
    if (snapshot == null || snapshot.micros() != wallMicros) {
      snapshot = hold(def, wallMicros, owner);
    }
    return new PastTable(table, storedAt(def, snapshot), owner.readerOf(snapshot));
  }

  private PastSnapshot hold(TableDef table, long wallMicros, EngineTransaction owner) {
    recordUpTo(wallMicros);
    enabledState(table);
    awaitRecorded(wallMicros, owner);
    long micros = databaseMicros(table, wallMicros);
    Resolved resolved = resolve(table, micros);
    PastSnapshot snapshot = new PastSnapshot(wallMicros, resolved.view);
    awaitVisible(resolved.view.lsn(), owner);
    owner
        .snapshots()
        .holdPast(
            snapshot,
            () -> {
              if (stateWith(table, micros).generation() != resolved.generation) {
                throw refusal(table, "the flashback window has just been restarted");
              }
              storedAt(table, snapshot);
            });
    return snapshot;
  }

  private long databaseMicros(TableDef table, long wallMicros) {
    return new WindowTimes(clockIn(enabledState(table)), cause -> refusal(table, cause))
        .databaseMicros(wallMicros);
  }

  private ClockHistory clockIn(WindowState state) {
    long lastMicros = rows.lastMicros(state); // Read first: periods are stored before their points.
    return clock.read().between(state.oldestMicros(), lastMicros);
  }

  /** Whether the history on this node has reached the wall time. */
  final boolean hasRecorded(long wallMicros) {
    ClockHistory window = clockIn(rows.state());
    return !window.periods().isEmpty()
        && (window.periods().getLast().lastWallMicros() >= wallMicros
            || !window.showing(wallMicros).isEmpty());
  }

  private String literal(long micros) {
    return Micros.literal(clock.read().wallMicros(micros));
  }

  private Resolved resolve(TableDef table, long micros) {
    WindowState state = stateWith(table, micros);
    int slot = (int) (micros % CACHED_TIMES);
    Resolved resolved = cache.get(slot);
    if (resolved == null
        || resolved.generation != state.generation()
        || resolved.micros != micros) {
      resolved =
          new Resolved(state.generation(), micros, pointAt(table, state, micros).viewAt(micros));
      cache.set(slot, resolved);
    }
    return resolved;
  }

  private WindowState enabledState(TableDef table) {
    WindowState state = rows.state();
    if (!state.limits().enabled()) {
      throw refusal(table, "no history is kept; set flashback.window to keep it from now on");
    }
    return state;
  }

  /** The current state. Throws if it excludes the time. */
  private WindowState stateWith(TableDef table, long micros) {
    WindowState state = enabledState(table);
    if (micros < state.oldestMicros()) {
      throw refusal(table, WindowTimes.TOO_EARLY);
    }
    TimeRange repeated = state.repeatedAt(micros).orElse(null);
    if (repeated != null) {
      throw refusal(
          table,
          "the primary's clock stepped back; choose a time up to %s or from %s on"
              .formatted(literal(repeated.first() - 1), literal(repeated.last() + 1)));
    }
    return state;
  }

  private HistoryPoint pointAt(TableDef table, WindowState state, long micros) {
    HistoryPoint point =
        rows.floor(state, micros).orElseThrow(() -> refusal(table, WindowTimes.NO_HISTORY));
    if (!point.times().contains(micros)) {
      throw refusal(table, WindowTimes.NOT_RECORDED + literal(point.times().last()));
    }
    return point;
  }

  /** Throws unless the table's current trees can serve the snapshot. */
  private StoredTable storedAt(TableDef table, PastSnapshot snapshot) {
    StoredTable stored = catalog.stored(table.id());
    if (stored == null || stored.def().version() != table.version()) {
      // DDL does not wait for a standby's readers, so the rows may be newer than the definition.
      throw new EngineException.TableChanged(ObjectName.of(table).toString());
    }
    if (snapshot.view().lsn() < stored.builtLsn()) {
      throw refusal(table, "it has since been created, truncated, rebuilt or repartitioned");
    }
    return stored;
  }

  private EngineException refusal(TableDef table, String cause) {
    return new EngineException.HistoryUnavailable(
        "table " + ObjectName.of(table) + " cannot be read at that time: " + cause,
        oldestTime(table));
  }

  @Override
  public Optional<Instant> oldestTime(TableDef table) {
    StoredTable stored = catalog.stored(table.id());
    if (stored == null) {
      return Optional.empty();
    }
    return oldestTime(rows.state(), stored.builtLsn())
        .or(() -> {
          recordUpTo(Long.MAX_VALUE);
          return oldestTime(rows.state(), stored.builtLsn());
        });
  }

  /** The first readable time whose view has reached the LSN. */
  private Optional<Instant> oldestTime(WindowState state, long lsn) {
    ClockHistory history = clock.read();
    long oldest =
        Math.max(
            state.oldestMicros(),
            history.periods().isEmpty() ? 0 : history.periods().getFirst().firstMicros());
    return rows.first(state, oldest, point -> point.lastLsn() >= lsn)
        .map(point -> Math.max(oldest, point.timeOf(lsn)))
        .map(micros -> state.repeatedAt(micros).map(range -> range.last() + 1).orElse(micros))
        .map(history::wallMicros)
        .map(Micros::toInstant);
  }

  @Override
  public Status status() {
    WindowState state = rows.state();
    return new Status(state.limits(), oldestTime(state, 0), retainedBytes(state));
  }

  long retainedBytes(WindowState window) {
    return rows.first(window).map(first -> bytesFrom(window, first)).orElse(0L);
  }

  private long bytesFrom(WindowState state, HistoryPoint first) {
    return rows.last(state).orElse(first).bytesAfter() - first.bytesBefore();
  }

  @Override
  public Map<Long, Long> bytesByTable() {
    recordUpTo(Long.MAX_VALUE);
    WindowState state = rows.state();
    Map<Long, Long> sampled = rows.first(state).map(first -> sample(state, first)).orElse(Map.of());
    Map<Long, Long> result = new HashMap<>();
    for (StoredTable table : catalog.complete().byId().values()) {
      long bytes = table.withLeafIds().stream().mapToLong(id -> sampled.getOrDefault(id, 0L)).sum();
      if (bytes > 0 && PartitionName.of(table.def()) == null) {
        result.put(table.id(), bytes);
      }
    }
    return result;
  }

  /** In a long history, each point that is read stands for at least one stride of undo. */
  private Map<Long, Long> sample(WindowState state, HistoryPoint first) {
    long total = bytesFrom(state, first);
    long stride = rows.estimatePoints(state) <= SAMPLED_POINTS ? 0 : total / SAMPLED_POINTS;
    Map<Long, Long> bytes = new HashMap<>();
    for (long done = 0; done < total; ) {
      long position = first.bytesBefore() + done;
      HistoryPoint point =
          rows.first(state, state.oldestMicros(), each -> each.bytesAfter() > position)
              .orElse(null);
      if (point == null) {
        break; // The history has been discarded meanwhile.
      }
      long covered = Math.min(total - done, Math.max(stride, point.bytesAfter() - position));
      double scale = (double) covered / point.bytes();
      point.undoBytes().forEach((id, own) -> bytes.merge(id, Math.round(own * scale), Long::sum));
      done += covered;
    }
    return bytes;
  }
}
