package io.polarj.engine.table;

import io.polarj.engine.api.NearestQuery;
import io.polarj.engine.api.ReadMode;
import io.polarj.engine.api.Row;
import io.polarj.engine.api.RowCursor;
import io.polarj.engine.btree.LeafFilter;
import io.polarj.engine.btree.ScanAhead;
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
  /** The rows are read after about this many candidates, which lowers the limit for later ones. */
  private static final int MAX_CANDIDATES = 256;

  /** {@code rank} is the position of the entry's cell in the search. */
  private record Candidate(double leastCost, int rank, byte[] key, byte[] entry)
      implements Comparable<Candidate> {
    @Override
    public int compareTo(Candidate other) {
      return Double.compare(leastCost, other.leastCost);
    }
  }

  /** The keys of a cell that have not been read. */
  private record OpenCell(KeyBounds keys, ScanAhead ahead, LeafFilter filter) {}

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
    int wantedCells = Math.min(options.centroids().cells(), hits.wantedCells(cells.taken()));
    if (cell == null && cells.taken() >= wantedCells) {
      return false;
    }
    while (candidates.size() < MAX_CANDIDATES && (cell != null || cells.taken() < wantedCells)) {
      query.checkInterrupted().run();
      OpenCell open = cell != null ? cell : open(cells.next());
      byte[] rest = index.tree().filterSome(open.keys(), open.ahead(), open.filter());
      cell =
          rest == null
              ? null
              : new OpenCell(new KeyBounds(rest, open.keys().high()), open.ahead(), open.filter());
    }
    return true;
  }

  private OpenCell open(int id) {
    KeyBounds keys = KeyBounds.prefix(VectorKeys.cellPrefix(id));
    CellEstimator estimator = new CellEstimator(options, point, id, hits.deviations());
    int rank = cells.taken();
    long[] code = new long[1 + VectorKeys.words(query.vector().length)];
    return new OpenCell(
        keys,
        new ScanAhead(keys.high(), false),
        new LeafFilter(
            VectorKeys.CELL_BYTES,
            code,
            () -> estimator.leastCost(code) <= hits.limit(),
            (key, entry) ->
                candidates.add(new Candidate(estimator.leastCost(code), rank, key, entry))));
  }

  @Override
  public void close() {
    // Nothing is held.
  }
}
