package io.polarj.engine.table;

import io.polarj.engine.api.NearestQuery;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.btree.IndexCursor;
import io.polarj.engine.codec.KeyBounds;
import io.polarj.engine.codec.vector.CellEstimator;
import io.polarj.engine.codec.vector.CellOrder;
import io.polarj.engine.codec.vector.VectorDistance;
import io.polarj.engine.codec.vector.VectorKeys;
import io.polarj.engine.error.EngineException;
import io.polarj.engine.schema.VectorOptions;
import io.polarj.engine.trx.EngineTransaction;
import java.util.Objects;
import java.util.PriorityQueue;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A consistent read of the rows near a vector. It reads the keys of the nearest cells, and then
 * only the rows whose keys leave them a chance. Not thread-safe.
 */
@NullMarked
final class NearestCursor implements RowCursor {
  /**
   * The rows are read after at most this many candidates, which lowers the limit for later ones.
   */
  private static final int MAX_CANDIDATES = 1024;

  private static final int KEYS_PER_CHECK = 1 << 16;

  /** {@code rank} is the position of the entry's cell in the search. */
  private record Candidate(double leastCost, int rank, byte[] key, byte[] entry)
      implements Comparable<Candidate> {
    @Override
    public int compareTo(Candidate other) {
      return Double.compare(leastCost, other.leastCost);
    }
  }

  private record OpenCell(IndexCursor entries, CellEstimator estimator) {}

  private final TableData table;
  private final IndexTree index;
  private final VersionReader reader;
  private final EngineTransaction transaction;
  private final long snapshot;
  private final NearestQuery query;
  private final ReadMode mode;
  private final LongAdder reads;
  private final VectorOptions options;
  private final float[] point;
  private final VectorDistance distance;
  private final CellOrder cells;
  private final NearestHits hits;
  private final PriorityQueue<Candidate> candidates = new PriorityQueue<>();
  private @Nullable OpenCell cell;
  private NearestHits.@Nullable Hit returned;
  private long keys;

  NearestCursor(
      TableData table,
      IndexTree index,
      VersionReader reader,
      EngineTransaction transaction,
      long snapshot,
      NearestQuery query,
      ReadMode mode,
      LongAdder reads) {
    this.table = table;
    this.index = index;
    this.reader = reader;
    this.transaction = transaction;
    this.snapshot = snapshot;
    this.query = query;
    this.mode = mode;
    this.reads = reads;
    options = index.def().options().vector();
    point = VectorKeys.point(query.vector(), options.metric());
    distance = new VectorDistance(options.metric(), query.vector());
    cells = new CellOrder(options, point);
    hits = new NearestHits(query.count(), query.effort());
  }

  @Override
  public @Nullable Row next() {
    transaction.requireActive();
    try {
      Row row = nextCandidateRow();
      while (row == null && collectCandidates()) {
        row = nextCandidateRow();
      }
      table.requireUsable();
      reader.requireReadable(snapshot);
      return row;
    } catch (EngineException e) {
      throw reader.translate(e, index, snapshot);
    }
  }

  @Override
  public void acceptRow() {
    hits.add(Objects.requireNonNull(returned));
  }

  private @Nullable Row nextCandidateRow() {
    int column = index.def().columns().getFirst().column();
    while (!candidates.isEmpty() && candidates.element().leastCost() <= hits.limit()) {
      Candidate candidate = candidates.remove();
      Row row = visibleRow(candidate);
      if (row != null) {
        reads.increment();
        double cost = CellEstimator.costOf(distance.to(row.getBytes(column)), options.metric());
        if (cost <= hits.limit()) {
          returned = new NearestHits.Hit(cost, candidate.rank());
          return row;
        }
      }
    }
    candidates.clear();
    return null;
  }

  /** The rules are those of {@link SnapshotCursor}. */
  private @Nullable Row visibleRow(Candidate candidate) {
    boolean writerVisible = transaction.visible(Version.trx(candidate.entry()), snapshot);
    if (writerVisible && Version.entryDeleted(candidate.entry())) {
      return null;
    }
    byte[] key = index.codec().clusteredKey(candidate.key());
    Row row = reader.read(transaction, snapshot, key, mode);
    return row == null
            || writerVisible
            || index.codec().isEntryOf(candidate.key(), row, table.rowId(key))
        ? row
        : null;
  }

  /** Returns false if the search has ended. */
  private boolean collectCandidates() {
    query.checkInterrupted().run();
    int wantedCells = Math.min(options.centroids().cells(), hits.wantedCells(cells.taken()));
    if (cell == null && cells.taken() >= wantedCells) {
      return false;
    }
    while (candidates.size() < MAX_CANDIDATES && (cell != null || cells.taken() < wantedCells)) {
      OpenCell open = cell != null ? cell : open(cells.next());
      cell = collectFrom(open) ? open : null;
    }
    return true;
  }

  private OpenCell open(int id) {
    return new OpenCell(
        index.tree().scan(KeyBounds.prefix(VectorKeys.cellPrefix(id)), false),
        new CellEstimator(options, point, id, hits.deviations()));
  }

  /** Returns false at the end of the cell. */
  private boolean collectFrom(OpenCell open) {
    double limit = hits.limit();
    while (candidates.size() < MAX_CANDIDATES) {
      if (!open.entries().next()) {
        return false;
      }
      byte[] key = open.entries().key();
      double leastCost = open.estimator().leastCost(key);
      if (leastCost <= limit) {
        candidates.add(new Candidate(leastCost, cells.taken(), key, open.entries().value()));
      }
      if (++keys % KEYS_PER_CHECK == 0) {
        query.checkInterrupted().run();
      }
    }
    return true;
  }

  @Override
  public void close() {
    // Nothing is held.
  }
}
