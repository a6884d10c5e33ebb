package io.polarj.sql.batch.join;

import io.polarj.sql.batch.pipeline.BatchSource;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.OutOfWorkMemory;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.batch.vector.Worker;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Joins one batch of the probe side, in the order of its rows. */
@NullMarked
final class Probe implements BatchSource {
  /** The memory for the positions of the pairs, in fields. */
  private static final int ROW_VECTORS = 2;

  /** The pairs in a batch if there is no memory for more. */
  private static final int FEW_PAIRS = 64;

  private final BatchJoin join;
  private final JoinTable table;
  private final Batch batch;
  private final List<Vector> keys;

  /** By row, the position of its next partner in the table. */
  private final int[] candidates;

  private final boolean[] matched;

  /** The rows before this one have been joined. */
  private int row;

  // The pairs of rows that have not been tested yet.
  private int[] probeRows = {};
  private int[] buildRows = {};
  private int pairs;

  Probe(BatchJoin join, JoinTable table, Batch batch, Worker worker) {
    this.join = join;
    this.table = table;
    this.batch = batch;
    this.keys = join.keys().stream().map(key -> key.probe().value().eval(batch, worker)).toList();
    this.candidates = table.first(batch.size(), keys, worker);
    this.matched = new boolean[batch.size()];
  }

  @Override
  public @Nullable Batch next(Worker worker) {
    if (row == batch.size()) {
      return null;
    }
    return switch (join.kind()) {
      case INNER, LEFT -> nextPairs(worker);
      case SEMI, ANTI -> {
        findFirstMatches(worker);
        boolean wanted = join.kind() == BatchJoin.Kind.SEMI;
        yield allRows(each -> matched[each] == wanted);
      }
      case MARK -> withMarks(worker);
      case NOT_IN -> {
        long[] values = keys.getFirst().numbers();
        yield allRows(each ->
            table.isEmpty() || (candidates[each] == JoinTable.END && values[each] != Vector.NULL));
      }
    };
  }

  private Batch withMarks(Worker worker) {
    findFirstMatches(worker);
    row = batch.size();
    long[] marks = new long[row];
    Arrays.setAll(marks, each -> matched[each] ? 1 : 0);
    return batch.withFields(
        join.width(),
        field -> field == join.width() - 1 ? Vector.integers(marks) : batch.field(field));
  }

  private Batch allRows(IntPredicate test) {
    int[] rows = new int[batch.size()];
    int count = 0;
    for (; row < rows.length; row++) {
      rows[count] = row;
      count += test.test(row) ? 1 : 0;
    }
    Batch selected = batch.select(Arrays.copyOf(rows, count));
    return selected.withFields(join.width(), selected::field);
  }

  private void beginPairs(Worker worker) {
    int wanted = table.maxPairs(batch.size());
    int fields = join.probe().fields().length + join.build().fields().length + ROW_VECTORS;
    int limit =
        worker.tryUse((long) Long.BYTES * wanted * fields) ? wanted : Math.min(wanted, FEW_PAIRS);
    probeRows = new int[limit];
    buildRows = new int[limit];
    pairs = 0;
  }

  private void addPair(int probeRow) {
    probeRows[pairs] = probeRow;
    buildRows[pairs++] = candidates[probeRow];
    candidates[probeRow] = table.next(candidates[probeRow]);
  }

  private Batch nextPairs(Worker worker) {
    beginPairs(worker);
    int firstRow = row;
    int space = probeRows.length;
    int spaceWithoutPartner = join.kind() == BatchJoin.Kind.LEFT ? 1 : 0;
    while (space > 0 && row < candidates.length) {
      if (candidates[row] == JoinTable.END) {
        space -= spaceWithoutPartner;
      } else {
        addPair(row);
        space--;
      }
      row += candidates[row] == JoinTable.END ? 1 : 0;
    }
    int[] left = Arrays.copyOf(probeRows, pairs);
    Batch right = table.rows(Arrays.copyOf(buildRows, pairs));
    Batch joined = joined(left, right);
    if (join.kind() == BatchJoin.Kind.INNER) {
      return join.condition().isEmpty() ? joined : joined.select(passing(joined, worker));
    }
    return withUnmatched(firstRow, left, right, passing(joined, worker));
  }

  /** The pairs that passed, with a row of NULLs for each finished probe row that has none. */
  private Batch withUnmatched(int firstRow, int[] left, Batch right, int[] passed) {
    int[] outer = new int[passed.length + row - firstRow];
    int[] inner = new int[outer.length];
    int count = 0;
    for (int each = firstRow, at = 0; each <= row && each < batch.size(); each++) {
      for (; at < passed.length && left[passed[at]] == each; at++) {
        matched[each] = true;
        outer[count] = each;
        inner[count++] = passed[at];
      }
      if (each < row && !matched[each]) {
        outer[count] = each;
        inner[count++] = Vector.NO_ROW;
      }
    }
    return joined(Arrays.copyOf(outer, count), right.take(Arrays.copyOf(inner, count)));
  }

  /** Tries twice as many candidates in each round, so that a row's search ends near its match. */
  private void findFirstMatches(Worker worker) {
    if (join.condition().isEmpty()) {
      for (int each = 0; each < matched.length; each++) {
        matched[each] = candidates[each] != JoinTable.END;
      }
      return;
    }
    beginPairs(worker);
    boolean any = true;
    for (long quota = 2; any; quota *= 2) {
      any = false;
      for (int each = 0; each < matched.length; each++) {
        for (long i = 0; i < quota && !matched[each] && candidates[each] != JoinTable.END; i++) {
          any = true;
          addPair(each);
          if (pairs == probeRows.length) {
            markMatches(worker);
          }
        }
      }
      markMatches(worker);
    }
  }

  private void markMatches(Worker worker) {
    worker.checkInterrupted();
    int[] left = Arrays.copyOf(probeRows, pairs);
    for (int pair : passing(joined(left, table.rows(Arrays.copyOf(buildRows, pairs))), worker)) {
      matched[left[pair]] = true;
    }
    pairs = 0;
  }

  /** The pairs that satisfy the join's condition. */
  private int[] passing(Batch joined, Worker worker) {
    Worker.Mark mark = worker.mark();
    try {
      Batch passed =
          join.condition().filter(joined.withFields(join.width(), joined::field), worker);
      worker.release(mark);
      int[] rows = new int[passed.size()];
      Arrays.setAll(rows, passed::sourceRow);
      return rows;
    } catch (OutOfWorkMemory _) {
      worker.undo(mark);
      List<Batch> halves = joined.halves();
      int[] first = passing(halves.getFirst(), worker);
      IntStream second =
          IntStream.of(passing(halves.getLast(), worker)).map(at -> at + halves.getFirst().size());
      return IntStream.concat(IntStream.of(first), second).toArray();
    }
  }

  private Batch joined(int[] left, Batch buildSide) {
    Batch probeSide = batch.take(left);
    return probeSide.withFields(
        join.width(), field -> (join.build().has(field) ? buildSide : probeSide).field(field));
  }
}
