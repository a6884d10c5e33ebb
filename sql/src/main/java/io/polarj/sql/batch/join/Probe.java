package io.polarj.sql.batch.join;

import io.polarj.sql.batch.vector.Abandoned;
import io.polarj.sql.batch.vector.Batch;
import io.polarj.sql.batch.vector.LongTable;
import io.polarj.sql.batch.vector.Vector;
import io.polarj.sql.memory.Allocation;
import io.polarj.sql.operator.Execution;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.jspecify.annotations.NullMarked;

/** Joins one batch of the probe side. Single-use. */
@NullMarked
final class Probe {
  /** The memory for the positions of the pairs, in fields. */
  private static final int ROW_VECTORS = 2;

  private final BatchJoin join;
  private final JoinTable table;
  private final Batch build;
  private final Batch batch;
  private final Execution worker;
  private final List<long[]> keyColumns;
  private final int[] keys;
  private final boolean[] matched;

  // The pairs of rows that are not passed on yet.
  private int[] probeRows;
  private int[] buildRows;
  private int pairs;

  Probe(BatchJoin join, JoinTable table, Batch build, Batch batch, Execution worker) {
    this.join = join;
    this.table = table;
    this.build = build;
    this.batch = batch;
    this.worker = worker;
    this.keyColumns = table.probeKeys(batch, worker);
    this.keys = table.find(batch.size(), keyColumns);
    this.matched = new boolean[batch.size()];
    this.probeRows = new int[batch.size()];
    this.buildRows = new int[batch.size()];
  }

  void join(Consumer<Batch> out) {
    switch (join.kind()) {
      case INNER -> pair(0, Integer.MAX_VALUE, out);
      case LEFT -> {
        pair(0, Integer.MAX_VALUE, out);
        int[] unmatched = rows(row -> !matched[row]);
        int[] none = new int[unmatched.length];
        Arrays.fill(none, Vector.NO_ROW);
        out.accept(joined(unmatched, none));
      }
      case SEMI, ANTI -> {
        findFirstMatches();
        boolean wanted = join.kind() == BatchJoin.Kind.SEMI;
        out.accept(widened(rows(row -> matched[row] == wanted)));
      }
      case NOT_IN -> {
        long[] values = keyColumns.getFirst();
        IntPredicate differs = row -> keys[row] == LongTable.ABSENT && values[row] != Vector.NULL;
        out.accept(widened(rows(row -> build.size() == 0 || differs.test(row))));
      }
    }
  }

  private int[] rows(IntPredicate test) {
    int[] rows = new int[batch.size()];
    int count = 0;
    for (int row = 0; row < rows.length; row++) {
      rows[count] = row;
      count += test.test(row) ? 1 : 0;
    }
    return Arrays.copyOf(rows, count);
  }

  private Batch widened(int[] rows) {
    return new Batch(rows.length, join.width(), batch.select(rows)::field);
  }

  /** Tries twice as many candidates in each round, so that a row's search ends near its match. */
  private void findFirstMatches() {
    if (join.condition().isEmpty()) {
      for (int row = 0; row < keys.length; row++) {
        matched[row] = keys[row] != LongTable.ABSENT;
      }
      return;
    }
    int from = 0;
    for (int to = 2; pair(from, to, _ -> {}); to = Math.clamp(2L * to, 0, Integer.MAX_VALUE)) {
      from = to;
    }
  }

  /**
   * Pairs each unmatched row with its candidates from {@code from} up to {@code to}. Returns
   * whether there were any.
   */
  private boolean pair(int from, int to, Consumer<Batch> out) {
    boolean any = false;
    for (int row = 0; row < keys.length; row++) {
      int key = keys[row];
      int end = key == LongTable.ABSENT || matched[row] ? 0 : Math.min(to, table.rowCount(key));
      for (int index = from; index < end; index++) {
        if (pairs == probeRows.length) {
          makeSpace(out);
        }
        probeRows[pairs] = row;
        buildRows[pairs++] = table.row(key, index);
        any = true;
      }
    }
    flush(out);
    return any;
  }

  private void makeSpace(Consumer<Batch> out) {
    if (pairs < Batch.MAX_ROWS) {
      probeRows = Arrays.copyOf(probeRows, Math.min(Batch.MAX_ROWS, 4 * pairs));
      buildRows = Arrays.copyOf(buildRows, probeRows.length);
    } else {
      flush(out);
    }
  }

  private void flush(Consumer<Batch> out) {
    if (pairs == 0) {
      return;
    }
    worker.checkInterrupted();
    int[] left = Arrays.copyOf(probeRows, pairs);
    Batch candidates = joined(left, Arrays.copyOf(buildRows, pairs));
    pairs = 0;
    Allocation memory = worker.memory().allocateBuffer();
    int fields = join.probe().fields().length + join.build().fields().length;
    Abandoned.unlessReserved(memory, (long) Long.BYTES * left.length * (fields + ROW_VECTORS));
    Batch passed = join.condition().filter(candidates, worker);
    if (join.kind() != BatchJoin.Kind.INNER) {
      for (int row = 0; row < passed.size(); row++) {
        matched[left[passed.sourceRow(row)]] = true;
      }
    }
    out.accept(passed);
    memory.close();
  }

  private Batch joined(int[] left, int[] right) {
    Batch probeSide = batch.take(left);
    Batch buildSide = build.take(right);
    return new Batch(
        left.length,
        join.width(),
        field -> (join.build().has(field) ? buildSide : probeSide).field(field));
  }
}
